package file

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A ledger makes random calls, and notes outside the broker what each group must still get. Its calls need a fake
// clock, so that each has a millisecond of its own.
type ledger struct {
	random  *rand.Rand
	sent    []sentRecord
	fates   map[string]map[int]fate // by group, and by the number of the record
	hasDied map[string]map[int]bool // likewise
}

type sentRecord struct {
	event.Position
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

var ledgerGroups = map[string]event.Order{"log": event.ByPartition, "keys": event.ByKey, "slow": event.ByKey}

func newLedger(seed int, b *event.Broker) *ledger {
	l := &ledger{random: rand.New(rand.NewPCG(uint64(seed), 1)), fates: map[string]map[int]fate{}}
	l.hasDied = map[string]map[int]bool{}
	must(b.Create("t", ledgerPartitions))
	for group, order := range ledgerGroups {
		must(b.CreateGroup("t", group, order))
		l.fates[group] = map[int]fate{}
		l.hasDied[group] = map[int]bool{}
	}
	return l
}

func joinAll(b *event.Broker) {
	for group, order := range ledgerGroups {
		must(b.JoinWith("t", group, "m", event.Rules{Order: order}))
	}
}

func numberOf(payload string) (number int) {
	must(fmt.Sscanf(payload, "%d ", &number))
	return number
}

// step needs joinAll.
func (l *ledger) step(b *event.Broker) {
	time.Sleep(time.Millisecond)
	group := []string{"log", "keys", "keys", "slow"}[l.random.IntN(4)]
	switch n := l.random.IntN(100); {
	case n < 60:
		l.send(b, n < 12)
	case n < 98:
		l.take(b, group)
	default:
		letters := must(b.DeadLetters("t", group))
		letters = letters[:len(letters)/2]
		must(b.Redeliver("t", group, event.Deliveries(letters)))
		for _, r := range letters {
			l.fates[group][numberOf(r.Payload)] = redelivered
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
	r.Position = must(b.Send(context.Background(), "t", r.payload, o))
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
type handout struct{ dead, taken []event.ConsumerRecord }

// drainAll takes all records, also those of the far future.
func drainAll(b *event.Broker) map[string]handout {
	joinAll(b)
	all := map[string]handout{}
	for _, group := range []string{"keys", "log", "slow"} {
		h := handout{dead: must(b.DeadLetters("t", group))}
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
			return nil, fmt.Errorf("record %d at %v is missing, and not listed", n, sent.Position)
		}
	}
	for _, loss := range d.Losses {
		if cmp.Or(loss.Group, group) == group {
			unexplained[loss.Partition] -= loss.Count
		}
	}
	if slices.Max(unexplained[:]) > 0 || isExact && slices.Min(unexplained[:]) < 0 {
		return nil, fmt.Errorf("by partition, %v more records are missing than counted", unexplained)
	}
	return missing, nil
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
	hasOffset := func(o remote.Range) bool { return o.First <= r.Offset && r.Offset <= o.Last }
	return slices.ContainsFunc(d.Losses, func(loss remote.Loss) bool {
		return loss.Group == group && loss.Partition == r.Partition && cmp.Or(loss.Key, r.key) == r.key &&
			slices.ContainsFunc(loss.Offsets, hasOffset)
	})
}
