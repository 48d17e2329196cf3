package snapshot

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// A causeList sorts the causes of a group's dead letters like the keys of [stored.Group.Causes]. In that order, nearly
// each cause is in another block than the last. So the list keeps each text once, and if the texts exceed its limit,
// it gets the rest by further passes over the dead letters.
type causeList struct {
	all   []listedCause
	texts map[causeText]*causeText
	bytes int // of texts
	limit int
}

type listedCause struct {
	delivery, time int64
	text           *causeText // nil if it is not in memory
	size           int        // the bytes that text needs
}

type causeText struct{ reason, member string }

// A keyedCause is an element of [stored.Group.Causes].
type keyedCause struct {
	Delivery int64
	Cause    stored.Cause
}

const causeTextBytes = 32 // beside its strings

// newCauseList returns a list for count dead letters. A long list gets a higher limit, which bounds the passes.
func newCauseList(count, limit int) *causeList {
	return &causeList{
		all: make([]listedCause, 0, count), texts: map[causeText]*causeText{}, limit: max(limit, causeTextBytes*count),
	}
}

func (l *causeList) add(f *base.Failure) {
	text := causeText{f.Reason, f.Member}
	if text == (causeText{}) {
		return
	}
	size := causeTextBytes + len(f.Reason) + len(f.Member)
	c := listedCause{f.Record.Delivery, f.Time.UnixMilli(), l.texts[text], size}
	if c.text == nil && l.bytes < l.limit/2 { // the map needs memory, too
		c.text = new(text)
		l.texts[text] = c.text
		l.bytes += c.size
	}
	l.all = append(l.all, c)
}

// sorted yields the causes, and uses up the list. letters are the dead letters that were added.
func (l *causeList) sorted(letters iter.Seq[base.Failure]) iter.Seq[keyedCause] {
	return func(yield func(keyedCause) bool) {
		l.texts = nil
		slices.SortFunc(l.all, compareCauses)
		for i := range l.all {
			c := &l.all[i]
			if c.text == nil {
				l.readTexts(l.all[i:], letters)
			}
			cause := stored.Cause{Reason: c.text.reason, Member: c.text.member, Time: c.time}
			if !yield(keyedCause{c.delivery, cause}) {
				return
			}
			c.text = nil
		}
	}
}

// readTexts gives the first of these causes their texts, up to the limit.
func (l *causeList) readTexts(causes []listedCause, letters iter.Seq[base.Failure]) {
	end := 0
	for bytes := 0; end < len(causes) && bytes < l.limit; end++ {
		if causes[end].text == nil {
			bytes += causes[end].size
		}
	}
	for f := range letters {
		i, found := slices.BinarySearchFunc(causes[:end], listedCause{delivery: f.Record.Delivery}, compareCauses)
		if found && causes[i].text == nil {
			causes[i].text = &causeText{f.Reason, f.Member}
		}
	}
}

func compareCauses(a, b listedCause) int { return codec.CompareKeys(a.delivery, b.delivery) }
