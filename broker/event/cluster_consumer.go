package event

import (
	"context"
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A remoteConsumer makes the calls of a [Consumer] in a cluster.
type remoteConsumer struct {
	*connection
	names   memberNames
	hurried context.Context // ends with [Consumer.Hurry]
	hurry   context.CancelFunc
	leader  chan struct{} // full while a call of Next watches; see [waiter]

	mu    sync.Mutex // guards known
	known ownership  // at the last call of nextRebalance
}

// memberNames are the fields of a [call] that name a member.
type memberNames struct {
	Topic, Group, Member string
	Joined               int64
	Rules                *Rules
}

// connect gives a new consumer of a file or a cluster its link.
func (c *Consumer) connect() {
	c.link = c.remote()
	c.link.hurried, c.link.hurry = context.WithCancel(context.Background())
	c.link.leader = make(chan struct{}, 1)
}

// Hurry keeps an outage of a cluster from holding up a worker that stops. From now on,
// [Consumer.Leave] and [Consumer.Next] wait at most two seconds for an answer, also if they are in
// progress. Leaving and settling are still carried out if the cluster comes back before the broker
// is closed. Without a cluster, Hurry does nothing.
func (c *Consumer) Hurry() {
	if c.link != nil {
		c.link.hurry()
	}
}

// remote returns nil if the broker is in this process.
func (c *Consumer) remote() *remoteConsumer {
	if b := c.topic.broker; c.link == nil && b != nil && b.remote != nil { // a consumer for one call, which does not wait
		return &remoteConsumer{connection: b.remote, names: memberNames{Topic: c.topic.state.name, Group: c.group, Member: c.member}, hurried: context.Background()}
	}
	return c.link
}

// named adds the names of the member to a call.
func (r *remoteConsumer) named(c call) call {
	c.Topic, c.Group, c.Member, c.Joined = r.names.Topic, r.names.Group, r.names.Member, r.names.Joined
	c.Rules = r.names.Rules
	return c
}

func (r *remoteConsumer) join(room int) ([]int, int, error) {
	joined, err := ask[sized[int]](r.connection, r.named(call{Op: "join", Room: room}))
	if err == nil && joined.Items == nil {
		joined.Items = []int{}
	}
	return joined.Items, joined.Need, err
}

func (r *remoteConsumer) addMember(ctx context.Context, rules *Rules) (joined added, err error) {
	if rules == nil {
		r.names.Joined, err = askUntil[int64](ctx, r.connection, r.named(call{Op: "join_new"}))
		return joined, err
	}
	r.names.Rules = rules
	joined, err = askUntil[added](ctx, r.connection, r.named(call{Op: "join_with"}))
	r.names.Joined = joined.Joined
	return joined, err
}

func (r *remoteConsumer) leave() (bool, error) {
	return askUntil[bool](r.hurried, r.connection, r.named(call{Op: "leave"}))
}

func (r *remoteConsumer) poll(dst []Record, maxRecords, room int) ([]Record, int, error) {
	polled, err := ask[sized[Record]](r.connection, r.named(call{Op: "poll", Count: maxRecords, Room: room}))
	return append(dst, polled.Items...), polled.Need, err
}

func (r *remoteConsumer) settle(partition int, offset int64, commit bool) (bool, error) {
	c := r.named(call{Op: "retry", Partition: partition, Offset: offset})
	if commit {
		c.Op = "ack"
	}
	return ask[bool](r.connection, c)
}

func (r *remoteConsumer) next(ctx context.Context, dst Taken, settlements []Settlement, maxRecords int, o *NextOptions) (Taken, error) {
	c := r.named(call{Op: "next", Settlements: onHeap(settlements), Count: maxRecords, Room: o.Room, Now: o.Now, Reason: cutReason(o.Reason),
		Batch: o.batch, Shared: o.shared})
	taken, err := r.askNext(ctx, c)
	c = r.named(call{Op: "next", Count: maxRecords, Room: o.Room, Batch: o.batch})
	for taken.Repeat && o.Now.IsZero() && ctx.Err() == nil {
		more, _ := r.askNext(ctx, c) // the settlements have counted, so the following call reports an error
		taken.Records, taken.Repeat, taken.Return = more.Records, more.Repeat, more.Return
	}
	if err == nil && len(taken.Records) == 0 && maxRecords > 0 && o.Timeout != 0 && !taken.Return {
		if o.Timeout != Forever {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, o.Timeout)
			defer cancel()
		}
		more := r.take(ctx, c)
		taken.Records, taken.Return = more.Records, more.Return
	}
	if o.batch == begunBatch {
		o.refused = taken.Return
	}
	return Taken{append(dst.Settled, taken.Settled...), append(dst.Records, taken.Records...)}, err
}

// askNext treats Hurry like the end of ctx.
func (r *remoteConsumer) askNext(ctx context.Context, next call) (nextResult, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(r.hurried, cancel)()
	return askUntil[nextResult](ctx, r.connection, next)
}

// take waits for records, like [waiter.take].
func (r *remoteConsumer) take(ctx context.Context, next call) nextResult {
	select {
	case r.leader <- struct{}{}:
		defer func() { <-r.leader }()
	case <-ctx.Done():
		return nextResult{}
	}
	for r.watch(ctx, next) == nil {
		if taken, err := r.askNext(ctx, next); len(taken.Records) > 0 || isFinal(err) || taken.Return {
			return taken
		}
	}
	return nextResult{}
}

// isFinal reports whether an error ends a wait. An outage does not.
func isFinal(err error) bool { return err != nil && !remote.IsOutage(err) }

func (r *remoteConsumer) wait(ctx context.Context) error {
	c := r.named(call{Op: "next"})
	if _, err := askUntil[nextResult](ctx, r.connection, c); isFinal(err) {
		return err
	}
	_ = r.watch(ctx, c)
	return ctx.Err()
}

func (r *remoteConsumer) nextRebalance(ctx context.Context) (Rebalance, error) {
	for waited := false; ; waited = true {
		r.mu.Lock()
		before := r.known
		now, err := askUntil[ownership](ctx, r.connection, r.named(call{Op: "ownership", Stamp: before.Stamp}))
		if remote.IsOutage(err) {
			now = ownership{Owned: before.Owned, Stamp: before.Stamp}
		}
		r.known = now
		r.mu.Unlock()
		kept := before.Owned & now.Owned &^ now.Moved
		if revoked, assigned := before.Owned&^kept, now.Owned&^kept; revoked|assigned != 0 || waited && isFinal(err) {
			return Rebalance{indices(revoked), indices(assigned)}, nil
		}
		if isFinal(err) {
			return Rebalance{}, err
		}
		if r.watch(ctx, r.named(call{Op: "ownership", Stamp: now.Stamp})) != nil && ctx.Err() != nil {
			return Rebalance{}, ctx.Err()
		}
	}
}

// watchDeliveries is [Consumer.watchDeliveries]. Its goroutine ends at the latest when ctx ends, the
// member leaves or the broker is closed.
func (r *remoteConsumer) watchDeliveries(ctx context.Context) <-chan struct{} {
	now, err := askUntil[ownership](r.hurried, r.connection, r.named(call{Op: "ownership"}))
	if isFinal(err) {
		return nil
	}
	changed := make(chan struct{})
	go func() {
		defer close(changed)
		_ = r.watch(ctx, r.named(call{Op: "ownership", Stamp: now.Stamp}))
	}()
	return changed
}
