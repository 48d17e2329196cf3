package core

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Restore gives a broker without topics the state of [Replicated.Snapshot]. It trusts the state, and keeps parts of it.
// The numbers of calls and deliveries never decrease, because clients may still know them.
func (r *Replicated) Restore(state *stored.State) {
	b := &r.Broker
	r.marks.markAll()
	r.number = max(r.number, state.Stamp)
	b.lastDelivery.Store(max(b.lastDelivery.Load(), state.Deliveries))
	for name, saved := range state.Topics {
		t := b.newTopicState(name, len(saved.Partitions))
		t.restore(saved)
		_, _ = b.topics.add(t) // the broker is open, and the name is new
	}
	r.progressRules = state.ProgressRules
	r.level = codec.Level(state.Level)
	r.call.Level = max(r.call.Level, r.level)
	maps.Copy(r.processes, state.Sessions)
	r.Isolation.listSuspects()
	for _, number := range slices.Sorted(maps.Keys(state.Senders)) { // the order of the queues
		saved := state.Senders[number]
		r.senders[number] = &ownedSender{b.restoreSender(saved), saved.Session, number, saved.Deadline, saved.Expired}
		if saved.Waiting && saved.Deadline != 0 {
			r.firstDeadline = min(r.firstDeadline, saved.Deadline)
		}
	}
}

// RestoreFile is [Replicated.Restore] for a file. It does not add the records in memory to Estimate.
func (r *Replicated) RestoreFile(file *stored.File) {
	r.Restore(file.Image)
	r.Estimate.AddLoaded(file.Image)
	for _, t := range r.Broker.topics.all() {
		blocks := file.Shelved[t.name]
		t.useLogBlocks(blocks.Records)
		for name, deadLetters := range blocks.Letters {
			t.groups[name].deliveries.deadOnDisk = deadLetters
			t.groupIndex.trackDeadLetters(t.groups[name])
			r.Estimate.AddLoadedDeadLetters(deadLetters)
		}
		t.account.countDeadLetters(int(blocks.OfLetters - t.account.usage.deadLetters))
		t.account.count(int(blocks.Bytes - t.account.usage.all))
	}
}

// Recount takes the counts of bytes from a result of [Replicated.SnapshotFile] in which they were counted anew. After
// that, the broker must get no further call.
func (r *Replicated) Recount(file *stored.File) {
	for _, t := range r.Broker.topics.all() {
		blocks := file.Shelved[t.name]
		t.useLogBlocks(blocks.Records)
		t.account.usage = usage{all: blocks.Bytes, deadLetters: blocks.OfLetters}
	}
}

// useLogBlocks gives each partition its records on the disk. logs is nil if the topic has none.
func (t *topicState) useLogBlocks(logs []block.Queue) {
	for i := range logs {
		p := &t.partitions[i]
		p.onDisk = &logs[i]
		p.countRetained()
	}
}

func (b *Broker) restoreSender(saved stored.Sender) *Sender {
	s := &Sender{
		record:    saved.Record,
		partition: saved.Partition,
		id:        saved.Record.IDHash(),
		receipt:   [1]base.Receipt{saved.Position},
		done:      make(chan struct{}),
		published: saved.Published,
	}
	if batch := saved.Batch; batch != nil {
		s.batch = &sendBatch{
			records: batch.Records, partitions: batch.Partitions, receipts: batch.Positions,
			needsLease: batch.NeedsLease, isPaused: batch.Paused,
		}
		for i, record := range batch.Records {
			setAt(&s.batch.ids, len(batch.Records), i, record.IDHash())
		}
		s.batch.need = s.batch.needOf(false)
	}
	s.state = staleTopic(saved.Topic)
	if saved.Waiting || saved.Expired {
		s.state = b.topics.lookUp(saved.Topic)
	}
	if saved.Waiting {
		s.enqueue()
	}
	s.topic = Topic{b, s.state}
	return s
}

// staleTopic returns a topic that has only a name, as if it were deleted.
func staleTopic(name string) *topicState {
	t := &topicState{name: name}
	t.mu = &t.ownLock
	t.stale.Store(true)
	return t
}

func (t *topicState) restore(saved stored.Topic) {
	t.turn = saved.Turn
	t.mayBeOverfull = saved.Overfull
	if b := t.account.budget; b != nil && saved.Overfilled > 0 {
		b.overfilled[t] = saved.Overfilled
	}
	t.diskFullUntil = saved.CrampedUntil
	t.arrivals = cloneArrivals(saved.Arrivals)
	if saved.IDs != nil {
		t.ensureIDs()
		t.ids.restore(saved.IDs)
	}
	if saved.Delays != nil {
		t.ensureDelays().restore(saved.Delays)
		if len(t.delays.byID) > 0 {
			t.ensureIDs()
		}
	}
	if saved.History != nil {
		t.openHistory(*saved.History)
		t.replicated.firstHistoryEnd = 0 // it is not stored, so the next change must compute it
	}
	for i, p := range saved.Partitions {
		log := &t.partitions[i].log
		log.StartAt(p.Base)
		for _, record := range p.Records {
			// The records before earliest belong to the history, which counts its own bytes.
			if log.Append(logRecord{text: record.Text, attributes: record.Attributes}) >= t.partitions[i].earliest() {
				t.account.count(record.Size())
			}
		}
		t.partitions[i].countRetained()
		// A salvage can also exceed the capacity, and does not set Overfull.
		t.mayBeOverfull = t.mayBeOverfull || t.partitions[i].retained() > t.capacity
	}
	for name, group := range saved.Groups {
		g := t.restoreGroup(name, group)
		g.revocations = t.replicated.revocations // only now, because the restored joins revoke nothing
		for i := range t.partitions {
			t.partitions[i].addGroup(g)
		}
		t.listGroup(g)
		hasLetters := func(p stored.Progress) bool { return p.Letters > 0 }
		if len(group.Dead) > 0 || len(group.RedeliveredIDs) > 0 || slices.ContainsFunc(group.Places, hasLetters) {
			t.groupIndex.trackDeadLetters(g)
		}
		records, deadLetters := g.budgetSize()
		t.account.count(records)
		t.account.countDeadLetters(deadLetters)
	}
	for i := range t.partitions { // a salvage may have removed every record that markSettled waits for
		if p := &t.partitions[i]; p.unsettled > 0 && p.exemptStart() == p.earliest() {
			p.unsettled = 0
		}
	}
}

func (ids *idState) restore(saved *stored.IDs) {
	ids.IDs = *saved
	ids.Recent = nil
	for _, id := range saved.Recent {
		ids.recent.put(id, func() idFilter { return keepAll })
	}
	ids.account.countIDs(saved.Count())
	ids.schedulePeriodEnd()
}

func (d *delays) restore(saved *stored.Delays) {
	d.last = saved.Last
	d.blocked = saved.Blocked
	d.quarantined = saved.Quarantined
	d.series = saved.Series
	d.hasQueued = saved.HasQueued
	for i, savedQueue := range saved.Partitions {
		for _, delayed := range savedQueue.Records {
			d.add(&delayedRecord{Delayed: delayed, id: delayed.Record.IDHash(), partition: i})
		}
		q := &d.partitions[i]
		for _, run := range savedQueue.Runs {
			q.runs.Add(&run)
			q.count += run.Len()
			d.count += run.Len()
		}
	}
	d.findFirst()
}

func (t *topicState) restoreGroup(name string, saved stored.Group) *group {
	order := base.ByPartition
	if len(saved.Windows) > 0 {
		order = base.ByKey
	}
	g := t.newGroup(name, order)
	if order == base.ByKey {
		g.keys.isWidened = saved.Widened
	}
	g.claims = new(saved.Claims)
	g.claims.Members = maps.Clone(saved.Claims.Members)
	if saved.Tally != nil {
		g.counters = *saved.Tally
		g.hasCounters = true
	}
	for i, p := range saved.Places {
		g.committed[i] = p.Committed
	}
	for member, next := range saved.Members { // before the deliveries, which a rebalance would end
		claim, isClaimed := g.claims.Members[member] // a broker in memory has no claims
		m := t.ensureMember(g, member, claim.Rules)
		m.next = int32(next)
		m.MemberState = claim.State
		if isClaimed {
			claim.State = stored.MemberState{}
			g.claims.Members[member] = claim
		}
	}
	g.inFlight = saved.InFlight
	g.quarantined = saved.Quarantined
	g.pausedSince = saved.PausedSince
	g.replaying = saved.Replaying & base.FirstPartitions(len(t.partitions))
	t.mayBeOverfull = t.mayBeOverfull || g.replaying != 0
	g.dropped = cloneDropped(saved.Dropped)
	g.deliveries = restoreDeliveries(&saved)
	for member, partitions := range saved.Kept {
		for _, i := range base.Partitions(partitions) {
			g.deliveries.beginHandOver(i, g.byName[member])
		}
	}
	members := slices.Sorted(maps.Keys(saved.Members))
	for i := range saved.Windows {
		g.restoreWindow(i, &saved.Windows[i], members, saved.Reasons)
	}
	return g
}

// restoreDeliveries sets the fields of deliveryState and partitionProgress without their names, so that it stops
// compiling when they get a field. A new field must be stored, or be derived here.
func restoreDeliveries(saved *stored.Group) *deliveryState {
	var progress []partitionProgress
	for _, p := range saved.Places {
		progress = append(progress, partitionProgress{
			p.Failures, p.Delivery, p.Since, p.Rests, p.Letters, p.Offered,
			nil, // beginHandOver sets holder
			p.Retries, p.LetterRetries,
		})
	}
	var dead deadLetterList
	for _, record := range saved.Dead {
		dead.add(saved.Causes[record.Delivery].Failure(record))
	}
	var ids redeliveredIDs
	for _, id := range saved.RedeliveredIDs {
		ids.put(id)
	}
	outdated := map[int64]bool{}
	for _, delivery := range saved.Outdated {
		outdated[delivery] = true
	}
	return &deliveryState{
		0, // markedIn
		progress,
		dead,
		nil, // RestoreFile sets deadOnDisk
		ids,
		outdated,
		saved.Unlogged.Clone(),
		saved.Numbered,
		saved.Redelivered,
		saved.Offered,
		saved.Resting,
		0, // beginHandOver sets inHandOver
		saved.Suspects,
		saved.SuspectLetters,
		false, // served
	}
}

// restoreWindow follows the joins of the members, whose names are sorted.
func (g *group) restoreWindow(partition int, saved *stored.Window, members, reasons []string) {
	w := &g.keys.windows[partition]
	w.records = saved.Records
	w.bytes = saved.Bytes
	w.last = saved.Last
	w.replays = saved.Replays
	w.holdsHistory = saved.HoldsHistory
	w.retriedLast = saved.RetriedLast
	if len(saved.Slots) > indexedEntries {
		w.buildIndex(len(saved.Slots)) // so that it need not grow
	}
	for i := range saved.Slots {
		e := restoreEntry(partition, &saved.Slots[i], reasons)
		if e.Letter {
			w.redeliveries++
		}
		isHead := w.insert(e)
		if holder := saved.Slots[i].Holder; holder != 0 {
			w.inFlight++
			g.keys.beginDelivery(e, g.byName[members[holder-1]])
		} else if isHead {
			g.keys.enqueue(e)
		}
	}
}

func restoreEntry(partition int, saved *stored.Entry, reasons []string) *entry {
	e := &entry{EntryState: saved.State, partition: partition, record: saved.Record}
	if saved.Reason != 0 {
		e.Retries.Reason = reasons[saved.Reason-1]
	}
	if saved.Shelved != nil {
		e.backlog = &backlog{onDisk: *saved.Shelved}
	}
	for _, held := range saved.Backlog {
		e.ensureBacklog().log.Append(held)
	}
	return e
}
