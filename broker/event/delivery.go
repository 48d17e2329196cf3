package event

import (
	"math"
	"math/bits"
	"slices"
	"time"
)

// A work is the state that only workers need; see [Consumer.Next]. A group that only polls and
// acknowledges has none.
type work struct {
	places []place // by partition
	dead   letterList

	shelved *shelvedLetters // nil unless a file has dead letters of the group

	// Sets of partitions; see bit.
	numbered       uint64 // the record in flight has a delivery number: Next returned it
	redelivered    uint64 // the record in flight is a dead letter that is offered again
	offered        uint64 // has dead letters that are offered again
	resting        uint64 // has a rest; place.rests says whether it is over
	moving         uint64 // the record in flight is being handed over
	suspects       uint64 // the record at the committed offset is a suspect; only a machine has suspects
	suspectLetters uint64 // the first dead letter that is offered again is a suspect

	served bool // a service or loop of this process has been a member; a cluster does not store it
}

// A place is the state of one partition.
type place struct {
	failures int              // failed attempts of the record at the committed offset
	delivery int64            // number of the last delivery by Next
	since    int64            // when that delivery began, in milliseconds since 1970
	rests    int64            // when the rest ends, in milliseconds since 1970
	letters  int              // number of dead letters, in the list or offered again
	offered  []ConsumerRecord // dead letters that are offered again; their Attempt is the number of failed attempts
	holder   *member          // that hands over the delivery, or nil
}

// fullRest is the shortest rest of a partition that has no room for another dead letter, in
// milliseconds (EX-07).
const fullRest = 1000

// worker returns the group's work. It creates the work if necessary.
func (g *group) worker() *work {
	if g.work == nil {
		g.work = &work{places: make([]place, len(g.committed))}
	}
	return g.work
}

// available returns the partitions from which the member can take a record. If other
// partitions will become available without another call, it also returns the time until the first one
// does, in milliseconds; otherwise 0. It changes nothing. The group must have its work.
func (t *topicState) available(m *member, now int64) (set uint64, left int64) {
	g, w := m.group, m.group.work
	set, left = g.expired(m, now)
	set |= m.owned & (g.ready | w.offered) &^ g.inFlight
	for resting := set & w.resting; resting != 0; resting &= resting - 1 {
		i := bits.TrailingZeros64(resting)
		if rest := w.places[i].rests - now; rest > 0 {
			set &^= bit(i)
			left = sooner(left, rest)
		}
	}
	if w.suspects|w.suspectLetters != 0 {
		allowed, busy := t.machine.isolate(m, set, now)
		return allowed, sooner(left, busy)
	}
	return set, left
}

// never is the time of something that only another call can bring about.
const never = math.MaxInt64

// outlook returns the time from which [topicState.take] takes or moves a record for the member, in milliseconds
// since 1970. That may be in the past, or never. It changes nothing. The group must have its work.
func (t *topicState) outlook(m *member, now int64) int64 {
	if k := m.group.keyed; k != nil {
		at := t.outlookByKey(m.group)
		if len(k.suspects) > 0 || k.isolated > 0 {
			others, suspect := t.machine.isolateByKey(m, now)
			at = min(max(at, others), suspect)
		}
		return min(at, t.nextDue(^uint64(0)))
	}
	switch available, left := t.available(m, now); {
	case available != 0:
		return 0
	case left > 0:
		return min(now+left, t.nextDue(m.owned))
	}
	return t.nextDue(m.owned)
}

// A demand says which records a call takes.
type demand struct {
	limit, room int // records, and their bytes
	batch       batchState
	passed      uint64 // set of the partitions whose record cannot join the batch
}

// A batchState says whether a call takes records for a batch of a loop (SV-21).
type batchState int

const (
	noBatch batchState = iota
	emptyBatch
	begunBatch
)

// accept reports whether the call takes the record, and counts it. A record that has failed is a batch of its own.
func (d *demand) accept(r *ConsumerRecord) bool {
	switch {
	case d.batch == noBatch:
	case r.Attempt == 1:
		d.batch = begunBatch
	case d.batch == begunBatch:
		d.passed |= bit(r.Partition)
		return false
	default:
		d.limit = 1
	}
	d.limit--
	return true
}

// giveTurn makes the next batch begin with a record that could not join this one, which might otherwise wait for ever.
func (d *demand) giveTurn(m *member, took bool) {
	if took && d.passed != 0 {
		m.next = firstFrom(d.passed, m.next)
	}
}

// take publishes the records that are due, puts records for the member in flight and appends them to dst. It begins
// with the partition after the last one from which the member took a record (EX-02).
func (t *topicState) take(dst []ConsumerRecord, m *member, want demand, now int64) []ConsumerRecord {
	if want.limit == 0 {
		return dst
	}
	if t.delays != nil {
		t.publishDue(now)
	}
	if m.group.keyed != nil {
		return t.takeByKey(dst, m, want, now)
	}
	g, w := m.group, m.group.worker()
	first := len(dst)
	set := m.owned & (g.ready | w.offered) &^ g.inFlight
	if w.resting|w.moving|w.suspects|w.suspectLetters != 0 {
		if expired, _ := g.expired(m, now); expired != 0 {
			g.revoke(expired, 0)
		}
		set, _ = t.available(m, now)
	}
	dst = slices.Grow(dst, min(want.limit, bits.OnesCount64(set)))
	for set != 0 && want.limit > 0 {
		i := firstFrom(set, m.next)
		letter := w.offered&bit(i) != 0
		dst = append(dst, ConsumerRecord{})
		r := &dst[len(dst)-1]
		t.read(r, g, i, letter)
		want.room -= r.Size()
		if want.room < 0 {
			dst = dst[:len(dst)-1]
			break
		}
		if set &^= bit(i); !want.accept(r) {
			dst = dst[:len(dst)-1]
			continue
		}
		w.numbered |= bit(i)
		if letter {
			w.redelivered |= bit(i)
		}
		g.inFlight |= bit(i)
		m.next = i + 1
	}
	want.giveTurn(m, len(dst) > first)
	t.number(w, dst[first:], now)
	return dst
}

// number gives the deliveries their numbers, all at the same instant (EX-03).
func (t *topicState) number(w *work, records []ConsumerRecord, now int64) {
	last := t.deliveries.Add(int64(len(records)))
	for i := range records {
		r := &records[i]
		r.Delivery = last - int64(len(records)-1-i)
		w.places[r.Partition].delivery, w.places[r.Partition].since = r.Delivery, now
	}
}

// firstFrom returns the lowest element of the set that is at least from, or else the lowest.
func firstFrom(set uint64, from int) int {
	if later := set >> from << from; later != 0 {
		set = later
	}
	return bits.TrailingZeros64(set)
}

// read sets r to what the partition delivers next: the first dead letter that is offered
// again if letter is true, and otherwise the record at the committed offset.
func (t *topicState) read(r *ConsumerRecord, g *group, partition int, letter bool) {
	p := &g.work.places[partition]
	if letter {
		*r = g.work.firstOffered(partition)
	} else {
		r.Topic, r.Partition, r.Offset = t.name, partition, g.committed[partition]
		e := t.record(partition, r.Offset)
		r.Payload, r.Attributes, r.Attempt = e.payload(), e.frame(), p.failures
	}
	r.Attempt++
}

// settleDelivery carries out a settlement and returns its result (EX-04).
func (t *topicState) settleDelivery(m *member, s *Settlement, why cause, now int64) int {
	if m.group.keyed != nil {
		return t.settleByKey(m, s, why, now)
	}
	g, w, i := m.group, m.group.worker(), s.Partition
	if w.settledBy(m)&g.inFlight&w.numbered&bit(i) == 0 || w.places[i].delivery != s.Delivery {
		return Late
	}
	if s.Outcome == Keep {
		return Settled
	}
	p := &w.places[i]
	letter := w.redelivered&bit(i) != 0
	outcome, rest, result := t.judge(m, s, why, *p.failuresOf(letter)+1, letter)
	g.tally.settle(outcome, why.reason, now)
	g.inFlight &^= bit(i)
	w.redelivered &^= bit(i)
	if m.kept != 0 {
		w.endHandOvers(bit(i))
	}
	if outcome == Reject {
		var r ConsumerRecord
		t.read(&r, g, i, letter)
		r.Delivery = s.Delivery
		t.bury(m, r, why.reason, now)
	}
	switch {
	case outcome == Retry:
		p.fail(letter)
	case outcome == Release: // counts no attempt
	case letter:
		t.countLetters(-w.forget(i))
	default:
		t.commit(g, i)
	}
	w.setRest(i, now, rest)
	// Even if the partition rests: the waiter must know when the rest ends.
	g.wake(i)
	return result
}

func (p *place) fail(letter bool) { countFailure(p.failuresOf(letter)) }

// countFailure counts a failed attempt. The count stops before Attempt exceeds the largest int32
// (EX-05).
func countFailure(failures *int) {
	*failures = min(*failures+1, math.MaxInt32-1)
}

// failuresOf returns the count of failed attempts of the record at the committed offset, or, if
// letter is true, of the first dead letter that is offered again.
func (p *place) failuresOf(letter bool) *int {
	if letter {
		return &p.offered[0].Attempt
	}
	return &p.failures
}

// firstOffered returns the partition's first dead letter that is offered again.
func (w *work) firstOffered(partition int) ConsumerRecord {
	first := w.places[partition].offered[0]
	if w.shelved.offeredCount(partition) > 0 {
		return w.shelved.firstOffered(partition, first.Attempt)
	}
	return first
}

// forget removes the partition's first dead letter that is offered again, and returns its size.
func (w *work) forget(partition int) int {
	p, size := &w.places[partition], letterSize(new(w.firstOffered(partition)))
	p.offered[0] = ConsumerRecord{}
	if !w.shelved.dropOffered(partition, size) {
		p.offered = p.offered[1:]
	}
	p.letters--
	w.suspectLetters &^= bit(partition)
	if len(p.offered) == 0 {
		w.offered &^= bit(partition)
	}
	return size
}

// setRest starts a rest, or ends it if rest is 0.
func (w *work) setRest(partition int, now, rest int64) {
	w.places[partition].rests = now + rest
	w.resting &^= bit(partition)
	if rest > 0 {
		w.resting |= bit(partition)
	}
}

// milliseconds converts a duration to milliseconds, rounded up.
func milliseconds(d time.Duration) int64 {
	return int64((d + time.Millisecond - 1) / time.Millisecond)
}
