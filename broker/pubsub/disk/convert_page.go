package disk

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"slices"
	"syscall"

	"github.com/eventbroker/eventbroker/broker"
)

// The layout of bbolt's pages, in the byte order of the machine.
const (
	pageSize = 4096
	// The header of a page has id 8, flags 2, count 2 and overflow 4 bytes. An element's header has the same size.
	headerSize = 16
	// A meta has magic, version, page size and flags with 4 bytes each, and then root, sequence, freelist, end,
	// transaction and checksum with 8 bytes each.
	metaSize    = 64
	metaMagic   = 0xED0CDAED
	metaVersion = 2
	noFreelist  = 1<<64 - 1

	branchFlag   = 0x01
	leafFlag     = 0x02
	freelistFlag = 0x10
	bucketFlag   = 0x01 // of an element on a leaf

	// bbolt splits a page only if it has more than four records. Each has at most a payload
	// and an error text.
	maxOverflow = 4 * (broker.MaxMaxPayload + pageSize) / pageSize
)

var order = binary.NativeEndian

var (
	errForeign = errors.New("it belongs to another program")
	errSparse  = errors.New("it has much less data than its size")
	errTotal   = errors.New("its records are not all of the same moment")
)

// findState returns the newest state that the file has undamaged. Each change writes new
// pages and then overwrites the older of the two meta pages. So if a part of the last change
// did not reach the disk, the state before it is still there (PS-15). undone reports whether
// that state is returned although the meta page of a newer one is valid.
//
// It finds every page that is damaged, used twice, or as old as another state. It never goes back to a
// state in layout 1, which has no total that would show pages of another state.
func findState(file io.ReaderAt, area []byte, size, onDisk int64) (state meta, undone bool, err error) {
	for i, m := range metas(area) {
		damage := m.check(file, size, onDisk)
		if _, isUnread := errors.AsType[syscall.Errno](damage); isUnread { // the state may be intact
			return meta{}, false, damage
		}
		if damage == nil && (i == 0 || m.layout != firstLayout) {
			return m, i > 0, nil
		}
		if i == 0 {
			err = damage
		}
	}
	return meta{}, false, err
}

// A meta has the fields of a meta page that are needed here. The first two pages
// are meta pages.
type meta struct {
	root, freelist, end, transaction uint64
	layout                           int // the layout of this state; set by check
}

// page returns the number of the meta page.
func (m meta) page() int64 { return int64(m.transaction % 2) }

// metas returns the valid meta pages of the header area, the newest first.
func metas(area []byte) (found []meta) {
	for page := int64(0); page*pageSize+headerSize+metaSize <= int64(len(area)); page++ {
		if m, ok := parseMeta(area[page*pageSize+headerSize:]); ok && m.page() == page {
			found = append(found, m)
		}
	}
	slices.SortFunc(found, func(a, b meta) int { return cmp.Compare(b.transaction, a.transaction) })
	return found
}

func parseMeta(b []byte) (m meta, ok bool) {
	sum := fnv.New64a()
	_, _ = sum.Write(b[:metaSize-8])
	ok = order.Uint32(b) == metaMagic && order.Uint32(b[4:]) == metaVersion &&
		order.Uint32(b[8:]) == pageSize && order.Uint64(b[56:]) == sum.Sum64()
	return meta{
		root:        order.Uint64(b[16:]),
		freelist:    order.Uint64(b[32:]),
		end:         order.Uint64(b[40:]),
		transaction: order.Uint64(b[48:]),
	}, ok
}

// check returns an error if a page of the state is damaged, or if its layout is unknown.
func (m *meta) check(file io.ReaderAt, size, onDisk int64) (err error) {
	switch {
	case m.end > uint64(size)/pageSize:
		return fmt.Errorf("it was cut off: it has %d bytes of %d pages", size, m.end)
	case size >= 1<<30 && size/1024 > onDisk: // a check needs memory for every page, even if it is in a hole
		return errSparse
	}
	if m.layout, err = m.readLayout(file); err != nil {
		return err
	}
	c := checker{file: file, used: make([]bool, m.end)}
	if err := c.markUsed(0, 2); err != nil {
		return err
	}
	if m.layout == firstLayout {
		if err := c.freelist(m.freelist); err != nil {
			return err
		}
	} else if m.freelist != noFreelist {
		return errForeign
	}
	if err := c.tree(m.root, nil, nil); err != nil {
		return err
	}
	if m.layout != firstLayout && string(c.stored) != string(totalBody(m.transaction, c.total)) {
		return errTotal
	}
	return nil
}

// A checker checks all pages of a state and adds up the weights of its records.
type checker struct {
	file io.ReaderAt
	used []bool // by page: whether it was checked

	total  uint64 // the sum of the weights
	stored []byte // the record of the total
}

// markUsed marks pages as used. It fails if one is used already.
func (c *checker) markUsed(first, count uint64) error {
	if end := uint64(len(c.used)); first > end || count > end-first {
		return fmt.Errorf("page %d: it is behind the last", first)
	}
	for id := first; id < first+count; id++ {
		if c.used[id] {
			return fmt.Errorf("page %d: it is used twice", id)
		}
		c.used[id] = true
	}
	return nil
}

// freelist checks the list of free pages of layout 1, and marks them as used. Layout 1 has
// no total, so a record on a free page is the only sign of pages from different states.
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

// A page is a page of bbolt. bytes also has the content of its overflow pages.
type page struct {
	id    uint64
	flags uint16
	count uint16
	bytes []byte
}

// read reads a page with at most limit overflow pages, and marks them as used.
func (c *checker) read(id, limit uint64) (page, error) {
	if err := c.markUsed(id, 1); err != nil {
		return page{}, err
	}
	first := make([]byte, pageSize)
	if _, err := c.file.ReadAt(first, int64(id)*pageSize); err != nil {
		return page{}, err
	}
	p := parsePage(first)
	if p.id != id {
		return page{}, fmt.Errorf("page %d: it says it is page %d", id, p.id)
	}
	overflow := uint64(order.Uint32(first[12:]))
	if overflow > limit {
		return page{}, fmt.Errorf("page %d: it is too long", id)
	}
	if err := c.markUsed(id+1, overflow); err != nil || overflow == 0 {
		return p, err
	}
	p.bytes = slices.Concat(first, make([]byte, overflow*pageSize))
	_, err := c.file.ReadAt(p.bytes[pageSize:], int64(id+1)*pageSize)
	return p, err
}

func parsePage(b []byte) page {
	return page{id: order.Uint64(b), flags: order.Uint16(b[8:]), count: order.Uint16(b[10:]), bytes: b}
}

// tree checks a page and all pages below it. Their keys must be at least low and
// less than high. There are no cycles, because no page may be used twice.
func (c *checker) tree(id uint64, low, high []byte) error {
	p, err := c.read(id, maxOverflow)
	if err != nil {
		return err
	}
	elements, err := p.elements(low, high)
	if err != nil {
		return fmt.Errorf("page %d: %w", id, err)
	}
	for i, e := range elements {
		switch {
		case p.flags == branchFlag:
			below := high
			if i+1 < len(elements) {
				below = elements[i+1].key
			}
			err = c.tree(e.child, e.key, below)
		case e.flags == bucketFlag:
			err = c.bucket(e.key, e.value)
		default:
			err = c.record(e.key, e.value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// bucket checks a bucket. The value has the number of its root page, or the
// whole bucket if it is small.
func (c *checker) bucket(name, value []byte) error {
	known := slices.ContainsFunc(buckets, func(b []byte) bool { return bytes.Equal(b, name) }) // a name has no checksum
	if !known || len(value) < headerSize {
		return errBucket
	}
	if root := order.Uint64(value); root != 0 {
		return c.tree(root, nil, nil)
	}
	if len(value) < 2*headerSize {
		return errBucket
	}
	p := parsePage(value[headerSize:])
	elements, err := p.elements(nil, nil)
	if err != nil || p.flags != leafFlag {
		return errBucket
	}
	for _, e := range elements {
		if e.flags != 0 {
			return errBucket
		}
		if err := c.record(e.key, e.value); err != nil {
			return err
		}
	}
	return nil
}

// record checks a record and adds its weight.
func (c *checker) record(key, record []byte) error {
	body, err := unseal(key, record)
	switch {
	case err != nil:
		return fmt.Errorf("record %x: %w", key, err)
	case string(key) == string(totalKey):
		c.stored = body
	default:
		c.total += weight(record)
	}
	return nil
}

// An element is a key on a page, with its child page or its value.
type element struct {
	key, value []byte
	child      uint64
	flags      uint32
}

var (
	errBucket = errors.New("one of its buckets is damaged or belongs to another program")
	errKind   = errors.New("it is no page of a tree")
	errPacked = errors.New("its records do not follow each other")
	errOrder  = errors.New("its keys are out of order")
)

// elements returns the elements of a page. It fails unless their keys are in
// ascending order, at least low and less than high; nil means no limit.
func (p page) elements(low, high []byte) ([]element, error) {
	isOtherKind := p.flags != branchFlag && p.flags != leafFlag
	isEmptyBranch := p.flags == branchFlag && p.count == 0
	if isOtherKind || isEmptyBranch {
		return nil, errKind
	}
	at := headerSize * (1 + uint64(p.count))
	elements := make([]element, 0, p.count)
	for i := range uint64(p.count) {
		e, size, ok := p.element(headerSize*(1+i), at)
		if !ok {
			return nil, errPacked
		}
		order := bytes.Compare(e.key, low)
		above := order > 0 || (order == 0 && len(elements) == 0)
		if !above || (high != nil && bytes.Compare(e.key, high) >= 0) {
			return nil, errOrder
		}
		elements = append(elements, e)
		low = e.key
		at += size
	}
	return elements, nil
}

// element returns the element whose header is at head, and the size of its data,
// which must begin at data.
func (p page) element(head, data uint64) (e element, size uint64, ok bool) {
	if data > uint64(len(p.bytes)) {
		return e, 0, false
	}
	h := p.bytes[head:]
	var at, keySize, valueSize uint32
	if p.flags == branchFlag {
		at = order.Uint32(h)
		keySize = order.Uint32(h[4:])
		e.child = order.Uint64(h[8:])
	} else {
		e.flags = order.Uint32(h)
		at = order.Uint32(h[4:])
		keySize = order.Uint32(h[8:])
		valueSize = order.Uint32(h[12:])
	}
	size = uint64(keySize) + uint64(valueSize)
	if head+uint64(at) != data || size > uint64(len(p.bytes))-data || keySize == 0 || e.flags > bucketFlag {
		return e, 0, false
	}
	e.key = p.bytes[data : data+uint64(keySize)]
	e.value = p.bytes[data+uint64(keySize) : data+size]
	return e, size, true
}
