package service

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Closing ends services without dropping their work (SV-41). In memory, their records would be lost, so it first lets
// them handle what can run now. Then it stops them together, and waits for their handlers.
type Closing struct {
	services []*Service
	caller   Caller
}

// NewClosing returns the closing of one service. [Service.CheckWait] must have succeeded.
func NewClosing(s *Service, caller Caller) Closing { return Closing{[]*Service{s}, caller} }

// NewBrokerClosing returns the closing of the services with this Group.Broker. It leaves out the loops, whose threads
// may never come back, and the services on whose handlers a stop has given up.
func NewBrokerClosing(b any, caller Caller) Closing {
	services := live.list(func(s *Service) bool { return s.group.Broker == b && !s.options.Loop })
	return Closing{slices.DeleteFunc(services, func(s *Service) bool {
		life := s.state.readLife()
		return life.abandonsHandlers()
	}), caller}
}

// IsEmpty reports whether the closing has no service.
func (c Closing) IsEmpty() bool { return len(c.services) == 0 }

// Wait does the closing. If the caller would wait for itself, it only stops the services. ctx ends the wait as in
// [Service.StopAndWait], and the services then stop. closer is the thread of the system that has begun the closing.
func (c Closing) Wait(ctx context.Context, limited bool, closer Thread) {
	ctx = remote.WithWaiting(ctx)
	for _, s := range c.services {
		s.state.signalClose()
	}
	c.finishWork(ctx, closer)
	for _, s := range c.services {
		s.StopBy(c.caller, limited)
	}
	for _, s := range c.services {
		c.awaitStop(ctx, s, limited)
	}
}

// awaitStop also returns if [Service.Close] comes meanwhile, because the workers can then finish no record.
func (c Closing) awaitStop(ctx context.Context, s *Service, limited bool) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		s.state.await(ctx, func() bool { return s.state.life.closed })
		cancel(ErrAbandoned)
	}()
	s.StopAndWait(ctx, limited, c.caller)
}

// finishWork returns when the services have handled what can run now.
func (c Closing) finishWork(ctx context.Context, closer Thread) {
	if c.IsEmpty() || c.services[0].group.Home != "" {
		return
	}
	for _, s := range c.services {
		w := s.newStop(c.caller)
		w.skipsCallback = false
		if !waits.begin(w) {
			return
		}
		defer waits.end(w)
	}
	for _, s := range c.services {
		s.batches.hurry()
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		awaitStall(ctx, c.services, c.caller.Thread, false)
		cancel()
	}()
	work := &lastWork{services: c.services, closer: closer, ends: map[string][]int64{}, seen: map[groupOffset]int64{}}
	work.all = append(live.list(func(s *Service) bool {
		isOther := !slices.Contains(c.services, s) && s != c.caller.Service
		return isOther && s.group.Broker == c.services[0].group.Broker && !s.options.Loop
	}), c.services...)
	defer closings.add(work)()
	work.await(ctx)
}

// A FinishingMember is a [Member] of a broker in memory.
type FinishingMember interface {
	Member
	// Runnable returns the member's records in flight and, for each partition, those that it could take next, which
	// have no delivery. All lack their payloads. At the same instant, ends had the next offset of each partition.
	Runnable() (records []Record, ends []int64)
}

// lastWork is the work of a closing. Some of it is *owed*: the first attempts of the records that were sent before the
// closing, or by the handlers of such records. The rest, such as retries and the records of a thread that goes on
// sending, may never end. So it gets only as much time as the owed work has taken, but at least leastGrace.
type lastWork struct {
	services []*Service
	closer   Thread

	// all also has the broker's other services, which may be earlier stages of a pipeline. Their work is not owed,
	// because it may wait for the closer. But what their handlers send to the services is owed.
	all []*Service
	fed atomic.Bool // an owed handler has sent to the services since the last look

	seen map[groupOffset]int64 // the first delivery that await has seen of each record

	mu   sync.Mutex
	ends map[string][]int64 // topic => the ends of its partitions before the first send that is not owed
}

type groupOffset struct {
	topic, group string
	partition    int
	offset       int64
}

const (
	leastGrace = time.Second

	// A closing polls, so that handling a record pays nothing for it.
	shortestPoll = 100 * time.Microsecond
	longestPoll  = 20 * time.Millisecond
)

func (w *lastWork) await(ctx context.Context) {
	began := time.Now()
	var owedFor time.Duration
	var lastEnds []int64
	for {
		hasWork, isOwed, ends := w.look()
		// A handler may have sent to a topic and finished, both after the look at that topic.
		if !hasWork && slices.Equal(ends, lastEnds) {
			return
		}
		lastEnds = ends
		elapsed := time.Since(began)
		if isOwed {
			owedFor = elapsed
		}
		pause := min(max(elapsed/8, shortestPoll), longestPoll)
		if elapsed > owedFor+max(owedFor, leastGrace) || ctx.Err() != nil || (hasWork && !sleep(ctx, pause)) {
			return
		}
	}
}

// look reports whether a service has work, and whether any of that is owed. It also returns the ends of all partitions.
func (w *lastWork) look() (hasWork, isOwed bool, ends []int64) {
	isOwed = w.fed.Swap(false)
	for _, s := range w.all {
		m, isInMemory := s.member.(FinishingMember)
		if !isInMemory || s.state.isStopping() {
			continue
		}
		var held []Record // a handler may have settled its record, and still send
		s.state.mu.Lock()
		for _, d := range s.state.holdings.held {
			held = append(held, d.Record)
		}
		s.state.mu.Unlock()
		records, own := m.Runnable()
		ends = append(ends, own...)
		for _, r := range append(records, held...) {
			hasWork = true
			isOwed = (slices.Contains(w.services, s) && !w.isRepeated(s, &r) && w.owes(s, &r)) || isOwed
		}
	}
	return hasWork, isOwed, ends
}

// isRepeated reports whether the record has come back. A release counts no attempt, so only this finds a handler that
// releases its record for ever.
func (w *lastWork) isRepeated(s *Service, r *Record) bool {
	at := groupOffset{s.group.Topic, s.group.Name, r.Partition, r.Offset}
	first, wasSeen := w.seen[at]
	if !wasSeen && r.Delivery != 0 {
		w.seen[at] = r.Delivery
	}
	return wasSeen && first != r.Delivery
}

func (w *lastWork) owes(s *Service, r *Record) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	ends := w.ends[s.group.Topic]
	return r.Attempt == 1 && (r.Partition >= len(ends) || r.Offset < ends[r.Partition])
}

// noteSend precedes a send to the topic. Unless an owed handler makes it, the topic's later records are not owed.
func (w *lastWork) noteSend(ctx context.Context, b any, topic string) {
	i := slices.IndexFunc(w.all, func(s *Service) bool { return s.group.Broker == b && s.group.Topic == topic })
	if i < 0 {
		return
	}
	s := w.all[i]
	w.mu.Lock()
	_, hasEnds := w.ends[s.group.Topic]
	w.mu.Unlock()
	m, isInMemory := s.member.(FinishingMember)
	if !isInMemory || hasEnds {
		return
	}
	if w.isOwedHandler(Thread(holder.Of(ctx))) {
		if slices.Contains(w.services, s) {
			w.fed.Store(true)
		}
	} else {
		_, ends := m.Runnable()
		w.mu.Lock()
		defer w.mu.Unlock()
		w.ends[s.group.Topic] = ends
	}
}

// isOwedHandler reports whether the thread runs a handler whose record was sent in time. The closer's thread can only
// send if it runs an event loop. Its tasks cannot be told apart here, and some of them are handlers.
func (w *lastWork) isOwedHandler(thread Thread) bool {
	return thread == w.closer || slices.ContainsFunc(w.all, func(s *Service) bool {
		s.state.mu.Lock()
		held := s.state.holdings.held.of(thread)
		s.state.mu.Unlock()
		return slices.ContainsFunc(held, func(d *Delivery) bool {
			return w.owes(s, &Record{Partition: d.Partition, Offset: d.Offset, Attempt: 1})
		})
	})
}
