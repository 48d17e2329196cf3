package snapshot

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	scannedBlockBytes = 64 << 10 // the size at which a block of a scanned state is complete
	scannedCacheBytes = 8 * scannedBlockBytes

	// firstSum makes the sums as long as real ones, because a new file estimates the size of its state from them.
	firstSum = 1 << 62
)

// An extent is a range of bytes of a scanned file.
type extent struct {
	offset    int64
	size, sum uint32 // sum is their CRC-32
}

// An extentReader is the [remote.BlockReader] of a scanned state. Its blocks are stored nowhere, but are made anew from
// extents of the file.
type extentReader struct {
	file   io.ReaderAt
	makers []func() string // return the content of each block, by its Sum less firstSum
	size   int64           // of all blocks

	cache  map[remote.Block]string
	cached int64 // bytes

	// These are reused for their memory.
	loaded  []byte
	unread  bytes.Reader // of loaded
	decoder *decoder     // reads unread
	writer  block.Writer
}

func newExtentReader(level codec.Level, file io.ReaderAt) *extentReader {
	r := &extentReader{file: file, cache: map[remote.Block]string{}}
	r.decoder = newDecoder(level, &r.unread)
	return r
}

func (r *extentReader) Get(b remote.Block) (_ string, err error) {
	if content, found := r.cache[b]; found {
		return content, nil
	}
	defer remote.CatchBlockError(&err)
	if r.cached >= scannedCacheBytes {
		clear(r.cache)
		r.cached = 0
	}
	content := r.makers[b.Sum-firstSum]()
	r.cache[b] = content
	r.cached += b.Size
	return content, nil
}

// add returns a new block of this size.
func (r *extentReader) add(size int, content func() string) remote.Block {
	b := remote.Block{Offset: r.size, Size: int64(size), Sum: firstSum + uint64(len(r.makers))}
	r.makers = append(r.makers, content)
	r.size += b.Size
	return b
}

// hold returns a new block whose content stays in memory.
func (r *extentReader) hold(content []byte) remote.Block {
	return r.add(len(content), func() string { return string(content) })
}

// load returns a decoder for the bytes of the extents. It is valid until the next call.
func (r *extentReader) load(extents ...extent) *decoder {
	r.loaded = r.loaded[:0]
	for _, p := range extents {
		start := len(r.loaded)
		r.loaded = slices.Grow(r.loaded, int(p.size))[:start+int(p.size)]
		n, err := r.file.ReadAt(r.loaded[start:], p.offset)
		if !errors.Is(err, io.EOF) {
			block.Must(0, err)
		}
		if n < int(p.size) || crc32.ChecksumIEEE(r.loaded[start:]) != p.sum {
			block.Must(0, fmt.Errorf("%w: the backup has changed while it was read", broker.ErrDamaged))
		}
	}
	r.unread.Reset(r.loaded)
	return r.decoder
}

// join returns the content of a block with count items.
func (r *extentReader) join(count int, appendItem func(dst []byte, i int) []byte) string {
	var sink blockSink
	w := r.writer // a failure leaves items in it
	w.To = &sink
	w.Write(count, appendItem, func(remote.Block, int) {})
	r.writer = w
	return sink.content
}

// A blockSink is a [remote.BlockWriter] for one new block of any size.
type blockSink struct{ content string }

func (s *blockSink) Put(content []byte) (remote.Block, error) {
	s.content = string(content)
	return remote.Block{}, nil
}

func (*blockSink) Keep(b remote.Block) (remote.Block, error) { return b, errors.ErrUnsupported }

func (*blockSink) Sizes() (complete, small int64) { return math.MaxInt64, 0 }

// An extentRecorder keeps the bytes that are read from a file.
type extentRecorder struct {
	remote.Input
	recorded []byte // since begin
}

func (r *extentRecorder) Read(p []byte) (int, error) {
	n, err := r.Input.Read(p)
	r.recorded = append(r.recorded, p[:n]...)
	return n, err
}

func (r *extentRecorder) ReadByte() (byte, error) {
	b, err := r.Input.ReadByte()
	r.recorded = append(r.recorded, b)
	return b, err
}

func (r *extentRecorder) begin() { r.recorded = r.recorded[:0] }

// extent returns the bytes since begin.
func (r *extentRecorder) extent() extent {
	demand(len(r.recorded) <= math.MaxInt32, "record")
	return extent{r.Position() - int64(len(r.recorded)), uint32(len(r.recorded)), crc32.ChecksumIEEE(r.recorded)}
}

// appendExtent appends the bytes since begin to the extents of a block. If it can, it extends the last extent.
func (r *extentRecorder) appendExtent(extents []extent) []extent {
	if len(extents) > 0 {
		last := &extents[len(extents)-1]
		size := int64(last.size) + int64(len(r.recorded))
		if last.offset+size == r.Position() && size <= math.MaxInt32 {
			last.size = uint32(size)
			last.sum = crc32.Update(last.sum, crc32.IEEETable, r.recorded)
			return extents
		}
	}
	return append(extents, r.extent())
}

// An extentQueue makes a queue of the items that a scanner reads.
type extentQueue struct {
	scanner *scanner
	convert func(from *decoder, dst []byte) []byte // reads an item again, and appends it
	queue   block.Queue                            // without the block that is being filled

	// These belong to that block.
	span    block.Span
	extents []extent
}

// add adds the item that the scanner has read since begin.
func (q *extentQueue) add(item []byte) {
	q.extents = q.scanner.in.appendExtent(q.extents)
	q.span.Count++
	q.span.Size += int64(len(item) + block.ItemOverhead)
	if q.span.Size >= scannedBlockBytes {
		q.flush()
	}
}

// flush ends the current block, and returns the queue.
func (q *extentQueue) flush() block.Queue {
	count := q.span.Count
	if count == 0 {
		return q.queue
	}
	blocks := q.scanner.blocks
	extents := slices.Clone(q.extents)
	convert := q.convert
	q.span.First = q.queue.End
	q.span.Block = blocks.add(int(q.span.Size), func() string {
		from := blocks.load(extents...)
		return blocks.join(count, func(dst []byte, _ int) []byte { return convert(from, dst) })
	})
	q.queue.Blocks = append(q.queue.Blocks, q.span)
	q.queue.End = q.span.End()
	q.span = block.Span{}
	q.extents = q.extents[:0]
	return q.queue
}
