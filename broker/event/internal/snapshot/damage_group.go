package snapshot

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// salvageGroup removes the damaged blocks from the windows and the dead letters of the group.
func (s *salvager) salvageGroup(name string) {
	g := s.topic.Groups[name]
	g.Quarantined = 0
	hasLost := s.salvageDeadLetters(name, &g)
	for i := range g.Windows {
		hasLost = s.salvageWindow(name, &g, i) || hasLost
	}
	s.topic.Groups[name] = g
	if !hasLost {
		return
	}
	s.recountDeadLetters(name)
	s.recountRedelivered(name)
	s.lostLetters.addRedeliveries(g.RedeliveredIDs, s.topic.Groups[name].RedeliveredIDs)
	s.pruneOutdated(name)
	for i := range g.Places {
		s.doubtEndings(name, i)
	}
}

// salvageDeadLetters reports whether it has removed a block.
func (s *salvager) salvageDeadLetters(name string, g *stored.Group) (hasLost bool) {
	old := s.blocks.Letters[name]
	if old == nil {
		return false
	}
	isDamaged := func(b stored.DeadLetterBlock) bool { return s.isDamaged(b.Block) }
	left := &stored.DeadLetterBlocks{
		Dead:    slices.DeleteFunc(slices.Clone(old.Dead), isDamaged),
		Offered: map[int]*block.Queue{},
		Bytes:   old.Bytes,
	}
	for i, b := range left.Dead {
		if b.Filter != nil && b.Filter.Size > 0 && s.isDamaged(*b.Filter) {
			left.Dead[i].Filter = nil
		}
	}
	for _, b := range old.Dead {
		if isDamaged(b) && b.Filter != nil && b.Filter.Size > 0 && !s.isDamaged(*b.Filter) {
			s.lostLetters.filters = append(s.lostLetters.filters, block.Must(s.from.Get(*b.Filter)))
		}
	}
	s.blocks.Letters[name] = left
	hasLost = len(left.Dead) < len(old.Dead)
	for i := range g.Places {
		if old.Redeliveries(i) == 0 {
			continue
		}
		q, lost := s.salvageQueue(old.Offered[i])
		left.Offered[i] = &q
		hasLost = hasLost || len(lost) > 0
		if len(lost) == 0 || lost[0].First != old.Offered[i].First {
			continue
		}
		p := &g.Places[i]
		p.Offered[0].Attempt = 0 // the placeholder stands for another redelivery now
		p.LetterRetries = stored.Retries{}
		g.SuspectLetters &^= base.Bit(i)
		if q.Len() == 0 {
			p.Offered = p.Offered[1:]
		}
		if len(p.Offered) == 0 {
			g.Offered &^= base.Bit(i)
		}
	}
	return hasLost
}

// recountDeadLetters counts the dead letters that are left, and reports the difference. Only a block knows the
// partitions of its dead letters.
func (s *salvager) recountDeadLetters(name string) {
	g := s.topic.Groups[name]
	blocks := s.blocks.Letters[name]
	counts := make([]int, len(g.Places))
	bytes := 0
	for f := range blocks.All(s.from) {
		counts[f.Record.Partition]++
		bytes += base.BudgetSize(&f.Record)
	}
	for i := range g.Dead {
		counts[g.Dead[i].Partition]++
	}
	for i := range g.Places {
		counts[i] += len(g.Places[i].Offered) + max(blocks.Redeliveries(i)-1, 0) // the first has a placeholder
		for k := range blocks.Redeliveries(i) {
			bytes += base.BudgetSize(new(blocks.Redelivery(s.from, i, k)))
		}
		if len(g.Windows) > 0 {
			for _, e := range g.Windows[i].Slots {
				if e.State.Letter {
					counts[i]++
				}
			}
		}
		lost := g.Places[i].Letters - counts[i]
		s.lose(remote.Loss{Kind: remote.LostDeadLetters, Group: name, Partition: i, Count: int64(lost)})
		g.Places[i].Letters = counts[i]
	}
	if blocks != nil {
		blocks.Bytes = bytes
	}
}

// salvageWindow reports whether it has removed a record or a redelivery.
func (s *salvager) salvageWindow(name string, g *stored.Group, partition int) (hasLost bool) {
	w := &g.Windows[partition]
	var left []stored.Entry
	var lost []remote.Range
	for i := range w.Slots {
		e := &w.Slots[i]
		hasLost = s.salvageHeldBack(name, partition, e, g.Places[partition].Committed) || hasLost
		if e.State.Stored == nil || !s.isDamaged(e.State.Stored.Block) {
			left = append(left, *e)
			continue
		}
		hasLost = true
		if !e.State.Letter {
			lost = append(lost, remote.Range{First: e.State.Offset, Last: e.State.Offset})
		}
		if s.replaceEntry(e, w.Slots[i+1:]) {
			left = append(left, *e)
		}
	}
	if !hasLost {
		return false
	}
	slices.SortFunc(lost, func(a, b remote.Range) int { return cmp.Compare(a.First, b.First) })
	s.loseRecords(remote.Loss{Kind: remote.LostRecords, Group: name, Partition: partition}, lost)
	w.Slots = left
	s.recountWindow(w)
	return true
}

// salvageHeldBack reports whether it has removed records that are held back behind the entry. They are all below the
// committed offset.
func (s *salvager) salvageHeldBack(group string, partition int, e *stored.Entry, committed int64) bool {
	old := e.Shelved
	if old == nil {
		return false
	}
	left, lost := s.salvageQueue(old)
	e.Shelved = &left
	for _, r := range lost {
		among := remote.Range{Last: committed - 1}
		if !e.State.Letter {
			among.First = e.State.Offset + 1
		}
		if r.First > old.First {
			among.First = stored.ReadNumbered(s.from, old, r.First-1).Number + 1
		}
		if r.Last+1 < old.End {
			among.Last = stored.ReadNumbered(s.from, old, r.Last+1).Number - 1
		} else if len(e.Backlog) > 0 {
			among.Last = e.Backlog[0].Number - 1
		}
		s.lostHeldBack.add(partition, e.State.Key, among)
		s.lose(remote.Loss{
			Kind: remote.LostHeldBack, Group: group, Partition: partition, Count: size(r),
			Offsets: []remote.Range{among}, Key: s.keyOf(e),
		})
	}
	return len(lost) > 0
}

// keyOf returns the key of the entry, or "" if all its records are lost.
func (s *salvager) keyOf(e *stored.Entry) string {
	for held := range s.heldBack(e) {
		return held.Record.Frame().Key()
	}
	if e.State.Stored != nil && s.isDamaged(e.State.Stored.Block) {
		return ""
	}
	return s.entryRecord(e).Frame().Key()
}

// replaceEntry passes on the records that are held back behind an entry whose own record is lost. A later redelivery
// of the same key gets them; otherwise the first of them enters the entry. It reports whether the entry stays.
func (s *salvager) replaceEntry(e *stored.Entry, later []stored.Entry) bool {
	for first := range s.heldBack(e) {
		hasKey := func(other stored.Entry) bool { return other.State.Key == e.State.Key }
		if i := slices.IndexFunc(later, hasKey); i >= 0 {
			later[i].Shelved = e.Shelved
			later[i].Backlog = e.Backlog
			return false
		}
		e.State = stored.EntryState{
			Number: e.State.Number, Offset: first.Number, Key: e.State.Key, Size: first.Record.Size(),
		}
		if q := e.Shelved; q != nil && q.Len() > 0 {
			e.State.Stored = stored.Locate(q, q.First, stored.NumberedItem)
			q.FreeFirst(first.ItemLen())
			q.DropBefore(q.First + 1)
		} else {
			e.Record = first.Record
			e.Backlog = e.Backlog[1:]
		}
		return true
	}
	return false
}

func (s *salvager) recountWindow(w *stored.Window) {
	w.Records = 0
	w.Bytes = 0
	for i := range w.Slots {
		e := &w.Slots[i]
		if !e.State.Letter {
			w.Records++
			w.Bytes += e.State.Size
		}
		for held := range s.heldBack(e) {
			w.Records++
			w.Bytes += held.Record.Size()
		}
	}
}
