package disk

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Options of a journal. With the zero value, a publish and each other change that you ask the broker for wait for the
// disk. The outcomes of handlers do not wait, so a loss of power may repeat the deliveries of about the last second.
type Options struct {
	Sync   bool // whether the outcomes of handlers wait for the disk, too
	NoSync bool // whether nothing waits, so that a loss of power may cost about the last second; it excludes Sync
}

// A tuning has what tests change.
type tuning struct {
	garbage    int64         // a compaction needs this much more garbage than the state has bytes
	reserve    int64         // the part of the reserve that does not depend on the state; see room.go
	flushAfter time.Duration // the time from a change until the header names it
	retryAfter time.Duration // the pause after a compaction has found no room

	wrap func(wal.Device) wal.Device // nil except in tests
}

var defaultTuning = tuning{garbage: 1 << 20, reserve: 64 << 10, flushAfter: time.Second, retryAfter: time.Second}

// A Journal stores the state of a broker in a file. The broker calls its methods
// and closes it. Any number of goroutines may use it.
type Journal struct {
	lock       *lock
	options    Options
	tuning     tuning
	syncer     *wal.Syncer
	isDeferred atomic.Bool // whether DeferSyncs was called

	// broken is the error of all later calls, once it is unknown what the file has. A sync sets it without a lock.
	broken atomic.Pointer[error]

	maintaining sync.Mutex // held during a compaction, a flush and Close; locked before mu

	mu         sync.Mutex // guards everything below; never held during a sync
	log        *log
	state      *state
	isClosed   bool
	flushTimer *time.Timer // nil unless a flush is due
	compaction compaction
}

var _ engine.Journal = (*Journal)(nil)

// Load implements [engine.Journal].
func (j *Journal) Load() ([]engine.KeptTopic, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if err := j.checkUsable(); err != nil {
		return nil, err
	}
	topics := j.state.snapshot()
	for i := range topics {
		t := &topics[i]
		t.Payloads = slices.Clone(t.Payloads)
		for k := range t.Cursors {
			t.Cursors[k].Letters = slices.Clone(t.Cursors[k].Letters)
		}
	}
	return topics, nil
}

// CreateTopic implements [engine.Journal].
func (j *Journal) CreateTopic(topic string, options engine.TopicOptions) error {
	return j.store(topic, &change{kind: topicFrame, retain: options.Retain, text: topic})
}

// Append implements [engine.Journal].
func (j *Journal) Append(topic string, offset int64, payload string, earliest int64) error {
	c := &change{kind: messageFrame, offset: offset, text: payload}
	j.mu.Lock()
	if number, exists := j.state.numbers[topic]; exists {
		t := j.state.topics[number]
		c.removes = min(max(earliest-t.earliest, 0), int64(len(t.payloads)))
	}
	j.mu.Unlock()
	return j.store(topic, c)
}

// Save implements [engine.Journal].
func (j *Journal) Save(topic string, cursor engine.CursorID, progress engine.Progress, add []engine.DeadLetter,
	drop []int64) error {
	return j.store(topic, &change{kind: saveFrame, cursor: cursor, progress: progress, add: add, drop: drop})
}

// Forget implements [engine.Journal].
func (j *Journal) Forget(topic string, cursor engine.CursorID) error {
	return j.store(topic, &change{kind: forgetFrame, cursor: cursor})
}

// DeferSyncs implements [engine.SyncDeferrer]; only the broker calls it. Until then, each change waits for the disk
// unless [Options.NoSync] is set, because the journal cannot tell a confirmation from a seek.
func (j *Journal) DeferSyncs() (position func() int64, commit func(position int64) error) {
	j.isDeferred.Store(true)
	return j.log.writes.Load, j.commit
}

// store makes a change, and waits for the disk unless the broker will.
func (j *Journal) store(topic string, c *change) error {
	position, isCrowded, err := j.write(topic, c, true)
	if isCrowded {
		position, err = j.compactAndWrite(topic, c)
	}
	mayBeOutcome := c.kind == saveFrame || c.kind == forgetFrame
	switch {
	case err != nil:
		return err
	case !j.isDeferred.Load():
		return j.commit(position)
	case j.options.Sync && mayBeOutcome: // before the subscription gets its next message
		return j.syncer.Await(position)
	}
	return nil
}

// write appends the change to the log, and returns its position. If mayCompact is set, isCrowded reports whether it has
// failed for room that compactions would make.
func (j *Journal) write(topic string, c *change, mayCompact bool) (position int64, isCrowded bool, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	number, exists := j.state.numbers[topic]
	if !exists {
		number = int64(len(j.state.topics))
	}
	c.topic = number
	err = j.access(func() error {
		if !j.state.allows(c) {
			return &broker.ArgumentError{Argument: "change", Reason: fmt.Sprintf("does not fit the topic %q", topic)}
		}
		return j.log.append(c, func(size int64) error {
			compactionHelps, err := j.makeRoom(c, size)
			isCrowded = compactionHelps && mayCompact
			if !isCrowded && osfile.NoRoom(err) != nil && j.mayUseLastRoom(c) {
				return nil
			}
			return err
		})
	})
	if err == nil {
		j.state.apply(c)
		j.flushSoon()
		j.compactIfDue()
	}
	return j.log.writes.Load(), isCrowded, err
}

// compactAndWrite is write for a change that needs compactions. The running compaction may already be enough.
func (j *Journal) compactAndWrite(topic string, c *change) (int64, error) {
	j.maintaining.Lock()
	defer j.maintaining.Unlock()
	for mayCompact := true; ; mayCompact = j.compact() == nil {
		if position, isCrowded, err := j.write(topic, c, mayCompact); !isCrowded {
			return position, err
		}
	}
}

// commit is the wait that follows a publish, or another change by a user.
func (j *Journal) commit(position int64) error {
	j.throttle()
	if j.options.NoSync {
		return nil
	}
	return j.syncer.Commit(position)
}

// sync is the syncer's function.
func (j *Journal) sync() (position int64, err error) {
	if err := j.failure(); err != nil {
		return 0, err
	}
	position = j.log.writes.Load()
	if err := j.log.device.Sync(); err != nil {
		return 0, j.fail(err)
	}
	return position, nil
}

// syncAll waits until the disk has all writes so far. The caller does not hold mu.
func (j *Journal) syncAll() error { return j.syncer.Await(j.log.writes.Load()) }

// Close implements [engine.Journal]. When it returns nil, all changes are on the disk, even with [Options.NoSync]. If
// the journal has failed with [broker.ErrStorage], in a call or in the background, Close returns that error.
func (j *Journal) Close() error {
	j.maintaining.Lock()
	defer j.maintaining.Unlock()
	if j.isClosed { // only Close sets it
		return j.failure()
	}
	j.compactWhileDue()
	// On a full disk, the header may stay behind. The next Open finds the later frames all the same.
	_ = j.advanceHeader()
	j.mu.Lock()
	_ = j.access(j.log.verifyHeader)
	j.isClosed = true
	if j.flushTimer != nil {
		j.flushTimer.Stop()
	}
	j.mu.Unlock()
	_ = j.syncAll() // also after a failure, because no sync may be running when the file is closed
	j.lock.release()
	return j.failure()
}

// access calls a function that writes to the file, unless another program has taken the file away. Each error of the
// system but a full disk ends the journal. The caller holds mu.
func (j *Journal) access(write func() error) error {
	if err := j.checkUsable(); err != nil {
		return err
	}
	err := osfile.CheckPlace(j.lock.file, j.lock.info, j.lock.absolute, j.log.size)
	if err == nil {
		err = j.log.verifyEnd()
	}
	if err == nil {
		err = write()
	}
	switch {
	case err == nil, errors.Is(err, broker.ErrInvalidArgument):
		return err
	case osfile.NoRoom(err) != nil:
		return osfile.WriteError(j.lock.path, err)
	}
	return j.fail(err)
}

// locked is access for the work in the background, which does not hold mu. It also checks the header.
func (j *Journal) locked(write func() error) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.access(func() error {
		if err := j.log.verifyHeader(); err != nil {
			return err
		}
		return write()
	})
}

// checkUsable fails if the journal is broken or closed. The caller holds mu.
func (j *Journal) checkUsable() error {
	if j.isClosed {
		return cmp.Or(j.failure(), broker.ErrClosed)
	}
	return j.failure()
}

// fail makes all later calls fail, and returns their error.
func (j *Journal) fail(reason error) error {
	err := fmt.Errorf("%w: %s cannot be used any more: %w; make a backup before you close the broker",
		broker.ErrStorage, j.lock.path, withoutPath(reason))
	j.broken.CompareAndSwap(nil, &err)
	return j.failure()
}

func (j *Journal) failure() error {
	if err := j.broken.Load(); err != nil {
		return *err
	}
	return nil
}
