package disk

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"sync"

	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Options of a journal. The zero value is the default.
type Options struct {
	Sync   bool // whether each call waits for the disk, so that its changes survive a loss of power
	NoSync bool // whether no call waits for the disk; it excludes Sync
}

// A Journal stores the state of a broker in a file. The broker calls its methods
// and closes it. Any number of goroutines may use it.
type Journal struct {
	path    string // for error messages
	lock    *lock
	options Options

	mu          sync.Mutex        // guards everything below
	db          *bbolt.DB         // nil after a panic, because its own locks may still be held
	dbFile      *os.File          // the descriptor of db
	unmapped    bool              // whether db is useless, because the file could not grow with its mapping
	transaction uint64            // the ID of the last committed transaction
	total       uint64            // the sum of the records' weights
	topics      map[string]uint64 // topic => number
	broken      error             // error of all later calls if it is unknown what the file has; otherwise nil
}

var _ engine.Journal = (*Journal)(nil)

// fill is how full a page of messages gets before it is split. It is high,
// because messages are added at the end of their topic.
const fill = 0.9

// Load implements [engine.Journal]. It fails with [broker.ErrDamaged] if the state
// cannot be read.
func (j *Journal) Load() ([]engine.KeptTopic, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if err := j.remap(); err != nil {
		return nil, err
	}
	var kept []engine.KeptTopic
	err := j.run(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) (err error) {
			kept, err = new(loader).load(tx)
			return err
		})
	})
	if err != nil {
		return nil, damagedError(j.path, err)
	}
	for i, topic := range kept {
		j.topics[topic.Name] = uint64(i + 1)
	}
	return kept, nil
}

// CreateTopic implements [engine.Journal].
func (j *Journal) CreateTopic(topic string, options engine.TopicOptions) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	number := uint64(len(j.topics) + 1)
	err := j.update(func(c *change) error {
		return c.put(topicBucket, topicKey(number), topicBody(topic, options))
	})
	if err == nil {
		j.topics[topic] = number
	}
	return err
}

// Append implements [engine.Journal].
func (j *Journal) Append(topic string, offset int64, payload string, earliest int64) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	number := j.number(topic)
	return j.update(func(c *change) error {
		c.tx.Bucket(messageBucket).FillPercent = fill
		if err := c.put(messageBucket, messageKey(number, offset), []byte(payload)); err != nil {
			return err
		}
		return c.removeRange(messageBucket, topicKey(number), messageKey(number, earliest))
	})
}

// Save implements [engine.Journal].
func (j *Journal) Save(topic string, cursor engine.CursorID, progress engine.Progress, add []engine.DeadLetter,
	drop []int64) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	key := cursorKey(j.number(topic), cursor)
	progress = progress.WithLetters(add) //nolint:staticcheck // callers may still mark dead letters
	return j.update(func(c *change) error {
		for _, added := range add {
			if err := c.put(deadLetterBucket, deadLetterKey(key, added.ID), deadLetterBody(added)); err != nil {
				return err
			}
		}
		for _, id := range drop {
			if err := c.remove(deadLetterBucket, deadLetterKey(key, id)); err != nil {
				return err
			}
		}
		return c.put(cursorBucket, key, progressBody(progress))
	})
}

// Forget implements [engine.Journal].
func (j *Journal) Forget(topic string, cursor engine.CursorID) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	key := cursorKey(j.number(topic), cursor)
	return j.update(func(c *change) error {
		if err := c.removeRange(deadLetterBucket, key, deadLetterKey(key, -1)); err != nil {
			return err
		}
		return c.remove(cursorBucket, key)
	})
}

// Close implements [engine.Journal]. When it returns nil, all changes are on the
// disk, even without [Options.Sync]. If an earlier call failed with [broker.ErrStorage],
// Close returns its error again.
func (j *Journal) Close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	defer j.lock.release()
	if j.broken == nil && !j.lock.isInPlace() {
		j.fail(errMoved)
	}
	if j.broken == nil {
		syncFile := j.db.Sync
		if j.unmapped { // then db may be closed
			syncFile = j.lock.file.Sync
		}
		if err := syncFile(); err != nil {
			j.fail(err)
		}
	}
	if j.db != nil {
		_ = j.db.Close() // nothing is written any more
	}
	return j.broken
}

// number returns the number of a topic. The caller holds mu.
func (j *Journal) number(topic string) uint64 {
	number, known := j.topics[topic]
	if !known {
		panic("disk: no topic " + topic + " was created or loaded")
	}
	return number
}

// update makes an atomic change. The caller holds mu.
func (j *Journal) update(do func(*change) error) error {
	if err := j.remap(); err != nil {
		return err
	}
	var c change
	err := j.run(func(db *bbolt.DB) error {
		if !j.lock.isInPlace() {
			return errMoved
		}
		err := transact(db, func(tx *bbolt.Tx) error {
			if err := j.checkUnchanged(tx); err != nil {
				return err
			}
			c = change{tx: tx, total: j.total}
			return errors.Join(do(&c), c.finish())
		})
		if err == nil && j.options.Sync {
			err = db.Sync()
		}
		return err
	})
	if err == nil {
		j.total = c.total
		j.transaction++
		return nil
	}
	if nothingWritten(err) {
		return writeError(j.path, err)
	}
	if j.broken == nil && growthError(err) != nil {
		j.unmapped = true // before the change has written anything
		return writeError(j.path, err)
	}
	if j.broken == nil {
		j.fail(err)
	}
	return j.broken
}

// remap opens the database again if it has lost its mapping. The caller holds mu.
func (j *Journal) remap() error {
	if j.broken != nil {
		return j.broken
	}
	if !j.unmapped {
		return nil
	}
	_ = j.db.Close()
	err := j.openDB()
	j.unmapped = err != nil
	if err != nil && !errors.Is(err, broker.ErrDiskFull) {
		j.fail(errors.New(err.Error())) // of no other kind than ErrStorage
		return j.broken
	}
	return err
}

// transact is like db.Update, but leaves the transaction open after a panic; run then drops db.
// Update would check all pages of the damaged file, and panic on another goroutine, which ends
// the process.
func transact(db *bbolt.DB, do func(*bbolt.Tx) error) error {
	tx, err := db.Begin(true)
	if err != nil {
		return err
	}
	if err := do(tx); err != nil {
		_ = tx.Rollback() // fails only if the transaction has ended
		return err
	}
	return tx.Commit()
}

// fail makes all later calls fail.
func (j *Journal) fail(reason error) {
	j.broken = fmt.Errorf("%w: %s cannot be used any more: %w; make a backup before you close the broker",
		broker.ErrStorage, j.path, reason)
}

// run calls the function do, unless the journal is broken. If do panics, the journal
// is broken from then on. The caller holds mu.
func (j *Journal) run(do func(*bbolt.DB) error) error {
	if j.broken != nil {
		return j.broken
	}
	err := recoverPanic(func() error { return do(j.db) })
	if errors.Is(err, errPanic) {
		abandon(j.db, j.dbFile)
		j.db = nil
		j.broken = damagedError(j.path, err)
		return j.broken
	}
	return err
}

var errPanic = errors.New("bbolt panicked")

// recoverPanic calls the function do and returns its panics and memory faults as
// errors. bbolt panics if a page is damaged, and causes a memory fault if another
// program has truncated the file.
func recoverPanic(do func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", errPanic, p)
		}
	}()
	return do()
}
