package disk

import (
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// The layouts of a file. Every layout, also a future one, is a bbolt database with pages of
// pageSize and has the sealed record "version" in the bucket "format". So each version of
// this package can tell a newer file from a damaged one.
const (
	firstLayout   = 1 // Open converts it; migrate.go describes it
	currentLayout = 2 // all new files have it; record.go describes it

	versionPrefix = "eventbroker pubsub " // begins the record "version"; the layout follows
)

func versionBody() []byte { return []byte(versionPrefix + strconv.Itoa(currentLayout)) }

// A newerError is the layout of a file that only a later version can read.
type newerError int

func (e newerError) Error() string {
	return fmt.Sprintf("was written by a newer version of EventBroker: it has layout %d, "+
		"and this version reads layouts up to %d; upgrade EventBroker", int(e), currentLayout)
}

// readLayout returns the layout of a state, or a [newerError]. It reads only the pages that
// lead to the record "version", because the others may have any content in a newer layout.
func (m meta) readLayout(file io.ReaderAt) (int, error) {
	c := checker{file: file, used: make([]bool, m.end)}
	root, err := c.read(m.root, maxOverflow)
	if err != nil {
		return 0, err
	}
	bucket, err := c.find(root, formatBucket)
	if err != nil {
		return 0, err
	}
	format, err := c.bucketRoot(bucket)
	if err != nil {
		return 0, err
	}
	record, err := c.find(format, versionKey)
	if err != nil {
		return 0, err
	}
	body, err := unseal(versionKey, record)
	if err != nil {
		return 0, fmt.Errorf("record %s: %w", versionKey, err)
	}
	number, ours := strings.CutPrefix(string(body), versionPrefix)
	layout, err := strconv.Atoi(number)
	switch {
	case !ours || err != nil || layout < firstLayout:
		return 0, errForeign
	case layout > currentLayout:
		return 0, newerError(layout)
	}
	return layout, nil
}

// bucketRoot returns the root page of the bucket with this value.
func (c *checker) bucketRoot(value []byte) (page, error) {
	switch {
	case len(value) >= headerSize && order.Uint64(value) != 0:
		return c.read(order.Uint64(value), maxOverflow)
	case len(value) >= 2*headerSize:
		return parsePage(value[headerSize:]), nil
	}
	return page{}, errBucket
}

// find returns the value of a key on the page or below it. It fails with errForeign if the
// key is missing.
func (c *checker) find(p page, key []byte) ([]byte, error) {
	elements, err := p.elements(nil, nil)
	if err != nil {
		return nil, fmt.Errorf("page %d: %w", p.id, err)
	}
	var last element // the last element whose key is at most key
	for _, e := range elements {
		if bytes.Compare(e.key, key) <= 0 {
			last = e
		}
	}
	switch {
	case p.flags == leafFlag && bytes.Equal(last.key, key):
		return last.value, nil
	case p.flags == leafFlag || last.key == nil:
		return nil, errForeign
	}
	child, err := c.read(last.child, maxOverflow)
	if err != nil {
		return nil, err
	}
	return c.find(child, key)
}
