package file

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
)

func (c *client) inUseError() error {
	return fmt.Errorf("%w: %q: another process uses the file without the lock file %q; was that deleted, or has the file "+
		"a second name, or is it mounted without its folder?", broker.ErrInUse, c.path, filepath.Base(c.absolute)+"-lock")
}

// joinBoard maps the board of the other connections.
func (c *client) joinBoard() error {
	c.releaseBoard()
	size, err := c.openLockFile(0)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, errOtherFile), err == nil && size != pageSize:
		return c.inUseError()
	case err != nil:
		return openError(c.absolute+"-lock", err)
	}
	if err := c.mapBoard(); err != nil {
		return err
	}
	if has := c.board.version.Load(); c.board.magic.Load() == boardMagic && has != boardVersion {
		return invalidPath(c.path, fmt.Sprintf("is open in a process with another version of the library: its lock file has the version %d instead of %d", has, boardVersion))
	}
	c.token = c.board.token.Load()
	if c.board.magic.Load() != boardMagic || c.token < firstToken || c.system.probe(c.token) != held {
		return c.inUseError()
	}
	c.id = c.board.id.Load()
	return nil
}

var errOtherFile = errors.New("is no lock file")

func (c *client) openLockFile(flags int) (size int64, err error) {
	if c.lockFile, err = os.OpenFile(c.absolute+"-lock", os.O_RDWR|noFollow|flags, 0o600); err != nil {
		return 0, err
	}
	OnLock(c.lockFile.Fd(), true)
	info, err := c.lockFile.Stat()
	if err != nil {
		return 0, err
	}
	if !info.Mode().IsRegular() || info.Size() > pageSize {
		return 0, errOtherFile
	}
	return info.Size(), nil
}

func (c *client) mapBoard() (err error) {
	if c.page, err = mapPage(c.lockFile); err == nil {
		c.board = (*board)(unsafe.Pointer(&c.page[0]))
	}
	return systemError(c.absolute+"-lock", err)
}

// claimLockFile opens a lock file that no other connection uses. It reuses the existing lock file, because the disk
// may be full. It creates a new one if the connections of a replaced file still use the existing one.
func (c *client) claimLockFile() error {
	path := c.absolute + "-lock"
	size, err := c.openLockFile(os.O_CREATE)
	if errors.Is(err, errOtherFile) {
		return invalidPath(c.path, fmt.Sprintf("needs the name %q for its lock file, but another file has it", path))
	}
	alone := false
	if err == nil {
		alone, _ = lockFile(c.lockFile, false)
	}
	if !alone && (err == nil || errors.Is(err, fs.ErrPermission)) && os.Remove(path) == nil {
		c.releaseBoard()
		size, err = c.openLockFile(os.O_CREATE | os.O_EXCL)
	} else if !alone && err == nil {
		return c.inUseError()
	}
	if err != nil {
		return openError(path, err)
	}
	copyAccess(c.lockFile, c.info)
	page := make([]byte, pageSize)
	_, _ = c.lockFile.ReadAt(page[:size], 0)
	if _, err := c.lockFile.WriteAt(page, 0); err != nil { // so that the mapping has room on the disk
		return systemError(path, err)
	}
	return c.mapBoard()
}

func (c *client) fillBoard(a anchor, size int64) {
	clear(c.page)
	b := c.board
	c.id = a.ID
	c.token = firstToken + rand.Int64N(1<<62)
	b.id.Store(c.id)
	b.token.Store(c.token)
	b.inode.Store(inodeOf(c.info))
	b.size.Store(size)
	b.prepare(a.Base)
	b.end.Store(a.End)
	b.anchors[0].Store(a.End)
	b.anchors[1].Store(a.End)
	b.synced.Store(a.End)
	b.version.Store(boardVersion)
	b.magic.Store(boardMagic)
}

func (c *client) releaseBoard() {
	if c.page != nil {
		unmapPage(c.page)
	}
	if c.lockFile != nil {
		closeLocked(c.lockFile)
	}
	c.page = nil
	c.board = nil
	c.lockFile = nil
}
