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
		return c.holdInstant(c.store, func(v *view, _ int) error {
			_, _, err := writeNew(s, v, &c.tuning, true)
			return err
		})
	})
}

// beginBackup adds the caller to the users. That also works if the file has lost its name.
func (c *client) beginBackup() error {
	err := c.repeat(context.Background(), c.look)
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

// holdInstant calls use with a separate local state, which reads from the store. That state is a snapshot of one
// instant, without members. sessions is the number of connections that had made a change.
func (c *client) holdInstant(from *store, use func(v *view, sessions int) error) error {
	c.pinned.Store(true)
	defer c.pinned.Store(false)
	if err := c.takeLock(backupLock, true, "another process is looking at its locks; is it stopped?"); err != nil {
		return err
	}
	defer c.system.unlock(backupLock, false)
	return c.catching(func() error {
		b, end := c.board.position()
		v, err := viewAt(from, b, end)
		if err != nil {
			return err
		}
		sessions := slices.Sorted(maps.Keys(v.saved.Sessions))
		for _, session := range sessions {
			v.apply(&entry{closeFrame, remote.Entry{Session: session, Time: time.Now(), Level: v.level}})
		}
		return use(v, len(sessions))
	})
}

// viewAt returns a new local state at a position of the segment's journal.
func viewAt(from *store, b base, end int64) (*view, error) {
	v, err := loadView(&cache{store: from}, b)
	if err != nil {
		return nil, err
	}
	return v, v.follow(end)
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
