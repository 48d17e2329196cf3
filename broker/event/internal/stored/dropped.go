package stored

import (
	"cmp"
	"slices"
	"sort"
)

// Dropped says which settled records of a partition a group has not handled (EX-55). It never has a record that the
// group has yet to read, or has in a window, so an acknowledgement need not change it.
type Dropped struct {
	Ranges []DroppedRange // sorted; they do not touch

	// UnknownBelow is the offset below which Ranges may be incomplete. It takes no room, so it stands in for ranges
	// that are too old, that do not fit on a full disk, or that damage has made uncertain.
	UnknownBelow int64

	Start int64 `level:"7"` // the records below this offset were only for earlier groups
}

// A DroppedRange has the offsets from First up to, but not including, End.
type DroppedRange struct {
	First, End int64
	// The ids that were published at about the same time form a period, and expire together; see [IDs].
	Period int64 // no id of an offset below End has a later period
}

// after returns the index of the first range that ends after the offset.
func (d *Dropped) after(offset int64) int {
	return sort.Search(len(d.Ranges), func(i int) bool { return d.Ranges[i].End > offset })
}

// Find returns the range that has the offset, or nil.
func (d *Dropped) Find(offset int64) *DroppedRange {
	if i := d.after(offset); i < len(d.Ranges) && d.Ranges[i].First <= offset {
		return &d.Ranges[i]
	}
	return nil
}

// Add adds ranges that may be in any order, and may overlap. It uses up the list.
func (d *Dropped) Add(added []DroppedRange) {
	if len(added) == 0 {
		return
	}
	first, end := added[0].First, added[0].End
	for _, r := range added {
		first = min(first, r.First)
		end = max(end, r.End)
	}
	// Only the old ranges in this span take part, so that a single discard stays cheap.
	from := d.after(first - 1)
	to := sort.Search(len(d.Ranges), func(i int) bool { return d.Ranges[i].First > end })
	added = append(added, d.Ranges[from:to]...)
	slices.SortFunc(added, func(a, b DroppedRange) int { return cmp.Compare(a.First, b.First) })
	merged := added[:1]
	for _, r := range added[1:] {
		if last := &merged[len(merged)-1]; r.First <= last.End {
			last.End = max(last.End, r.End)
			last.Period = max(last.Period, r.Period)
		} else {
			merged = append(merged, r)
		}
	}
	d.Ranges = slices.Replace(d.Ranges, from, to, merged...)
}

// Remove takes one offset out of its range, if it has one.
func (d *Dropped) Remove(offset int64) {
	r := d.Find(offset)
	if r == nil {
		return
	}
	parts := []DroppedRange{{r.First, offset, r.Period}, {offset + 1, r.End, r.Period}}
	parts = slices.DeleteFunc(parts, func(part DroppedRange) bool { return part.First == part.End })
	i := d.after(offset)
	d.Ranges = slices.Replace(d.Ranges, i, i+1, parts...)
}

// RemoveFrom forgets all about the offsets from this one on.
func (d *Dropped) RemoveFrom(offset int64) {
	kept := d.after(offset)
	if kept < len(d.Ranges) && d.Ranges[kept].First < offset {
		d.Ranges[kept].End = offset
		kept++
	}
	d.Ranges = d.Ranges[:kept]
	d.UnknownBelow = min(d.UnknownBelow, offset)
	d.Start = min(d.Start, offset)
}

// DoubtBelow says that the group may have dropped any record below the offset.
func (d *Dropped) DoubtBelow(offset int64) { d.UnknownBelow = max(d.UnknownBelow, offset) }

// A RedeliveredID is the id of a group's redeliveries at one position.
type RedeliveredID struct {
	Hash      IDHash
	Partition int
	Offset    int64
	Count     int  // of the redeliveries; a seek can make several dead letters of one record
	Forgotten bool // they no longer make the topic remember the id (EX-52)
	Key       KeyHint
}
