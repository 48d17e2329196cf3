package event

import "slices"

type windowImage struct {
	Slots          []slotImage // in the order of their numbers
	Records, Bytes int
	Last           int64
}

type slotImage struct {
	State   slotState
	Record  recordImage
	Holder  int // 1 plus the index among the group's sorted members, or 0
	Backlog []numberedImage
	Shelved *blockQueue // in a file, in place of Backlog
}

// A numberedImage is a record with its offset.
type numberedImage struct {
	Number int64
	Record recordImage
}

// image returns nil if k is nil. members are the names of the group's members, sorted.
func (k *keyed) image(members []string) (windows []windowImage) {
	for i := 0; k != nil && i < len(k.windows); i++ {
		w := &k.windows[i]
		copied := windowImage{nil, w.records, w.bytes, w.last}
		for _, s := range w.sorted() {
			copied.Slots = append(copied.Slots, s.image(members))
		}
		windows = append(windows, copied)
	}
	return windows
}

func (s *slot) image(members []string) slotImage {
	copied := slotImage{State: s.slotState, Record: s.record.image()}
	if s.holder != nil {
		i, _ := slices.BinarySearch(members, s.holder.name)
		copied.Holder = i + 1
	}
	if b := s.backlog; b != nil {
		for i := b.log.Base(); i < b.log.Next(); i++ {
			copied.Backlog = append(copied.Backlog, numberedImage{b.log.At(i).offset, b.log.At(i).record.image()})
		}
		if b.shelved.len() > 0 {
			copied.Shelved = new(b.shelved)
		}
	}
	return copied
}

// restoreWindows follows the joins of the members, whose names are sorted.
func (g *group) restoreWindows(saved []windowImage, members []string) {
	k := g.keyed
	for i, copied := range saved {
		w := &k.windows[i]
		w.records, w.bytes, w.last = copied.Records, copied.Bytes, copied.Last
		for _, image := range copied.Slots {
			s := image.restore(i)
			if s.Letter {
				w.letters++
			}
			if isFront := w.insert(s); image.Holder != 0 {
				k.beginDelivery(s, g.byName[members[image.Holder-1]])
			} else if isFront {
				k.offer(s)
			}
		}
	}
}

func (saved *slotImage) restore(partition int) *slot {
	s := &slot{slotState: saved.State, partition: partition, record: saved.Record.restore()}
	if saved.Shelved != nil {
		s.backlog = &backlog{shelved: *saved.Shelved}
	} else if len(saved.Backlog) > 0 {
		s.backlog = &backlog{}
	}
	for _, h := range saved.Backlog {
		s.backlog.log.Append(heldBack{h.Number, h.Record.restore()})
	}
	return s
}

// bytes returns what the windows count for the budget. k may be nil.
func (k *keyed) bytes() (records, letters int) {
	for i := 0; k != nil && i < len(k.windows); i++ {
		records += k.windows[i].bytes
		for _, s := range k.windows[i].slots {
			if s.Letter {
				letters += s.Size
			}
		}
	}
	return records, letters
}
