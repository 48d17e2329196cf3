package disk

import (
	"cmp"
	"errors"
	"os"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Backup writes the state of a broker to a new file at path, from which [Open] can open
// it. b is a *pubsub.Broker, with or without a journal. Other goroutines may use the
// broker: the file has its state at one instant. When Backup returns nil, the file is on
// the disk.
//
// If path names an earlier backup, the new one replaces it when it is complete.
//
// It fails with
//   - [broker.ErrClosed] if the broker is closed;
//   - [broker.ErrInvalidArgument] if no file can be created at path, or if the file there is
//     damaged, does not belong to a broker, or was written by a newer version;
//   - [broker.ErrInUse] if a broker has the file at path open;
//   - [broker.ErrDiskFull] if there is no room, and [broker.ErrStorage] if the system fails to
//     write. Then an earlier backup remains.
func Backup(b interface {
	State() ([]engine.KeptTopic, error)
}, path string) error {
	topics, err := b.State()
	if err != nil {
		return err
	}
	if err := checkState(topics); err != nil {
		return &broker.ArgumentError{Argument: "broker", Reason: err.Error()}
	}
	return untilInPlace(path, func() error { return backup(topics, path) })
}

func backup(topics []engine.KeptTopic, path string) error {
	l, err := lockPath(path)
	if err != nil {
		return err
	}
	defer l.release()
	switch err := l.check(); {
	case errors.As(err, new(newerError)):
		return readError(path, err)
	case errors.Is(err, errEventFile):
		return osfile.InvalidPath(path, "is the file of an event broker, not of pub-sub")
	case err != nil:
		return osfile.InvalidPath(path, "is not the file of a broker, or it is damaged")
	}
	if err := l.replace(topics); err != nil {
		l.removeIfNew()
		return openError(l.path, err)
	}
	return osfile.SyncFolder(l.absolute)
}

// check fails unless the locked file is empty or an intact journal.
func (l *lock) check() error {
	area, err := readHeaderArea(l.device)
	if err != nil || isBlank(area) {
		return err
	}
	if isOldFormat(area) {
		_, _, err := findState(l.device, area, l.info.Size(), l.sizeOnDisk())
		return err
	}
	h, err := decodeHeader(area)
	if err == nil {
		_, _, _, err = replay(l.device, l.info.Size(), h)
	}
	return err
}

// replace replaces the locked file with a journal that has these topics. It writes the journal under another name, so
// that there is never an incomplete file at the path.
func (l *lock) replace(topics []engine.KeptTopic) error {
	file, err := osfile.CreateTemp(l.absolute)
	if err != nil {
		return err
	}
	l.copyPermissions(file)
	if err = cmp.Or(writeFile(file, topics), file.Close()); err == nil {
		err = l.moveIn(file.Name())
	}
	if err != nil {
		_ = osfile.Remove(file.Name())
	}
	return err
}

// writeFile writes a journal to an empty file, and syncs it.
func writeFile(file *os.File, topics []engine.KeptTopic) (err error) {
	h := header{First: newJump(wal.HeaderAreaSize)}
	if h.Length, err = writeSnapshot(file, h.First, topics, nil); err != nil {
		return err
	}
	area := make([]byte, wal.HeaderAreaSize)
	copy(area, h.encode())
	copy(area[wal.PageSize:], h.encode())
	if _, err := file.WriteAt(area, 0); err != nil {
		return err
	}
	return osfile.Sync(file)
}
