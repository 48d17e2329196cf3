//go:build linux || darwin || windows

package crash

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

// The tasks in this file print "NAME VERB JSON". newHistoryLedger lists the verbs.
func (t task) report(verb string, value any) {
	fmt.Println(t.Name, verb, string(must(json.Marshal(value))))
}

// must ends the process if a call has failed. The ledger complains of the line.
func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

// record is a sender with keys of its own. The times of its records are not quite in order.
func (t task) record(b *event.Broker) error {
	for n := 1; ; n++ {
		for i := range 3 {
			key, when := fmt.Sprint(t.Name, "-", i), time.Now().Add(-rand.N(10*time.Millisecond))
			o := event.SendOptions{Key: key, Time: when, Timeout: event.Forever}
			sent := must(b.Send(context.Background(), topic, payload(key, n), o))
			worstPoint()
			t.report("saw", entry{event.Position{Partition: sent.Partition, Offset: sent.Offset}, key, n, when.UnixMilli()})
		}
	}
}

// entryOf ends the process if the payload does not fit the key.
func entryOf(r event.ConsumerRecord) entry {
	key, n := r.Key(), number(r.Payload)
	if r.Payload != payload(key, n) {
		log.Panicf("changed: %v", r)
	}
	return entry{event.Position{Partition: r.Partition, Offset: r.Offset}, key, n, r.Time().UnixMilli()}
}

// join joins the task's group in place of the killed process, whose lease on a cluster outlasts the test.
func (t task) join(b *event.Broker) *event.Consumer {
	const member = "m"
	must(b.Leave(topic, t.Key, member))
	must(b.JoinWith(topic, t.Key, member, event.Rules{Order: orderOf(t.Key)}))
	return must(must(b.Topic(topic)).Consumer(t.Key, member))
}

// take takes and settles some records, and returns their number. This percentage of them fails, and then backs off for
// longer than the test runs.
func (t task) take(c *event.Consumer, failing int) int {
	t.report("asks", t.Key)
	o := private.NextOptions{Timeout: 5 * time.Millisecond}
	records := must(private.Next(context.Background(), c, event.Taken{}, nil, 1+rand.N(32), &o)).Records
	if len(records) == 0 {
		t.report("idles", t.Key)
		return 0
	}
	var settlements []event.Settlement
	for _, r := range records {
		s := r.Settle(event.Ack)
		if chance(failing) {
			s.Outcome, s.Rest = event.Retry, event.MaxWait
		}
		settlements = append(settlements, s)
		t.report("takes", delivery{t.Key, entryOf(r), s.Outcome == event.Ack})
	}
	results := must(c.NextAt(settlements, 0, time.Now())).Settled
	worstPoint()
	for i, r := range records {
		if settlements[i].Outcome == event.Ack && results[i] == event.Settled {
			t.report("acked", delivery{t.Key, entryOf(r), true})
		}
	}
	return len(records)
}

// read is the only member of a live group.
func (t task) read(b *event.Broker) error {
	for c := t.join(b); ; worstPoint() {
		t.take(c, 2)
	}
}

// replay is the only member of a group that starts again and again. It continues the replay of a killed process.
func (t task) replay(b *event.Broker) error {
	if t.Done == 0 {
		t.restart(b)
	}
	for ; ; t.restart(b) {
		c, o := t.join(b), describeOffsets(b, t.Key)
		// Mostly the group catches up and follows the senders, which would otherwise never get room.
		left := o.lag + rand.N(100)
		if chance(15) {
			left = rand.N(o.lag + 1)
		}
		for left > 0 {
			left -= t.take(c, 0)
			o = describeOffsets(b, t.Key)
			t.report("reached", progress{t.Key, o.committed, o.earliest})
			worstPoint()
		}
	}
}

// restart moves the group to the oldest record or to a time, or creates it there.
func (t task) restart(b *event.Broker) {
	start := event.Oldest
	if chance(60) {
		start = event.StartAt(time.Now().Add(-rand.N(pick([]time.Duration{50 * time.Millisecond, time.Second}))))
	}
	t.report("seeks", t.Key)
	before := describeOffsets(b, t.Key)
	if before.committed == nil || chance(40) {
		must(b.DeleteGroup(topic, t.Key))
		must(b.CreateGroup(topic, t.Key, start, orderOf(t.Key)))
	} else {
		seekTo(b, t.Key, start)
	}
	worstPoint()
	committed := describeOffsets(b, t.Key).committed
	t.report("starts", replayStart{t.Key, int64(start), committed, before.next, must(b.History(topic)).Oldest})
}

// seekTo moves the group. It first empties the windows if they have records that the history has dropped (EX-47).
func seekTo(b *event.Broker, group string, start event.Start) {
	if orderOf(group) != event.ByKey {
		must(b.SeekTo(topic, group, start))
		return
	}
	before := describeOffsets(b, group).committed
	lag, err := b.SeekTo(topic, group, start)
	hasKept := err == nil && start != event.Oldest && staysAtDroppedRecord(b, group, before)
	if hasKept || errors.Is(err, broker.ErrInvalidArgument) {
		must(b.SeekTo(topic, group, event.End))
		lag, err = b.SeekTo(topic, group, start)
	}
	must(lag, err)
}

// staysAtDroppedRecord reports whether a seek has left the group at a record that the history has dropped.
func staysAtDroppedRecord(b *event.Broker, group string, before []int64) bool {
	oldest := must(b.History(topic)).Oldest
	for i, committed := range describeOffsets(b, group).committed {
		if committed == before[i] && committed < oldest[i] {
			return true
		}
	}
	return false
}

// operate is the only process that pauses and resumes groups, ends their back-offs, and changes the limits.
func (t task) operate(b *event.Broker) error {
	for ; ; time.Sleep(rand.N(4 * time.Millisecond)) {
		t.report("samples", nil)
		t.pauseOrResume(b, pick(liveGroups)) // on a cluster, the next queries then show all earlier calls
		t.sample(b)
		t.retryNow(b, pick(liveGroups))
		if chance(15) {
			t.retain(b)
		}
	}
}

func (t task) pauseOrResume(b *event.Broker, group string) {
	call, change := pauseCall{Group: group, Paused: chance(35)}, b.Resume
	if call.Paused {
		change = b.Pause
	}
	t.report("pauses", call)
	call.Changed = must(change(topic, group))
	worstPoint()
	t.report("paused", call)
}

func (t task) retryNow(b *event.Broker, group string) {
	ended := 0
	if chance(50) {
		ended = must(b.RetryNow(topic, group))
	}
	for _, p := range must(b.Pending(topic, group, 2)) {
		if must(b.RetryRecordNow(topic, group, p.Record.Partition, p.Record.Offset)) {
			ended++
		}
	}
	t.report("retried", ended)
}

func (t task) retain(b *event.Broker) {
	limits := pick([]event.Retention{
		{MaxBytes: 4 << 10},
		{MaxBytes: 20 << 10}, // above 16,384 bytes, records enter in segments
		{MaxBytes: 100 << 10},
		{MaxBytes: 100 << 10, Duration: time.Second},
		{MaxBytes: 1 << 20, Duration: 10 * time.Millisecond},
		{MaxBytes: 1 << 20, Duration: 50 * time.Millisecond},
	})
	if chance(5) {
		limits = event.Retention{}
	} else if limits.Duration > 0 && !isCluster(t.Path) && chance(50) {
		limits.MaxBytes = 0
	}
	t.report("retains", limits)
	must(b.Retain(topic, limits))
	worstPoint()
	t.report("retained", limits)
}

func takeSample(b *event.Broker) sample {
	before := describeOffsets(b, "")
	status := must(b.Inspect(topic))
	after := describeOffsets(b, "")
	var left int64
	for _, g := range status.Groups {
		left += int64(g.Lag)
	}
	removed := status.Sent - int64(status.Retained)
	return sample{status.History, removed, left, before.earliest, after.earliest, after.next}
}

// sample reports the history, and the records at the beginning of a partition.
func (t task) sample(b *event.Broker) {
	t.report("found", takeSample(b))
	records := must(b.Peek(topic, "", rand.N(partitions), 0, 8))
	for i, r := range records {
		if r.Offset != records[0].Offset+int64(i) {
			log.Panicf("peek has a gap: %v", records)
		}
		t.report("peeked", entryOf(r))
	}
}
