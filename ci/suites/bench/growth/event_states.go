package main

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

var (
	ctx     = context.Background()
	options = eventbroker.Options{NoSync: true, Capacity: 1_000_000}
	byKey   = event.Rules{Order: event.ByKey, Backoff: time.Hour}
)

// A fixture is an event broker with the topic t. Its group k is ordered by key, and its group p by partition.
// In both groups, the member a gets all records.
type fixture struct {
	*stopwatch
	b            *event.Broker
	dir, address string
	size         int
	partitions   int // of t
	names        int // how many names it has given out
	random       *rand.Rand

	groups           []string // the other groups of t
	delayed, ids     []string
	running, failing []event.ConsumerRecord // of k
	dead             []int64                // of k
}

// eventKinds says how to add one thing of each kind.
var eventKinds = []struct {
	name  string
	small int
	add   func(f *fixture)
}{
	{"topics", 500, func(f *fixture) { f.createTopic("k") }},
	{"groups", 300, (*fixture).addGroup},
	{"other-groups", 300, func(f *fixture) {
		must(f.b.Create("other", 1))
		f.time("Join, new group", func() { must(f.b.JoinWith("other", f.name(), "a", byKey)) })
	}},
	{"partitions", 6, func(*fixture) {}},
	{"members", 500, func(f *fixture) { f.join() }},
	{"waiting", 5000, func(f *fixture) { f.sendOnly("Send", event.SendOptions{}) }},
	{"keys", 5000, func(f *fixture) { f.sendOnly("Send, key", event.SendOptions{Key: f.name()}) }},
	{"held-back", 3000, func(f *fixture) {
		f.send("Send, key", event.SendOptions{Key: "stuck"})
		must(f.b.NextAt("t", "k", "a", nil, 1, time.Now())) // the first record stays in flight
	}},
	{"ids", 5000, (*fixture).addID},
	{"delayed", 5000, (*fixture).addDelayed},
	{"running", 90, (*fixture).addRunning},
	{"failing", 3000, (*fixture).addFailing},
	{"dead-letters", 3000, (*fixture).addDead},
	{"history", 5000, func(f *fixture) {
		must(f.b.Retain("t", event.Retention{Duration: time.Hour}))
		f.sendAndAck()
	}},
}

func eventStates(home string) (states []state) {
	for _, kind := range eventKinds {
		small := kind.small * *scale
		if kind.name == "partitions" {
			small = kind.small
		}
		states = append(states, state{home + "/" + kind.name, small, func(w *stopwatch, n int) plan {
			partitions := 1
			if kind.name == "partitions" {
				partitions = n
			}
			f := newFixture(w, home, partitions, n)
			for range n {
				kind.add(f)
			}
			return plan{f.cycles(), f.finish}
		}})
	}
	return states
}

func newFixture(w *stopwatch, home string, partitions, size int) *fixture {
	f := &fixture{stopwatch: w, address: "memory:", size: size, partitions: partitions}
	f.random = rand.New(rand.NewPCG(1, 1))
	f.dir = must(os.MkdirTemp("", "growth"))
	if home == "file" {
		f.address = filepath.Join(f.dir, "broker.db")
	}
	f.b = must(eventbroker.At(ctx, f.address, options))
	must(f.b.Create("t", partitions))
	must(f.b.JoinWith("t", "k", "a", byKey))
	must(f.b.Join("t", "p", "a"))
	return f
}

// name returns a new name. The names come in no order, and sort after "a".
func (f *fixture) name() string {
	f.names++
	return "n" + strconv.FormatUint(uint64(uint32(f.names)*2654435761), 36)
}

// pick removes a random item from the list.
func pick[T any](f *fixture, list *[]T) T {
	i, last := f.random.IntN(len(*list)), len(*list)-1
	item := (*list)[i]
	(*list)[i] = (*list)[last]
	*list = (*list)[:last]
	return item
}

func (f *fixture) createTopic(groups ...string) string {
	name := f.name()
	f.time("CreateWith", func() { want(must(f.b.CreateWith(name, event.CreateOptions{Groups: groups}))) })
	f.time("Send, new topic", func() { must(f.b.Send(ctx, name, "payload", event.SendOptions{})) })
	return name
}

func (f *fixture) addGroup() {
	name := f.name()
	f.time("CreateGroup", func() { want(must(f.b.CreateGroup("t", name, event.ByPartition))) })
	f.time("Join", func() { must(f.b.Join("t", name, "a")) })
	f.groups = append(f.groups, name)
}

func (f *fixture) join() string {
	name := f.name()
	f.time("Join", func() { must(f.b.Join("t", "p", name)) })
	f.time("JoinWith", func() { must(f.b.JoinWith("t", "k", name, byKey)) })
	return name
}

func (f *fixture) sendOnly(call string, o event.SendOptions) {
	f.time(call, func() { must(f.b.Send(ctx, "t", "payload", o)) })
}

// send sends a record, and lets the group p acknowledge its next record.
func (f *fixture) send(call string, o event.SendOptions) {
	f.sendOnly(call, o)
	f.pollAndAck("p", "")
}

func (f *fixture) poll(group, suffix string) (r event.Record) {
	f.time("Poll"+suffix, func() { r = must(f.b.Poll("t", group, "a", 1))[0] })
	return r
}

func (f *fixture) pollAndAck(group, suffix string) {
	r := f.poll(group, suffix)
	f.time("Ack"+suffix, func() { want(must(f.b.Ack("t", group, "a", r.Partition, r.Offset))) })
}

// take returns the next record of the group k.
func (f *fixture) take() event.ConsumerRecord {
	var taken event.Taken
	f.time("NextAt", func() {
		for try := 0; try < 3 && len(taken.Records) == 0; try++ { // a call may only fill the window
			taken = must(f.b.NextAt("t", "k", "a", nil, 1, time.Now()))
		}
	})
	return taken.Records[0]
}

func (f *fixture) settle(r event.ConsumerRecord, outcome event.Outcome) {
	f.time("SettleWith, "+string(outcome), func() {
		want(must(f.b.SettleWith("t", "k", "a", r.Settle(outcome), "", time.Time{})) > 0)
	})
}

func (f *fixture) sendAndAck() {
	f.send("Send", event.SendOptions{})
	f.settle(f.take(), event.Ack)
}

// sendAndTake sends a record with a key and an id, and returns the next record of the group k.
func (f *fixture) sendAndTake() event.ConsumerRecord {
	name := f.name()
	f.send("Send, key and id", event.SendOptions{Key: name, ID: name})
	return f.take()
}

func (f *fixture) addID() {
	f.ids = append(f.ids, f.name())
	f.send("Send, id", event.SendOptions{ID: f.ids[len(f.ids)-1]})
	f.settle(f.take(), event.Ack)
}

func (f *fixture) addDelayed() {
	id := f.name()
	f.sendOnly("Send, delay", event.SendOptions{ID: id, Delay: time.Hour + time.Duration(f.random.IntN(1e12))})
	f.delayed = append(f.delayed, id)
}

func (f *fixture) addRunning() { f.running = append(f.running, f.sendAndTake()) }

func (f *fixture) addFailing() {
	r := f.sendAndTake()
	f.settle(r, event.Fail)
	f.failing = append(f.failing, r)
}

func (f *fixture) addDead() {
	r := f.sendAndTake()
	f.settle(r, event.Reject)
	f.dead = append(f.dead, r.Delivery)
}
