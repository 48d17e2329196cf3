package event

import (
	"encoding/binary"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// In a file, a slot only says in which block its record is, so taking a record needs no disk. The records that are
// held back are copied into blocks of their key; otherwise one key could keep every block of the log.

// A storedItem is a record in a block. The block stays as long as a slot refers to it.
type storedItem struct {
	Block        remote.Block
	Count, Index int
	Kind         itemKind
}

type itemKind int

const (
	recordKind   itemKind = iota
	numberedKind          // a 64-bit number, and a record
	letterKind
)

const (
	numberBytes    = 8
	movedItemBytes = recordItemBytes + 2*numberBytes // that a delayed or held-back record takes at most beside its text
	slotStateBytes = 160                             // that the state needs at most for a slot, or for its backlog
)

func (r numberedImage) appendItem(dst []byte) []byte {
	return r.Record.appendItem(binary.LittleEndian.AppendUint64(dst, uint64(r.Number)))
}

func readNumbered(item string) (int64, entry) { return readInt64(item), readRecord(item[numberBytes:]) }

func (p *blockQueue) locate(number int64, kind itemKind) *storedItem {
	b := p.blockOf(number)
	return &storedItem{b.Block, b.Count, int(number - b.First), kind}
}

// locateOffered returns the partition's first dead letter that is offered again, or nil if that is not in a block.
func (s *shelvedLetters) locateOffered(partition int) *storedItem {
	if s.offeredCount(partition) == 0 {
		return nil
	}
	return s.Offered[partition].locate(s.Offered[partition].First, letterKind)
}

func (s *storedItem) read(from remote.BlockReader) entry {
	item := items{must(from.Get(s.Block)), s.Count}.at(s.Index)
	switch s.Kind {
	case numberedKind:
		return readRecord(item[numberBytes:])
	case letterKind:
		return entryOf(new(readLetter(item).Record))
	}
	return readRecord(item)
}

// shelveSlots moves the records of the slots of one partition into blocks. log has the blocks of that partition,
// and may be nil. Each record is written once, however many groups have it.
func (t *topicState) shelveSlots(slots []*slotImage, log *blockQueue, to *packer) {
	var records []numberedImage
	var unsaved []*slotImage
	index := map[int64]int64{} // offset => number in records
	for _, s := range slots {
		if len(s.Backlog) > 0 || s.Shelved != nil {
			if s.Shelved == nil {
				s.Shelved = &blockQueue{}
			}
			s.Shelved = new(s.Shelved.extend(t.machine.shelf, to, len(s.Backlog), func(dst []byte, i int) []byte { return s.Backlog[i].appendItem(dst) }))
		}
		switch offset := s.State.Offset; {
		case log != nil && log.First <= offset && offset < log.End:
			s.State.Stored = log.locate(offset, recordKind)
		case s.State.Stored != nil:
			s.State.Stored = new(*s.State.Stored)
			s.State.Stored.Block = to.keep(s.State.Stored.Block)
		default:
			if _, found := index[offset]; !found {
				index[offset], records = int64(len(records)), append(records, numberedImage{offset, s.Record})
			}
			unsaved = append(unsaved, s)
		}
		s.Record, s.Backlog = recordImage{}, nil
	}
	written := new(blockQueue).extend(t.machine.shelf, to, len(records), func(dst []byte, i int) []byte { return records[i].Record.appendItem(dst) })
	for _, s := range unsaved {
		s.State.Stored = written.locate(index[s.State.Offset], recordKind)
	}
}

// shelveWindows follows the shelving of the logs, of which logs may be empty. names are those of the groups, sorted.
func (t *topicState) shelveWindows(copied topicImage, names []string, logs []blockQueue, to *packer) {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return copied.Groups[name].Windows == nil })
	for i := 0; len(names) > 0 && i < len(t.partitions); i++ {
		var slots []*slotImage
		for _, name := range names {
			w := &copied.Groups[name].Windows[i]
			for k := range w.Slots {
				slots = append(slots, &w.Slots[k])
			}
		}
		var log *blockQueue
		if logs != nil {
			log = &logs[i]
		}
		t.shelveSlots(slots, log, to)
	}
}

// stored returns the size of the blocks that the windows need. It also counts blocks that they share with the log. k may be nil.
func (k *keyed) stored() (bytes int64) {
	seen := map[remote.Block]bool{}
	for i := 0; k != nil && i < len(k.windows); i++ {
		for _, s := range k.windows[i].slots {
			if s.backlog != nil {
				bytes += s.backlog.shelved.stored()
			}
			if s.Stored != nil && !seen[s.Stored.Block] {
				seen[s.Stored.Block], bytes = true, bytes+s.Stored.Block.Size
			}
		}
	}
	return bytes
}

// stateGrowth returns by how many bytes the state of the windows can grow without more disk: each gets a slot, and the numbers
// of the others get longer. k may be nil.
func (k *keyed) stateGrowth() (bytes int) {
	for i := 0; k != nil && i < len(k.windows); i++ {
		bytes += slotStateBytes + slotStateBytes/2*len(k.windows[i].slots)
	}
	return bytes
}

// countSlots adds to growth when the machine has more slots than ever since it was loaded. m may be nil.
func (m *machine) countSlots(added int) {
	if m == nil {
		return
	}
	if m.freeSlots -= added; m.freeSlots < 0 {
		m.freeSlots, m.growth = 0, m.growth+slotStateBytes
	}
}

// countCopy adds a record that has moved to unsaved, and perhaps a new block to growth.
func (m *machine) countCopy(record *entry, beginsBlock bool) {
	if m.unsaved += int64(movedItemBytes + len(record.text)); beginsBlock {
		m.growth += slotStateBytes
	}
}

// hasShelf reports whether the broker is in a file. m may be nil.
func (m *machine) hasShelf() bool { return m != nil && m.shelf != nil }
