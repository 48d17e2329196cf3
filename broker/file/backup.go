package file

import (
	"context"
	"errors"
	"maps"
	"runtime/debug"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods in this file take their locks themselves.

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

// beginBackup adds the caller to the users. That also works if the file has lost its name.
func (c *client) beginBackup() error {
	err := c.retry(context.Background(), c.update)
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
	c.pinned.Store(true)
	defer c.pinned.Store(false)
	if err := c.takeLock(backupLock, true, "another process is looking at its locks; is it stopped?"); err != nil {
		return err
	}
	defer c.system.unlock(backupLock, false)
	return c.catching(func() error {
		seg, end := c.shared.position()
		local, err := localStateAt(from, seg, end)
		if err != nil {
			return err
		}
		sessions := slices.Sorted(maps.Keys(local.saved.Sessions))
		for _, session := range sessions {
			local.apply(&entry{closeFrame, remote.Entry{Session: session, Time: time.Now(), Level: local.level}})
		}
		return use(local, len(sessions))
	})
}

// localStateAt returns a new local state at a position of the segment's journal.
func localStateAt(from *store, seg segment, end int64) (*localState, error) {
	local, err := loadLocalState(&cache{store: from}, seg)
	if err != nil {
		return nil, err
	}
	return local, local.follow(end)
}

// catching calls do, and turns a panic into an error. Unlike [client.recovering], it keeps the client's local state.
func (c *client) catching(do func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = c.panicError(p)
		}
	}()
	return do()
}
