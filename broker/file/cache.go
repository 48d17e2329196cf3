package file

import (
	"iter"
	"slices"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A cache is a [remote.BlockHolder] that keeps the blocks that were used last. It is not safe for concurrent use.
type cache struct {
	store     *store
	got, held generations
	failures  int    // counts the blocks that could not be read
	buffer    []byte // of ReadOnce
}

var (
	_ remote.BlockHolder = (*cache)(nil)
	_ remote.OnceReader  = (*cache)(nil)
)

// The sizes of a generation.
const (
	cacheBytes = 5 << 20
	heldBytes  = 32 << 20 // enough for the filters of twelve million ids
)

// generations has the blocks that were used last. When young is full, it replaces old.
type generations struct {
	young, old map[remote.Block]string
	size       int64 // the bytes in young
}

func (c *cache) Get(b remote.Block) (string, error) { return c.read(&c.got, cacheBytes, b) }

func (c *cache) Hold(b remote.Block) (string, error) { return c.read(&c.held, heldBytes, b) }

// ReadOnce is for [remote.ReadOnce].
func (c *cache) ReadOnce(b remote.Block) (string, error) {
	c.buffer = slices.Grow(c.buffer[:0], int(b.Size))
	return c.load(c.buffer[:b.Size], b)
}

func (c *cache) load(buffer []byte, b remote.Block) (string, error) {
	data, err := c.store.readBlockInto(buffer, b)
	if err != nil {
		c.failures++
		return "", err
	}
	return unsafe.String(unsafe.SliceData(data), len(data)), nil
}

func (c *cache) read(g *generations, limit int64, b remote.Block) (string, error) {
	text, found := g.young[b]
	if found {
		return text, nil
	}
	text, found = g.old[b]
	if !found {
		var err error
		if text, err = c.load(make([]byte, b.Size), b); err != nil {
			return "", err
		}
	}
	g.size += b.Size
	if g.young == nil || g.size > limit {
		g.old = g.young
		g.young = map[remote.Block]string{}
		g.size = b.Size
	}
	g.young[b] = text
	return text, nil
}

// keepOnly drops the blocks that a checkpoint no longer uses. It also drops the blocks that all groups have passed.
func (c *cache) keepOnly(used space, passed iter.Seq[remote.Block]) {
	for _, g := range []*generations{&c.got, &c.held} {
		for _, blocks := range []map[remote.Block]string{g.old, g.young} {
			for b := range blocks {
				if !used.has(b.Offset) {
					g.drop(b)
				}
			}
		}
	}
	for b := range passed {
		c.got.drop(b)
	}
}

func (g *generations) drop(b remote.Block) {
	if _, isYoung := g.young[b]; isYoung {
		delete(g.young, b)
		g.size -= b.Size
	}
	delete(g.old, b)
}
