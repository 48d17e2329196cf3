package file

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A workload makes random calls on a file, and the same calls on a broker in memory.
type workload struct {
	random  *rand.Rand
	mirror  *event.Broker
	states  []string // the mirror's state before the first step, and after each
	settles bool     // the last step was a settlement
}

const partitions = 2

var groups = []string{"fast", "slow"}

func newWorkload(seed int) *workload {
	mirror := must(event.New(DefaultCapacity, event.Options{KafkaLimits: true}))
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	return &workload{random: random, mirror: mirror, states: []string{must(stateOf(mirror))}}
}

func payloadAt(partition int, offset int64) string {
	return fmt.Sprint(partition, "/", offset, strings.Repeat(".", int(offset*offset*37%700)))
}

// step makes calls of which at most the last one changes what stateOf returns.
func (w *workload) step(b *event.Broker) error {
	w.settles = false
	calls := w.choose()
	if err := calls(w.mirror); err != nil {
		panic(err)
	}
	w.states = append(w.states, must(stateOf(w.mirror)))
	return calls(b)
}

// isDurable reports whether the last step has made a change for which such a connection waits for the disk (FI-03).
func (w *workload) isDurable(o Options) bool {
	last := len(w.states) - 1
	syncs := o.Sync || (!o.NoSync && !w.settles)
	return w.states[last] != w.states[last-1] && syncs
}

func (w *workload) choose() func(*event.Broker) error {
	if steps := len(w.states) - 1; steps == 0 {
		return func(b *event.Broker) error {
			_, err := b.Create("t", partitions)
			return err
		}
	} else if steps <= len(groups) {
		return func(b *event.Broker) error {
			_, err := b.CreateGroup("t", groups[steps-1])
			return err
		}
	}
	group := groups[w.random.IntN(5)/3]
	partition := w.random.IntN(partitions)
	n := w.random.IntN(20)
	topic := must(w.mirror.Describe("t"))
	switch end := topic.Partitions[partition].Next; {
	case n == 0:
		other := (partition + 1) % partitions
		records := []event.ProducerRecord{
			{Payload: payloadAt(partition, end), Partition: &partition},
			{Payload: payloadAt(other, topic.Partitions[other].Next), Partition: &other},
			{Payload: payloadAt(partition, end+1), Partition: &partition},
		}
		return func(b *event.Broker) error {
			_, err := b.SendMany(context.Background(), "t", records, event.SendManyOptions{})
			return err
		}
	case n < 2+12*(len(w.states)/60%2): // so that a backlog comes and goes
		return func(b *event.Broker) error {
			_, err := b.Publish("t", partition, payloadAt(partition, end))
			return err
		}
	case n == 19:
		return func(b *event.Broker) error {
			_, err := b.Seek("t", group, partition, end)
			return err
		}
	case n == 18:
		return func(b *event.Broker) error { return removeDeadLetters(b, group, partition == 0) }
	}
	w.settles = true
	outcome := []event.Outcome{event.Ack, event.Ack, event.Reject}[n%3]
	return func(b *event.Broker) error { return settleNext(b, group, outcome) }
}

func removeDeadLetters(b *event.Broker, group string, again bool) error {
	deadLetters, err := b.Failures("t", group)
	if err == nil && again {
		_, err = b.Redeliver("t", group, event.Deliveries(deadLetters))
	} else if err == nil {
		_, err = b.Discard("t", group, event.Deliveries(deadLetters[len(deadLetters)/2:]))
	}
	return err
}

// settleNext has a new member each time, so that the choice of the partition does not depend on a connection.
func settleNext(b *event.Broker, group string, outcome event.Outcome) error {
	var taken event.Taken
	return runSteps(
		func() error {
			_, err := b.Leave("t", group, "m")
			return err
		},
		func() error {
			_, err := b.Join("t", group, "m")
			return err
		},
		func() (err error) {
			taken, err = b.NextAt("t", group, "m", nil, 1, time.Now())
			return err
		},
		func() (err error) {
			for _, r := range taken.Records {
				if r.Payload != payloadAt(r.Partition, r.Offset) {
					return fmt.Errorf("wrong payload: %v", r)
				}
				_, err = b.NextAt("t", group, "m", []event.Settlement{r.Settle(outcome)}, 0, time.Now())
			}
			return err
		})
}

// stateOf describes the offsets and dead letters, but nothing that ends with a connection.
func stateOf(b *event.Broker) (string, error) {
	if topics, err := b.Topics(); len(topics) == 0 {
		return "no topic", err
	}
	topic, err := b.Describe("t")
	state := fmt.Sprint(topic.Partitions)
	for _, g := range topic.Groups {
		for _, p := range g.Partitions {
			state += fmt.Sprint(" ", g.Name, " ", p.Committed, "+", p.Lag)
		}
		deadLetters, err := b.Failures("t", g.Name)
		if err != nil {
			return "", err
		}
		for _, failure := range deadLetters {
			r := failure.Record
			state += fmt.Sprint(" ", r.Partition, "/", r.Offset, r.Payload == payloadAt(r.Partition, r.Offset))
		}
	}
	return state, err
}

// readAll returns the state, and then takes every record, which checks its payload.
func readAll(b *event.Broker) (string, error) {
	state, err := stateOf(b)
	if err != nil || state == "no topic" {
		return state, err
	}
	topic, err := b.Describe("t")
	for _, g := range topic.Groups {
		for _, p := range g.Partitions {
			for i := 0; i < p.Lag && err == nil; i++ {
				err = settleNext(b, g.Name, event.Ack)
			}
		}
	}
	return state, err
}
