package disk

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Layout 1 has the buckets, keys and checksums of record.go, with these differences:
//
//   - The bucket "format" has no record "total".
//   - A cursor has only next, attempts and lost.
//   - A dead letter has one more byte after its attempts, which is 1 while it is being
//     redelivered. Its attempts then belong to the redelivery.
//   - The file has a list of its free pages.

// migrate converts the open file from layout 1 to the current layout.
//
// It uses one transaction in the file itself, not a new file. So the file keeps its lock,
// owner, permissions and links, the folder may be read-only, and only cursors and dead letters need
// room and memory, because the messages stay where they are.
//
// bbolt writes the new pages to free space, syncs, and only then writes the meta page that
// refers to them. Until then the file has its old state, which the old version can still open.
func (j *Journal) migrate() error {
	var damage error
	err := j.run(func(db *bbolt.DB) error {
		// If the last process was killed, the disk may still need pages that are free in memory.
		if err := db.Sync(); err != nil {
			return err
		}
		db.NoSync = false
		defer func() { db.NoSync = true }()
		return transact(db, func(tx *bbolt.Tx) error {
			c := change{tx: tx, total: j.total}
			damage = c.convert()
			j.transaction = uint64(tx.ID())
			j.total = c.total
			return damage
		})
	})
	switch {
	case damage != nil || errors.Is(err, errPanic):
		return damagedError(j.path, err)
	case err != nil:
		return writeError(j.path, err)
	}
	return nil
}

// convert rewrites the records of layout 1. It fails if they are not a state of a broker.
//
//nolint:staticcheck // layout 1 marks dead letters with the deprecated field Again
func (c *change) convert() error {
	deadLetters := map[string][]engine.DeadLetter{} // key of a cursor => its dead letters
	err := c.rewrite(deadLetterBucket, func(key []byte, body *reader) ([]byte, error) {
		cursor := key[:max(0, len(key)-8)]
		id := (&reader{rest: key[len(cursor):]}).int()
		l := engine.DeadLetter{ID: id, Offset: body.int(), Attempts: int(body.int()), Again: body.byte() == 1}
		earlier := deadLetters[string(cursor)]
		if l.Again && len(earlier) > 0 && !earlier[len(earlier)-1].Again {
			return nil, errMisplaced
		}
		deadLetters[string(cursor)] = append(earlier, l) // without the payload, to save memory
		l.Payload = string(body.bytes(body.int()))
		l.Error = string(body.rest)
		return deadLetterBody(l), nil
	})
	if err != nil {
		return err
	}
	err = c.rewrite(cursorBucket, func(key []byte, body *reader) ([]byte, error) {
		progress := engine.Progress{Next: body.int(), Attempts: int(body.int()), Lost: body.int()}
		return progressBody(progress.WithLetters(deadLetters[string(key)])), nil
	})
	if err != nil {
		return err
	}
	// A file that Load would refuse must remain unchanged.
	if _, err := (&loader{checkOnly: true}).load(c.tx); err != nil {
		return err
	}
	return cmp.Or(c.put(formatBucket, versionKey, versionBody()), c.finish())
}

// rewrite replaces the body of each record of a bucket with what the function convert returns.
// It seeks each time, because the position of a cursor is undefined after a change.
func (c *change) rewrite(bucket []byte, convert func(key []byte, body *reader) ([]byte, error)) error {
	b := c.tx.Bucket(bucket)
	b.FillPercent = fill
	cursor := b.Cursor()
	for key, record := cursor.First(); key != nil; key, record = cursor.Seek(slices.Concat(key, []byte{0})) {
		old, err := unseal(key, record)
		body := &reader{rest: old}
		var converted []byte
		if err == nil {
			converted, err = convert(key, body)
		}
		if body.failed {
			err = errTooShort
		}
		if err == nil {
			err = c.put(bucket, key, converted)
		}
		if err != nil {
			return fmt.Errorf("record %x of %s: %w", key, bucket, err)
		}
	}
	return nil
}

// freelist checks the list of free pages of layout 1, and marks them as used. Otherwise a
// damaged list would make bbolt overwrite pages that have records.
func (c *checker) freelist(id uint64) error {
	const idSize = 8
	p, err := c.read(id, 1+uint64(len(c.used))*idSize/pageSize)
	if err != nil {
		return err
	}
	count := uint64(p.count)
	ids := p.bytes[headerSize:]
	if count == 0xFFFF { // the header is too small for the count, so the list begins with it
		count = order.Uint64(ids)
		ids = ids[idSize:]
	}
	if p.flags != freelistFlag || count > uint64(len(ids))/idSize {
		return fmt.Errorf("page %d: it is no list of free pages", id)
	}
	for free := range slices.Chunk(ids[:count*idSize], idSize) {
		if err := c.markUsed(order.Uint64(free), 1); err != nil {
			return err
		}
	}
	return nil
}
