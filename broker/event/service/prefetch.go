package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

const (
	maxSettlements = 1024    // in one call
	maxAheadBytes  = 1 << 20 // of the payloads that are taken ahead, estimated from the last record

	// A record or an acknowledgement waits for four round trips, within these limits. The timer may double that.
	minFlushTimeout = 20 * time.Millisecond
	maxFlushTimeout = 500 * time.Millisecond
)

// A prefetcher takes records ahead, and gathers acknowledgements (SV-23, SV-24). It has no thread. A worker that finds
// no record makes a call, which carries all settlements. A timer sends the settlements that wait too long.
//
// It takes records like a loop over batches, so a record that has failed comes alone (SV-21) and never waits here. A
// lost process makes dead letters only of records that have failed before (CL-05).
type prefetcher struct {
	state   *state
	member  Member
	options *Options
	settler *settler
	moves   atomic.Uint64 // counts the interruptions of which the service's watch has learned

	flushing chan struct{} // full during flush, so that no settlement comes after the leave

	mu      sync.Mutex // guards everything below; never held during a call
	ahead   []aheadRecord
	unsent  []Settlement
	amount  int // how many records may be ahead
	asked   int // how many of them the calls in progress may bring
	waiters int // calls that use arrival

	roundTrip time.Duration // of the last call that took records

	arrival       context.Context // ends with wakeWaiters, or when the service stops; may be nil
	signalArrival context.CancelFunc
	timer         *time.Timer // runs flush
	isTimerSet    bool
}

// An aheadRecord is a record in flight whose handler has not begun.
type aheadRecord struct {
	Record
	interruptions uint64        // before the call that took it
	until         time.Duration // when it must be released; see [state.now]
	disk          *Unsynced     // of that call, or nil
}

// newPrefetcher returns nil if the service takes no records ahead.
func newPrefetcher(st *state, m Member, o *Options, settler *settler, home string) *prefetcher {
	if o.Prefetch == 0 || home == "" {
		return nil
	}
	p := &prefetcher{state: st, member: m, options: o, settler: settler, flushing: make(chan struct{}, 1)}
	context.AfterFunc(st.taking, p.flush)
	return p
}

func (p *prefetcher) interruptions() uint64 { return p.member.Interruptions() + p.moves.Load() }

// interrupt keeps the handlers from beginning the records that are ahead, or on their way. p may be nil.
func (p *prefetcher) interrupt() {
	if p != nil {
		p.moves.Add(1)
	}
}

// flushTimeout needs mu.
func (p *prefetcher) flushTimeout() time.Duration {
	return min(max(4*p.roundTrip, minFlushTimeout), maxFlushTimeout)
}

// errAgain says that a call has ended early, because a record or a settlement waits.
var errAgain = errors.New("repeat the call")

// next is [Member.Next], but may return [errAgain]. After [broker.ErrWouldWait], it has not acknowledged done.
func (p *prefetcher) next(
	ctx context.Context, done *Delivery, isRepeated bool, taken *Record, timeout time.Duration,
) error {
	now := p.state.now()
	p.mu.Lock()
	if done != nil && !isRepeated { // otherwise the refused call has measured its handler
		p.measure(done, now)
	}
	p.releaseStale(now)
	if done != nil && done.Attempt > 1 && len(p.ahead) > 0 {
		p.mu.Unlock()
		_, _, err := p.member.NextBatch(ctx, []Settlement{done.settlement(Ack)}, 0, false, 0)
		return cmp.Or(err, errAgain)
	}
	if len(p.ahead) == 0 {
		return p.fetch(ctx, done, taken, timeout)
	}
	defer p.mu.Unlock()
	if done != nil {
		p.addAck(done)
	}
	*taken = p.ahead[0].Record
	err := p.ahead[0].disk.pending()
	p.ahead[0] = aheadRecord{}
	p.ahead = p.ahead[1:]
	return err
}

// mayGather reports whether the acknowledgement of the delivery may wait for the next call. p and done may be nil.
func (p *prefetcher) mayGather(done *Delivery) bool {
	return p != nil && done != nil && done.Attempt <= 1
}

// gather keeps the acknowledgement of a delivery for the next call.
func (p *prefetcher) gather(done *Delivery) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.measure(done, p.state.now())
	p.addAck(done)
	p.wakeWaiters() // the next record may wait for the acknowledgement
}

// addAck keeps an acknowledgement for the next call or the timer. The caller holds mu.
func (p *prefetcher) addAck(done *Delivery) {
	p.unsent = append(p.unsent, done.settlement(Ack))
	p.setTimer()
}

// measure moves the amount towards the number of such handlers that the workers finish in a round trip. It rises by one
// for each handler, and falls by about an eighth. Otherwise it could not grow in Python, where the first record of each
// call looks slow, because it must reach another thread. The caller holds mu.
func (p *prefetcher) measure(done *Delivery, now time.Duration) {
	o := p.options
	finished := int(time.Duration(o.Workers) * p.roundTrip / max(now-done.began, 1))
	fitting := min(finished, maxAheadBytes/max(len(done.Payload), 1))
	p.amount = min(max(fitting, p.amount*7/8), p.amount+1, o.Prefetch, o.Workers*(maxTaken-1))
}

// releaseStale turns the records that no handler may begin into settlements. The caller holds mu.
func (p *prefetcher) releaseStale(now time.Duration) {
	if len(p.ahead) == 0 {
		return
	}
	first := &p.ahead[0]
	if now > first.until {
		p.amount = 0
	} else if first.interruptions == p.interruptions() && !p.state.isStopping() {
		return
	}
	for i := range p.ahead {
		p.unsent = append(p.unsent, p.ahead[i].settlement(Release))
	}
	p.ahead = nil
	p.setTimer()
}

// fetch makes a call that carries the settlements, and takes a record for the caller and more records ahead. The caller
// holds mu, which fetch releases.
func (p *prefetcher) fetch(ctx context.Context, done *Delivery, taken *Record, timeout time.Duration) error {
	gathered := p.takeUnsent()
	settlements := gathered
	if done != nil {
		settlements = append(settlements, done.settlement(Ack))
	}
	more := min(max(p.amount-p.asked, 0), maxTaken-1)
	p.asked += more
	if timeout != 0 {
		ctx = p.beginWait()
	}
	p.mu.Unlock()

	interruptions := p.interruptions()
	records, began, err := p.member.Fetch(ctx, settlements, 1+more, timeout)

	p.mu.Lock()
	defer p.mu.Unlock()
	p.asked -= more
	if timeout != 0 {
		p.waiters--
	}
	if errors.Is(err, broker.ErrWouldWait) || errors.Is(err, broker.ErrDamaged) { // the call has settled nothing
		p.unsent = append(p.unsent, gathered...)
	}
	if len(records) > 0 {
		*taken = records[0]
		p.roundTrip = time.Since(began)
		// The wait counts from the call, because the answer may have lain in a socket while the process was stopped.
		p.addAhead(records[1:], interruptions, began.Sub(p.state.began)+p.flushTimeout(), unsyncedOf(err))
	} else if err == nil && ctx.Err() != nil {
		err = errAgain
	}
	p.setTimer()
	return err
}

// addAhead adds records, and wakes the workers that wait. The caller holds mu.
func (p *prefetcher) addAhead(records []Record, interruptions uint64, until time.Duration, disk *Unsynced) {
	p.ahead = slices.Grow(p.ahead, len(records))
	for _, r := range records {
		p.ahead = append(p.ahead, aheadRecord{r, interruptions, until, disk})
	}
	if len(records) > 0 {
		p.wakeWaiters()
	}
}

// wakeWaiters makes the free workers call next again. The caller holds mu.
func (p *prefetcher) wakeWaiters() {
	if p.waiters > 0 && p.arrival != nil {
		p.signalArrival()
		p.arrival = nil
	}
}

// beginWait returns the context arrival. The caller holds mu, and decrements waiters later.
func (p *prefetcher) beginWait() context.Context {
	p.waiters++
	if p.arrival == nil {
		p.arrival, p.signalArrival = context.WithCancel(p.state.taking)
	}
	return p.arrival
}

// whenNeeded calls wake as soon as a record or a settlement waits for a free worker, until the caller calls stop.
func (p *prefetcher) whenNeeded(wake func()) (stop func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.ahead)+len(p.unsent) > 0 {
		wake()
	}
	forget := context.AfterFunc(p.beginWait(), wake)
	return func() {
		forget()
		p.mu.Lock()
		defer p.mu.Unlock()
		p.waiters--
	}
}

// takeUnsent removes the settlements that fit into a call beside one more. The caller holds mu.
func (p *prefetcher) takeUnsent() (list []Settlement) {
	if len(p.unsent) < maxSettlements {
		list = p.unsent
		p.unsent = make([]Settlement, 0, len(list))
		return list
	}
	list = slices.Clone(p.unsent[:maxSettlements-1])
	p.unsent = p.unsent[len(list):]
	return list
}

// setTimer makes sure that flush runs if anything waits. The caller holds mu.
func (p *prefetcher) setTimer() {
	if p.isTimerSet || len(p.unsent)+len(p.ahead) == 0 {
		return
	}
	p.isTimerSet = true
	if p.timer == nil {
		p.timer = time.AfterFunc(p.flushTimeout(), p.flush)
	} else {
		p.timer.Reset(p.flushTimeout())
	}
}

// flush sends the settlements, and releases the records that no handler may begin. p may be nil.
func (p *prefetcher) flush() {
	if p == nil {
		return
	}
	p.flushing <- struct{}{}
	defer func() { <-p.flushing }()
	p.mu.Lock()
	p.releaseStale(p.state.now())
	unsent := p.unsent
	p.unsent = nil
	p.isTimerSet = false
	p.setTimer()
	p.mu.Unlock()
	for list := range slices.Chunk(unsent, maxSettlements) {
		_, _ = p.settler.sendAll(p.state.taking, list) // after an outage, the connection sends them
	}
}
