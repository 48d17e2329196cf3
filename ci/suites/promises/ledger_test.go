package promises

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	maxAttempts = 2
	never       = math.MaxInt64 / 2 // leaves room to add a duration
)

// A span has the bounds of a value that the ledger cannot know exactly. Times are in milliseconds.
type span struct{ from, to int64 }

// A record is all that the ledger knows about one payload.
type record struct {
	name, key, id string
	partition     int
	size          int64 // at least what it counts for a history
	isPublished   bool  // by publish, so it has no time
	available     span  // when a group could first have got it
	place         span  // among the records that have entered the topic

	isKept, isGone bool  // whether the topic has it, or has dropped it
	isPast         bool  // only a replay can need it
	settledFrom    int64 // all groups had first settled it at this time or later; never if they have not
	heldUntil      int64 // no group has needed it, or an earlier record of its partition, after this time
}

func (r *record) String() string { return r.name }

func (r *record) precedes(other *record) bool {
	return r.partition == other.partition && r.place.to < other.place.from
}

// A group has the records that the broker owes to it.
type group struct {
	name     string
	order    event.Order
	isPaused bool
	replays  [maxPartitions]bool // it was put into the history, and has not caught up
	owed     []*record           // not settled
	again    []*record           // dead letters that are redelivered, and not settled
	inFlight []*record
	letters  []*record
}

// orders reports whether the group must handle the two records one after the other.
func (g *group) orders(a, b *record) bool {
	shareKey := a.key != "" && a.key == b.key
	return a.partition == b.partition && (g.order == event.ByPartition || shareKey)
}

// A ledger hears the calls to one topic with their results, and ends the test at the first broken promise.
type ledger struct {
	t       *testing.T
	setting string // for the message of a failure
	calls   []string
	checked map[*promise]int

	capacity   int
	byName     map[string]*record
	byID       map[string]*record // the window of ids outlasts the test
	partitions map[string]int     // by key
	delayed    []*record
	entered    []*record
	places     int64 // the last place that was given out
	groups     []*group

	limits  []event.Retention // all that were in force since the last observation; the last one still is
	longest int64             // of all times that the history has had
}

func newLedger(t *testing.T, capacity int, checked map[*promise]int) *ledger {
	return &ledger{
		t: t, capacity: capacity, checked: checked, limits: []event.Retention{{}},
		byName: map[string]*record{}, byID: map[string]*record{}, partitions: map[string]int{},
	}
}

func (l *ledger) log(format string, values ...any) {
	l.calls = append(l.calls, fmt.Sprintf(format, values...))
}

func (l *ledger) check(p *promise, holds bool, format string, values ...any) {
	l.checked[p]++
	if !holds {
		l.t.Helper()
		l.t.Fatalf("broken promise %q: %s\n%s says: %s\n%s",
			p.name, fmt.Sprintf(format, values...), p.page, p.sentence, l.lastCalls())
	}
}

// lastCalls returns all calls with go test -v.
func (l *ledger) lastCalls() string {
	first := max(0, len(l.calls)-40)
	if testing.Verbose() {
		first = 0
	}
	return l.setting + "; the last calls:\n" + strings.Join(l.calls[first:], "\n")
}

// find returns the record of a payload, which is its name and some dots.
func (l *ledger) find(payload string) *record {
	r := l.byName[strings.TrimRight(payload, ".")]
	l.check(sentOnce, r != nil, "the topic has %s, which was refused, a duplicate, cancelled or replaced", payload)
	return r
}

func (l *ledger) sent(r *record, isLatest bool, receipt event.Receipt) {
	first := l.byID[r.id]
	if isLatest {
		if slices.Contains(l.delayed, first) {
			l.cancelled(r.id, !receipt.Duplicate)
		}
		first = nil
	}
	l.check(sentOnce, receipt.Duplicate == (first != nil), "%v got %+v, and its id belongs to %v", r, receipt, first)
	if receipt.Duplicate {
		return
	}
	if partition, isKnown := l.partitions[r.key]; isKnown && r.key != "" {
		l.check(keyHasOnePartition, partition == receipt.Partition, "%v is not in partition %d", r, partition)
	}
	l.partitions[r.key] = receipt.Partition
	l.byName[r.name] = r
	if r.id != "" {
		l.byID[r.id] = r
	}
	l.places++
	r.partition = receipt.Partition
	r.place = span{l.places, l.places}
	r.settledFrom = never
	r.heldUntil = never
	if receipt.Offset == event.Delayed {
		l.delayed = append(l.delayed, r)
	} else {
		l.enter(r)
	}
}

func (l *ledger) enter(r *record) {
	l.entered = append(l.entered, r)
	for _, g := range l.groups {
		g.owed = append(g.owed, r)
	}
}

func (l *ledger) cancelled(id string, isCancelled bool) {
	r := l.byID[id]
	l.check(cancelInTime, isCancelled == slices.Contains(l.delayed, r), "got %t for %s of %v", isCancelled, id, r)
	if isCancelled {
		l.delayed = without(l.delayed, r)
		delete(l.byID, id)
		delete(l.byName, r.name)
	}
}

// sawDelayed concludes that the other delayed records have entered their partitions, in an unknown order.
func (l *ledger) sawDelayed(listed []*record, now int64) {
	l.places++
	for _, r := range slices.Clone(l.delayed) {
		if slices.Contains(listed, r) {
			r.place.from = l.places + 1
			continue
		}
		l.check(neverEarly, r.available.from <= now, "%v is no longer delayed, but is due at %d", r, r.available.from)
		r.available.to = now
		r.place.to = l.places
		l.delayed = without(l.delayed, r)
		l.enter(r)
	}
}

func (l *ledger) delivered(g *group, r *record) {
	l.check(pauseHolds, !g.isPaused, "%s is paused, and got %v", g.name, r)
	for _, other := range g.inFlight {
		l.check(inOrder, other != r && !g.orders(other, r), "%s got %v while %v is in flight", g.name, r, other)
	}
	g.inFlight = append(g.inFlight, r)
	if slices.Contains(g.again, r) {
		return // a redelivered dead letter is out of order
	}
	l.check(settledIsDone, slices.Contains(g.owed, r), "%s got %v, which it has settled or skipped", g.name, r)
	for _, other := range g.owed {
		if g.orders(other, r) {
			l.check(inOrder, !other.precedes(r), "%s got %v before it has settled %v", g.name, r, other)
		}
	}
}

func (l *ledger) settled(g *group, r *record, attempt int, outcome event.Outcome, result int) {
	l.check(resultsCount, result != event.Late, "%s of %v in %s was late", outcome, r, g.name)
	g.inFlight = without(g.inFlight, r)
	givesUp := outcome == event.Reject || (outcome == event.Fail && attempt >= maxAttempts)
	if result == event.NoRoom {
		l.check(failuresEnd, givesUp && len(g.letters) >= l.capacity, "%s has no room for %v", g.name, r)
		return
	}
	if outcome == event.Fail {
		l.check(failuresEnd, givesUp == (result == event.DeadLettered), "attempt %d of %v got %d", attempt, r, result)
	}
	if givesUp {
		g.letters = append(g.letters, r)
	}
	if givesUp || outcome == event.Ack {
		g.owed = without(g.owed, r)
		g.again = without(g.again, r)
	}
}

// sawGroup compares the records that wait for the group, and its dead letters.
func (l *ledger) sawGroup(g *group, waiting, letters []*record) {
	lost := without(g.owed, waiting...)
	l.check(noLoss, len(lost) == 0, "%v no longer wait for %s", lost, g.name)
	extra := without(waiting, g.owed...)
	l.check(settledIsDone, len(extra) == 0, "%v wait for %s, which has settled or skipped them", extra, g.name)
	areSame := len(letters) == len(g.letters) && len(without(g.letters, letters...)) == 0
	l.check(deadLettersStay, areSame, "%s has the dead letters %v, not %v", g.name, letters, g.letters)
}

// drained hears that no group gets another record, although all delays and back-offs up to this time are over.
func (l *ledger) drained(now int64) {
	for _, g := range l.groups {
		l.check(noLoss, len(g.owed)+len(g.again) == 0, "%s never got %v %v", g.name, g.owed, g.again)
	}
	for _, r := range l.delayed {
		l.check(noLoss, r.available.to > now, "%v is due, and never came", r)
	}
}

// without returns a new list.
func without(list []*record, unwanted ...*record) []*record {
	return slices.DeleteFunc(slices.Clone(list), func(r *record) bool { return slices.Contains(unwanted, r) })
}
