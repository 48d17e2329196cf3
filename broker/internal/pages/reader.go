package pages

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Mode says what a [Reader] does if the store lacks a page that does not count as lost.
type Mode int

const (
	// Strict is for entries of the log. The reader panics with a [ReadError]. It must not return an error, because the
	// broker goes on after some errors, and would then differ from a replica that has the page in its cache.
	Strict Mode = iota
	// Lenient is for queries. The reader returns the error of a lost page.
	Lenient
	// CachedOnly is for queries that must not wait. The reader fetches nothing: it sets Missed, and returns the error
	// of a lost page.
	CachedOnly
	// Marking is for a state that the other replicas will load. The page counts as lost from now on.
	Marking
)

// A ReadError is the panic of a [Reader] that cannot fetch a page.
type ReadError struct {
	Page ID
	Err  error
}

func (e *ReadError) Error() string { return fmt.Sprintf("page %s: %v", e.Page, e.Err) }

func (e *ReadError) Unwrap() error { return e.Err }

// Catch must be deferred. It turns a panic with a [ReadError] or a [remote.BlockError] into an error.
func Catch(err *error) {
	switch p := recover().(type) {
	case nil:
	case *ReadError:
		*err = p
	case remote.BlockError:
		*err = p.Err
	default:
		panic(p)
	}
}

// A Reader is the [remote.BlockReader] and [remote.BlockHolder] of one state. It is not safe for concurrent use.
type Reader struct {
	Cache   *Cache
	Mode    Mode
	Fetched int64 // the bytes that it has fetched since the last checkpoint
	Missed  *ID   // see [CachedOnly]

	table  *Table
	lost   []int64       // sorted
	pinned map[ID][]byte // the pages that may not be stored yet
	held   map[remote.Block]string

	last        remote.Block // saves the look-up for each further record of a block
	lastContent string
}

var _ remote.BlockHolder = (*Reader)(nil)

// NewReader returns a reader without pages. It needs a Cache before it reads one.
func NewReader() *Reader {
	return &Reader{table: &Table{}, pinned: map[ID][]byte{}, held: map[remote.Block]string{}}
}

// Clone returns a lenient reader of the current pages, for another goroutine.
func (r *Reader) Clone(cache *Cache) *Reader {
	c := NewReader()
	c.Cache = cache
	c.Mode = Lenient
	c.pinned = r.Pinned()
	c.SetTable(r.table)
	return c
}

// SetTable makes the reader read the pages of the next checkpoint.
func (r *Reader) SetTable(t *Table) {
	r.table = t
	r.lost = slices.Clone(t.Lost)
	r.Fetched = 0
	maps.DeleteFunc(r.pinned, func(id ID, _ []byte) bool { return !t.Needs(id) })
	maps.DeleteFunc(r.held, func(b remote.Block, _ string) bool { return !t.Needs(t.ID(b.Offset / maxContent)) })
}

// Pinned returns the pages that may not be stored yet.
func (r *Reader) Pinned() map[ID][]byte { return maps.Clone(r.pinned) }

// Sorted returns the IDs of the pages in their order.
func Sorted[Value any](pages map[ID]Value) []ID {
	return slices.SortedFunc(maps.Keys(pages), func(a, b ID) int { return cmp.Compare(a.Number, b.Number) })
}

// Unpin says that the current checkpoint or an earlier one is stored. Only now does the cache forget what that
// checkpoint has dropped, because after the loss of a page the replica must replay the log from the stored one.
func (r *Reader) Unpin(stored *Table) {
	r.Cache.drop(stored)
	for _, id := range Sorted(r.pinned) {
		if id.Number < stored.End {
			r.Cache.offer(id, r.pinned[id])
			delete(r.pinned, id)
		}
	}
}

// Get fails with a [remote.DamageError] if a page is lost. For other failures, see [Mode].
func (r *Reader) Get(b remote.Block) (string, error) {
	if b == r.last {
		return r.lastContent, nil
	}
	parts := make([]string, 0, 1)
	for number, last := pagesOf(b); number <= last; number++ {
		data, err := r.page(number)
		if err != nil {
			return "", err
		}
		parts = append(parts, unsafe.String(&data[0], len(data)-crc32.Size)) // pages never change
	}
	r.last = b
	r.lastContent = strings.Join(parts, "")[b.Offset%maxContent:][:b.Size]
	return r.lastContent, nil
}

// HasLost reports whether a page of the block counts as lost.
func (r *Reader) HasLost(b remote.Block) bool {
	first, last := pagesOf(b)
	i, _ := slices.BinarySearch(r.lost, first)
	return i < len(r.lost) && r.lost[i] <= last
}

// Hold keeps a block as long as its page is needed. Otherwise each send with an id could wait for a filter.
func (r *Reader) Hold(b remote.Block) (string, error) {
	if content, found := r.held[b]; found {
		return content, nil
	}
	content, err := r.Get(b)
	if err == nil {
		r.held[b] = strings.Clone(content) // without the rest of a shared page
	}
	return content, err
}

// page returns a page with its checksum.
func (r *Reader) page(number int64) ([]byte, error) {
	id := r.table.ID(number)
	place, isLost := slices.BinarySearch(r.lost, number)
	if isLost {
		return nil, lossOf(id)
	}
	if data := r.pinned[id]; data != nil {
		return data, nil
	}
	if data := r.Cache.Find(id); data != nil {
		return data, nil
	}
	if r.Mode == CachedOnly {
		r.Missed = &id
		return nil, lossOf(id)
	}
	data, err := r.Cache.load(id)
	switch {
	case err == nil:
		r.Fetched += int64(len(data))
		return data, nil
	case r.Mode == Strict || !errors.Is(err, ErrMissing):
		panic(&ReadError{id, err})
	case r.Mode == Marking:
		r.lost = slices.Insert(r.lost, place, number)
	}
	return nil, lossOf(id)
}

func lossOf(id ID) error {
	return &remote.DamageError{Cause: "the servers have lost page " + id.String(), InCluster: true}
}
