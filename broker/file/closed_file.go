package file

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A closedFile is open only for reading, and keeps no lock. So it needs no right to write, and leaves nothing behind.
// A connection may open the file meanwhile, but reuses no space before it has changed the header.
type closedFile struct {
	file     *os.File
	store    *store
	wasInUse bool // at the open
	info     fs.FileInfo
	headers  []byte // the beginning of both copies, as they were at the open
}

func openForReading(path string) (*closedFile, error) {
	if !isSupported {
		return nil, errUnsupported
	}
	exists, err := osfile.CheckPath(path)
	if err != nil {
		return nil, err
	}
	if !exists {
		return nil, osfile.InvalidPath(path, "does not exist")
	}
	file, err := osfile.OpenFile(path, os.O_RDONLY, 0)
	if cause := osfile.WrongPath(err); cause != nil {
		return nil, osfile.InvalidPath(path, "cannot be opened for reading: "+cause.Error())
	} else if err != nil {
		return nil, openError(path, err)
	}
	OnLock(file.Fd(), true)
	f := &closedFile{file: file, store: &store{wal.DataFile{File: file}, path}}
	f.wasInUse = f.isInUse()
	f.headers = f.readHeaderBytes()
	if f.info, err = file.Stat(); err != nil {
		f.close()
		return nil, systemError(path, err)
	}
	return f, nil
}

func (f *closedFile) close() { closeLocked(f.file) }

// readHeaderBytes leaves errors to the reads that need the header.
func (f *closedFile) readHeaderBytes() []byte {
	headers, _ := f.store.read(make([]byte, pageSize+headerSize), 0)
	return headers
}

// isLike reports whether the other is the same file, and nothing seems to have written to it between the two opens.
func (f *closedFile) isLike(other *closedFile) bool {
	return os.SameFile(f.info, other.info) && f.info.Size() == other.info.Size() &&
		f.info.ModTime().Equal(other.info.ModTime()) && bytes.Equal(f.headers, other.headers)
}

// isDisturbed reports whether a connection has the file open, or has changed it since the open.
func (f *closedFile) isDisturbed() bool {
	if f.isInUse() {
		return true
	}
	info, err := f.file.Stat()
	return err != nil || !f.isLike(&closedFile{info: info, headers: f.readHeaderBytes()})
}

// isInUse reports whether a connection has the file open. It takes the file's lock for a moment, and tries several
// times, because other readers do the same. A backup has no connections.
func (f *closedFile) isInUse() bool {
	if f.store.isBackup() {
		return false
	}
	for pause := retryInterval / 32; ; pause *= 2 {
		if got, err := lockFile(f.file, false); got || err != nil { // a connection would fail likewise
			unlockFile(f.file)
			return false
		}
		if pause > retryInterval {
			return true
		}
		time.Sleep(pause)
	}
}

// readState returns the state that the first connection would find, which has no sessions. It changes nothing, and
// panics like a state machine.
func readState(s *store, size int64) (*localState, *recovery, error) {
	headers, err := s.readHeaders()
	if err != nil {
		return nil, nil, err
	}
	if headers[0].ID == 0 {
		return nil, nil, osfile.InvalidPath(s.path, "is empty")
	}
	found, err := scan(s, headers[0], size)
	if err != nil {
		return nil, nil, err
	}
	local, _, err := stateWithoutSessions(s, found.epoch, found.at, false)
	return local, found, err
}

// stateWithoutSessions returns the state at a position after the loss of all sessions, with the latest level. It also
// returns the effect of these losses. A loss needs a block if it makes a dead letter. If that block is damaged, the
// function begins again with a quarantine, as [client.change] does.
func stateWithoutSessions(s *store, ep epoch, end int64, noRoom bool) (*localState, remote.Effect, error) {
	var quarantines [][]byte
	var effect remote.Effect
	var damage error
	for now := time.Now(); ; {
		local, err := localStateAt(s, ep, end)
		if err != nil {
			return nil, effect, err
		}
		if e := local.clockEntry(now, 0); e != nil {
			local.apply(e)
		}
		for _, call := range quarantines {
			e := entry{callFrame, remote.Entry{Time: now, Level: codec.Latest, Call: call}}
			if local.apply(&e).Effect == remote.Nothing {
				return nil, effect, damage
			}
		}
		damage = catching(s.path, func() error {
			effect = local.endSessions(lossFrame, now, noRoom)
			local.raise()
			return nil
		})
		call := local.machine.Quarantine()
		if !errors.Is(damage, broker.ErrDamaged) || call == nil {
			return local, effect, damage
		}
		quarantines = append(quarantines, call)
	}
}

// errBusy means that a connection has the file open, or has changed it while it was read.
var errBusy = errors.New("the file is in use")

// readClosed calls read, and turns a panic into an error. It returns errBusy if a connection has the file open, or may
// have caused an error that looks like damage.
func readClosed(path string, read func(*closedFile) error) error {
	f, err := openForReading(path)
	if err != nil {
		return err
	}
	defer f.close()
	if f.wasInUse {
		return errBusy
	}
	err = catching(path, func() error { return read(f) })
	if errors.Is(err, broker.ErrDamaged) && f.isDisturbed() {
		return errBusy
	}
	return err
}
