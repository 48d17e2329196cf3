package file

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A ledger makes random calls, and records outside the broker what each group must still get. Its calls need a fake
// clock, so that each has a millisecond of its own.
type ledger struct {
	random  *rand.Rand
	groups  map[string]event.Order
	sent    []sentRecord
	fates   map[string]map[int]fate // by group, and by the number of the record
	hasDied map[string]map[int]bool // likewise

	lateSince time.Time // when the group "late" was created
}

type sentRecord struct {
	event.Receipt
	payload, key string
	time         time.Time
}

type fate int

const (
	owed fate = iota
	settled
	dead
	redelivered
)

const ledgerPartitions = 3

func newLedger(seed int, b *event.Broker) *ledger {
	l := &ledger{random: rand.New(rand.NewPCG(uint64(seed), 1)), fates: map[string]map[int]fate{}}
	l.hasDied = map[string]map[int]bool{}
	l.groups = map[string]event.Order{}
	must(b.Create("t", ledgerPartitions))
	l.addGroup(b, "log", event.ByPartition)
	l.addGroup(b, "keys", event.ByKey)
	l.addGroup(b, "slow", event.ByKey)
	return l
}

// addGroup adds a group that is owed all records. So the topic must have them, if need be in its history.
func (l *ledger) addGroup(b *event.Broker, group string, order event.Order) {
	l.groups[group] = order
	l.fates[group] = map[int]fate{}
	l.hasDied[group] = map[int]bool{}
	l.join(b, group)
}

func (l *ledger) join(b *event.Broker, group string) {
	must(b.CreateGroup("t", group, event.Oldest, l.groups[group]))
	must(b.JoinWith("t", group, "m", event.Rules{Order: l.groups[group]}))
}

func numberOf(payload string) (number int) {
	must(fmt.Sscanf(payload, "%d ", &number))
	return number
}

func (l *ledger) step(b *event.Broker) {
	time.Sleep(time.Millisecond)
	group := []string{"log", "keys", "keys", "slow"}[l.random.IntN(4)]
	switch n := l.random.IntN(100); {
	case n < 60:
		l.send(b, n < 12)
	case n < 98:
		l.take(b, group)
	default:
		letters := must(b.Failures("t", group))
		letters = letters[:len(letters)/2]
		must(b.Redeliver("t", group, event.Deliveries(letters)))
		for _, r := range letters {
			l.fates[group][numberOf(r.Record.Payload)] = redelivered
		}
	}
}

func (l *ledger) send(b *event.Broker, isDelayed bool) {
	r := sentRecord{
		payload: fmt.Sprint(len(l.sent), " ", strings.Repeat("x", 20+l.random.IntN(100))),
		key:     fmt.Sprint("key ", l.random.IntN(1+l.random.IntN(30))),
		time:    time.Now(),
	}
	o := event.SendOptions{Key: r.key}
	if delay := time.Duration(1+l.random.IntN(3000)) * time.Millisecond; isDelayed && l.random.IntN(2) == 0 {
		o.Delay = delay
	} else if isDelayed {
		o.NotBefore = r.time.Add(delay)
	}
	r.Receipt = must(b.Send(context.Background(), "t", r.payload, o))
	l.sent = append(l.sent, r)
}

func (l *ledger) take(b *event.Broker, group string) {
	for _, r := range must(b.NextAt("t", group, "m", nil, 1+l.random.IntN(4), time.Now())).Records {
		time.Sleep(time.Millisecond)
		s := r.Settle(event.Ack)
		switch n := l.random.IntN(10); {
		case n < 3:
			s.Outcome = event.Reject
			l.fates[group][numberOf(r.Payload)] = dead
			l.hasDied[group][numberOf(r.Payload)] = true
		case n < 5 && group != "log": // so that the key's later records are held back
			s.Outcome = event.Retry
			s.Rest = time.Duration(l.random.IntN(2000)) * time.Millisecond
		default:
			l.fates[group][numberOf(r.Payload)] = settled
		}
		must(b.NextAt("t", group, "m", []event.Settlement{s}, 0, time.Now()))
	}
}

// A handout has what a group gets: its dead letters, and then its records in their order.
type handout struct {
	dead, taken []event.ConsumerRecord
	history     []event.ConsumerRecord // that the group could have replayed
	wasPaused   bool
}

func historyOf(b *event.Broker) (records []event.ConsumerRecord) {
	for i, p := range must(b.Describe("t")).Partitions {
		log := must(b.Peek("t", "", i, 0, event.MaxPage))
		records = append(records, log[:len(log)-p.Retained]...)
	}
	return records
}

// drainAll takes all records, also those of the far future.
func (l *ledger) drainAll(b *event.Broker) map[string]handout {
	for group := range l.groups {
		l.join(b, group)
	}
	all := map[string]handout{}
	history := historyOf(b)
	for _, group := range slices.Sorted(maps.Keys(l.groups)) {
		h := handout{history: history, wasPaused: must(b.Resume("t", group))}
		for _, failure := range must(b.Failures("t", group)) {
			h.dead = append(h.dead, failure.Record)
		}
		var acks []event.Settlement
		for idle := 0; idle < 3; { // a call may only move records
			records := must(b.NextAt("t", group, "m", acks, 64, time.Now().AddDate(1, 0, 0))).Records
			acks = nil
			idle++
			for _, r := range records {
				acks = append(acks, r.Settle(event.Ack))
				idle = 0
			}
			h.taken = append(h.taken, records...)
		}
		all[group] = h
	}
	return all
}

// compare returns the numbers of the missing records, or the first way in which the group's handout contradicts the
// ledger and the report.
func (l *ledger) compare(group string, got handout, d *remote.Damage) (missing []int, err error) {
	isExact := len(d.Gaps) == 0 && d.Undone == nil
	seen := map[int]bool{}
	last := map[string]int{} // by key
	for i, r := range slices.Concat(got.dead, got.taken) {
		n := numberOf(r.Payload)
		sent := l.sent[n]
		was := l.fates[group][n]
		switch {
		case r.Payload != sent.payload || r.Key() != sent.key || r.Partition != sent.Partition || seen[n]:
			return nil, fmt.Errorf("record %d is altered, or comes twice: %v", n, r)
		case isExact && (was == settled || (was == dead) != (i < len(got.dead))):
			return nil, fmt.Errorf("record %d has the fate %d, but comes at %d", n, was, i)
		case isExact && r.Offset != sent.Offset && sent.Offset != event.Delayed && !isRenumbered(d, r):
			return nil, fmt.Errorf("record %d has the offset %d instead of %d", n, r.Offset, sent.Offset)
		}
		seen[n] = true
		// Redeliveries and delayed records are not in the order of sending.
		if i >= len(got.dead) && sent.Offset != event.Delayed && !l.hasDied[group][n] {
			if n < last[sent.key] {
				return nil, fmt.Errorf("record %d comes after record %d of its key", n, last[sent.key])
			}
			last[sent.key] = n
		}
	}
	var unexplained [ledgerPartitions]int64
	for n, sent := range l.sent {
		was := l.fates[group][n]
		if seen[n] || was == settled {
			continue
		}
		missing = append(missing, n)
		if isInGap(d, sent.time) {
			continue
		}
		unexplained[sent.Partition]++
		if isExact && was == owed && sent.Offset != event.Delayed && !isListed(d, group, sent) {
			return nil, fmt.Errorf("record %d at %v is missing, and not listed", n, sent.Receipt)
		}
	}
	for _, loss := range d.Losses {
		if cmp.Or(loss.Group, group) == group && loss.Kind != remote.LostHistory {
			unexplained[loss.Partition] -= loss.Count
		}
	}
	if slices.Max(unexplained[:]) > 0 || (isExact && slices.Min(unexplained[:]) < 0) {
		return nil, fmt.Errorf("by partition, %v more records are missing than counted", unexplained)
	}
	return missing, nil
}

// compareHistory returns an error unless the report lists exactly the records that are missing from the history.
func compareHistory(want, got []event.ConsumerRecord, d *remote.Damage) error {
	var listed int64
	for _, loss := range d.Losses {
		if loss.Kind == remote.LostHistory {
			listed += loss.Count
		}
	}
	left := slices.DeleteFunc(slices.Clone(want), func(r event.ConsumerRecord) bool {
		return slices.ContainsFunc(d.Losses, func(loss remote.Loss) bool {
			return loss.Kind == remote.LostHistory && loss.Partition == r.Partition && hasOffset(loss, r.Offset)
		})
	})
	isSame := func(a, b event.ConsumerRecord) bool {
		return a.Payload == b.Payload && (a.Offset == b.Offset || isRenumbered(d, b))
	}
	if int64(len(want)-len(left)) != listed || !slices.EqualFunc(left, got, isSame) {
		return fmt.Errorf("the history has %d of %d records, and %d are listed", len(got), len(want), listed)
	}
	return nil
}

func hasOffset(loss remote.Loss, offset int64) bool {
	return slices.ContainsFunc(loss.Offsets, func(r remote.Range) bool { return r.First <= offset && offset <= r.Last })
}

func isRenumbered(d *remote.Damage, r event.ConsumerRecord) bool {
	return slices.ContainsFunc(d.Renumbered, func(n remote.Renumbering) bool {
		return n.Partition == r.Partition && r.Offset >= n.To
	})
}

// isInGap takes the beginning of a gap strictly, because each call has its own millisecond.
func isInGap(d *remote.Damage, sent time.Time) bool {
	return slices.ContainsFunc(d.Gaps, func(p remote.Period) bool {
		return sent.After(p.From) && (p.Until.IsZero() || sent.Before(p.Until))
	})
}

func isListed(d *remote.Damage, group string, r sentRecord) bool {
	return slices.ContainsFunc(d.Losses, func(loss remote.Loss) bool {
		return loss.Group == group && loss.Partition == r.Partition && cmp.Or(loss.Key, r.key) == r.key &&
			hasOffset(loss, r.Offset)
	})
}
