// Package message is a message broker, in memory or on a cluster. A topic is a log that keeps
// every message. Each group reads it from the beginning, one message at a time,
// and acknowledges the message (ack) or rejects it (nack). A rejected message is
// delivered again, up to a maximum number of attempts; then it becomes a dead
// letter of the group.
//
// Any number of goroutines may use the same [Broker]. Each call is atomic, and
// no call blocks.
//
// A call that fails has changed nothing. After [Broker.Close] the error is
// [broker.ErrClosed]; otherwise it is a [*broker.ArgumentError], which names the
// wrong argument and matches [broker.ErrInvalidArgument] in [errors.Is].
//
// Package natscluster returns a Broker that many processes share. All its calls wait for the
// network, and may also fail with [broker.ErrUnreachable], [broker.ErrTimedOut] or
// [broker.ErrUnknownOutcome]. Its Close ends only the connection.
//
// The names of topics and groups have 1 to 249 characters: letters A-Z and a-z,
// digits, _, - and dots.
package message

import (
	"context"
	"fmt"
	"maps"
	"math"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// MaxAttempts is the highest value of maxAttempts in [New].
const MaxAttempts = math.MaxInt32

// A Delivery is a message delivered to a group.
type Delivery struct {
	Topic   string
	Offset  int64
	Payload string
	Attempt int // how often the message was delivered to the group, including this time
}

// A DeadLetter is a message that a group rejected in every attempt.
type DeadLetter struct {
	Topic    string
	Offset   int64
	Payload  string
	Attempts int // how often it was delivered
}

// Options of a broker. The zero value has the defaults.
type Options struct {
	// MaxPayload is the maximum length of a payload in bytes, from 1 through 1,048,576. The default, 0, means that
	// maximum.
	MaxPayload int
	// Binary allows payloads of any bytes. By default they must be valid UTF-8, so that programs in every language can
	// read them as text.
	Binary bool
	// MaxBytes makes the broker full while it stores at least this many bytes. Each message counts its payload and
	// [broker.RecordBytes]. The default, 0, means no limit.
	MaxBytes int64
}

// A Broker is a message broker in memory, or a connection to a cluster. Create it with [New]; the zero
// Broker is closed. It must not be copied.
type Broker struct {
	maxAttempts int
	limits      broker.Limits
	remote      remote.Client // nil unless the topics are in a cluster
	stored      atomic.Int64  // bytes of all messages; publish counts them only if there is a limit

	mu     sync.RWMutex      // guards topics
	topics map[string]*topic // nil once closed
}

// New returns a broker without topics. It delivers a message to a group at most
// maxAttempts times, from 1 through 2,147,483,647. It fails with
// [broker.ErrInvalidArgument] if maxAttempts or an option is out of range.
func New(maxAttempts int, options Options) (*Broker, error) {
	limits := broker.Options{MaxPayload: options.MaxPayload, Binary: options.Binary, MaxBytes: options.MaxBytes}
	return newBroker(maxAttempts, limits.Widened())
}

func newBroker(maxAttempts int, options broker.Options) (*Broker, error) {
	if err := broker.CheckRange("max_attempts", maxAttempts, 1, MaxAttempts); err != nil {
		return nil, err
	}
	limits, err := broker.NewLimits(options)
	if err != nil {
		return nil, err
	}
	return &Broker{maxAttempts: maxAttempts, limits: limits, topics: map[string]*topic{}}, nil
}

// Options returns the options of the broker, with the default in place of a MaxPayload of 0.
func (b *Broker) Options() Options {
	return Options{MaxPayload: b.limits.MaxPayload, Binary: b.limits.Binary, MaxBytes: b.limits.MaxBytes}
}

// Close releases all topics. Calls in progress finish; later calls fail with
// [broker.ErrClosed]. Closing twice is allowed. It always returns nil.
func (b *Broker) Close() error {
	b.mu.Lock()
	b.topics = nil
	b.mu.Unlock()
	if b.remote != nil {
		ctx, cancel := context.WithTimeout(context.Background(), remote.Grace)
		defer cancel()
		_ = b.remote.Close(ctx) // only a file fails
	}
	return nil
}

// CreateTopic adds an empty topic and returns true. If the topic exists, it
// returns false and changes nothing.
//
// It fails with [broker.ErrInvalidArgument] if the name is malformed, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) CreateTopic(topic string) (bool, error) {
	if b.remote != nil {
		return callCluster[bool](b, call{Op: "create_topic", Topic: topic})
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.topics == nil {
		return false, broker.ErrClosed
	}
	if err := b.limits.CheckName("topic", topic); err != nil {
		return false, err
	}
	if b.topics[topic] != nil {
		return false, nil
	}
	made := newTopic(topic)
	b.topics[made.name] = made
	return true, nil
}

// Publish appends the payload to the topic's log and returns its offset, from 0.
// The log keeps every message. It fails with [broker.ErrFull] only if the broker has reached Options.MaxBytes.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, or if
// the payload is too long, or not valid UTF-8 without Options.Binary, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Publish(topic, payload string) (int64, error) {
	if b.remote != nil {
		return callCluster[int64](b, call{Op: "publish", Topic: topic, Payload: payload})
	}
	t, err := b.find(topic)
	if err != nil {
		return 0, err
	}
	if err := b.limits.CheckPayload(payload); err != nil {
		return 0, err
	}
	t.mu.Lock() // before the count, so that a message that has filled the broker can be polled
	defer t.mu.Unlock()
	if err := b.count(payload); err != nil {
		return 0, err
	}
	return t.log.Append(payload), nil
}

// count adds a message to the stored bytes, unless the broker is full (OP-03).
func (b *Broker) count(payload string) error {
	for b.limits.MaxBytes != 0 {
		stored := b.stored.Load()
		if stored >= b.limits.MaxBytes {
			return fmt.Errorf("%w: the broker stores %d bytes of messages, and the option max_bytes is %d",
				broker.ErrFull, stored, b.limits.MaxBytes)
		}
		if b.stored.CompareAndSwap(stored, stored+size(payload)) {
			break
		}
	}
	return nil
}

func size(payload string) int64 { return int64(broker.RecordBytes + len(payload)) }

// Poll delivers the group's next message. Until the group calls [Broker.Ack] or
// [Broker.Nack] for that delivery, Poll returns the same delivery again. The result
// waits is true if there is a message. At the end of the log it is false, and the
// Delivery is empty; Poll does not wait for messages. The first poll creates the
// group, at offset 0.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or the
// group's name is malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Poll(topic, group string) (d Delivery, waits bool, err error) {
	return b.pollWithin(topic, group, math.MaxInt)
}

// pollWithin is [Broker.Poll] for a caller with a limited buffer. room is the size of
// the buffer in bytes. If the payload is longer, the message is returned but does not
// count as delivered: poll again with a larger buffer. If room is negative, even an
// empty payload is too long.
func (b *Broker) pollWithin(topic, group string, room int) (d Delivery, waits bool, err error) {
	if b.remote != nil {
		p, err := callCluster[polled](b, call{Op: "poll", Topic: topic, Group: group, Room: room})
		return p.Delivery, p.Waits, err
	}
	t, err := b.findFor(topic, group)
	if err != nil {
		return Delivery{}, false, err
	}
	d, waits = t.poll(group, room)
	return d, waits, nil
}

// Ack acknowledges the delivery with this offset and attempt, so that the group
// continues with the next message, and returns true. It returns false and
// changes nothing if [Broker.Poll] has not returned this delivery to the group,
// or if the delivery was acknowledged or rejected before.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the
// group's name is malformed, the offset is negative or the attempt is below 1,
// and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Ack(topic, group string, offset int64, attempt int) (bool, error) {
	if b.remote != nil {
		return callCluster[bool](b, call{Op: "ack", Topic: topic, Group: group, Offset: offset, Attempt: attempt})
	}
	return b.settle(topic, group, offset, attempt, (*cursor).ack)
}

// Nack rejects the delivery with this offset and attempt: the next poll delivers
// the message again. If that was the last attempt that the broker allows, the
// message becomes a dead letter, and the group continues with the next message.
// Like [Broker.Ack], Nack returns true, or false if this delivery is not in flight.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the
// group's name is malformed, the offset is negative or the attempt is below 1,
// and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Nack(topic, group string, offset int64, attempt int) (bool, error) {
	if b.remote != nil {
		return callCluster[bool](b, call{Op: "nack", Topic: topic, Group: group, Offset: offset, Attempt: attempt})
	}
	return b.settle(topic, group, offset, attempt, func(c *cursor) { c.nack(b.maxAttempts) })
}

func (b *Broker) settle(topic, group string, offset int64, attempt int, end func(*cursor)) (bool, error) {
	t, err := b.findFor(topic, group)
	if err != nil {
		return false, err
	}
	if err := broker.CheckOffset(offset); err != nil {
		return false, err
	}
	if err := broker.CheckRange("attempt", attempt, 1, MaxAttempts); err != nil {
		return false, err
	}
	return t.settle(group, offset, attempt, end), nil
}

// DeadLetters returns all dead letters of the group, in the order of their
// offsets. A group that does not exist has none.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or the
// group's name is malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) DeadLetters(topic, group string) ([]DeadLetter, error) {
	if b.remote != nil {
		return callCluster[[]DeadLetter](b, call{Op: "dead_letters", Topic: topic, Group: group})
	}
	t, err := b.findFor(topic, group)
	if err != nil {
		return nil, err
	}
	return t.deadLetters(group), nil
}

func (b *Broker) find(name string) (*topic, error) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	if b.topics == nil {
		return nil, broker.ErrClosed
	}
	if t := b.topics[name]; t != nil {
		return t, nil
	}
	if err := b.limits.CheckName("topic", name); err != nil {
		return nil, err
	}
	return nil, namelist.Unknown("topic", name, maps.Keys(b.topics))
}

// findFor returns the topic and also validates the group's name.
func (b *Broker) findFor(topic, group string) (*topic, error) {
	t, err := b.find(topic)
	if err != nil {
		return nil, err
	}
	return t, b.limits.CheckName("group", group)
}
