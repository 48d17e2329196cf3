// Package ruletest gives the samples of the file, of the cluster and of their backups the fields and rules of level 9.
package ruletest

import (
	"bytes"
	"context"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// prefix begins the name of each topic.
const prefix = "rules."

// The first return of a record that costs an attempt, and the first that makes it a suspect.
const failedReturn, suspectReturn = 4, 5

// moment is the length of the waits that must end during a scene. It is short, because one sample uses the real clock.
const moment = 10 * time.Millisecond

// A Writer plays the scenes. Each scene returns its second half, which depends on what the first half has stored.
type Writer struct {
	T      *testing.T
	Broker *event.Broker // needs a capacity of at least 12

	// Only Write needs these.
	Checkpoint func()
	Connect    func() Session // all its sessions belong to one process, and Broker belongs to another
}

// A Session is a connection that can be lost alone.
type Session struct {
	*event.Broker
	Client remote.Client
	Lose   func() // returns when the next call finds the session lost
}

// Write plays the scenes twice: with a checkpoint between their halves, and then as a whole after that checkpoint. No
// record is in flight at the end, so a kill, a close and a backup leave the same content.
func (w Writer) Write() {
	thin := w.thinBlocks(prefix + "blocks")
	finish := w.begin(prefix + "early.")
	loseSecond := w.loseStoppingProcess(prefix + "early.stop")
	w.Checkpoint()
	thin()
	finish()
	loseSecond()

	w.Fill()
	w.loseStoppingProcess(prefix + "late.stop")()
	w.crashTogether(prefix + "late.crash")
}

// Fill plays the scenes that need only one connection.
func (w Writer) Fill() { w.begin(prefix + "late.")() }

func (w Writer) begin(name string) (finish func()) {
	halves := []func(){
		w.spareMember(name+"retry", event.ByKey, failedReturn),
		w.spareMember(name+"suspect.key", event.ByKey, suspectReturn),
		w.spareMember(name+"suspect.partition", event.ByPartition, suspectReturn),
		w.startAtUnsettled(name + "unsettled"), w.exceedSurplus(name + "surplus"),
		w.queueBehindDue(name + "due"), w.dropDuplicates(name + "duplicates"),
	}
	return func() {
		for _, half := range halves {
			half()
		}
	}
}

// spareMember lets a record return until that costs an attempt. A new member then takes a healthy record first.
func (w Writer) spareMember(topic string, order event.Order, returns int) func() {
	b := w.Broker
	must(b.Create(topic, 2))
	must(b.JoinWith(topic, "work", "old", event.Rules{Order: order, MaxBackoff: moment}))
	must(b.Send(w.T.Context(), topic, "returns", event.SendOptions{ID: "0", Partition: new(0)}))
	for range returns {
		giveBack(b, "work", "old", w.take(b, topic, "work", "old", 1)[0])
		time.Sleep(2 * moment)
	}
	must(b.Leave(topic, "work", "old"))
	must(b.JoinWith(topic, "work", "m", rules(order)))
	return func() {
		must(b.Send(w.T.Context(), topic, "healthy", event.SendOptions{ID: "1", Partition: new(1)}))
		first := w.take(b, topic, "work", "m", 1)[0]
		require.Equal(w.T, "healthy", first.Payload, topic)
		settle(b, "work", event.Ack, first)
	}
}

// startAtUnsettled adds a group while another has a failing record, and has settled later records.
func (w Writer) startAtUnsettled(topic string) func() {
	b := w.Broker
	w.create(topic, event.ByKey, "abcdce")
	taken := w.take(b, topic, "work", "m", 5)
	settle(b, "work", event.Fail, taken[2])
	settle(b, "work", event.Ack, taken[0], taken[1], taken[3], taken[4])
	return func() {
		must(b.JoinWith(topic, "late", "m", rules(event.ByPartition)))
		first := w.take(b, topic, "late", "m", 1)[0]
		require.Equal(w.T, taken[2].Offset, first.Offset)
		settle(b, "late", event.Ack, first)
	}
}

// exceedSurplus settles so many records behind a failing record that a new group misses it.
func (w Writer) exceedSurplus(topic string) func() {
	b := w.Broker
	w.create(topic, event.ByKey, "a")
	settle(b, "work", event.Fail, w.take(b, topic, "work", "m", 1)...)
	const batch = 4
	pass := func() {
		must(b.SendMany(w.T.Context(), topic, make([]event.ProducerRecord, batch), event.SendManyOptions{}))
		settle(b, "work", event.Ack, w.take(b, topic, "work", "m", batch)...)
	}
	for range must(b.Inspect(topic)).Capacity / batch {
		pass()
	}
	return func() {
		pass()
		must(b.JoinWith(topic, "late", "m", rules(event.ByPartition)))
		first := w.take(b, topic, "late", "m", 1)[0]
		require.Positive(w.T, first.Offset)
		settle(b, "late", event.Ack, first)
	}
}

// queueBehindDue sends while records are due. The first send publishes them, and the second finds too many.
func (w Writer) queueBehindDue(topic string) func() {
	b := w.Broker
	send := func(payload string, o event.SendOptions) int64 {
		return must(b.Send(w.T.Context(), topic, payload, o)).Offset
	}
	makeDue := func(count int) {
		records := make([]event.ProducerRecord, count)
		for n := range records {
			records[n] = event.ProducerRecord{Payload: "due " + strconv.Itoa(n), Delay: moment}
		}
		must(b.SendMany(w.T.Context(), topic, records, event.SendManyOptions{}))
		time.Sleep(2 * moment)
	}
	w.create(topic, event.ByPartition, "a")
	makeDue(2)
	require.EqualValues(w.T, 3, send("follows", event.SendOptions{}))
	makeDue(must(b.Inspect(topic)).Capacity - 2)
	require.Negative(w.T, send("has queued", event.SendOptions{ID: "1"}))
	return func() {
		send("was due before it was sent", event.SendOptions{NotBefore: longAgo})
		settle(b, "work", event.Ack, w.take(b, topic, "work", "m", 1)...)
	}
}

// dropDuplicates drops a single record, a whole batch, and a part of a batch.
func (w Writer) dropDuplicates(topic string) func() {
	b := w.Broker
	w.create(topic, event.ByKey, "aa")
	drop := func(newID string) {
		require.True(w.T, must(b.Send(w.T.Context(), topic, "", event.SendOptions{ID: "0"})).Duplicate)
		for _, id := range []string{"1", newID} {
			must(b.SendMany(w.T.Context(), topic, []event.ProducerRecord{{ID: "0"}, {ID: id}}, event.SendManyOptions{}))
		}
	}
	drop("2")
	return func() { drop("3") }
}

// thinBlocks removes an item from a block of dead letters, redeliveries, delayed records and held-back records.
func (w Writer) thinBlocks(topic string) func() {
	b := w.Broker
	w.create(topic, event.ByKey, "abcdefghhhhh")
	must(b.JoinWith(topic, "plain", "m", rules(event.ByPartition)))
	for range 8 {
		settle(b, "plain", event.Reject, w.take(b, topic, "plain", "m", 1)...)
	}
	taken := w.take(b, topic, "work", "m", 8)
	settle(b, "work", event.Ack, taken[:7]...)
	settle(b, "work", event.Release, taken[7])
	dead := event.Deliveries(must(b.Failures(topic, "plain")))
	must(b.Redeliver(topic, "plain", dead[:4]))
	for n := range 4 {
		must(b.Send(w.T.Context(), topic, "later", event.SendOptions{ID: "later" + strconv.Itoa(n), Delay: time.Hour}))
	}
	w.Checkpoint()
	removeOne := func(n int) {
		require.Equal(w.T, 1, must(b.Discard(topic, "plain", dead[4+n:][:1])))
		require.True(w.T, must(b.Cancel(topic, "later"+strconv.Itoa(n))))
		for _, group := range []string{"plain", "work"} {
			settle(b, group, event.Ack, w.take(b, topic, group, "m", 1)...)
		}
	}
	removeOne(1)
	return func() { removeOne(2) }
}

// loseStoppingProcess loses the two sessions of a process one after another. Only the first has announced the stop, but
// the second's record returns, too. That is its fifth return, so it becomes a suspect.
func (w Writer) loseStoppingProcess(topic string) func() {
	w.create(topic, event.ByKey, "ab")
	for range failedReturn {
		giveBack(w.Broker, "work", "m", w.take(w.Broker, topic, "work", "m", 1)[0])
	}
	first, second := w.Connect(), w.Connect()
	must(first.JoinWith(topic, "work", "first", rules(event.ByKey)))
	must(second.JoinWith(topic, "work", "second", rules(event.ByKey)))
	w.take(first.Broker, topic, "work", "first", 1)
	must(w.Broker.RetryNow(topic, "work"))
	require.Zero(w.T, w.take(second.Broker, topic, "work", "second", 1)[0].Offset)
	CallAs(first.Client, "set_stopping", "ack_many", func(b *event.Broker) {
		_, _ = b.AckMany(topic, "work", "first", nil)
	})
	first.Lose()
	must(w.Broker.CreateGroup(topic, "late"))
	return func() {
		second.Lose()
		must(w.Broker.DeleteGroup(topic, "late"))
		require.Contains(w.T, must(w.Broker.Find(topic, "0")).Groups[0].Reason, remote.NoFreeReturn)
	}
}

// crashTogether loses the last attempt of a suspect, which is the only record of its session. But another session of
// its process has been lost with a record, so the suspect becomes no dead letter.
func (w Writer) crashTogether(topic string) {
	w.create(topic, event.ByKey, "a")
	run := func(group string) Session {
		s := w.Connect()
		must(s.JoinWith(topic, group, "lost", event.Rules{Order: event.ByKey, MaxAttempts: 2}))
		w.take(s.Broker, topic, group, "lost", 1)
		return s
	}
	run("work").Lose()
	suspect, other := run("work"), run("other")
	other.Lose()
	must(w.Broker.CreateGroup(topic, "late"))
	suspect.Lose()
	must(w.Broker.DeleteGroup(topic, "late"))
	require.Empty(w.T, must(w.Broker.Failures(topic, "work")))
}

// create makes a topic with the member "m" of the group "work". It sends a record for each letter, which is its key.
func (w Writer) create(topic string, order event.Order, keys string) {
	must(w.Broker.Create(topic, 1))
	must(w.Broker.JoinWith(topic, "work", "m", rules(order)))
	var records []event.ProducerRecord
	for n, key := range strings.Split(keys, "") {
		records = append(records, event.ProducerRecord{Payload: key + " of " + keys, Key: key, ID: strconv.Itoa(n)})
	}
	must(w.Broker.SendMany(w.T.Context(), topic, records, event.SendManyOptions{}))
}

func (w Writer) take(b *event.Broker, topic, group, member string, count int) []event.ConsumerRecord {
	records := must(b.NextAt(topic, group, member, nil, count, time.Now())).Records
	require.Len(w.T, records, count, topic)
	return records
}

// CallAs makes a call that only a service makes. It borrows the arguments from the public call that lend makes.
func CallAs(c remote.Client, operation, lender string, lend func(*event.Broker)) {
	var r recorder
	lend(private.NewRemote(&r, broker.Limits{KafkaLimits: true}))
	call := bytes.Replace(r.call, codec.Latest.Append(nil, lender), codec.Latest.Append(nil, operation), 1)
	must(c.Call(context.Background(), call, false))
}

// A recorder keeps a call, and does not make it.
type recorder struct {
	remote.Client
	call []byte
}

func (r *recorder) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	r.call = bytes.Clone(call)
	return nil, errors.New("no answer")
}

var longAgo = time.Unix(1e6, 0)

func rules(order event.Order) event.Rules { return event.Rules{Order: order, Backoff: time.Hour} }

// settle settles records of the member "m".
func settle(b *event.Broker, group string, outcome event.Outcome, records ...event.ConsumerRecord) {
	for _, r := range records {
		must(b.SettleWith(r.Topic, group, "m", r.Settle(outcome), "no route", time.Now()))
	}
}

// giveBack ends a delivery with a return, and reports whether that was free.
func giveBack(b *event.Broker, group, member string, r event.ConsumerRecord) bool {
	result := must(b.SettleWith(r.Topic, group, member, r.Settle(event.Release), remote.ReasonReturn, time.Now()))
	return result == event.Settled
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
