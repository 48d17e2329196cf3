package file

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// maxName leaves room for a suffix in the name of a file.
const maxName = 200

// The methods in this file take their locks themselves.

// Backup is [event.Broker.Backup]. It holds up no other call, but the file reuses no space meanwhile.
func (c *client) Backup(path string) error {
	c.backup.Lock()
	defer c.backup.Unlock()
	if err := c.beginBackup(); err != nil {
		return err
	}
	defer c.users.Done()
	target, old, err := lockTarget(path)
	if old != nil {
		defer closeLocked(old)
	}
	if err != nil {
		return err
	}
	name := filepath.Base(target)
	file, err := os.CreateTemp(filepath.Dir(target), strings.ToValidUTF8(name[:min(len(name), maxName)], "")+".making-*")
	if err != nil {
		return openError(path, err)
	}
	copyAccess(file, c.info)
	to := newStore(file, path, &c.tuning)
	err = cmp.Or(runSteps(func() error { return c.copyTo(to) }, to.sync), systemError(path, file.Close()))
	if err == nil {
		err = openError(path, os.Rename(file.Name(), target))
	}
	if err != nil {
		_ = os.Remove(file.Name())
		return err
	}
	return syncFolder(target)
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

// lockTarget returns the path that a backup replaces, and the file there, which is locked, or nil.
func lockTarget(path string) (target string, old *os.File, err error) {
	exists, err := checkPath(path)
	if err != nil || !exists {
		return path, nil, err
	}
	if target, err = realPath(path); err == nil {
		old, err = os.OpenFile(target, os.O_RDWR, 0)
	}
	if err != nil {
		return "", nil, openError(path, err)
	}
	OnLock(old.Fd(), true)
	if got, err := lockFile(old, false); !got {
		return "", old, cmp.Or(systemError(path, err), fmt.Errorf("%w: %q is open, so a backup cannot replace it", broker.ErrInUse, path))
	}
	s := &store{dataFile{old}, path}
	switch anchors, err := s.readAnchors(); {
	case errors.Is(err, broker.ErrDamaged):
		return "", old, invalidPath(path, "is not the file of an event broker, or it is damaged")
	case err != nil:
		return "", old, err
	case anchors[0].ID != 0 && (!anchors[0].IsBackup || !s.endsAt(anchors[0])):
		return "", old, invalidPath(path, "has a broker that was in use, and a backup replaces only an earlier backup; delete it first")
	}
	return target, old, nil
}

// copyTo writes the state of one instant, with a view of its own.
func (c *client) copyTo(to *store) (err error) {
	c.pinned.Store(true)
	defer c.pinned.Store(false)
	if err := c.takeLock(backupLock, true, "another process is looking at its locks; is it stopped?"); err != nil {
		return err
	}
	defer c.system.unlock(backupLock, false)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = c.panicError(p)
		}
	}()
	b, end := c.board.position()
	v, err := loadView(&cache{store: c.store}, b)
	if err == nil {
		err = v.follow(end)
	}
	if err != nil {
		return err
	}
	for _, session := range slices.Sorted(maps.Keys(v.saved.Sessions)) {
		v.apply(&entry{closeFrame, remote.Entry{Session: session, Time: time.Now(), Level: v.level}})
	}
	_, _, err = writeNew(to, v, &c.tuning)
	return err
}
