package event

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A connection makes the calls of a broker in a file or a cluster, where a [machine] carries them out. No
// call waits there. To wait, the connection watches until the call is worth making again.
type connection struct {
	client  remote.Client
	broker  *Broker
	senders sync.Map // set of *queuedRecord whose senders are not stopped yet
}

// A call is an operation with its arguments, on its way to the replicas.
type call struct {
	Op, Topic, Group, Member, Payload string

	Partition, Count, Room int
	Offset                 int64
	Joined                 int64 // stamp of the member, or 0 for any member with this name
	Stamp                  int64 // of the earlier call that this one refers to
	Now                    time.Time
	Send                   *SendOptions
	Messages               []Message
	Positions              []Position
	Settlements            []Settlement
	Deliveries             []int64

	Rules *Rules `level:"2"` // of the member that joins, or of the member with the stamp Joined

	Reason   string `level:"3"`
	Delivery int64  `level:"3"`

	Order        Order      `level:"4"`
	Batch        batchState `level:"4"`
	Shared       bool       `level:"4"` // see cause
	UntilDelayed bool       `level:"4"` // see Broker.waitIdle

	Records []ProducerRecord `level:"4"`
}

// nextResult is the result of the call next. Without records, it says what the client should do instead of waiting.
type nextResult struct {
	Settled []int
	Records []ConsumerRecord

	Repeat bool `level:"4"` // the call has moved records, and another one may take one (EX-23)
	Return bool `level:"4"` // a record is available, but not for this call, for example because it does not fit
}

// sized is the result of a call for a limited buffer.
type sized[T any] struct {
	Items []T
	Need  int
}

// added is the result of the call join_with.
type added struct {
	Joined int64  // stamp of the member
	Owned  uint64 // set of its partitions

	Partitions int `level:"3"` // of the topic
}

// sent is the result of the calls send, send_many, start_send and start_send_many.
type sent struct {
	Position Position
	Waiting  int64 // stamp of the sender if the record waits for room, otherwise 0

	Positions []Position `level:"4"` // of a batch
}

// ownership is the result of the call of that name.
type ownership struct {
	Owned uint64 // set of the member's partitions
	Moved uint64 // set of the partitions that changed their owner after the earlier call
	Stamp int64
}

// NewRemote is for packages cluster and file. It returns a broker that hands all calls to the client.
func NewRemote(client remote.Client, limits broker.Limits) *Broker {
	b := &Broker{limits: limits}
	b.remote = &connection{client: client, broker: b}
	b.topics.remote.Store(true)
	return b
}

// standIn returns a topic that has only a name.
func standIn(name string) *topicState {
	t := &topicState{name: name}
	t.mu = &t.ownLock
	t.stale.Store(true)
	return t
}

// onHeap copies a list for a call. Otherwise the compiler would move the caller's list to the
// heap, also for a broker in this process.
func onHeap[T any](list []T) []T { return append([]T(nil), list...) }

// ask makes a call that has no context.
func ask[Value any](n *connection, c call) (Value, error) {
	return askUntil[Value](context.Background(), n, c)
}

func askUntil[Value any](ctx context.Context, n *connection, c call) (none Value, err error) {
	if err := cmp.Or(n.broker.topics.checkOpen(), c.checkLengths(n.broker)); err != nil {
		return none, err
	}
	// If these calls were dropped, their partitions would be blocked as long as the client lives.
	keepTrying := c.Op == "leave" || slices.ContainsFunc(c.Settlements, func(s Settlement) bool { return s.Outcome != Keep })
	return remote.Call[Value](ctx, n.client, &c, keepTrying)
}

// checkLengths keeps huge arguments out of the log.
func (c *call) checkLengths(b *Broker) error {
	l := &b.limits
	err := cmp.Or(remote.CheckLength(l, "topic", c.Topic), remote.CheckLength(l, "group", c.Group), remote.CheckLength(l, "member", c.Member),
		l.CheckPayload(c.Payload), broker.CheckCount("settlements", len(c.Settlements), MaxBatch), broker.CheckCount("deliveries", len(c.Deliveries), MaxDeadLetters))
	if err == nil && c.Send != nil {
		return b.checkTexts(c.Payload, c.Send)
	}
	for i := 0; err == nil && i < len(c.Messages); i++ {
		if err := l.CheckPayload(c.Messages[i].Payload); err != nil {
			return batchError(err, "messages", "message", i)
		}
	}
	for i := 0; err == nil && i < len(c.Records); i++ {
		o := c.Records[i].options()
		if err := b.checkTexts(c.Records[i].Payload, &o); err != nil {
			return batchError(err, "records", "record", i)
		}
	}
	return err
}

// watch waits until the call is worth making.
func (n *connection) watch(ctx context.Context, c call) error {
	return n.client.Watch(ctx, codec.Latest.Append(nil, &c))
}

// close stops the senders first, because their results end with the session.
func (n *connection) close() {
	ctx, cancel := context.WithTimeout(context.Background(), remote.Grace)
	defer cancel()
	defer context.AfterFunc(ctx, func() { n.client.Close(ctx) })() // ends the calls of the senders
	var stops sync.WaitGroup
	for q := range n.senders.Range {
		stops.Go(func() { _, _ = q.(*queuedRecord).stop() })
	}
	stops.Wait()
	n.client.Close(ctx)
}

func (n *connection) publish(topic string, partition int, payload string) (int64, error) {
	return ask[int64](n, call{Op: "publish", Topic: topic, Partition: partition, Payload: payload})
}

func (n *connection) waitIdle(ctx context.Context, topic, group string, untilDelayed bool) error {
	for c := (call{Op: "backlog", Topic: topic, Group: group, UntilDelayed: untilDelayed}); ; _ = n.watch(ctx, c) {
		ended := ctx.Err()
		backlog, err := askUntil[string](ctx, n, c)
		switch {
		case remote.IsOutage(err):
			backlog, ended = "the "+n.broker.home()+" does not answer", ctx.Err()
		case backlog == "":
			return err
		case backlog == errDelayed.Error():
			return errDelayed
		}
		if ended != nil {
			return notIdleError(ended, backlog)
		}
	}
}

// A queuedRecord is the record or batch of a [Sender] that waits for room in the cluster.
type queuedRecord struct {
	stop func() (sent, error)
}

// startSend returns a sender. Without mayWait, it fails if the partition is full.
func (n *connection) startSend(ctx context.Context, topic, payload string, o SendOptions, mayWait bool) (*Sender, error) {
	c := call{Op: "send", Topic: topic, Payload: payload, Send: &o}
	if mayWait {
		c.Op = "start_send"
	}
	result, err := askUntil[sent](ctx, n, c)
	if err != nil {
		return nil, err
	}
	if result.Waiting == 0 {
		return &Sender{position: result.Position}, nil
	}
	return n.newSender(ctx, result.Waiting, nil), nil
}

// startSendMany is startSend for a batch.
func (n *connection) startSendMany(ctx context.Context, topic string, records []ProducerRecord, mayWait bool) (*Sender, error) {
	c := call{Op: "send_many", Topic: topic, Records: onHeap(records)}
	if mayWait {
		c.Op = "start_send_many"
	}
	result, err := askUntil[sent](ctx, n, c)
	if err != nil {
		return nil, err
	}
	if result.Waiting == 0 {
		return &Sender{batch: &sendBatch{positions: result.Positions}}, nil
	}
	return n.newSender(ctx, result.Waiting, &sendBatch{}), nil
}

// newSender returns the sender that waits in the machine with this stamp. batch is nil for a single record, and otherwise empty.
func (n *connection) newSender(ctx context.Context, stamp int64, batch *sendBatch) *Sender {
	s := &Sender{done: make(chan struct{}), remote: &queuedRecord{}, batch: batch}
	stop := call{Op: "stop_send", Stamp: stamp}
	watching, cancel := context.WithCancel(context.Background())
	s.remote.stop = sync.OnceValues(func() (result sent, err error) {
		defer n.senders.Delete(s.remote)
		cancel()
		<-s.done
		if batch == nil {
			result.Position, err = remote.Call[Position](ctx, n.client, &stop, true)
		} else {
			result.Positions, err = remote.Call[[]Position](ctx, n.client, &stop, true)
		}
		if errors.Is(err, broker.ErrClosed) {
			err = fmt.Errorf("%w: the broker was closed while the record waited for room", broker.ErrUnknownOutcome)
		} else if errors.Is(err, broker.ErrFull) {
			err = cmp.Or(n.broker.topics.checkOpen(), err)
		}
		return result, err
	})
	n.senders.Store(s.remote, nil)
	go func() {
		defer close(s.done)
		_ = n.watch(watching, stop)
	}()
	return s
}
