package stored

import (
	"encoding/binary"
	"slices"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// maxCachedReads limits the read cache of one call. A call that has read more is cheaper as a checkpoint.
const maxCachedReads = 8 << 10

// A ReadCache is the [remote.BlockReader] of a file's state machine. It keeps what a change reads from blocks, and the
// journal stores the cache with the call. A replay takes the same results from the cache. So it repeats no search, and
// has the same effect if a block is damaged by then.
//
// Blocks never change, so the cache is only a shortcut: after a miss, a replay reads the block. Only a missing
// outdatedRead means that the search has found nothing.
type ReadCache struct {
	blocks remote.BlockReader
	mode   cacheMode
	reads  []cachedRead
	last   int  // index of the read that the replay has used last
	hasGap bool // the change has read something that the cache lacks
	buffer []byte

	lacksIDs bool // the cache has a newIDsRead
}

var (
	_ remote.BlockHolder = (*ReadCache)(nil)
	_ remote.OnceReader  = (*ReadCache)(nil)
)

type cacheMode int

const (
	cacheClosed cacheMode = iota
	cacheRecording
	cacheRecalling
)

// A cachedRead is the result of one read or search. In a frame, it is the byte of its kind, the three numbers of its
// key, and the text in three parts: the beginning, the length of a payload that is left out, and the end. Numbers and
// lengths are uvarints.
type cachedRead struct {
	readKey
	text    string
	payload int // index at which the payload of the text's [Record] begins, or 0 if the text has no Record
}

// A readKey identifies one read or search in the cache.
type readKey struct {
	kind    readKind
	a, b, c uint64
}

// The journal stores these values.
type readKind byte

const (
	itemRead       readKind = iota // the offset of a block, and an index => that item
	idRead                         // a hash => the place of that id in the runs
	newIDsRead                     // nothing; the runs lack each id of the call that has no idRead
	delayedRead                    // the offset of a run's last block, and a hash => the result of [Run.Find]
	startRead                      // the offset of a log's last block, and a [Start] => the result of [Start.Find]
	deadLetterRead                 // the offset of a block => the indexes of the dead letters that the call names
	dueRead                        // the offset of a run's last block, and a [DueTime] => the result of [Run.Search]
	numbersRead                    // the offset of a backlog's last block, and a limit => the result of [NumbersBelow]
	pendingRead                    // nothing => the result of [RecallPending]
	outdatedRead                   // the offset of the first block searched, and a hash => the deliveries found, if any
)

// NewReadCache returns a closed cache, which only forwards.
func NewReadCache(blocks remote.BlockReader) *ReadCache { return &ReadCache{blocks: blocks} }

// Get implements [remote.BlockReader]. Like Hold and ReadOnce, it caches nothing, so the change needs a checkpoint.
func (c *ReadCache) Get(b remote.Block) (string, error) {
	c.hasGap = true
	return c.blocks.Get(b)
}

// Hold implements [remote.BlockHolder].
func (c *ReadCache) Hold(b remote.Block) (string, error) {
	c.hasGap = true
	return remote.Hold(c.blocks, b)
}

// ReadOnce is for [remote.ReadOnce].
func (c *ReadCache) ReadOnce(b remote.Block) (string, error) {
	c.hasGap = true
	return remote.ReadOnce(c.blocks, b)
}

// WithoutReadCache returns a reader for what a replay does not need.
func WithoutReadCache(from remote.BlockReader) remote.BlockReader {
	_, blocks := readCacheOf(from)
	return blocks
}

// Record begins to cache the reads of a change.
func (c *ReadCache) Record() {
	c.mode = cacheRecording
	c.hasGap = false
}

// Recall begins a replay with this encoded cache, which may be empty.
func (c *ReadCache) Recall(encoded []byte) {
	c.mode = cacheRecalling
	c.hasGap = false
	c.last = 0
	for in := cacheDecoder(encoded); in != ""; {
		key := readKey{readKind(in.next(1)[0]), in.number(), in.number(), in.number()}
		text := in.next(in.number())
		if payload, end := in.number(), in.next(in.number()); payload > 0 {
			text = withZeros(text, int(payload), end)
		}
		c.reads = append(c.reads, cachedRead{readKey: key, text: text})
		c.lacksIDs = c.lacksIDs || key.kind == newIDsRead
	}
}

// Close ends Record or Recall.
func (c *ReadCache) Close() {
	c.mode = cacheClosed
	if len(c.reads) > 0 {
		clear(c.reads) // otherwise they would keep their blocks in memory
		c.reads = c.reads[:0]
		c.lacksIDs = false
	}
}

// IsEmpty reports whether the change has needed no block, or the replay has an empty cache and has read no block.
func (c *ReadCache) IsEmpty() bool { return len(c.reads) == 0 && !c.hasGap }

// Encode returns the reads since Record, and whether a replay needs no block with them. It returns nil if their
// texts have more than maxBytes. The next Encode reuses the slice. Without payloads, a replay gets as many zeros, so
// the change must not have kept any payload in memory.
func (c *ReadCache) Encode(withPayloads bool, maxBytes int) (encoded []byte, isComplete bool) {
	size := 0
	for i := range c.reads {
		size += len(c.reads[i].text) - c.reads[i].leftOut(withPayloads)
	}
	if c.hasGap || size > maxBytes { // nothing at all, because a newIDsRead would be wrong if an idRead were missing
		return nil, false
	}
	c.buffer = slices.Grow(c.buffer[:0], size+size/8)
	for i := range c.reads {
		c.buffer = c.reads[i].append(c.buffer, withPayloads)
	}
	return c.buffer, true
}

// DelayedSearches returns how often the current change or replay has searched a run for a delayed record.
func (c *ReadCache) DelayedSearches() (count int) {
	for i := range c.reads {
		if c.reads[i].kind == delayedRead {
			count++
		}
	}
	return count
}

// leftOut returns how many bytes of the text a frame lacks.
func (r *cachedRead) leftOut(withPayload bool) int {
	if r.payload == 0 || withPayload {
		return 0
	}
	return len(decodeRecord(r.text[r.payload-lengthBytes:]).Payload())
}

func (r *cachedRead) append(dst []byte, withPayload bool) []byte {
	beginning, payload, end := r.text, r.leftOut(withPayload), ""
	if payload > 0 {
		beginning, end = r.text[:r.payload], r.text[r.payload+payload:]
	}
	dst = append(dst, byte(r.kind))
	for _, number := range [...]uint64{r.a, r.b, r.c, uint64(len(beginning))} {
		dst = binary.AppendUvarint(dst, number)
	}
	dst = binary.AppendUvarint(append(dst, beginning...), uint64(payload))
	return append(binary.AppendUvarint(dst, uint64(len(end))), end...)
}

// A cacheDecoder has the rest of an encoded cache. It panics if the cache is malformed, which the frame's checksum
// rules out.
type cacheDecoder string

func (r *cacheDecoder) next(length uint64) string {
	text := (*r)[:length]
	*r = (*r)[length:]
	return string(text)
}

func (r *cacheDecoder) number() uint64 {
	number, length := binary.Uvarint([]byte((*r)[:min(len(*r), binary.MaxVarintLen64)]))
	r.next(uint64(length))
	return number
}

func withZeros(beginning string, zeros int, end string) string {
	text := make([]byte, len(beginning)+zeros+len(end))
	copy(text, beginning)
	copy(text[len(text)-len(end):], end)
	return unsafe.String(unsafe.SliceData(text), len(text))
}

// readCacheOf returns the cache, and the reader behind it. The cache is nil if from is another reader.
func readCacheOf(from remote.BlockReader) (*ReadCache, remote.BlockReader) {
	if c, ok := from.(*ReadCache); ok {
		return c, c.blocks
	}
	return nil, from
}

// find returns a cached read of the current replay. A replay mostly asks in the order of the cache. c may be nil.
func (c *ReadCache) find(key readKey) (text string, found bool) {
	if c == nil || c.mode != cacheRecalling {
		return "", false
	}
	for range c.reads {
		if c.reads[c.last].readKey == key {
			return c.reads[c.last].text, true
		}
		if c.last++; c.last == len(c.reads) {
			c.last = 0
		}
	}
	return "", false
}

// add caches a read of the current change. c may be nil.
func (c *ReadCache) add(read cachedRead) {
	switch {
	case c == nil || c.mode != cacheRecording:
	case len(c.reads) > 0 && c.reads[len(c.reads)-1].readKey == read.readKey:
	case len(c.reads) == maxCachedReads:
		c.hasGap = true
	default:
		c.reads = append(c.reads, read)
	}
}

// addSearch caches the search for an id. Most ids are new, so one entry stands for all that were not found. c may be
// nil.
func (c *ReadCache) addSearch(read cachedRead, found bool) {
	if found {
		c.add(read)
	} else if c != nil && c.mode == cacheRecording && !c.lacksIDs {
		c.lacksIDs = true
		c.add(cachedRead{readKey: readKey{kind: newIDsRead}})
	}
}

// hasSearched reports whether the current replay knows that the runs lack each id that is not cached. c may be nil.
func (c *ReadCache) hasSearched() bool { return c != nil && c.mode == cacheRecalling && c.lacksIDs }

// MarkUncached says that the current change depends on something that a replay may not find.
func MarkUncached(from remote.BlockReader) {
	if c, _ := readCacheOf(from); c != nil && c.mode == cacheRecording {
		c.hasGap = true
	}
}

// recall returns the result of a search in blocks, which a replay does not repeat.
func recall(from remote.BlockReader, key readKey, search func(blocks remote.BlockReader) string) string {
	c, blocks := readCacheOf(from)
	text, found := c.find(key)
	if !found {
		text = search(blocks)
		c.add(cachedRead{readKey: key, text: text})
	}
	return text
}

// recallNumber is recall for a number.
func recallNumber(from remote.BlockReader, key readKey, search func(blocks remote.BlockReader) int64) int64 {
	return decodeNumber(recall(from, key, func(blocks remote.BlockReader) string {
		return string(appendNumber(nil, search(blocks)))
	}))
}

// RecallPending returns the result of the call's one search among the pending records. Only that result is cached,
// although the search reads through from, because it may read very many records.
func RecallPending(from remote.BlockReader, search func() base.Position) base.Position {
	encoded := recall(from, readKey{kind: pendingRead}, func(remote.BlockReader) string {
		if c, _ := readCacheOf(from); c != nil {
			defer func(mode cacheMode) { c.mode = mode }(c.mode)
			c.mode = cacheClosed
		}
		at := search()
		return string(appendNumber(appendNumber(nil, int64(at.Partition)), at.Offset))
	})
	return base.Position{Partition: int(decodeNumber(encoded)), Offset: decodeNumber(encoded[numberBytes:])}
}

// readItem returns an item of a block with this many items. payload is as in a cachedRead.
func readItem(from remote.BlockReader, b remote.Block, count, index, payload int) (string, error) {
	c, blocks := readCacheOf(from)
	key := readKey{kind: itemRead, a: uint64(b.Offset), b: uint64(index)}
	if item, found := c.find(key); found {
		return item, nil
	}
	content, err := blocks.Get(b)
	if err != nil {
		return "", err
	}
	item := block.Item(content, count, index)
	c.add(cachedRead{key, item, payload})
	return item, nil
}

// readQueued is [block.Queue.At] through the read cache.
func readQueued(from remote.BlockReader, q *block.Queue, number int64, payload int) (string, error) {
	s := q.SpanOf(number)
	return readItem(from, s.Block, s.Count, int(number-s.First), payload)
}

// lastBlockOf identifies a queue that is not empty, also while a call removes its first items.
func lastBlockOf(q *block.Queue) uint64 { return uint64(q.Blocks[len(q.Blocks)-1].Offset) }
