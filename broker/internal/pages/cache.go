package pages

import (
	"container/list"
	"sync"
)

// A Cache fetches pages, and keeps those that were used last. Any number of goroutines may use it.
type Cache struct {
	fetch func(name string) ([]byte, error)

	mu          sync.Mutex // guards the rest
	limit, size int64
	byID        map[ID]*list.Element
	byUse       list.List // of cached values, the most recent first
}

type cached struct {
	id   ID
	data []byte
}

// NewCache returns a cache for this many bytes. fetch fails like [Store.GetPage].
func NewCache(limit int64, fetch func(name string) ([]byte, error)) *Cache {
	return &Cache{fetch: fetch, limit: limit, byID: map[ID]*list.Element{}}
}

// SetLimit changes the size of the cache.
func (c *Cache) SetLimit(limit int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.limit = limit
	c.shrink()
}

// Find returns nil if the cache lacks the page.
func (c *Cache) Find(id ID) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.byID[id]
	if e == nil {
		return nil
	}
	c.byUse.MoveToFront(e)
	return e.Value.(cached).data
}

// load fetches a page into the cache.
func (c *Cache) load(id ID) ([]byte, error) {
	data, err := c.fetch(id.String())
	if err != nil {
		return nil, err
	}
	if !id.IsIntact(data) {
		return nil, ErrMissing
	}
	c.Add(id, data)
	return data, nil
}

// Add keeps an intact page.
func (c *Cache) Add(id ID, data []byte) { c.add(id, data, (*list.List).PushFront) }

// offer keeps a page only if that pushes no other page out.
func (c *Cache) offer(id ID, data []byte) { c.add(id, data, (*list.List).PushBack) }

func (c *Cache) add(id ID, data []byte, push func(*list.List, any) *list.Element) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byID[id] == nil {
		c.byID[id] = push(&c.byUse, cached{id, data})
		c.size += int64(len(data))
		c.shrink()
	}
}

// drop removes the pages that the table has dropped.
func (c *Cache) drop(t *Table) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, e := range c.byID {
		if t.HasDropped(id) {
			c.remove(e)
		}
	}
}

// The caller of these methods holds c.mu.

func (c *Cache) shrink() {
	for c.size > c.limit {
		c.remove(c.byUse.Back())
	}
}

func (c *Cache) remove(e *list.Element) {
	page := c.byUse.Remove(e).(cached)
	c.size -= int64(len(page.data))
	delete(c.byID, page.id)
}
