// Package archive has the format of the backup of a cluster. A cluster imports the same bytes.
//
//	"eventbroker backup\n"
//	one byte for the [codec.Level] of the rest
//	the head: the time, and the settings of each broker by its name
//	the snapshot of each broker, in the order of the names
//	the CRC-32 of everything before, little-endian
//
// The format is a promise: every level stays readable.
package archive

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/message"
)

// Magic is the first line of an archive.
const Magic = "eventbroker backup\n"

// The names of the brokers.
const (
	Event   = "event"
	Message = "message"
)

// crcResidue is the CRC-32 of any data that ends with its own CRC-32.
const crcResidue = 0x2144df1c

// An Archive has the brokers of one instant.
type Archive struct {
	Head
	Snapshots map[string]any // by name
	Size      int64          // about the bytes that Write writes, or 0 if that is unknown

	MessageSize int64 // the part of Size that is for the message broker
}

// A Head is an archive without the snapshots.
type Head struct {
	Time     time.Time
	Settings map[string]remote.Settings // by name
}

// Names returns the names of the brokers, sorted.
func (h *Head) Names() []string { return slices.Sorted(maps.Keys(h.Settings)) }

// NewMachine returns a state machine without topics for the broker of this name.
func NewMachine(name string, s remote.Settings) (remote.Machine, error) {
	switch name {
	case Event:
		return private.NewMachine(s.Limit, broker.Options(s.Limits))
	case Message:
		return message.NewMachine(s.Limit, broker.Options(s.Limits))
	}
	return nil, fmt.Errorf("%.64q is not the name of a broker", name)
}

// Check validates the snapshot of a broker, and returns its counts if it fits the settings. It fails
// like Import and Fit of [remote.Copyable].
func (a *Archive) Check(name string) (remote.Counts, error) {
	m, err := NewMachine(name, a.Settings[name])
	if err == nil {
		err = m.Import(a.Snapshots[name])
	}
	if err != nil {
		return remote.Counts{}, err
	}
	return m.Fit(a.Settings[name])
}

// Write writes the archive. A snapshot may be a [remote.Streamed].
func (a *Archive) Write(w io.Writer, level codec.Level) error {
	return a.WriteAround(w, level, func(w io.Writer) (err error) {
		for _, name := range a.Names() {
			if streamed, ok := a.Snapshots[name].(remote.Streamed); ok {
				err = streamed.Encode(level, w)
			} else {
				err = level.Write(w, a.Snapshots[name])
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// WriteAround writes an archive whose snapshots the function writes.
func (h *Head) WriteAround(w io.Writer, level codec.Level, writeSnapshots func(io.Writer) error) error {
	sum := crc32.NewIEEE()
	w = io.MultiWriter(w, sum)
	if _, err := w.Write(append([]byte(Magic), byte(level))); err != nil {
		return err
	}
	if err := level.Write(w, h); err != nil {
		return err
	}
	if err := writeSnapshots(w); err != nil {
		return err
	}
	return binary.Write(w, binary.LittleEndian, sum.Sum32())
}

// Read reads an archive. It fails with the reader's error, with [broker.ErrDamaged], or with
// [broker.ErrInvalidArgument] if the level is above latest. It does not validate the snapshots; see [Archive.Check].
func Read(from io.Reader, latest codec.Level) (*Archive, error) { return read(from, nil, latest) }

// Open is [Read], but the snapshot of the event broker is a [remote.Streamed], whose records stay in the file. It reads
// the file twice: the checksum comes first, because a damaged length would pull the rest of the file into memory.
func Open(file io.ReaderAt, latest codec.Level) (*Archive, error) {
	sum := crc32.NewIEEE()
	if _, err := io.Copy(sum, io.NewSectionReader(file, 0, math.MaxInt64)); err != nil {
		return nil, err
	}
	if sum.Sum32() != crcResidue {
		return nil, fmt.Errorf("%w: the backup is cut off or has a wrong checksum", broker.ErrDamaged)
	}
	return read(io.NewSectionReader(file, 0, math.MaxInt64), file, latest)
}

// An input is a [remote.Input], unless ReaderAt is nil.
type input struct {
	*bufio.Reader
	io.ReaderAt
	source *Source
}

func (in input) Position() int64 { return in.source.count - int64(in.Buffered()) }

func read(from io.Reader, file io.ReaderAt, latest codec.Level) (*Archive, error) {
	sum := crc32.NewIEEE()
	source := &Source{Reader: from}
	r := input{bufio.NewReaderSize(io.TeeReader(source, sum), 64<<10), file, source}
	first := make([]byte, len(Magic)+1)
	_, err := io.ReadFull(r, first)
	a := &Archive{Snapshots: map[string]any{}}
	level := codec.Level(first[len(Magic)])
	isKnown := codec.Archives <= level && level <= latest
	if err == nil && isKnown {
		err = a.read(r, level)
	}
	rest, _ := io.Copy(io.Discard, r)
	isIntact := sum.Sum32() == crcResidue
	endsEarly := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || rest < crc32.Size
	switch {
	case source.Err != nil:
		return nil, source.Err
	case !isIntact && endsEarly:
		return nil, fmt.Errorf("%w: the backup is cut off", broker.ErrDamaged)
	case !isIntact:
		return nil, fmt.Errorf("%w: the backup has a wrong checksum", broker.ErrDamaged)
	case level > latest:
		return nil, &broker.ArgumentError{
			Argument: "backup",
			Reason: fmt.Sprintf("was written by a newer version: it has the level %d, and this version knows %d",
				level, latest),
		}
	case err != nil || rest != crc32.Size || !isKnown || string(first[:len(Magic)]) != Magic:
		return nil, fmt.Errorf("%w: the backup is malformed", broker.ErrDamaged)
	}
	return a, nil
}

func (a *Archive) read(r input, level codec.Level) error {
	if err := level.Read(r, &a.Head); err != nil {
		return err
	}
	for _, name := range a.Names() {
		m, err := NewMachine(name, a.Settings[name])
		if err != nil {
			return err
		}
		if a.Settings[name].Limits.MaxPayload == 0 { // a client would never ask for these settings
			return errors.New("max_payload is missing")
		}
		if scanner, ok := m.(remote.Scanner); ok && r.ReaderAt != nil {
			a.Snapshots[name], err = scanner.Scan(level, r)
		} else {
			a.Snapshots[name] = m.Snapshot()
			err = level.Read(r.Reader, a.Snapshots[name])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// A Source keeps the first error of a reader, to tell a broken connection or disk from broken content.
type Source struct {
	io.Reader
	Err   error
	count int64 // of the bytes that were read
}

func (s *Source) Read(p []byte) (int, error) {
	if s.Err != nil {
		return 0, s.Err
	}
	n, err := s.Reader.Read(p)
	s.count += int64(n)
	if err != io.EOF {
		s.Err = err
	}
	return n, err
}
