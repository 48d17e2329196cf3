package service

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A settler ends deliveries at the broker, and asks whether they have ended. A worker, its time limit and a stop may
// all try to end the same delivery, and the first counts. Its methods call the broker, so the caller must not hold the
// state's lock.
type settler struct {
	state  *state
	member Member
}

// settle ends the deliveries as their worker wants. They belong to one handler. For its arguments and results, see end.
func (s *settler) settle(ctx context.Context, records []*Delivery, how Settlement) (*Delivery, Result) {
	if how.Outcome == Ack {
		return s.end(ctx, records, how, ackCounts)
	}
	return s.end(ctx, records, how, outcomeCounts)
}

// revoke is settle against the will of the worker. Only afterwards does it cancel the handler; otherwise a handler that
// returns because of that could acknowledge the records. So it cancels no handler with other records.
func (s *settler) revoke(records []*Delivery, how Settlement, cause error) (*Delivery, Result) {
	if head := records[0].head(); len(records) == head.count() {
		defer head.cancel(cause)
	}
	return s.end(s.state.taking, records, how, settlingLoses)
}

// giveBack revokes the records, which may belong to several handlers, so that a failure of these does not count.
// That is no return either (SV-39): the cause is a full topic, which may meet the same healthy record at each
// deployment. It cancels no handler. If its call fails, the leave releases the records.
func (s *settler) giveBack(records []*Delivery) {
	if len(records) > 0 {
		s.end(s.state.taking, records, Settlement{Outcome: Release}, settlingLoses)
	}
}

// end settles those records that are in flight, in one call. how has the outcome, the reason and, for a single record,
// the back-off. ifCounts is the event for a record whose settlement has counted.
//
// It returns the first such record, and its result. Without one, the result is late if any record was revoked, and
// otherwise settledBefore.
func (s *settler) end(
	ctx context.Context, records []*Delivery, how Settlement, ifCounts deliveryEvent,
) (*Delivery, Result) {
	st := s.state
	result := settledBefore
	open := make([]*Delivery, 0, 1) // so a single record needs no allocation
	st.mu.Lock()
	st.awaitSettling(records) // for all before it takes any, so two calls cannot wait for each other
	for _, d := range records {
		if d.recordState.step(settlingBegins) {
			open = append(open, d)
		} else if d.isRevoked() {
			result = late
		}
	}
	st.mu.Unlock()

	results := make([]Result, len(open))
	defer st.endSettling(open, results, ifCounts) // also after a panic, because other calls wait for it
	how.Shared = len(records) > 1
	s.sendEach(ctx, open, how, results)
	for i, d := range open {
		if results[i] != late {
			return d, results[i]
		}
		result = late
	}
	return records[0], result
}

// awaitSettling waits until no call is settling any of the records. The caller holds the lock, which is free meanwhile.
func (st *state) awaitSettling(records []*Delivery) {
	for slices.ContainsFunc(records, (*Delivery).isSettling) {
		st.settlingEnded.Wait()
	}
}

// endSettling takes the lock, and gives each record the state that follows from its result.
func (st *state) endSettling(records []*Delivery, results []Result, ifCounts deliveryEvent) {
	st.mu.Lock()
	for i, d := range records {
		if results[i] == late {
			d.recordState.step(settlingLoses)
		} else {
			d.recordState.step(ifCounts)
		}
	}
	st.mu.Unlock()
	st.settlingEnded.Broadcast()
}

// check returns the result that a settlement of the records would have, but never noRoom or deadLettered. So a batch is
// late if it has lost a record, and has none left in flight.
func (s *settler) check(ctx context.Context, records []*Delivery) Result {
	st := s.state
	open := make([]*Delivery, 0, 1) // as in end
	st.mu.Lock()
	for _, d := range records {
		if d.isInFlight() || d.isSettling() {
			open = append(open, d)
		}
	}
	st.mu.Unlock()

	results := make([]Result, len(open))
	s.sendEach(ctx, open, Settlement{Outcome: Keep}, results) // the records stay in flight, so no settlement waits
	if slices.Contains(results, settled) {
		return settled
	}

	// The broker also says late after the worker's own settlement, so only the delivery can tell a revocation.
	st.mu.Lock()
	defer st.mu.Unlock()
	st.awaitSettling(open)
	for i, d := range open {
		if results[i] == late {
			d.recordState.step(recordIsLost)
		}
	}
	switch {
	case slices.ContainsFunc(open, (*Delivery).isInFlight):
		return unanswered
	case slices.ContainsFunc(records, (*Delivery).isRevoked):
		return late
	}
	return settledBefore
}

// settlements returns a settlement like how for each record.
func settlements(records []*Delivery, how Settlement) []Settlement {
	list := make([]Settlement, len(records))
	for i, d := range records {
		how.Partition, how.Delivery = d.Partition, d.Delivery
		list[i] = how
	}
	return list
}

// sendEach sends a settlement like how for each record, in one call, and sets their results.
func (s *settler) sendEach(ctx context.Context, records []*Delivery, how Settlement, results []Result) {
	if len(records) == 1 { // only this call takes a back-off, and it allocates nothing
		how.Partition, how.Delivery = records[0].Partition, records[0].Delivery
		results[0] = s.send(ctx, how)
		return
	}
	answers, err := s.sendAll(ctx, settlements(records, how))
	for i := range results {
		if err == nil {
			results[i] = answers[i]
		} else {
			results[i] = resultAfter(err)
		}
	}
}

// resultAfter returns the result of a settlement whose call has failed.
func resultAfter(err error) Result {
	// While a file has no room for a settlement, it keeps that for later, and refuses all questions. Their records are
	// still in flight, so their workers must settle them.
	if remote.IsOutage(err) || errors.Is(err, broker.ErrDiskFull) {
		return unanswered
	}
	return late // the member has left or is about to, or the broker is closed
}

// send sends one settlement to the broker, and returns its result.
func (s *settler) send(ctx context.Context, settlement Settlement) Result {
	result, err := s.member.Settle(ctx, settlement)
	if err == nil {
		return result
	}
	if errors.Is(err, broker.ErrDamaged) { // the member may remain, and then its record would stay in flight
		s.state.stopAsGone(err)
	}
	return resultAfter(err)
}

// sendAll sends any number of settlements to the broker, and returns their results.
func (s *settler) sendAll(ctx context.Context, list []Settlement) ([]Result, error) {
	if len(list) == 0 {
		return nil, nil
	}
	results, _, err := s.member.NextBatch(ctx, list, 0, false, 0)
	if errors.Is(err, broker.ErrDamaged) { // as in send
		s.state.stopAsGone(err)
	}
	return results, err
}

// checkMember stops the service if its member is gone.
func (s *settler) checkMember(ctx context.Context) {
	if s.state.isStopping() {
		return
	}
	if _, err := s.member.Settle(ctx, Settlement{}); err != nil && !remote.IsOutage(err) {
		s.state.stopAsGone(err)
	}
}

// dropRevoked removes the records that were revoked while their batch waited.
func (s *settler) dropRevoked(batch []*Delivery) []*Delivery {
	results, err := s.sendAll(s.state.taking, settlements(batch, Settlement{Outcome: Keep}))
	if err != nil && resultAfter(err) == late { // the next call reports it
		return nil
	}
	for i, result := range results {
		if result == late {
			batch[i] = nil
		}
	}
	return slices.DeleteFunc(batch, func(d *Delivery) bool { return d == nil })
}

// rescanPause keeps cancelRevoked from spinning, because a full disk refuses a question at once.
const rescanPause = 10 * time.Millisecond

// cancelRevoked cancels the handlers whose records are revoked. If the broker does not answer, it begins again, until
// the member has left.
func (s *settler) cancelRevoked() {
scan:
	for !s.state.hasLeft() {
		s.state.mu.Lock()
		handling := s.state.holdings.beginScan()
		s.state.mu.Unlock()
		for _, d := range handling {
			switch s.check(context.Background(), d.records()) {
			case unanswered:
				time.Sleep(rescanPause)
				continue scan
			case late:
				d.cancel(nil)
			}
		}
		return
	}
}
