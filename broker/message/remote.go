package message

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call is an operation with its arguments, on its way to the replicas of a cluster.
type call struct {
	Op, Topic, Group, Payload string
	Offset                    int64
	Attempt, Room             int
}

// operations are the values of [call.Op].
var operations = codec.Operations{
	1: {"create_topic", "publish", "poll", "ack", "nack", "dead_letters"},
}

type polled struct {
	Delivery Delivery
	Waits    bool
}

func init() { remote.PollMessage = (*Broker).pollWithin }

// NewRemote is for package cluster. It returns a broker that passes all calls to the client.
func NewRemote(client remote.Client, limits broker.Limits) *Broker {
	return &Broker{limits: limits, remote: client, topics: map[string]*topic{}}
}

// callCluster makes a call in the cluster.
func callCluster[Value any](b *Broker, c call) (value Value, err error) {
	b.mu.RLock()
	if b.topics == nil {
		err = broker.ErrClosed
	}
	b.mu.RUnlock()
	err = cmp.Or(err, remote.CheckLength(&b.limits, "topic", c.Topic), remote.CheckLength(&b.limits, "group", c.Group),
		b.limits.CheckPayload(c.Payload))
	if err == nil {
		value, err = remote.Call[Value](context.Background(), b.remote, &c, false)
	}
	if err != nil && !b.limits.KafkaLimits {
		err = explainOldLimits(err)
	}
	return value, err
}

// explainOldLimits replaces the advice to set an option, for a broker that a version up to 0.6.0 has created. No option
// changes its limits. The client does that, because all versions of a replica must return the same error.
func explainOldLimits(err error) error {
	invalid, _ := errors.AsType[*broker.ArgumentError](err)
	if invalid == nil {
		return err
	}
	reason := strings.NewReplacer(
		"with the option kafka_limits", "in a new broker", "the option max_payload", "this broker's max_payload",
	).Replace(invalid.Reason)
	if reason == invalid.Reason {
		return err
	}
	return &broker.ArgumentError{Argument: invalid.Argument, Reason: reason +
		"; this broker keeps the limits with which it was created, so use a cluster of another name for higher ones"}
}

// A stateMachine is a [remote.Machine]. No call waits, and a client holds nothing, because every poll
// returns the delivery that is in flight.
type stateMachine struct{ broker *Broker }

var (
	_ remote.Counter    = stateMachine{}
	_ remote.SendFinder = stateMachine{}
)

func (stateMachine) IsSend(operation string) bool { return operation == "publish" }

// NewMachine is for package cluster. It returns the broker of a replica, and fails like [New].
func NewMachine(maxAttempts int, options broker.Options) (remote.Machine, error) {
	b, err := newBroker(maxAttempts, options)
	return stateMachine{b}, err
}

func (stateMachine) Watch(codec.Level, []byte) remote.Condition {
	return func() remote.Status { return remote.Status{Due: remote.Never} }
}

func (stateMachine) TakeChanges() remote.Changes { return remote.Changes{} }

func (stateMachine) SetPresence(remote.Session, remote.Presence, time.Time, codec.Level) {}

func (stateMachine) Pause(time.Duration) {}

func (stateMachine) MoveWaits(time.Duration) {}

func (stateMachine) Query(_ time.Time, level codec.Level, _ []byte) remote.Result {
	return remote.NewResult(level, nil, remote.ErrMalformed)
}

func (m stateMachine) Apply(_ remote.Session, _ time.Time, level codec.Level, data []byte) remote.Result {
	var c call
	if level.Decode(data, &c) != nil || !level.Has(operations, c.Op) {
		return remote.NewResult(level, nil, remote.ErrMalformed)
	}
	value, err := c.apply(m.broker)
	return remote.NewResult(level, value, err)
}

func (c *call) apply(b *Broker) (any, error) {
	switch c.Op {
	case "create_topic":
		return b.CreateTopic(c.Topic)
	case "publish":
		return b.Publish(c.Topic, c.Payload)
	case "poll":
		d, waits, err := b.pollWithin(c.Topic, c.Group, c.Room)
		return polled{Delivery: d, Waits: waits}, err
	case "ack":
		return b.Ack(c.Topic, c.Group, c.Offset, c.Attempt)
	case "nack":
		return b.Nack(c.Topic, c.Group, c.Offset, c.Attempt)
	case "dead_letters":
		return b.DeadLetters(c.Topic, c.Group)
	}
	return nil, remote.ErrMalformed
}

// A snapshot is the whole state of a stateMachine, by topic.
type snapshot map[string]topicSnapshot

type topicSnapshot struct {
	Payloads []string
	Groups   map[string]cursorSnapshot
}

type cursorSnapshot struct {
	Position    int64
	Attempt     int
	InFlight    bool
	DeadLetters []int64 // offsets
}

func (m stateMachine) Records() (n int) {
	for _, t := range m.broker.topics {
		n += t.log.Len()
	}
	return n
}

func (m stateMachine) Snapshot() any {
	topics := snapshot{}
	for name, t := range m.broker.topics {
		copied := topicSnapshot{make([]string, t.log.Len()), map[string]cursorSnapshot{}}
		for offset := range t.log.Next() {
			copied.Payloads[offset] = *t.log.At(offset)
		}
		for group, c := range t.groups {
			var deadLetters []int64
			for _, dead := range c.deadLetters {
				deadLetters = append(deadLetters, dead.offset)
			}
			copied.Groups[group] = cursorSnapshot{c.position, c.attempt, c.inFlight, deadLetters}
		}
		topics[name] = copied
	}
	return &topics
}

func (m stateMachine) Restore(from any) {
	for name, saved := range *from.(*snapshot) {
		t := newTopic(name)
		for _, payload := range saved.Payloads {
			t.log.Append(payload)
			m.broker.stored.Add(size(payload))
		}
		for group, c := range saved.Groups {
			var deadLetters []deadLetter
			for _, offset := range c.DeadLetters {
				deadLetters = append(deadLetters, deadLetter{offset, m.broker.maxAttempts})
			}
			t.groups[group] = &cursor{c.Position, c.Attempt, c.InFlight, deadLetters}
		}
		m.broker.topics[name] = t
	}
}
