package file

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// errReplaced means that another file is at the path now, so the open must begin again.
var errReplaced = errors.New("replaced")

func open(path string, o Options, t tuning) (*client, error) {
	if !isSupported {
		return nil, fmt.Errorf("%w: on %s an event broker cannot be in a file", errors.ErrUnsupported, runtime.GOOS)
	}
	if err := o.check(); err != nil {
		return nil, err
	}
	o.Timeout, o.Logger = cmp.Or(o.Timeout, defaultTimeout), cmp.Or(o.Logger, slog.Default())
	for range 100 {
		c := newClient(path, o, t)
		err := c.open()
		if err == nil {
			c.users.Go(c.keepUp)
			return c, nil
		}
		if c.release(); !errors.Is(err, errReplaced) {
			return nil, err
		}
	}
	return nil, storageError(path, "other processes replace the file all the time")
}

func (c *client) open() error {
	created, err := c.openFile()
	if err != nil {
		return err
	}
	if _, err := c.store.readAnchors(); err != nil && !c.isOpenElsewhere() { // so that a foreign file gets no lock file
		return err
	}
	if c.system = newNativeSystem(c.file); c.tuning.portable {
		if c.system, err = newPortableSystem(c.absolute, c.info); err != nil {
			return err
		}
	}
	if err := c.takeLock(gateLock, false, "another process is opening the file; is it stopped?"); err != nil {
		return err
	}
	defer c.system.unlock(gateLock, false)
	first, err := c.attach(created)
	for got := false; err == nil && !got; {
		c.session = firstSession + rand.Uint32N(firstToken-firstSession-1)
		got, err = c.system.lock(int64(c.session), false)
	}
	if err != nil {
		return err
	}
	if !first {
		c.system.unlock(gateLock, false)
	}
	return c.repeat(context.Background(), func() error { return c.begin(first) })
}

// begin loads the state, and ends the sessions of dead processes if that cannot wait.
func (c *client) begin(first bool) error {
	c.board.reaped.Store(0) // so that the first call frees the names of a dead predecessor
	if c.recovering(c.catchUp) != nil {
		if err := c.locked(func() error { return nil }); err != nil {
			return err
		}
	}
	c.settings = c.view.saved.Settings
	if err := c.options.match(c.settings, c.path); err != nil {
		return err
	}
	if !first && !c.view.saved.Sessions[remote.Session(c.session)] {
		return nil
	}
	return c.locked(func() error {
		return c.endSessions(func(s remote.Session) bool { return first || s == remote.Session(c.session) })
	})
}

// checkPath fails unless the path can name a regular file on a local disk. It reports whether the file exists.
func checkPath(path string) (exists bool, err error) {
	if path == "" {
		return false, &broker.ArgumentError{Argument: "path", Reason: "is empty"}
	}
	info, err := os.Stat(path)
	switch exists = err == nil; {
	case errors.Is(err, fs.ErrNotExist):
		if _, err := os.Stat(filepath.Dir(path)); err != nil {
			return false, invalidPath(path, "is in a folder that does not exist")
		}
	case err != nil:
		return false, openError(path, err)
	case info.IsDir():
		return false, invalidPath(path, "is a folder")
	case !info.Mode().IsRegular():
		return false, invalidPath(path, "is not a regular file")
	}
	return exists, nil
}

// realPath returns the absolute path of an existing file, without links.
func realPath(path string) (string, error) {
	if !filepath.IsAbs(path) {
		folder, err := os.Getwd()
		if err != nil {
			return "", err
		}
		path = folder + string(filepath.Separator) + path // Join would resolve ".." without regard to links
	}
	return filepath.EvalSymlinks(path)
}

func (c *client) openFile() (created bool, err error) {
	exists, err := checkPath(c.path)
	if err != nil {
		return false, err
	}
	flags, place := os.O_RDWR, c.path
	if !exists && c.options.NoCreate {
		return false, invalidPath(c.path, "does not exist")
	} else if !exists {
		flags, place = flags|os.O_CREATE, filepath.Dir(c.path)
	}
	if name := networkFileSystem(place); name != "" {
		return false, invalidPath(c.path, "is on a network file system ("+name+"); use a local disk, or a cluster")
	}
	if c.file, err = os.OpenFile(c.path, flags, 0o600); err != nil {
		return false, openError(c.path, err)
	}
	OnLock(c.file.Fd(), true)
	c.store = newStore(c.file, c.path, &c.tuning)
	c.blocks = cache{store: c.store}
	if c.absolute, err = realPath(c.path); errors.Is(err, fs.ErrNotExist) {
		return false, errReplaced
	} else if err == nil {
		c.info, err = c.file.Stat()
	}
	return !exists, openError(c.path, err)
}

// isOpenElsewhere reports whether another process may be writing the header.
func (c *client) isOpenElsewhere() bool {
	alone, _ := lockFile(c.file, false)
	unlockFile(c.file)
	return !alone
}

// takeLock waits for a lock of the system, up to the timeout.
func (c *client) takeLock(number int64, shared bool, cause string) error {
	for began, pause := time.Now(), retryInterval/32; ; pause = min(2*pause, retryInterval) {
		if got, err := c.system.lock(number, shared); got || err != nil {
			return err
		}
		if time.Since(began) > c.options.Timeout || !Sleep(pause) {
			return fmt.Errorf("%w: %q: %s", broker.ErrTimedOut, c.path, cause)
		}
	}
}

// attach finds the board of the other connections, or makes one if there are none. Each connection shares the
// lock of the whole file. The caller holds the gate.
func (c *client) attach(created bool) (first bool, err error) {
	for began := time.Now(); ; time.Sleep(retryInterval / 8) { // a process may be closing the file just now
		if named, err := os.Stat(c.absolute); err != nil || !os.SameFile(named, c.info) {
			return false, errReplaced
		}
		if first, err = lockFile(c.file, false); err != nil {
			return false, systemError(c.path, err)
		}
		if first {
			if err = c.recover(created); err != nil && created {
				c.removeIfEmpty()
			}
		} else if err = c.joinBoard(); errors.Is(err, broker.ErrInUse) && time.Since(began) < time.Second {
			continue
		}
		if err != nil {
			return false, err
		}
		return first, c.shareFile()
	}
}

func (c *client) removeIfEmpty() {
	if anchors, err := c.store.readAnchors(); err == nil && anchors[0].ID == 0 {
		_ = os.Remove(c.absolute)
	}
}

// shareFile makes later connections join this board.
func (c *client) shareFile() error {
	if err := c.takeLock(c.token, true, "another process is looking at its locks; is it stopped?"); err != nil {
		return err
	}
	for _, file := range []*os.File{c.lockFile, c.file} {
		// Another process may try for the exclusive lock in isOpenElsewhere.
		for began := time.Now(); ; time.Sleep(retryInterval / 8) {
			if got, err := lockFile(file, true); got {
				break
			} else if err != nil || time.Since(began) > time.Second {
				return cmp.Or(systemError(c.path, err), c.inUseError())
			}
		}
	}
	return nil
}

func (c *client) inUseError() error {
	return fmt.Errorf("%w: %q: another process uses the file without the lock file %q; was that deleted, or has the file "+
		"a second name, or is it mounted without its folder?", broker.ErrInUse, c.path, filepath.Base(c.absolute)+"-lock")
}

// joinBoard maps the board of the other connections.
func (c *client) joinBoard() error {
	c.releaseBoard()
	size, err := c.openLockFile(0)
	switch {
	case errors.Is(err, fs.ErrNotExist), err == nil && size != pageSize:
		return c.inUseError()
	case err != nil:
		return openError(c.absolute+"-lock", err)
	}
	if err := c.mapBoard(); err != nil {
		return err
	}
	if c.token = c.board.token.Load(); c.board.magic.Load() != boardMagic || c.token < firstToken || c.system.probe(c.token) != held {
		return c.inUseError()
	}
	c.id = c.board.id.Load()
	return nil
}

func (c *client) openLockFile(flags int) (size int64, err error) {
	if c.lockFile, err = os.OpenFile(c.absolute+"-lock", os.O_RDWR|noFollow|flags, 0o600); err != nil {
		return 0, err
	}
	OnLock(c.lockFile.Fd(), true)
	info, err := c.lockFile.Stat()
	if err != nil {
		return 0, err
	}
	if !info.Mode().IsRegular() {
		return 2 * pageSize, nil
	}
	return info.Size(), nil
}

func (c *client) mapBoard() (err error) {
	if c.page, err = mapPage(c.lockFile); err == nil {
		c.board = (*board)(unsafe.Pointer(&c.page[0]))
	}
	return systemError(c.absolute+"-lock", err)
}

// claimLockFile opens a lock file that nobody else uses. It keeps the old one if it can, because the disk may be
// full. The connections of a file that has had this name before may still use the old one.
func (c *client) claimLockFile() error {
	path := c.absolute + "-lock"
	size, err := c.openLockFile(os.O_CREATE)
	if size > pageSize {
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
	copyOwner(path, c.info)
	_ = c.lockFile.Chmod(c.info.Mode().Perm()) // only its owner may
	page := make([]byte, pageSize)
	_, _ = c.lockFile.ReadAt(page[:size], 0)
	if _, err := c.lockFile.WriteAt(page, 0); err != nil { // so that the mapping has room on the disk
		return systemError(path, err)
	}
	return c.mapBoard()
}

// recover is the open of the first connection. It creates the file or finds its last call, and fills the board.
func (c *client) recover(created bool) error {
	anchors, err := c.store.readAnchors()
	if err != nil {
		return err
	}
	a, isEmpty := anchors[0], anchors[0].ID == 0
	if isEmpty && c.options.NoCreate {
		return invalidPath(c.path, "is empty")
	}
	if c.info, err = c.file.Stat(); err != nil {
		return systemError(c.path, err)
	}
	size := c.info.Size()
	var found *recovery
	if !isEmpty {
		if found, err = scan(c.store, a, size); err != nil {
			return err
		}
	}
	if err := c.claimLockFile(); err != nil {
		return err
	}
	c.warn(found, created)
	switch {
	case isEmpty:
		a, size, err = c.create()
	case found.cut || found.at != a.End || len(anchors) < 2 || anchors[1] != a:
		size, err = found.finish(size)
		a = found.anchor
	}
	if err == nil {
		c.system.reset()
		c.fillBoard(a, size)
	}
	return err
}

// warn logs what the file or the old board tells about lost calls. found is nil if the file is empty.
func (c *client) warn(found *recovery, created bool) {
	old, log := c.board, c.options.Logger.With(slog.String("path", c.path))
	isOurs := old.magic.Load() == boardMagic && old.inode.Load() == inodeOf(c.info)
	switch {
	case found == nil && isOurs && !created:
		log.Warn("the file is empty although it has had a broker; a new one is created")
	case found == nil:
	case found.cut:
		log.Warn("the last calls before a crash are incomplete, and are undone", slog.Int64("byte", found.base.offset(found.at)))
	case isOurs && old.id.Load() == found.anchor.ID && old.end.Load() > found.at:
		log.Warn("the file lacks its last calls; the power has failed, or it is an older copy")
	case isOurs && old.failed.Load() != 0:
		log.Warn("a sync of the file has failed; check the disk")
	}
}

func (c *client) create() (a anchor, size int64, err error) {
	v, err := newView(&c.blocks, base{Start: 1}, checkpoint{Settings: c.options.newSettings()}, codec.Latest)
	if err != nil {
		return a, 0, err
	}
	if a, size, err = create(c.store, v, &c.tuning); err != nil {
		return a, 0, err
	}
	return a, size, syncFolder(c.absolute)
}

func (c *client) fillBoard(a anchor, size int64) {
	clear(c.page)
	b := c.board
	c.id, c.token = a.ID, firstToken+rand.Int64N(1<<62)
	b.id.Store(c.id)
	b.token.Store(c.token)
	b.inode.Store(inodeOf(c.info))
	b.size.Store(size)
	b.prepare(a.Base)
	b.end.Store(a.End)
	b.anchoring.Store(a.End)
	b.anchor.Store(a.End)
	b.synced.Store(a.End)
	b.magic.Store(boardMagic)
}

func (c *client) releaseBoard() {
	if c.page != nil {
		unmapPage(c.page)
	}
	if c.lockFile != nil {
		release(c.lockFile)
	}
	c.page, c.board, c.lockFile = nil, nil, nil
}

// releaseLocks tells the other connections that this one has ended.
func (c *client) releaseLocks() {
	unlockFile(c.file)
	if c.system != nil {
		c.system.unlockAll()
	}
}

// release frees everything. No other goroutine uses the client.
func (c *client) release() {
	if c.file != nil {
		c.releaseLocks()
		c.releaseBoard()
		release(c.file)
	}
}
