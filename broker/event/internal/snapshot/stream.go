package snapshot

import (
	"bytes"
	"io"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// pieceBytes is the size of the pieces in which a log is written or read.
const pieceBytes = 64 << 10

// A Streamed is a [remote.Streamed]: a state whose logs are in blocks, and all else in memory.
//
// Its bytes are those of a [stored.State]. To keep the logs out of memory, Encode and Scan spell out the fields up
// to the records of a partition, and leave the later fields of a topic and of the state to package codec.
type Streamed struct {
	File *stored.File
	remote.BlockReader
}

// NewStreamed reads all but the logs into memory. It changes file, but not the queues and lists of blocks that file
// shares with a running broker.
func NewStreamed(file *stored.File, from remote.BlockReader) *Streamed {
	for _, r := range readersOf(file, from) {
		r.readAllButLogs()
		file.Shelved[r.name] = stored.TopicBlocks{Records: r.blocks.Records}
	}
	return &Streamed{file, from}
}

// The bytes of the fields that are spelled out, if they are all zero.
const (
	zeroStateFields = "\x00\x00\x00" // Stamp, Deliveries and Topics
	zeroTopicFields = "\x00"         // Partitions
)

// Encode implements [remote.Streamed].
func (s *Streamed) Encode(level codec.Level, w io.Writer) (err error) {
	defer remote.CatchBlockError(&err)
	var piece []byte
	flush := func() {
		block.Must(w.Write(piece))
		piece = piece[:0]
	}
	write := func(values ...any) {
		for _, value := range values {
			piece = level.Append(piece, value)
		}
		if len(piece) >= pieceBytes {
			flush()
		}
	}
	writeRest := func(zeroFields string, value any) {
		flush()
		block.Must(0, level.Write(&skippingWriter{w, len(zeroFields)}, value))
	}
	state := s.File.Image
	write(state.Stamp, state.Deliveries, len(state.Topics))
	topics := readersOf(s.File, s.BlockReader)
	slices.SortFunc(topics, func(a, b *topicReader) int { // like the keys of a map
		return bytes.Compare(level.Append(nil, a.name), level.Append(nil, b.name))
	})
	for _, r := range topics {
		write(r.name, len(r.topic.Partitions))
		for i := range r.topic.Partitions {
			write(r.first(i), r.end(i)-r.first(i))
			for record := range r.log(i) {
				write(&record)
			}
		}
		r.topic.Partitions = nil
		writeRest(zeroTopicFields, &r.topic)
	}
	rest := *state
	rest.Stamp = 0
	rest.Deliveries = 0
	rest.Topics = nil
	writeRest(zeroStateFields, &rest)
	return nil
}

// A skippingWriter drops the first bytes.
type skippingWriter struct {
	to   io.Writer
	skip int
}

func (w *skippingWriter) Write(p []byte) (int, error) {
	skipped := min(w.skip, len(p))
	w.skip -= skipped
	n, err := w.to.Write(p[skipped:])
	return skipped + n, err
}

// Scan implements [remote.Scanner]. It validates only the records of the logs, and leaves the rest to [AdoptFile].
func Scan(level codec.Level, in remote.Input) (_ *Streamed, err error) {
	defer remote.CatchBlockError(&err)
	read := func(from codec.Reader, pointers ...any) {
		for _, pointer := range pointers {
			block.Must(0, level.Read(from, pointer))
		}
	}
	var stamp, deliveries int64
	var count int
	read(in, &stamp, &deliveries, &count)
	topics := map[string]stored.Topic{}
	file := &stored.File{Image: &stored.State{}, Shelved: map[string]stored.TopicBlocks{}}
	for range count {
		var name string
		var partitions int
		read(in, &name, &partitions)
		var logs []block.Queue
		for range partitions {
			var first int64
			var records int
			read(in, &first, &records)
			logs = append(logs, scanLog(in, first, max(records, 0)))
		}
		var t stored.Topic
		read(&prefixedReader{zeroTopicFields, in}, &t)
		for _, log := range logs {
			t.Partitions = append(t.Partitions, stored.Partition{Base: log.End})
		}
		topics[name] = t
		file.Shelved[name] = stored.TopicBlocks{Records: logs}
	}
	read(&prefixedReader{zeroStateFields, in}, file.Image)
	file.Image.Stamp = stamp
	file.Image.Deliveries = deliveries
	file.Image.Topics = topics
	return &Streamed{file, &pieceReader{file: in}}, nil
}

// A prefixedReader yields numbers, and then the bytes of a reader. Package codec reads numbers with ReadByte.
type prefixedReader struct {
	numbers string
	codec.Reader
}

func (r *prefixedReader) ReadByte() (byte, error) {
	if r.numbers == "" {
		return r.Reader.ReadByte()
	}
	first := r.numbers[0]
	r.numbers = r.numbers[1:]
	return first, nil
}
