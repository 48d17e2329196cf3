package disk

import (
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// The layouts of an old file. Its record "version" in the bucket "format" has the prefix and the number.
const (
	firstLayout  = 1
	secondLayout = 2

	versionPrefix = "eventbroker pubsub "
)

// readLayout returns the layout of a state. It reads only the pages that lead to the record "version".
func (m meta) readLayout(file io.ReaderAt) (int, error) {
	c, root, err := m.openBucket(file, formatBucket)
	if err != nil {
		return 0, err
	}
	record, err := c.find(root, versionKey)
	if err != nil {
		return 0, err
	}
	body, err := unseal(versionKey, record)
	if err != nil {
		return 0, fmt.Errorf("record %s: %w", versionKey, err)
	}
	number, ours := strings.CutPrefix(string(body), versionPrefix)
	layout, err := strconv.Atoi(number)
	if !ours || err != nil || layout < firstLayout || layout > secondLayout {
		return 0, errForeign
	}
	return layout, nil
}

// openBucket returns the root page of a bucket, and a checker that reads the pages below it.
func (m meta) openBucket(file io.ReaderAt, name []byte) (c *checker, root page, err error) {
	c = &checker{file: file, used: make([]bool, m.end)}
	if root, err = c.read(m.root, maxOverflow); err != nil {
		return nil, page{}, err
	}
	value, err := c.find(root, name)
	switch {
	case err != nil:
		return nil, page{}, err
	case len(value) >= headerSize && order.Uint64(value) != 0:
		root, err = c.read(order.Uint64(value), maxOverflow)
		return c, root, err
	case len(value) >= 2*headerSize:
		return c, parsePage(value[headerSize:]), nil
	}
	return nil, page{}, errBucket
}

// each calls take for each record on the page or below it, in the order of the keys.
func (c *checker) each(p page, take func(key, record []byte) error) error {
	elements, err := p.elements(nil, nil)
	for _, e := range elements {
		var child page
		if p.flags == leafFlag {
			err = take(e.key, e.value)
		} else if child, err = c.read(e.child, maxOverflow); err == nil {
			err = c.each(child, take)
		}
		if err != nil {
			break
		}
	}
	return err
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
