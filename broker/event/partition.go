package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/offsetlog"
)

// A partition is a bounded log that counts the groups at each offset; a group is
// at its committed offset. Because of the counts, an ack finds out whether it
// frees the earliest record without looking at the other groups (EB-14).
//
// In a file, the log has only the newest records; see topicState.shelved. Groups before them are not counted.
type partition struct {
	log   offsetlog.Log[entry]
	atEnd []*group // groups that have acknowledged every record, in any order
}

// An entry is a record. Its payload and its attributes share a string, so that records without
// attributes take no memory for them.
type entry struct {
	text       string // the payload, then the [Attributes]
	attributes int32  // length of the attributes
	groups     int32  // groups whose committed offset is that of this record
}

func (e *entry) payload() string { return e.text[:len(e.text)-int(e.attributes)] }

func (e *entry) frame() Attributes { return Attributes(e.text[len(e.text)-int(e.attributes):]) }

// addGroup counts the group at its committed offset, which is the offset of a record
// or the end of the log.
func (p *partition) addGroup(g *group, offset int64, mask uint64) {
	if offset == p.log.Next() {
		g.ready &^= mask
		p.atEnd = append(p.atEnd, g)
		return
	}
	g.ready |= mask
	if p.log.Has(offset) {
		p.log.At(offset).groups++
	}
}

// removeGroup undoes addGroup. offset is the committed offset of the group.
func (p *partition) removeGroup(g *group, offset int64) {
	if offset == p.log.Next() {
		i := slices.Index(p.atEnd, g)
		p.atEnd = slices.Delete(p.atEnd, i, i+1)
		return
	}
	if p.log.Has(offset) {
		p.log.At(offset).groups--
	}
}

// isPassed reports whether every group has acknowledged the earliest record.
func (p *partition) isPassed() bool { return p.log.Len() > 0 && p.log.At(p.log.Base()).groups == 0 }
