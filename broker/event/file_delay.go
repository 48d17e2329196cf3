package event

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A run has delayed records of one partition in blocks, in their order. Each checkpoint adds a run, and merges
// short ones. In a block, a delayed record is its 64-bit due time, and a numbered record.
type run struct {
	Next    dueTime // of the first record
	Records blockQueue
}

// mergedBlocks is the most blocks that one checkpoint merges for a partition, so that it stays short.
const mergedBlocks = 32

func (r *delayedImage) appendItem(dst []byte) []byte {
	return numberedImage{r.Time.Number, r.Record}.appendItem(binary.LittleEndian.AppendUint64(dst, uint64(r.Time.Due)))
}

func (r *run) read(from remote.BlockReader, number int64) delayedImage {
	item := must(r.Records.at(from, number))
	sent, record := readNumbered(item[numberBytes:])
	return delayedImage{dueTime{readInt64(item), sent}, record.image()}
}

func (r *run) Before(other *run) bool { return r.Next.compare(other.Next) < 0 }

// popRun removes the first record of the runs.
func (q *delayQueue) popRun(from remote.BlockReader) entry {
	r := q.runs.removeFirst()
	first := r.read(from, r.Records.First)
	if r.Records.dropBefore(r.Records.First + 1); r.Records.len() > 0 {
		r.Next = r.read(from, r.Records.First).Time
		q.runs.add(r)
	}
	return first.Record.restore()
}

// shelve moves the records into a new run. The runs that are no longer than the new one go into it, so a record is
// written again only when its run doubles.
func (q *delayQueueImage) shelve(from remote.BlockReader, to *packer) {
	complete, small := to.to.Sizes()
	records, size := q.Records, int64(0)
	for i := range records {
		size += int64(len(records[i].Record.Text) + movedItemBytes)
	}
	slices.SortStableFunc(q.Runs, func(a, b run) int { return cmp.Compare(a.Records.stored(), b.Records.stored()) })
	var kept []run
	for _, r := range q.Runs {
		stored := r.Records.stored()
		if size == 0 || small == 0 || stored > max(size+size/2, small) || size+stored > mergedBlocks*complete || !r.isReadable(from) {
			kept = append(kept, run{r.Next, r.Records.extend(from, to, 0, nil)})
			continue
		}
		for number := r.Records.First; number < r.Records.End; number++ {
			records = append(records, r.read(from, number))
		}
		size += stored
	}
	if len(records) > 0 {
		slices.SortFunc(records, compareDelayed)
		kept = append(kept, run{records[0].Time, new(blockQueue).extend(from, to, len(records), func(dst []byte, i int) []byte { return records[i].appendItem(dst) })})
	}
	q.Records, q.Runs = nil, kept
}

// isReadable keeps a damaged block from stopping all checkpoints.
func (r *run) isReadable(from remote.BlockReader) bool {
	return !slices.ContainsFunc(r.Records.Blocks, func(b queueBlock) bool {
		_, err := from.Get(b.Block)
		return err != nil
	})
}

// stored returns the size of the blocks. d may be nil.
func (d *delays) stored() (bytes int64) {
	for i := 0; d != nil && i < len(d.partitions); i++ {
		for _, r := range d.partitions[i].runs {
			bytes += r.Records.stored()
		}
	}
	return bytes
}
