package snapshot

import (
	"bytes"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Places implements [remote.Uploadable].
func (s *Streamed) Places() (places int) {
	for _, r := range readersOf(s.File, nil) {
		for _, g := range r.topic.Groups {
			for i := range g.Places {
				if g.Places[i].Committed < r.end(i) {
					places++
				}
			}
		}
	}
	return places
}

// Upload implements [remote.Uploadable]. The logs get blocks of the wanted size, and the other lists keep theirs
// unless these have lost items.
func (s *Streamed) Upload(level codec.Level, blockSize int64, put func([]byte) error) (_ []byte, err error) {
	defer remote.CatchBlockError(&err)
	w := &block.Writer{From: s.BlockReader, To: &uploader{from: s.BlockReader, blockSize: blockSize, put: put}}
	w.Describe = stored.DescribeRecord
	for _, r := range readersOf(s.File, s.BlockReader) {
		logs := make([]block.Queue, len(r.topic.Partitions))
		for i := range logs {
			first := r.first(i)
			empty := block.Queue{First: first, End: first}
			logs[i] = empty.Extend(w, int(r.end(i)-first), func(dst []byte, k int) []byte {
				return r.record(i, first+int64(k)).AppendItem(dst)
			})
			r.topic.Partitions[i] = stored.Partition{Base: logs[i].End}
		}
		r.blocks.Records = logs
		s.File.Shelved[r.name] = r.blocks
	}
	w.Describe = nil
	w.Plan = block.NewCopyPlan(s.BlockReader)
	s.File.Image.Senders = nil
	WriteBlocks(s.File, w, level)
	var state bytes.Buffer
	err = level.Write(&state, s.File)
	return state.Bytes(), err
}

// An uploader is the [remote.BlockWriter] of an upload. The offset of its block n is ^n, which no source has.
type uploader struct {
	from      remote.BlockReader
	blockSize int64
	put       func([]byte) error
	count     int64
}

// Sizes lets no block count as small, because an uploaded block cannot be read again.
func (u *uploader) Sizes() (complete, small int64) { return u.blockSize, 1 }

func (u *uploader) Put(data []byte) (remote.Block, error) {
	b := remote.Block{Offset: ^u.count, Size: int64(len(data))}
	u.count++
	return b, u.put(data)
}

func (u *uploader) Keep(b remote.Block) (remote.Block, error) {
	if b.Offset < 0 {
		return b, nil
	}
	content, err := u.from.Get(b)
	if err != nil {
		return b, err
	}
	return u.Put([]byte(content))
}
