package client

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Consumer makes the calls of one member. Any number of goroutines may use it.
type Consumer struct {
	Connection *Connection
	// With TellsQuarantine, Next tells once of each partition in quarantine: it carries out only its settlements, and
	// returns a [remote.Quarantine]. Set it before the first call.
	TellsQuarantine bool

	quarantined atomic.Uint64 // the partitions that any result has shown in quarantine
	told        atomic.Uint64 // the partitions that Next has reported

	rejected    atomic.Value // the []int64 of the last call of WatchDeliveries
	hasUnlogged atomic.Bool  // from the last call of JoinNew or WatchDeliveries

	member   base.Member
	hurried  context.Context    // ends with Hurry
	hurry    context.CancelFunc // nil if the consumer is only for one call
	watching chan struct{}      // full while a call of Next watches, so that a record wakes only one call

	mu    sync.Mutex     // guards known
	known base.Ownership // at the last call of NextRebalance
}

// Consumer returns a consumer that keeps these names.
func (n *Connection) Consumer(topic, group, member string) *Consumer {
	return n.newConsumer(base.Member{Topic: topic, Group: group, Name: member})
}

// ConsumerForCall returns a cheaper consumer for one call that does not wait.
func (n *Connection) ConsumerForCall(topic, group, member string) *Consumer {
	names := base.Member{Topic: topic, Group: group, Name: member}
	return &Consumer{Connection: n, member: names, hurried: context.Background()}
}

func (n *Connection) newConsumer(member base.Member) *Consumer {
	c := &Consumer{Connection: n, member: member, watching: make(chan struct{}, 1)}
	c.hurried, c.hurry = context.WithCancel(context.Background())
	return c
}

// JoinNew adds a member whose name is not in the group yet. From then on, the consumer stands only for this member.
// Call it before any other method.
func (c *Consumer) JoinNew(ctx context.Context, rules *base.Rules) (added base.AddedMember, err error) {
	if err := base.CheckOrder(rules.Order); err != nil { // keeps a long text out of the log
		return added, err
	}
	c.member.Rules = rules
	call := c.named(protocol.Call{Process: c.Connection.process})
	added, err = AskUntil[base.AddedMember](ctx, c.Connection, protocol.JoinWith, call)
	c.member.Joined = added.Joined
	c.hasUnlogged.Store(added.HasUnlogged)
	return added, err
}

// Hurry limits how long Leave and Next wait for an answer.
func (c *Consumer) Hurry() { c.hurry() }

// named adds the member to a call.
func (c *Consumer) named(call protocol.Call) protocol.Call {
	call.Topic = c.member.Topic
	call.Group = c.member.Group
	call.Member = c.member.Name
	call.Joined = c.member.Joined
	call.Rules = c.member.Rules
	return call
}

// Join adds the member, unless the topic has more partitions than room.
func (c *Consumer) Join(room int) (base.Assignment, error) {
	joined, err := Ask[base.Assignment](c.Connection, protocol.Join, c.named(protocol.Call{Room: room}))
	if err == nil && joined.Items == nil {
		joined.Items = []int{}
	}
	return joined, err
}

// Leave removes the member, and reports whether it existed.
func (c *Consumer) Leave() (bool, error) {
	return AskUntil[bool](c.hurried, c.Connection, protocol.Leave, c.named(protocol.Call{}))
}

// Poll appends the member's next records to dst, and returns the room that they need.
func (c *Consumer) Poll(dst []base.Record, maxRecords, room int) (records []base.Record, need int, err error) {
	call := c.named(protocol.Call{Count: maxRecords, Room: room})
	polled, err := Ask[protocol.Sized[base.Record]](c.Connection, protocol.Poll, call)
	return append(dst, polled.Items...), polled.Need, err
}

// Settle acknowledges a polled record, or retries it if commit is false. It reports whether the record was in flight.
func (c *Consumer) Settle(partition int, offset int64, commit bool) (bool, error) {
	op := protocol.Retry
	if commit {
		op = protocol.Ack
	}
	return Ask[bool](c.Connection, op, c.named(protocol.Call{Partition: partition, Offset: offset}))
}

// AckMany acknowledges polled records, and appends the results to dst.
func (c *Consumer) AckMany(dst []bool, positions []base.Position) ([]bool, error) {
	n := c.Connection
	if err := cmp.Or(n.CheckOpen(), broker.CheckCount("positions", len(positions), base.MaxBatch)); err != nil {
		return dst, err
	}
	acked, err := Ask[[]bool](n, protocol.AckMany, c.named(protocol.Call{Positions: onHeap(positions)}))
	return append(dst, acked...), err
}

// NextAlone is [Consumer.Next] outside a batch. If it has settled nothing, its error also matches the error of ctx.
func (c *Consumer) NextAlone(
	ctx context.Context, dst base.Taken, settlements []base.Settlement, maxRecords int, o *base.NextOptions,
) (base.Taken, error) {
	taken, err := c.Next(ctx, dst, settlements, maxRecords, o, &base.Batch{})
	if len(settlements) > 0 { // the error of ctx would promise that they are settled
		return taken, err
	}
	return taken, ctxerr.Add(ctx, err)
}

// Next settles deliveries, and takes records or waits for them. It appends the results to dst.
func (c *Consumer) Next(
	ctx context.Context, dst base.Taken, settlements []base.Settlement, maxRecords int,
	o *base.NextOptions, batch *base.Batch,
) (base.Taken, error) {
	if err := c.Connection.CheckOpen(); err != nil {
		return dst, err
	}
	if err := base.CheckNext(maxRecords, o); err != nil {
		return dst, err
	}
	if o.Timeout != 0 && !remote.MayWait(ctx) {
		return dst, broker.ErrWouldWait
	}
	if ctx.Err() != nil {
		maxRecords = 0
	}
	mayTell := maxRecords > 0 && batch.State != base.BegunBatch
	if mayTell && c.hasNewQuarantine() {
		maxRecords = 0
	}
	take := c.named(protocol.Call{Count: maxRecords, Room: o.Room, Batch: batch.State})
	r := newRequest(&take)
	defer r.free()
	r.settlements = append(r.settlements[:0], settlements...)
	r.Settlements = r.settlements
	r.Now = o.Now
	r.Reason = base.CutReason(o.Reason)
	r.Shared = batch.Failed
	result := &r.Next
	err := c.askNext(ctx, r, batch)
	dst.Settled = append(dst.Settled, result.Settled...)
	for result.Repeat && o.Now.IsZero() && ctx.Err() == nil {
		if !remote.MayWait(ctx) { // the repetitions can take long
			if len(settlements) == 0 {
				return dst, broker.ErrWouldWait
			}
			break
		}
		r.Call = take
		_ = c.askNext(ctx, r, batch) // the settlements have counted, so the following call reports an error
	}
	if err == nil && len(result.Records) == 0 && maxRecords > 0 && o.Timeout != 0 && !result.Return {
		r.Call = take
		c.waitAndTake(ctx, r, batch, o)
	}
	if batch.State == base.BegunBatch {
		batch.Closed = result.Return
	}
	dst.Records = append(dst.Records, result.Records...)
	batch.Losses = result.Losses
	isFreeToTell := mayTell && err == nil && len(result.Records) == 0
	if isFreeToTell && (maxRecords == 0 || c.hasNewQuarantine()) {
		all := c.quarantined.Load()
		err = remote.Quarantine(base.Partitions(all &^ c.told.Or(all)))
	}
	return dst, err
}

func (c *Consumer) hasNewQuarantine() bool {
	return c.TellsQuarantine && c.quarantined.Load()&^c.told.Load() != 0
}

// askNext makes one call of Next, and sets r.Next. It treats Hurry like the end of ctx.
func (c *Consumer) askNext(ctx context.Context, r *request, batch *base.Batch) error {
	if batch.IsTimed {
		batch.Asked = time.Now()
	}
	r.home.Hurried = c.hurried
	r.home.SyncsLater = batch.SyncsLater
	if c.Connection.file == nil {
		r.isBusy = len(c.watching) == 0
		var cancel context.CancelFunc
		ctx, cancel = context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(c.hurried, cancel)()
	}
	err := askDirectly(ctx, c.Connection, protocol.Next, r, &r.Next)
	batch.Unsynced = r.home.Unsynced
	if err == nil && r.Count > 0 {
		if r.Next.Quarantined != 0 {
			c.quarantined.Or(r.Next.Quarantined)
		}
		r.Next.Return = r.Next.Return || c.hasNewQuarantine()
	}
	return err
}

// waitAndTake makes the call whenever it is worth making, until it takes records or the time is over.
func (c *Consumer) waitAndTake(ctx context.Context, r *request, batch *base.Batch, o *base.NextOptions) {
	if o.Timeout != base.Forever {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, o.Timeout)
		defer cancel()
	}
	select {
	case c.watching <- struct{}{}:
		defer func() { <-c.watching }()
	case <-ctx.Done():
		return
	}
	watch := c.Connection.client.Watch
	if file := c.Connection.file; file != nil && o.BlockThread {
		watch = file.WatchOnThread
	}
	condition := encodeCondition(protocol.Next, r.Call)
	for watch(ctx, condition) == nil {
		if err := c.askNext(ctx, r, batch); len(r.Next.Records) > 0 || isFinal(err) || r.Next.Return {
			return
		}
	}
}

// isFinal reports whether an error ends a wait. An outage does not.
func isFinal(err error) bool { return err != nil && !remote.IsOutage(err) }

// Wait waits until the member may have a record, and takes nothing.
func (c *Consumer) Wait(ctx context.Context) error {
	call := c.named(protocol.Call{})
	if _, err := AskUntil[base.NextResult](ctx, c.Connection, protocol.Next, call); isFinal(err) {
		return err
	}
	if err := c.Connection.watch(ctx, protocol.Next, call); errors.Is(err, broker.ErrWouldWait) {
		return err
	}
	return ctx.Err()
}

// NextRebalance waits until the member's partitions change, and returns the changes since the last call.
func (c *Consumer) NextRebalance(ctx context.Context) (base.Rebalance, error) {
	if !remote.MayWait(ctx) {
		return base.Rebalance{}, broker.ErrWouldWait
	}
	for waited := false; ; waited = true {
		before, now, err := c.updateOwnership(ctx)
		kept := before.Owned & now.Owned &^ now.Moved
		revoked := before.Owned &^ kept
		assigned := now.Owned &^ kept
		if revoked|assigned != 0 || (waited && isFinal(err)) {
			return base.Rebalance{Revoked: base.Partitions(revoked), Assigned: base.Partitions(assigned)}, nil
		}
		if isFinal(err) {
			return base.Rebalance{}, err
		}
		if c.watchOwnership(ctx, now) != nil && ctx.Err() != nil {
			return base.Rebalance{}, ctx.Err()
		}
	}
}

// updateOwnership asks what the member owns. During an outage, it assumes that nothing has changed.
func (c *Consumer) updateOwnership(ctx context.Context) (before, now base.Ownership, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	before = c.known
	call := c.named(protocol.Call{Stamp: before.Stamp})
	now, err = AskUntil[base.Ownership](ctx, c.Connection, protocol.Ownership, call)
	if remote.IsOutage(err) {
		now = base.Ownership{Owned: before.Owned, Stamp: before.Stamp}
	}
	c.known = now
	return before, now, err
}

// watchOwnership waits until a later call has revoked deliveries or changed the members, or on a cluster has
// paused the group.
func (c *Consumer) watchOwnership(ctx context.Context, known base.Ownership) error {
	return c.Connection.watch(ctx, protocol.Ownership, c.named(protocol.Call{Stamp: known.Stamp}))
}

// WatchDeliveries returns a channel that is closed when another call may have ended deliveries of the member, or on a
// cluster has paused its group. It returns nil if the member has left. Its goroutine ends at the latest when ctx ends,
// the member leaves or the broker is closed.
func (c *Consumer) WatchDeliveries(ctx context.Context) <-chan struct{} {
	now, err := AskUntil[base.Ownership](c.hurried, c.Connection, protocol.Ownership, c.named(protocol.Call{}))
	if isFinal(err) {
		return nil
	}
	c.rejected.Store(now.Rejected)
	c.hasUnlogged.Store(now.HasUnlogged)
	changed := make(chan struct{})
	go func() {
		defer close(changed)
		_ = c.watchOwnership(ctx, now)
	}()
	return changed
}

// Rejected returns the member's last deliveries that an operator has rejected before the last call of WatchDeliveries.
func (c *Consumer) Rejected() []int64 {
	deliveries, _ := c.rejected.Load().([]int64)
	return deliveries
}

// SetOverdue tells the group which records have overdue handlers in the member's service.
func (c *Consumer) SetOverdue(ctx context.Context, records []base.Position) error {
	_, err := AskUntil[bool](ctx, c.Connection, protocol.SetOverdue, c.named(protocol.Call{Positions: records}))
	return err
}

// SetStopping tells the group that the member's service has been told to stop.
func (c *Consumer) SetStopping(ctx context.Context) error {
	_, err := AskUntil[bool](ctx, c.Connection, protocol.SetStopping, c.named(protocol.Call{}))
	return err
}

// HasUnlogged reports whether the group had dead letters to log at the last call of JoinNew or WatchDeliveries.
func (c *Consumer) HasUnlogged() bool { return c.hasUnlogged.Load() }

// TakeUnlogged confirms that this many dead letters of its last result are logged, and returns the next dead letters.
func (c *Consumer) TakeUnlogged(ctx context.Context, logged int) (base.Unlogged, error) {
	return AskUntil[base.Unlogged](ctx, c.Connection, protocol.TakeUnlogged, c.named(protocol.Call{Count: logged}))
}
