package disk

import (
	"bytes"

	"go.etcd.io/bbolt"
)

// A change is one atomic change of a file. It keeps the total up to date.
type change struct {
	tx    *bbolt.Tx
	total uint64
}

// put adds a record or replaces the one with the same key.
func (c *change) put(bucket, key, body []byte) error {
	b := c.tx.Bucket(bucket)
	record := seal(key, body)
	c.total += weight(record) - weight(b.Get(key))
	return b.Put(key, record)
}

// remove removes a record, if it exists.
func (c *change) remove(bucket, key []byte) error {
	b := c.tx.Bucket(bucket)
	c.total -= weight(b.Get(key))
	return b.Delete(key)
}

// removeRange removes the records with keys from first up to, but not including, end.
// It seeks each time, because the position of a cursor is undefined after a deletion.
func (c *change) removeRange(bucket, first, end []byte) error {
	b := c.tx.Bucket(bucket)
	cursor := b.Cursor()
	for {
		key, record := cursor.Seek(first)
		if key == nil || bytes.Compare(key, end) >= 0 {
			return nil
		}
		c.total -= weight(record)
		if err := b.Delete(key); err != nil {
			return err
		}
	}
}

// finish writes the total.
func (c *change) finish() error {
	return c.tx.Bucket(formatBucket).Put(totalKey, seal(totalKey, totalBody(uint64(c.tx.ID()), c.total)))
}
