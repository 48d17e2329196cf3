package file

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// A system has the numbered locks of one connection, which end with its process, and lets it wait for a word of
// the shared page. Any number of goroutines may use it.
type system interface {
	// lock reports whether it has got the lock. It does not wait.
	lock(number int64, shared bool) (bool, error)
	// unlock releases the lock. With last, the number is never used again.
	unlock(number int64, last bool)
	// probe tells whether another connection has the lock.
	probe(number int64) lockState
	// reset removes what earlier connections have left. The first connection of a file calls it with the open lock.
	reset()
	// unlockAll releases all locks of the connection.
	unlockAll()

	// wait returns when the word may have changed from this value, or after the limit.
	wait(word *atomic.Uint32, value uint32, limit time.Duration)
	// sleep is a wait that is mostly long. Its caller must hold no mutex.
	sleep(word *atomic.Uint32, value uint32, limit time.Duration)
	// wake ends the waits of count threads after the word has changed from the old value, and returns their number.
	// A system that ends all waits returns uncounted, or 0 if it knows that no thread waits.
	wake(word *atomic.Uint32, old uint32, count int) int
}

// A crowdSystem is a [system] with a form of wait that takes less CPU if many processes wait for each other.
type crowdSystem interface {
	waitInCrowd(word *atomic.Uint32, value uint32, limit time.Duration)
}

const uncounted = -1

// The numbers of the locks. Those from firstSession up to firstToken are sessions.
const (
	openLock     = 0 // while a connection opens the file
	backupLock   = 1 // shared while a backup reads the file
	firstSession = 8
	firstToken   = 1 << 31
)

// isSession reports whether the lock is a session's. A shared lock is enough to probe it, and disturbs no other probe.
func isSession(number int64) bool { return firstSession <= number && number < firstToken }

type lockState int

const (
	unknown lockState = iota
	free
	held
)

// stateAfter returns what an attempt to take a lock tells about its state before.
func stateAfter(got bool, err error) lockState {
	switch {
	case got:
		return free
	case err == nil:
		return held
	}
	return unknown
}

// A portableSystem has a file for each lock, and polls the words. It locks with flock.
type portableSystem struct {
	folder string
	like   fs.FileInfo // has the owner and the permissions

	mu    sync.Mutex
	files map[int64]*os.File // the files that this connection has locked, by lock number
}

const pollInterval = time.Millisecond

func newPortableSystem(path string, like fs.FileInfo) (system, error) {
	s := &portableSystem{folder: path + "-locks", like: like, files: map[int64]*os.File{}}
	err := os.Mkdir(s.folder, 0o700)
	if err == nil {
		osfile.CopyOwner(s.folder, like)
		err = os.Chmod(s.folder, like.Mode().Perm()|like.Mode().Perm()&0o444>>2)
	}
	if errors.Is(err, fs.ErrExist) {
		err = nil
	}
	return s, openError(s.folder, err)
}

func (s *portableSystem) path(number int64) string {
	return filepath.Join(s.folder, strconv.FormatInt(number, 10))
}

func (s *portableSystem) lock(number int64, shared bool) (bool, error) {
	file, err := os.OpenFile(s.path(number), os.O_RDONLY|os.O_CREATE, 0o600)
	if err != nil {
		return false, openError(s.path(number), err)
	}
	osfile.CopyAccess(file, s.like)
	OnLock(file.Fd(), true)
	got, err := lockFile(file, shared)
	if !got {
		closeLocked(file)
		return false, systemError(file.Name(), err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.files[number] = file
	return true, nil
}

// closeLocked closes a file that OnLock knows. It unlocks the file first, because a process that is just being started
// has a copy of the descriptor.
func closeLocked(file *os.File) {
	unlockFile(file)
	OnLock(file.Fd(), false)
	_ = file.Close()
}

func (s *portableSystem) unlock(number int64, last bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if file := s.files[number]; file != nil {
		closeLocked(file)
		delete(s.files, number)
	}
	if last {
		_ = os.Remove(s.path(number))
	}
}

// probe returns unknown for a missing file, because another program may have deleted it while its process lives.
func (s *portableSystem) probe(number int64) lockState {
	file, err := os.Open(s.path(number))
	if err != nil {
		return unknown
	}
	OnLock(file.Fd(), true)
	defer closeLocked(file)
	return stateAfter(lockFile(file, isSession(number)))
}

func (s *portableSystem) reset() {
	entries, _ := os.ReadDir(s.folder)
	for _, e := range entries {
		if number, err := strconv.ParseInt(e.Name(), 10, 64); err == nil && number != openLock {
			_ = os.Remove(s.path(number))
		}
	}
}

func (s *portableSystem) unlockAll() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, file := range s.files {
		closeLocked(file)
	}
	clear(s.files)
}

// wait blocks its thread, as the native systems do. The caller may hold a mutex, and in a bubble of testing/synctest,
// no timer fires while another goroutine waits for that mutex.
func (*portableSystem) wait(word *atomic.Uint32, value uint32, limit time.Duration) {
	poll(word, value, limit, sleepThread)
}

func (*portableSystem) sleep(word *atomic.Uint32, value uint32, limit time.Duration) {
	poll(word, value, limit, time.Sleep)
}

func (*portableSystem) wake(*atomic.Uint32, uint32, int) int { return uncounted }

// poll waits for a change of the word. It checks less often the longer it waits, so that an idle process needs little.
func poll(word *atomic.Uint32, value uint32, limit time.Duration, sleep func(time.Duration)) {
	began := time.Now()
	pause := pollInterval / 16
	for word.Load() == value && time.Since(began) < limit {
		sleep(pause)
		pause = min(2*pause, 5*pollInterval)
	}
}
