//go:build linux || darwin || windows

package crash

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/stretchr/testify/require"
)

// A reminder's payload is unique, and begins with when it is due.
const (
	soon  = "soon"  // within milliseconds, so a later call may come too late
	later = "later" // after the test
)

func TestReminders_SurviveKills(t *testing.T) { testReminders(t) }

func TestReminders_SurviveKillsWithCheckpoints(t *testing.T) {
	t.Setenv(switches, "small")
	testReminders(t)
}

// testReminders kills planners, which send, replace and cancel reminders, and a notifier, which handles them.
func testReminders(t *testing.T) {
	began := time.Now()
	r := newRig(t, t.TempDir(), 0, "a")
	l := newReminderLedger(r.ledger)
	jobs := []*job{{task: task{Role: "notifier"}}}
	for i := range 4 {
		jobs = append(jobs, &job{task: task{Role: "planner", Key: fmt.Sprint("p", i)}})
	}
	kills := r.killJobs(jobs, 100*rounds(t))
	r.kill(r.running...)

	r.startJob(jobs[0])
	b := r.open(file.Options{})
	r.await(func() error {
		status, err := b.Inspect(topic)
		require.NoError(t, err)
		noneSoon := status.Delayed == 0 || time.Until(status.NextDue) > time.Hour
		return expect(noneSoon && status.Groups[0].Lag == 0, "reminders are due")
	})
	r.kill(r.running...)
	delayed := r.listDelayed(b)
	l.balance(delayed)
	r.check()
	fmt.Printf("%s: %d kills in %v; %d ids, of which %d are delayed and %d were published; answers %v\n", t.Name(),
		kills, time.Since(began).Round(time.Second), len(l.reminders), len(delayed), l.published, l.answers)
}

// listDelayed returns the payload of each delayed record by its id.
func (r *rig) listDelayed(b *event.Broker) map[string]string {
	payloads := map[string]string{}
	for last := (event.DelayedRecord{}); ; {
		page, err := b.Delayed(topic, last.Due, last.Sequence, event.MaxPage)
		require.NoError(r.t, err)
		if len(page) == 0 {
			return payloads
		}
		for _, last = range page {
			_, twice := payloads[last.Record.ID()]
			require.False(r.t, twice, "%s is delayed twice", last.Record.ID())
			payloads[last.Record.ID()] = last.Record.Payload
		}
	}
}

// plan is a planner. Only it uses the ids that begin with its key. For each id of a call, it prints
//
//	NAME calls ID VERB PAYLOAD    before the call; the verb is send, replace or cancel
//	NAME got ID CHANGED           after it; CHANGED is false for a duplicate, or if nothing was cancelled
func (t task) plan(b *event.Broker) error {
	for n := t.Done + 1; ; n++ {
		fmt.Println(t.Name, "sent", t.Key, n) // first, so that no payload is used twice
		records := t.drawReminders(n)
		cancels := len(records) == 1 && chance(50)
		for _, record := range records {
			verb := "send"
			if cancels {
				verb = "cancel"
			} else if record.Latest {
				verb = "replace"
			}
			fmt.Println(t.Name, "calls", record.ID, verb, record.Payload)
		}
		changed, err := changeReminders(b, records, cancels)
		if err != nil {
			return err
		}
		worstPoint()
		for i, record := range records {
			fmt.Println(t.Name, "got", record.ID, changed[i])
		}
	}
}

// drawReminders returns the records of the nth call. Most have a recent id; the others are likely to be in blocks.
func (t task) drawReminders(n int) (records []event.ProducerRecord) {
	first := n/4 + rand.N(10)
	if chance(30) {
		first = rand.N(first + 1)
	}
	for i := range pick([]int{1, 1, 1, 3}) {
		when, delay := later, 24*time.Hour+rand.N(time.Hour)
		if chance(15) {
			when, delay = soon, time.Millisecond+rand.N(20*time.Millisecond)
		}
		records = append(records, event.ProducerRecord{
			ID:      fmt.Sprint(t.Key, "/", first+i),
			Payload: fmt.Sprint(when, "-", n),
			Delay:   delay,
			Latest:  chance(70),
		})
	}
	return records
}

// changeReminders makes one call, and reports for each record whether the call has changed its reminder.
func changeReminders(b *event.Broker, records []event.ProducerRecord, cancels bool) (changed []bool, err error) {
	first := records[0]
	if cancels {
		cancelled, err := b.Cancel(topic, first.ID)
		return []bool{cancelled}, err
	}
	if len(records) == 1 {
		o := event.SendOptions{ID: first.ID, Delay: first.Delay, Latest: first.Latest}
		receipt, err := b.Send(context.Background(), topic, first.Payload, o)
		return []bool{!receipt.Duplicate}, err
	}
	receipts, err := b.SendMany(context.Background(), topic, records, event.SendManyOptions{})
	for _, receipt := range receipts {
		changed = append(changed, !receipt.Duplicate)
	}
	return changed, err
}

// notify is a notifier. It prints "NAME notifies ID PAYLOAD POSITION" before it acknowledges a record.
func (t task) notify(b *event.Broker) error {
	return t.serve(b, topic, "a", func(_ context.Context, r *event.HeldRecord) error {
		worstPoint()
		fmt.Println(t.Name, "notifies", r.ID(), r.Payload, fmt.Sprint(r.Partition, "@", r.Offset))
		return nil
	})
}
