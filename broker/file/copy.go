package file

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An Instant is for package transfer. It is a snapshot of a file, without members.
type Instant struct {
	Machine  remote.Copyable // its methods read the file
	Settings remote.Settings
	Size     int64     // about the bytes of its records in the file
	Time     time.Time // zero for a backup
	Clients  int       // the connections that were open, and had made a change

	// MustStayCurrent makes CheckSource fail if the file may have later calls than this state.
	MustStayCurrent bool

	local      *localState
	info       fs.FileInfo // describes the file; nil if the state comes from NewInstant
	salvaged   *closedFile // nil unless the state comes from Salvage
	isOutdated func() bool // nil unless the state comes from ReadInstant
}

// CheckSource fails with [broker.ErrInUse] if a process has opened the file of a salvage meanwhile, or as
// MustStayCurrent says.
func (i *Instant) CheckSource() error {
	switch {
	case i.salvaged != nil && i.salvaged.isDisturbed():
		return stillOpenError(i.salvaged.store.path)
	case i.MustStayCurrent && i.isOutdated != nil && i.isOutdated():
		return fmt.Errorf("%w: the source has changed during the copy, and the target would lack the later calls; "+
			"stop all programs that use it", broker.ErrInUse)
	}
	return nil
}

func (local *localState) settings() remote.Settings {
	return remote.Settings{Limit: local.saved.Settings.Capacity, Limits: local.saved.Settings.Limits}
}

func (local *localState) instant(info fs.FileInfo) *Instant {
	return &Instant{
		Machine:  local.machine,
		Settings: local.settings(),
		Size:     local.machine.Stored() + local.machine.Unsaved(),
		local:    local,
		info:     info,
	}
}

// ReadInstant is for package transfer. It calls use with the current state of a file, which may be in use. The state is
// valid until use returns. If the state machine cannot read a block, use ends there, and ReadInstant returns the error.
//
// If no process has the file open, ReadInstant needs no right to write. Otherwise it fails like [Open]. It calls use
// again if a process has opened the file meanwhile, and so has caused an error.
func ReadInstant(path string, o Options, read remote.Meter, use func(*Instant) error) error {
	err := readClosed(path, func(f *closedFile) error {
		local, found, err := readState(f.store.metered(read), f.info.Size())
		if err != nil {
			return err
		}
		if found.isTorn {
			found.warnOfTear(o.withDefaults().Logger)
		}
		if found.header.IsBackup && found.at == found.header.End {
			return use(local.instant(f.info))
		}
		local.dropExpired()
		i := local.instant(f.info)
		i.Time = time.Now()
		i.isOutdated = f.isDisturbed
		return use(i)
	})
	if !errors.Is(err, errBusy) {
		return err
	}
	c, err := openForBackup(path, o)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close(context.Background()) }() // it only reads
	defer c.users.Done()
	now := time.Now()
	epoch, end := c.shared.position() // at the latest where the snapshot is
	return c.withSnapshot(c.store.metered(read), func(local *localState, sessions int) error {
		i := local.instant(c.info)
		i.Time = now
		i.Clients = sessions
		i.isOutdated = func() bool {
			lastEpoch, lastEnd := c.shared.position()
			return lastEpoch != epoch || lastEnd != end
		}
		return use(i)
	})
}

// NewInstant is for package transfer. It returns the state of a snapshot, which must be a [remote.Streamed]. It fails
// like [remote.Copyable.Import]. size becomes its Size.
func NewInstant(s remote.Settings, snapshot any, size int64) (*Instant, error) {
	blocks := snapshot.(remote.Streamed)
	m, err := private.NewFileMachine(s.Limit, broker.Options(s.Limits), blocks, codec.Latest, nil)
	if err != nil {
		return nil, err
	}
	if err := m.Import(snapshot); err != nil {
		return nil, err
	}
	return InstantOf(s, m, blocks, size), nil
}

// InstantOf is for package transfer. It is [NewInstant] for a state machine without members that reads these blocks.
func InstantOf(s remote.Settings, m remote.FileMachine, blocks remote.BlockReader, size int64) *Instant {
	local := &localState{newJournal(&store{}, epoch{Start: 1}), checkpoint{}, codec.Latest, foreignMachine{m, blocks}}
	local.raise()
	return &Instant{Machine: m, Settings: s, Size: size, local: local}
}

// A foreignMachine is a state machine whose blocks are not in the file of a broker.
type foreignMachine struct {
	remote.FileMachine
	blocks remote.BlockReader
}

func (m foreignMachine) SaveCopy(to remote.BlockWriter) ([]byte, error) {
	return m.FileMachine.SaveCopy(blockCopier{to, m.blocks})
}

// A blockCopier keeps a block by writing it anew.
type blockCopier struct {
	remote.BlockWriter
	from remote.BlockReader
}

func (c blockCopier) Keep(b remote.Block) (remote.Block, error) {
	content, err := c.from.Get(b)
	if err != nil {
		return b, err
	}
	return c.Put([]byte(content))
}

// CheckTarget is for package transfer. It returns the error that [Instant.Write] would return because of the file
// that is at the path now.
func CheckTarget(path string, s remote.Settings, isBackup bool) error {
	if !isSupported {
		return errUnsupported
	}
	if err := checkLocal(path); err != nil && !isBackup {
		return err
	}
	_, err := (&target{path: path, isBackup: isBackup, wanted: s}).check()
	return err
}

// Write writes a new file with these settings, for which Machine.Fit must have succeeded. A backup may replace an
// earlier backup. Any other file may replace a broker that has no topics and the same settings. Write fails with
// [broker.ErrInUse] if the file at the path is open, and with [broker.ErrDiskFull] before it writes if the disk is too
// small.
func (i *Instant) Write(path string, s remote.Settings, isBackup bool, written remote.Meter) error {
	t := newTuning()
	t.wrap = func(d device) device { return &meteredDevice{device: d, written: written} }
	to := target{path: path, tuning: &t, like: i.info, isBackup: isBackup, wanted: s, size: i.Size}
	i.local.saved.Settings = settings{s.Limit, s.Limits}
	return to.write(func(to *store) error {
		if _, _, err := writeNew(to, i.local, &t, isBackup); err != nil {
			return err
		}
		return i.CheckSource()
	})
}

// metered returns a store that tells the meter how much it reads.
func (s *store) metered(read remote.Meter) *store {
	return &store{&meteredDevice{device: s.device, read: read}, s.path}
}

// A meteredDevice tells a meter how much it reads, or how much it grows.
type meteredDevice struct {
	device
	read, written remote.Meter // only one is set
	size          int64
}

func (d *meteredDevice) ReadAt(p []byte, offset int64) (int, error) {
	if d.read != nil {
		if err := d.read(int64(len(p))); err != nil {
			return 0, err
		}
	}
	return d.device.ReadAt(p, offset)
}

func (d *meteredDevice) WriteAt(p []byte, offset int64) (int, error) {
	before := d.size
	d.size = max(d.size, offset+int64(len(p)))
	if err := d.written(d.size - before); err != nil {
		return 0, err
	}
	return d.device.WriteAt(p, offset)
}
