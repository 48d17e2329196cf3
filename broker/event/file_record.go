package event

import (
	"encoding/binary"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
)

// In a block, a record is the 32-bit length of its attributes, and its text. Its number is its offset.
const (
	attributesLengthBytes = 4
	recordItemBytes       = attributesLengthBytes + itemEndBytes // that a record takes beside its text
)

func (r recordImage) appendItem(dst []byte) []byte {
	return append(binary.LittleEndian.AppendUint32(dst, uint32(r.Attributes)), r.Text...)
}

// shelvedRecord returns a record for a delivery.
func (t *topicState) shelvedRecord(partition int, offset int64) *entry {
	if t.machine.skipsPayloads {
		return &entry{}
	}
	return t.readShelved(partition, offset)
}

func (t *topicState) readShelved(partition int, offset int64) *entry {
	item, err := t.shelved[partition].at(t.machine.shelf, offset)
	if err != nil {
		err = fmt.Errorf("%w; a seek to offset %d of partition %d of topic %q skips these records", err, t.shelved[partition].blockOf(offset).end(), partition, t.name)
	}
	return new(readRecord(must(item, err)))
}

func readRecord(item string) entry {
	return entry{text: item[attributesLengthBytes:], attributes: int32(readUint32(item))}
}

// trimShelved removes the shelved records that every group has acknowledged, and reports whether some
// remain. It reads a block only if a budget must count a part of it.
func (t *topicState) trimShelved(partition int) bool {
	p := &t.shelved[partition]
	passed := p.End
	for _, g := range t.groups {
		if passed = min(passed, g.committed[partition]); passed == p.First {
			return p.len() > 0
		}
	}
	for t.budget != nil && p.First < passed {
		if b := &p.Blocks[0]; b.end() <= passed {
			t.count(p.Freed - int(b.Size) - (broker.RecordBytes-recordItemBytes)*b.Count)
			p.dropBefore(b.end())
		} else {
			size := t.readShelved(partition, p.First).size()
			t.count(-size)
			p.First, p.Freed = p.First+1, p.Freed+size
		}
	}
	p.dropBefore(passed)
	return p.len() > 0
}
