package file

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

func (c *client) inUseError() error {
	return fmt.Errorf("%w: %q: another process uses the file without the lock file %q; "+
		"was that deleted, or has the file a second name, or is it mounted without its folder?",
		broker.ErrInUse, c.path, filepath.Base(c.absolute)+"-lock")
}

// joinSharedPage maps the shared page of the other connections.
func (c *client) joinSharedPage() error {
	size, err := c.openLockFile(0)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, errOtherFile), err == nil && size != pageSize:
		return c.inUseError()
	case err != nil:
		return openError(c.absolute+"-lock", err)
	}
	if err := c.mapSharedPage(); err != nil {
		return err
	}
	if has := c.shared.version.Load(); c.shared.magic.Load() == sharedPageMagic && has != sharedPageVersion {
		return osfile.InvalidPath(c.path, fmt.Sprintf("is open in a process with another version of the library: "+
			"its lock file has the version %d instead of %d", has, sharedPageVersion))
	}
	c.token = c.shared.token.Load()
	if c.shared.magic.Load() != sharedPageMagic || c.token < firstToken || c.system.probe(c.token) != held {
		return c.inUseError()
	}
	c.id = c.shared.id.Load()
	return nil
}

var errOtherFile = errors.New("is no lock file")

func (c *client) openLockFile(flags int) (size int64, err error) {
	c.releaseSharedPage() // an earlier attempt may have opened the file
	if c.lockFile, err = osfile.OpenFile(c.absolute+"-lock", os.O_RDWR|noFollow|flags, 0o600); err != nil {
		return 0, err
	}
	OnLock(c.lockFile.Fd(), true)
	info, err := c.lockFile.Stat()
	if err != nil {
		return 0, err
	}
	if !info.Mode().IsRegular() || info.Size() > pageSize || !canBeSharedPage(c.lockFile) {
		return 0, errOtherFile
	}
	return info.Size(), nil
}

// canBeSharedPage reports whether the file has what a connection may leave: only zeros, or a page that begins with the
// magic. The magic is zero if a process has died while it filled the page.
func canBeSharedPage(file *os.File) bool {
	page := make([]byte, pageSize)
	size, _ := file.ReadAt(page, 0)
	first := binary.NativeEndian.Uint64(page)
	isHalfFilled := first == 0 && size == pageSize
	return first == sharedPageMagic || isHalfFilled || bytes.Equal(page, wal.Zeros[:pageSize])
}

func (c *client) mapSharedPage() (err error) {
	if c.mapping, err = mapPage(c.lockFile); err == nil {
		c.shared = (*sharedPage)(unsafe.Pointer(&c.mapping[0]))
		c.syncer = c.newSyncer()
	}
	return systemError(c.absolute+"-lock", err)
}

// openUnusedLockFile opens a lock file that no other connection uses. It reuses the existing lock file, because the
// disk may be full. It creates a new one if the connections of a replaced file still use the existing one.
func (c *client) openUnusedLockFile() error {
	path := c.absolute + "-lock"
	size, err := c.openLockFile(os.O_CREATE)
	if errors.Is(err, errOtherFile) {
		return osfile.InvalidPath(c.path,
			fmt.Sprintf("needs the name %q for its lock file, but another file has it", path))
	}
	reusable := false
	if err == nil {
		alone, _ := lockFile(c.lockFile, false)
		// If an open file cannot be replaced, the other users are connections to this file that have ended.
		reusable = alone || !osfile.RenamesOpenFiles
	}
	mustReplace := !reusable && (err == nil || errors.Is(err, fs.ErrPermission))
	if mustReplace && os.Remove(path) == nil {
		size, err = c.openLockFile(os.O_CREATE | os.O_EXCL)
	} else if !reusable && err == nil {
		return c.inUseError()
	}
	if err != nil {
		return openError(path, err)
	}
	osfile.CopyAccess(c.lockFile, c.info)
	page := make([]byte, pageSize)
	_, _ = c.lockFile.ReadAt(page[:size], 0)
	if _, err := c.lockFile.WriteAt(page, 0); err != nil { // so that the mapping has room on the disk
		return systemError(path, err)
	}
	return c.mapSharedPage()
}

func (c *client) fillSharedPage(h header, size int64) {
	clear(c.mapping)
	shared := c.shared
	c.id = h.ID
	c.token = firstToken + random.System.Int64N(1<<62)
	shared.id.Store(c.id)
	shared.token.Store(c.token)
	shared.inode.Store(inodeOf(c.file))
	shared.size.Store(size)
	shared.prepare(h.Epoch)
	shared.end.Store(h.End)
	shared.setSynced(h.End)
	shared.version.Store(sharedPageVersion)
	shared.magic.Store(sharedPageMagic)
}

func (c *client) releaseSharedPage() {
	if c.mapping != nil {
		unmapPage(c.mapping)
	}
	if c.lockFile != nil {
		closeLocked(c.lockFile)
	}
	c.mapping = nil
	c.shared = nil
	c.lockFile = nil
}
