package snapshot

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The blocks of a scanned log are stored nowhere, but are made anew from pieces of the file. So the Offset and Size of
// such a block are those of its piece. Its Sum has the number of its records in the upper half, and the CRC-32 of its
// content in the lower half.

// scanLog reads the records of a log, and returns their blocks.
func scanLog(in remote.Input, first int64, count int) block.Queue {
	start := in.Position()
	describe := stored.DescribeRecords(codec.Latest)
	w := &block.Writer{Describe: describe, To: blockSink{pieceBytes, func(content []byte) remote.Block {
		piece := remote.Block{Offset: start, Size: in.Position() - start, Sum: uint64(crc32.ChecksumIEEE(content))}
		start += piece.Size
		return piece
	}}}
	log := makeBlocks(w, in, first, count)
	for i := range log.Blocks {
		log.Blocks[i].Sum |= uint64(log.Blocks[i].Count) << 32
	}
	return log
}

// makeBlocks reads encoded records, and writes them into new blocks.
func makeBlocks(w *block.Writer, from codec.Reader, first int64, count int) block.Queue {
	empty := block.Queue{First: first, End: first}
	return empty.Extend(w, count, func(dst []byte, _ int) []byte { return block.Must(appendItem(dst, from)) })
}

// appendItem validates an encoded [stored.Record], and appends it as the item of a block. Package codec would allocate
// each text twice, which makes a restore several times slower.
func appendItem(dst []byte, from codec.Reader) ([]byte, error) {
	item := len(dst)
	dst = stored.Record{}.AppendItem(dst)
	text := len(dst)
	length, err := binary.ReadVarint(from)
	if err != nil {
		return nil, err
	}
	if length > int64(base.MaxRecordSize(&broker.Limits{MaxPayload: broker.MaxMaxPayload}))+stored.DueBytes {
		return nil, malformed("record")
	}
	dst = append(dst, make([]byte, max(length, 0))...)
	if _, err := io.ReadFull(from, dst[text:]); err != nil {
		return nil, err
	}
	size, err := binary.ReadVarint(from)
	if err != nil {
		return nil, err
	}
	stored.Record{Attributes: int32(size)}.AppendItem(dst[:item]) // overwrites only what comes before the text
	if size != int64(int32(size)) || !stored.RecordIn(dst[item:]).IsValid() {
		return nil, malformed("record")
	}
	return dst, nil
}

// A blockSink is a [remote.BlockWriter] for new blocks only.
type blockSink struct {
	complete int64
	put      func(content []byte) remote.Block
}

func (s blockSink) Put(content []byte) (remote.Block, error) { return s.put(content), nil }

func (blockSink) Keep(b remote.Block) (remote.Block, error) { return b, errors.ErrUnsupported }

func (s blockSink) Sizes() (complete, small int64) { return s.complete, 0 }

// A pieceReader is the [remote.BlockReader] of scanned logs. It keeps the last block.
type pieceReader struct {
	file io.ReaderAt

	last    remote.Block
	content string

	piece  []byte       // is reused
	writer block.Writer // is reused for its buffers
}

func (r *pieceReader) Get(b remote.Block) (string, error) {
	if b == r.last {
		return r.content, nil
	}
	r.piece = slices.Grow(r.piece[:0], int(b.Size))[:b.Size]
	n, err := r.file.ReadAt(r.piece, b.Offset)
	if err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	if r.decode(r.piece[:n], b) != nil || b != r.last {
		return "", fmt.Errorf("%w: the backup has changed while it was read", broker.ErrDamaged)
	}
	return r.content, nil
}

// decode makes the block the last block, unless the piece has other records than at the scan.
func (r *pieceReader) decode(piece []byte, b remote.Block) (err error) {
	defer remote.CatchBlockError(&err)
	r.writer.To = blockSink{math.MaxInt64, func(content []byte) remote.Block {
		if crc32.ChecksumIEEE(content) == uint32(b.Sum) {
			r.last = b
			r.content = string(content)
		}
		return b
	}}
	makeBlocks(&r.writer, bytes.NewReader(piece), 0, int(b.Sum>>32))
	return nil
}
