package snapshot

import (
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A windowRecord is a record or a redelivery in a window, as an entry without a backlog.
type windowRecord struct {
	stored.Entry
	from   position
	isHead bool
}

// windowRecords returns the records of the group's windows. The redeliveries of a key are in their order.
func windowRecords(g *stored.Group) (records []windowRecord) {
	for i, w := range g.Windows {
		hasHead := map[uint64]bool{} // by the hash of a key
		for _, e := range w.Slots {
			entry := stored.Entry{State: e.State, Record: e.Record, Reason: e.Reason}
			records = append(records, windowRecord{entry, position{i, e.State.Offset}, !hasHead[e.State.Key]})
			hasHead[e.State.Key] = e.State.Key != 0
			for _, held := range e.Backlog {
				entry = stored.Entry{Record: held.Record}
				records = append(records, windowRecord{entry, position{i, held.Number}, false})
			}
		}
	}
	return records
}

// copiesOf returns the keys of the group's dead letters, and of the records in its windows.
func copiesOf(g *stored.Group) map[position]string {
	keys := map[position]string{}
	for _, r := range g.Dead {
		keys[position{r.Partition, r.Offset}] = r.Key()
	}
	for _, p := range g.Places {
		for _, r := range p.Offered {
			keys[position{r.Partition, r.Offset}] = r.Key()
		}
	}
	for _, r := range windowRecords(g) {
		keys[r.from] = r.Record.Frame().Key()
	}
	return keys
}

// A groupMove gives one group its state in the new partitions. It leaves the counts to adoptGroup.
type groupMove struct {
	*topicMove
	name     string
	old, new stored.Group
}

func (m *topicMove) moveGroup(name string) (stored.Group, error) {
	g := &groupMove{topicMove: m, name: name, old: m.source.topic.Groups[name]}
	g.new = stored.Group{Places: make([]stored.Progress, len(m.lists)), Causes: g.old.Causes, Tally: g.old.Tally}
	g.new.Widened = g.old.Widened
	g.new.Reasons = g.old.Reasons
	g.new.PausedSince = g.old.PausedSince
	if g.old.Replaying != 0 { // the core ends the replay of a partition that the group has finished
		g.new.Replaying = base.FirstPartitions(len(m.lists))
	}
	for i, list := range m.lists {
		end := len(list)
		for end > 0 && !g.hasRead(&g.old, list[end-1].from) {
			end--
		}
		g.new.Places[i].Committed = m.starts[i] + int64(end)
	}
	for _, r := range g.old.Dead {
		g.new.Dead = append(g.new.Dead, g.moveDeadLetter(r))
	}
	for i := range g.old.Places {
		g.moveRedeliveries(i)
	}
	g.moveEndings()
	move := g.moveProgress
	if len(g.old.Windows) > 0 {
		move = g.moveWindows
	}
	err := move()
	return g.new, err
}

// beforeCommitted returns the records of a new partition that come before the group's new committed offset.
func (g *groupMove) beforeCommitted(partition int) []movedRecord {
	return g.lists[partition][:g.new.Places[partition].Committed-g.starts[partition]]
}

func (g *groupMove) moveDeadLetter(r base.ConsumerRecord) base.ConsumerRecord {
	to := g.copies[position{r.Partition, r.Offset}]
	r.Partition = to.partition
	r.Offset = to.offset
	return r
}

// moveRedeliveries moves the redeliveries of an old partition. Only the first redelivery of a partition can have failed
// attempts.
func (g *groupMove) moveRedeliveries(from int) {
	for i, r := range g.old.Places[from].Offered {
		r = g.moveDeadLetter(r)
		p := &g.new.Places[r.Partition]
		mayGoFirst := len(p.Offered) == 0 || p.Offered[0].Attempt == 0
		if i == 0 && r.Attempt > 0 && mayGoFirst {
			p.Offered = slices.Insert(p.Offered, 0, r)
			p.LetterRetries = g.old.Places[from].LetterRetries
			g.new.SuspectLetters |= (g.old.SuspectLetters >> from & 1) << r.Partition
			continue
		}
		if r.Attempt > 0 {
			r.Attempt = 0
			g.Report.Restarted++
		}
		p.Offered = append(p.Offered, r)
	}
}

// moveProgress moves the attempts and back-offs of a group ordered by partition. It fails if the group would skip a
// record.
func (g *groupMove) moveProgress() error {
	for i := range g.lists {
		read := g.beforeCommitted(i)
		if k := slices.IndexFunc(read, func(r movedRecord) bool { return !g.hasRead(&g.old, r.from) }); k >= 0 {
			return g.conflict(read[k].from, read[len(read)-1].from)
		}
	}
	for i, p := range g.old.Places {
		var next []int // the new partitions of the records that a back-off holds back
		if len(p.Offered) > 0 {
			next = append(next, g.moveDeadLetter(p.Offered[0]).Partition)
		}
		if first := (position{i, p.Committed}); g.isInLog(first) {
			next = append(next, g.moveAttempts(first))
		}
		if g.old.Resting&base.Bit(i) == 0 {
			continue
		}
		if len(next) == 0 {
			next = append(next, i%len(g.lists))
		}
		for _, to := range next {
			g.new.Resting |= base.Bit(to)
			g.new.Places[to].Rests = max(g.new.Places[to].Rests, p.Rests)
		}
	}
	return nil
}

// moveAttempts moves the attempts of the record at an old committed offset, and returns the record's new partition.
func (g *groupMove) moveAttempts(first position) int {
	to := g.destination(first.partition, g.record(first).Frame().Key())
	failures := g.old.Places[first.partition].Failures
	if g.lists[to][len(g.beforeCommitted(to))].from == first {
		g.new.Places[to].Failures = failures
		g.new.Places[to].Retries = g.old.Places[first.partition].Retries
		g.new.Suspects |= (g.old.Suspects >> first.partition & 1) << to
	} else if failures > 0 {
		g.Report.Restarted++
	}
	return to
}

// conflict returns the error for a record that the group has not settled, but that comes before a record that it has
// settled. Then another group has settled the first record, and not the second.
func (g *groupMove) conflict(unsettled, settled position) error {
	var other string
	for _, name := range slices.Sorted(maps.Keys(g.source.topic.Groups)) {
		o := g.source.topic.Groups[name]
		if len(o.Windows) == 0 && g.hasRead(&o, unsettled) && !g.hasRead(&o, settled) {
			other = name
		}
	}
	return g.refuse(fmt.Sprintf("group %q is ahead of %q in partition %d, but behind it in partition %d, "+
		"so a partition with records of both would make a group skip or repeat records; let one of them catch up",
		g.name, other, settled.partition, unsettled.partition))
}

// refuse returns an error that also suggests a multiple of the old number. A multiple always works, because each new
// partition then has the records of only one old partition.
func (g *groupMove) refuse(reason string) error {
	if old := len(g.old.Places); 2*old <= base.MaxPartitions {
		reason += fmt.Sprintf(", or choose a multiple of %d", old)
	}
	return base.Invalid("partitions", "topic %q cannot have %d: %s", g.source.name, len(g.lists), reason)
}

// moveWindows fills the windows of a group ordered by key. They get all records before the new committed offsets that
// the group has not settled.
func (g *groupMove) moveWindows() error {
	windows := make([]windowBuilder, len(g.lists))
	unsettled := map[position]stored.Entry{}
	for _, r := range windowRecords(&g.old) {
		switch to := g.copies[r.from]; {
		case !r.State.Letter:
			unsettled[r.from] = r.Entry
		case r.isHead:
			windows[to.partition].add(r.Entry, to.offset)
		default:
			windows[to.partition].queueRedelivery(r.Entry, to.offset)
		}
	}
	holdsHistory := slices.ContainsFunc(g.old.Windows, func(w stored.Window) bool { return w.HoldsHistory })
	for i := range windows {
		windows[i].HoldsHistory = holdsHistory
		g.queueOffered(i, &windows[i])
		hasOnlyReplays := true
		for k, r := range g.beforeCommitted(i) {
			e, isUnsettled := unsettled[r.from]
			if !g.hasRead(&g.old, r.from) {
				e = stored.Entry{Record: g.record(r.from)}
				windows[i].addRedeliveries(e.Record.KeyHash())
			} else if !isUnsettled {
				continue
			}
			offset := g.starts[i] + int64(k)
			if isHeldBack := windows[i].add(e, offset); isHeldBack && e.State.Failures > 0 {
				g.Report.Restarted++
			}
			if hasOnlyReplays = hasOnlyReplays && g.isReplay(r); hasOnlyReplays {
				windows[i].Replays = offset + 1
			}
		}
		for _, key := range slices.Sorted(maps.Keys(windows[i].redeliveries)) {
			windows[i].addRedeliveries(key)
		}
	}
	for _, w := range windows {
		if !g.old.Widened && len(w.Slots) > base.MaxEntries {
			return g.refuse(fmt.Sprintf("a window of group %q would need %d keys and redeliveries, but holds %d; "+
				"let that group catch up", g.name, len(w.Slots), base.MaxEntries))
		}
		g.new.Windows = append(g.new.Windows, w.Window)
	}
	return nil
}

// queueOffered queues the offered redeliveries of each key that gets an unread record in the new partition's window.
// Otherwise the record would overtake them (EX-24).
func (g *groupMove) queueOffered(partition int, w *windowBuilder) {
	hasUnread := map[string]bool{} // by key
	for _, r := range g.beforeCommitted(partition) {
		if !g.hasRead(&g.old, r.from) {
			hasUnread[g.record(r.from).Frame().Key()] = true
		}
	}
	var left []base.ConsumerRecord
	for _, r := range g.new.Places[partition].Offered {
		if r.Key() == "" || !hasUnread[r.Key()] {
			left = append(left, r)
			continue
		}
		w.queueRedelivery(stored.Entry{Record: stored.RecordOf(&r)}, r.Offset)
	}
	g.new.Places[partition].Offered = left
}

// isReplay reports whether the group gets a record that it has not settled from the history.
func (g *groupMove) isReplay(r movedRecord) bool {
	if g.hasRead(&g.old, r.from) {
		return r.from.offset < g.old.Windows[r.from.partition].Replays
	}
	return r.stage != afterHistory
}

// A windowBuilder fills a new window. The zero value is empty.
type windowBuilder struct {
	stored.Window
	heads        map[uint64]int            // hash of a key => index of its head
	redeliveries map[uint64][]stored.Entry // hash of a key => its queued redeliveries, in order
}

// queueRedelivery keeps a redelivery with its new offset for addRedeliveries.
func (w *windowBuilder) queueRedelivery(e stored.Entry, offset int64) {
	if w.redeliveries == nil {
		w.redeliveries = map[uint64][]stored.Entry{}
	}
	e.State.Letter = true
	e.State.Offset = offset
	key := e.Record.KeyHash()
	w.redeliveries[key] = append(w.redeliveries[key], e)
}

// addRedeliveries adds the queued redeliveries of a key. They go behind its head, if it has one.
func (w *windowBuilder) addRedeliveries(key uint64) {
	for _, e := range w.redeliveries[key] {
		w.add(e, e.State.Offset)
	}
	delete(w.redeliveries, key)
}

// add adds an entry with its new offset, and reports whether it has gone into the backlog of its key.
func (w *windowBuilder) add(e stored.Entry, offset int64) (isHeldBack bool) {
	key := e.Record.KeyHash()
	head, hasHead := w.heads[key]
	if hasHead && !e.State.Letter {
		w.Slots[head].Backlog = append(w.Slots[head].Backlog, stored.Numbered{Number: offset, Record: e.Record})
		return true
	}
	if w.heads == nil {
		w.heads = map[uint64]int{}
	}
	if !hasHead && key != 0 {
		w.heads[key] = len(w.Slots)
	}
	w.Last++
	e.State.Number = w.Last
	e.State.Offset = offset
	w.Slots = append(w.Slots, e)
	return false
}
