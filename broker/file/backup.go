package file

import (
	"context"
	"errors"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// The methods in this file take their locks themselves.

// IsBackup reports whether the path has the backup of a file. It returns false if the file cannot be read. A backup
// that an earlier version has changed is a broker like any other.
func IsBackup(path string) bool {
	if exists, _ := osfile.CheckPath(path); !exists {
		return false
	}
	file, err := osfile.OpenFile(path, os.O_RDONLY, 0)
	if err != nil {
		return false
	}
	defer file.Close() //nolint:errcheck // it was only read
	return (&store{wal.DataFile{File: file}, path}).isBackup()
}

// isBackup also looks at the journal, because the header lags behind the first change.
func (s *store) isBackup() bool {
	headers, err := s.readHeaders()
	return err == nil && headers[0].IsBackup && s.endsAt(headers[0])
}

// A backupError is the [broker.ArgumentError] for a call that would change a backup. Its value is the path.
type backupError string

func (e backupError) Error() string { return e.Unwrap().Error() }

func (e backupError) Unwrap() error {
	return osfile.InvalidPath(string(e),
		"is a backup, which is read-only; restore it first, with `eventbroker restore BACKUP NEW`")
}

// Backup implements [event.Broker.Backup]. It blocks no other call, but the file reuses no space meanwhile.
func (c *client) Backup(path string) error {
	c.backup.Lock()
	defer c.backup.Unlock()
	if err := c.beginBackup(); err != nil {
		return err
	}
	defer c.users.Done()
	to := target{path: path, tuning: &c.tuning, like: c.info, isBackup: true}
	return to.write(func(s *store) error {
		return c.withSnapshot(c.store, func(local *localState, _ int) error {
			_, _, err := writeNew(s, local, &c.tuning, true)
			return err
		})
	})
}

// openForBackup returns a connection to an existing file, after beginBackup.
func openForBackup(path string, o Options) (*client, error) {
	o.NoCreate = true
	c, err := openAs(reader, path, o, newTuning())
	if err != nil {
		return nil, err
	}
	if err := c.beginBackup(); err != nil {
		_ = c.Close(context.Background())
		return nil, err
	}
	return c, nil
}

// beginBackup adds the caller to the users. That also works if the file has lost its name.
func (c *client) beginBackup() error {
	err := c.attemptUntilTimeout(c.update)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closing.Err() != nil {
		return broker.ErrClosed
	}
	if _, isMoved := errors.AsType[movedError](err); err != nil && !isMoved {
		return err
	}
	c.users.Add(1)
	return nil
}

// withSnapshot calls use with a separate local state, which reads from the store. That state is a snapshot of one
// instant, without members. sessions is the number of connections that had made a change.
func (c *client) withSnapshot(from *store, use func(local *localState, sessions int) error) error {
	return c.whilePinned(func(ep epoch, end int64) error {
		local, err := localStateAt(from, ep, end)
		if err != nil {
			return err
		}
		sessions := len(local.saved.Sessions)
		local.endSessions(closeFrame, time.Now(), false)
		local.dropExpired()
		return use(local, sessions)
	})
}

// whilePinned calls use with the current position, and turns a panic into an error. The file reuses no space meanwhile.
func (c *client) whilePinned(use func(ep epoch, end int64) error) error {
	c.pinned.Store(true)
	defer c.pinned.Store(false)
	if err := c.takeLock(backupLock, true, "another process is looking at its locks; is it stopped?"); err != nil {
		return err
	}
	defer c.system.unlock(backupLock, false)
	return catching(c.path, func() error { return use(c.shared.position()) })
}

// localStateAt returns a new local state at a position of the epoch's journal.
func localStateAt(from *store, ep epoch, end int64) (*localState, error) {
	local, err := loadLocalState(&cache{store: from}, ep)
	if err != nil {
		return nil, err
	}
	return local, local.follow(end)
}
