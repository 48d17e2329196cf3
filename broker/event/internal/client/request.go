package client

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A request is a call with memory for its arguments, its bytes and its result. It is reused, so the calls that every
// record needs allocate little.
type request struct {
	protocol.Direct
	home remote.Request // a cluster gets only a copy of its Call

	isBusy bool // the call is for a member that has no idle worker

	// Copies of the caller's arguments, which would otherwise move to the heap, also for a broker in memory.
	options     base.SendOptions
	settlements []base.Settlement
	records     []base.ProducerRecord
}

var requests = sync.Pool{New: func() any { return new(request) }}

// maxReused is the longest encoded call whose memory is reused.
const maxReused = 256 << 10

// newRequest returns a request for the call. The caller must free it.
func newRequest(c *protocol.Call) *request {
	r := requests.Get().(*request)
	r.Call = *c
	return r
}

// free keeps no text of the call or its result.
func (r *request) free() {
	if cap(r.home.Call) > maxReused {
		return
	}
	clear(r.records)
	clear(r.Next.Records[:cap(r.Next.Records)])
	r.records = r.records[:0]
	r.Next.Records = r.Next.Records[:0]
	r.Call = protocol.Call{}
	r.Sent = base.Sent{}
	r.ReadFailures = nil
	r.isBusy = false
	r.options = base.SendOptions{}
	r.home = remote.Request{Call: r.home.Call[:0]}
	requests.Put(r)
}

// Ask makes a call that has no context. Result must be the type that package machine returns for the operation.
func Ask[Result any](n *Connection, op *protocol.Operation, c protocol.Call) (Result, error) {
	return AskUntil[Result](context.Background(), n, op, c)
}

// AskUntil is [Ask] with a context.
func AskUntil[Result any](ctx context.Context, n *Connection, op *protocol.Operation, c protocol.Call) (Result, error) {
	r := newRequest(&c)
	defer r.free()
	return remote.Decode[Result](n.do(ctx, op, r))
}

// askDirectly makes a call for which [protocol.Direct] has a result, and sets that result.
func askDirectly[Result any](
	ctx context.Context, n *Connection, op *protocol.Operation, r *request, result *Result,
) error {
	r.home.Direct = &r.Direct
	encoded, err := n.do(ctx, op, r)
	if n.file == nil || err != nil {
		*result, err = remote.Decode[Result](encoded, err)
	}
	return err
}

// do validates and makes a call, and returns its encoded result.
func (n *Connection) do(ctx context.Context, op *protocol.Operation, r *request) ([]byte, error) {
	if err := n.prepare(op, &r.Call); err != nil {
		return nil, err
	}
	if n.file == nil && !remote.MayWait(ctx) {
		return nil, broker.ErrWouldWait
	}
	r.home.Call = codec.Latest.Append(r.home.Call[:0], &r.Call)
	// If these calls were dropped, their partitions would be blocked as long as the client lives.
	keepTrying := op.Kind == protocol.Releases || slices.ContainsFunc(r.Settlements, endsDelivery)
	if n.file != nil {
		r.home.KeepTrying = keepTrying
		r.home.IsWork = op.IsWork()
		r.home.Takes = (op == protocol.Next && r.Count > 0) || op == protocol.Poll
		return n.file.Do(ctx, &r.home)
	}
	encoded := slices.Clone(r.home.Call) // a cluster's client may keep it
	if querier, ok := n.client.(remote.Querier); ok && op.Kind == protocol.Queries {
		return querier.Query(ctx, encoded)
	}
	if op.MayInterrupt() {
		defer n.interruptions.Add(1)
	}
	if !r.isBusy { // busy workers set the rate, so they must not wait for a send
		ctx = remote.WithFlow(ctx, remote.Flow{Direction: op.Direction(), Topic: r.Topic})
	}
	return n.client.Call(ctx, encoded, keepTrying)
}

func endsDelivery(s base.Settlement) bool { return s.Outcome != base.Keep }

// prepare sets the operation of a call, and validates it.
func (n *Connection) prepare(op *protocol.Operation, c *protocol.Call) error {
	c.Op = op.Name
	return cmp.Or(n.CheckOpen(), n.checkLengths(c))
}

// checkLengths keeps huge arguments out of the log. The core validates the rest.
func (n *Connection) checkLengths(c *protocol.Call) error {
	l := &n.Limits
	err := cmp.Or(
		remote.CheckLength(l, "topic", c.Topic),
		remote.CheckLength(l, "group", c.Group),
		remote.CheckLength(l, "member", c.Member),
		l.CheckPayload(c.Payload),
		base.CheckID(c.ID),
		base.CheckGroups(l, c.Groups),
		broker.CheckCount("settlements", len(c.Settlements), base.MaxBatch),
		broker.CheckCount("deliveries", len(c.Deliveries), base.MaxDeadLetters),
		base.CheckRecordBytes(l, c.Records),
		base.CheckMessageBytes(l, len(c.Messages), func(i int) int { return len(c.Messages[i].Payload) }),
	)
	if err != nil {
		return err
	}
	if c.Send != nil {
		return base.CheckTexts(l, c.Payload, c.Send.Key, c.Send.Headers, c.Send.ID)
	}
	for i := range c.Messages {
		if err := l.CheckPayload(c.Messages[i].Payload); err != nil {
			return base.InvalidItem(err, "messages", "message", i)
		}
	}
	for i := range c.Records {
		r := &c.Records[i]
		if err := base.CheckTexts(l, r.Payload, r.Key, r.Headers, r.ID); err != nil {
			return base.InvalidItem(err, "records", "record", i)
		}
	}
	return nil
}
