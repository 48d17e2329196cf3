package file

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	defaultTimeout = 30 * time.Second
	retryInterval  = 10 * time.Millisecond // between two attempts of a call while the file is busy
)

// A client is a connection to a file, and a [remote.Client]. For a call, it takes the write lock, applies the calls
// of the other connections to its own local state, applies its own call, and appends it to the journal.
//
// The order of locks is mu, the write lock, syncing. A method needs mu unless its comment says otherwise.
type client struct {
	// These fields never change after open.
	path, absolute string // as the user gave it, and without links
	options        Options
	tuning         tuning
	settings       settings
	file, lockFile *os.File
	info           fs.FileInfo // describes file
	device         device      // reads, writes and syncs file
	store          *store
	system         system
	mapping        []byte // the memory of the shared page
	shared         *sharedPage
	id             uint64 // identifies the file
	token          int64  // names the lock that all users of the shared page hold
	session        uint32

	closing    context.Context // ends when Close begins; canceled under mu
	beginClose context.CancelFunc
	once       sync.Once      // makes Close run once
	users      sync.WaitGroup // goroutines that use the shared page or the file without mu

	written signal // tells maintain that there is something to sync
	urgent  signal // tells maintain to sync at once
	syncs   syncGroup
	backup  sync.Mutex  // one backup at a time
	pinned  atomic.Bool // a backup of this connection reads the file

	mu       sync.Mutex
	failure  error       // why the connection has ended, or nil
	local    *localState // nil if it must be loaded again
	blocks   cache
	reserve  knownReserve
	checked  time.Time // when the file was last found in its place
	skew     int64     // the result of skewAt when the clock was last followed
	stuck    stuckHolder
	wrote    bool     // the connection has committed a change
	pending  [][]byte // calls that come before all others, although their callers are gone
	watchers watchers
	wakeUps  []remote.WakeUp // caused by the changes since the write lock was taken
}

// A signal wakes a goroutine, now or when it waits the next time.
type signal chan struct{}

func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}

func newClient(path string, o Options, t tuning) *client {
	c := &client{path: path, options: o, tuning: t, written: make(signal, 1), urgent: make(signal, 1)}
	c.skew = skewAt(time.Now())
	c.closing, c.beginClose = context.WithCancel(context.Background())
	return c
}

// HomeID implements [remote.Identifier]. The ID of the file would not do, because a copy has it, too. It needs no lock.
func (c *client) HomeID() uint64 { return uint64(c.token) }

// Call implements [remote.Client]. It takes its locks itself.
func (c *client) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	var result remote.Result
	var effect remote.Effect
	var wanted int64 // position that the disk must have before the result may be seen
	err := c.retry(ctx, func() (err error) {
		if c.closing.Err() != nil {
			return broker.ErrClosed
		}
		result, effect, err = c.call(call)
		if err == nil && c.options.Sync {
			if position := min(c.shared.syncWanted.Load(), c.shared.end.Load()); position > c.shared.synced.Load() {
				wanted = position
				c.users.Add(1)
			}
		}
		return err
	})
	if wanted != 0 {
		defer c.users.Done()
		err = c.awaitDisk(wanted)
		if err != nil && effect != remote.Nothing {
			return nil, unknownOutcome("the disk may lack the call", err)
		}
	}
	switch {
	case err == nil && result.Error != nil && result.Error.Damaged:
		return nil, result.Error.InFile(c.path)
	case err == nil && result.Error != nil:
		return nil, result.Error
	case keepTrying && (errors.Is(err, broker.ErrTimedOut) || errors.Is(err, broker.ErrDiskFull)):
		return nil, c.postpone(call, err)
	}
	return result.Value, err
}

// unknownOutcome keeps only the text of the cause, because its kind would say that nothing has happened.
func unknownOutcome(what string, cause error) error {
	return fmt.Errorf("%w: %s (%s)", broker.ErrUnknownOutcome, what, cause.Error())
}

// entryFor returns the entry for a call of this connection. It needs no lock.
func (c *client) entryFor(call []byte, now time.Time) entry {
	session := remote.Session(c.session)
	return entry{callFrame, remote.Entry{Session: session, Time: now, Level: codec.Latest, Call: call}}
}

func (c *client) call(call []byte) (result remote.Result, effect remote.Effect, err error) {
	e := c.entryFor(call, time.Now())
	if event.IsQuery(&e.Entry) {
		if len(c.pending) > 0 {
			_ = c.locked(func() error { return c.prepare(e.Time) }) // queries must work on a busy file
		}
		failures := c.blocks.failures // an inspection skips a block that it cannot read
		err := c.recovering(func() error {
			if err := c.refresh(e.Time); err != nil {
				return err
			}
			result, _ = c.local.apply(&e)
			return nil
		})
		// After a failure, the space may have been reused meanwhile. The write lock prevents that.
		if err == nil && c.blocks.failures == failures {
			return result, remote.Nothing, nil
		}
	}
	err = c.locked(func() (err error) {
		e.Time = time.Now()
		if err := c.prepare(e.Time); err != nil {
			return err
		}
		result, effect, err = c.change(&e)
		return err
	})
	return result, effect, err
}

// prepare verifies the file, follows the clock, ends the sessions of dead processes, and makes the postponed calls. It
// needs the write lock.
func (c *client) prepare(now time.Time) error {
	if err := c.checkFile(now); err != nil {
		return err
	}
	if err := c.followClock(now); err != nil {
		return err
	}
	if c.shared.isTimeToReap(now) {
		c.shared.reaped.Store(now.UnixNano())
		if err := c.endSessions(c.isDead); err != nil && !errors.Is(err, broker.ErrDiskFull) {
			return err
		}
	}
	for len(c.pending) > 0 {
		e := c.entryFor(c.pending[0], now)
		e.Undoable = true
		result, _, err := c.change(&e)
		if err != nil && (endsConnection(err) || !errors.Is(err, broker.ErrDamaged)) {
			return err
		}
		c.pending[0] = result.Undo // gives back what the call has taken, because its caller is gone
		if result.Undo == nil {
			c.pending = c.pending[1:]
		}
	}
	return nil
}

// postpone makes a call as soon as that is possible. It needs no lock.
func (c *client) postpone(call []byte, cause error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closing.Err() != nil {
		return broker.ErrClosed
	}
	c.pending = append(c.pending, call)
	if len(c.pending) == 1 {
		c.users.Go(func() {
			for left := true; left && c.pause(retryInterval); {
				_ = c.attempt(func() error {
					err := c.locked(func() error { return c.prepare(time.Now()) })
					left = len(c.pending) > 0
					return err
				})
				left = left && c.ended() == nil
			}
		})
	}
	return unknownOutcome("the call may still take effect", cause)
}

// pause waits, and returns false if the connection is closed first. It needs no lock.
func (c *client) pause(d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-c.closing.Done():
		return false
	}
}

// ended returns why the connection has ended, or nil. It takes mu.
func (c *client) ended() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.failure
}

// retry makes attempts until the file is not busy. It gives up after the timeout, or [remote.Grace] after
// the end of ctx. It takes mu.
func (c *client) retry(ctx context.Context, do func() error) error {
	var deadline time.Time
	for ended := ctx.Done(); ; {
		err := c.attempt(do)
		if !isBusy(err) {
			return err
		}
		if deadline.IsZero() {
			deadline = time.Now().Add(c.options.Timeout)
		}
		if ended != nil && ctx.Err() != nil {
			deadline = time.Now().Add(min(time.Until(deadline), remote.Grace))
			ended = nil
		}
		if time.Until(deadline) <= 0 || !Sleep(retryInterval) {
			return fmt.Errorf("%w: %q: %s", broker.ErrTimedOut, c.path, err.Error())
		}
	}
}

// attempt calls do with mu, unless the connection has ended. Afterwards it tells the watches.
func (c *client) attempt(do func() error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.failure != nil {
		return c.failure
	}
	err := c.recovering(func() error {
		if err := c.checkSharedPage(); err != nil {
			return err
		}
		defer c.checkWatches()
		return do()
	})
	if endsConnection(err) {
		return c.end(err)
	}
	return err
}

// recovering is [catching], but also drops the local state after a panic.
func (c *client) recovering(do func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			c.local = nil
			err = panicError(c.path, p)
		}
	}()
	return do()
}

// end ends the connection permanently, and returns the first reason. The other connections then remove its members.
func (c *client) end(reason error) error {
	if c.failure == nil {
		c.failure = reason
		c.local = nil
		c.pending = nil
		c.releaseLocks()
		c.watchers.wakeAll()
	}
	return c.failure
}

// Close implements [remote.Client]. It takes its locks itself.
func (c *client) Close(ctx context.Context) {
	c.once.Do(func() {
		c.mu.Lock()
		c.beginClose()
		c.watchers.wakeAll()
		wrote := c.wrote || len(c.pending) > 0
		hadEnded := c.failure != nil
		c.checked = time.Time{} // so that leave verifies the file
		c.mu.Unlock()
		left := !wrote || c.leave(ctx) == nil
		_ = catchFault(func() { c.shared.wakeAll(c.system) }) // ends the wait of listen
		c.users.Wait()
		if wrote {
			c.finish(ctx)
		}
		if err := c.ended(); err != nil && wrote && !hadEnded {
			c.options.Logger.Warn("the file may lack the last calls", slog.Any("error", err))
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		if left {
			c.system.unlock(int64(c.session), true)
		}
		c.failure = broker.ErrClosed
		c.local = nil
		c.blocks = cache{}
		c.release()
	})
}

// leave ends the session, so that its deliveries count no attempt. It takes mu.
func (c *client) leave(ctx context.Context) error {
	return c.lockedUntil(ctx)(func() error {
		now := time.Now()
		err := runSteps(func() error { return c.prepare(now) }, c.catchUpLocked)
		if err == nil && c.local.saved.Sessions[remote.Session(c.session)] {
			_, _, err = c.change(&entry{closeFrame, remote.Entry{
				Session: remote.Session(c.session),
				Time:    now,
				Level:   c.local.level,
			}})
		}
		return err
	})
}

// unlocked calls a function that uses the shared page without mu, and ends the connection if its error requires that.
func (c *client) unlocked(do func() error) (err error) {
	if !catchFault(func() { err = do() }) {
		err = lockFileError(c.path)
	}
	if !endsConnection(err) {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.end(err)
}

// catchFault calls a function that uses the shared page without mu. It returns false if access to the page faults.
func catchFault(do func()) (ok bool) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		p := recover()
		if _, isFault := p.(interface{ Addr() uintptr }); p != nil && !isFault {
			panic(p)
		}
	}()
	do()
	return true
}
