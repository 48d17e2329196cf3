package event

// mutation: cases have no loops; see consume_test.go
import (
	"cmp"
	"context"
	"crypto/rand"
	"iter"
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// ConsumeOptions are the options of [Broker.Consume]. The zero value has the defaults.
type ConsumeOptions struct {
	// Member is the name of the member, which must not be in the group yet. The default is a
	// random name.
	Member string
	// MaxAttempts is how often a record may fail before it becomes a dead letter. The default,
	// 0, means 3. [NoLimit] means forever.
	MaxAttempts int
	// Backoff is how long a record rests after the first failed attempt, at most [MaxWait]. It
	// doubles with each further one, up to 10 seconds. The default, 0, means 100 ms.
	Backoff time.Duration
	// Timeout ends the loop if no record comes for this long, at most [MaxWait]. The default, 0,
	// means never. If a call to a cluster gets no answer, a loop with a timeout ends with that
	// error, because records may be left. A loop without a timeout waits for the cluster.
	Timeout time.Duration
}

// Consume returns a loop over the records of a group. The loop joins the group as a new member
// when it begins, waits for records, and leaves the group when it ends:
//
//	for record, err := range b.Consume(ctx, "orders", "billing", event.ConsumeOptions{}) {
//		if err != nil {
//			return err
//		}
//		if err := bill(record.Payload); err != nil {
//			record.Retry()
//		}
//	}
//
// When the body has finished, the record is acknowledged, unless the body has settled it itself;
// see [HeldRecord]. If the body leaves the loop with break or return, or ends its goroutine, the
// record is given back and no attempt counts. If the body panics, the attempt has failed, and
// the panic continues.
//
// The loop ends after the current record when ctx ends; that is no error. If it ends for another
// reason, its last turn has an error and no record: [broker.ErrInvalidArgument] if the topic does
// not exist, an option is wrong, or somebody removed the member, and [broker.ErrClosed] after
// [Broker.Close].
//
// Several goroutines may loop over the same group. To run several workers, use [Broker.Serve]: its
// workers share one member, so fewer partitions move when it starts.
func (b *Broker) Consume(ctx context.Context, topic, group string, o ConsumeOptions) iter.Seq2[*HeldRecord, error] {
	return func(yield func(*HeldRecord, error) bool) {
		if err := b.consume(ctx, topic, group, o, yield); err != nil {
			yield(nil, err)
		}
	}
}

// consume returns an error if the loop must end with it.
func (b *Broker) consume(ctx context.Context, topic, group string, o ConsumeOptions, yield func(*HeldRecord, error) bool) error {
	if err := b.topics.checkOpen(); err != nil {
		return err
	}
	retries, err := newRetries(o.MaxAttempts, o.Backoff)
	if err != nil {
		return err
	}
	if err := checkWait("timeout", o.Timeout); err != nil {
		return err
	}
	c, err := b.joinNew(ctx, topic, group, cmp.Or(o.Member, rand.Text()))
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, c.Hurry)()
	defer func() {
		c.Hurry()
		_, _ = c.Leave() // gives back the record in flight
	}()
	for {
		r, err := c.hold(ctx, cmp.Or(o.Timeout, Forever), retries)
		if r == nil || !r.yield(yield) {
			return err
		}
		r.Ack()
	}
}

// yield runs the body of the loop, and returns false if the body leaves the loop.
func (r *HeldRecord) yield(yield func(*HeldRecord, error) bool) bool {
	defer func() {
		if cause := recover(); cause != nil {
			r.consumer.Hurry()
			r.Retry()
			panic(cause)
		}
	}()
	return yield(r, nil)
}

// JoinNew is [Topic.Join] for a name that is not in the group yet; otherwise it fails with
// [broker.ErrInvalidArgument]. The consumer stands only for this member, and never for a later
// member with the same name, so it cannot join again. If JoinNew fails on a cluster, no member remains.
func (t *Topic) JoinNew(group, member string) (*Consumer, error) {
	state, err := t.current()
	if err != nil {
		return nil, err
	}
	return t.broker.joinNew(context.Background(), state.name, group, member)
}

// Clone returns another handle for the same member. Each handle has its own [Consumer.Hurry].
func (c *Consumer) Clone() *Consumer {
	clone := &Consumer{topic: c.topic, group: c.group, member: c.member, fixed: c.fixed}
	if c.link != nil {
		clone.link = clone.remote()
		clone.link.names = c.link.names
	} else if c.fixed {
		clone.cached = c.cached // never changes, so it needs no lock
	}
	return clone
}

func (b *Broker) joinNew(ctx context.Context, topic, group, member string) (*Consumer, error) {
	if b.remote != nil {
		c := &Consumer{topic: Topic{b, standIn(topic)}, group: strings.Clone(group), member: strings.Clone(member), fixed: true}
		c.link = c.remote()
		if err := c.link.joinNew(ctx); err != nil {
			return nil, err
		}
		return c, nil
	}
	handle, err := b.Topic(topic)
	if err != nil {
		return nil, err
	}
	c, err := handle.Consumer(group, member)
	if err != nil {
		return nil, err
	}
	t := c.topic.state
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.find(c) != nil {
		return nil, &broker.ArgumentError{Argument: "member", Reason: strconv.Quote(c.member) + " is already in the group " + strconv.Quote(c.group)}
	}
	t.join(c.group, c.member)
	c.cached, c.fixed = t.member(c.group, c.member), true
	return c, nil
}
