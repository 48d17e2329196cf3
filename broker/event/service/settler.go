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

// settle ends the delivery as its worker wants. It holds the delivery's lock during the call, so that a second
// settlement learns the result of the first.
func (s *settler) settle(
	ctx context.Context, d *Delivery, outcome Outcome, backoff time.Duration, reason string,
) Result {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.settled {
		return settledBefore
	}
	if d.late.Load() || d.revoked {
		return late
	}
	result := s.send(ctx, Settlement{d.Partition, d.Delivery, outcome, backoff, reason, false})
	d.settled = result != late
	d.isAcked = d.settled && outcome == Ack
	return result
}

// settleAll is settle for all records of a handler, in one call. It returns the first record for which the settlement
// has counted, and its result. Without such a record, the result is late if any record was revoked. With revokes, the
// settlement is against the will of the worker.
func (s *settler) settleAll(
	ctx context.Context, head *Delivery, outcome Outcome, reason string, revokes bool,
) (first *Delivery, result Result) {
	first, result = head, settledBefore
	var open []*Delivery
	var list []Settlement
	for _, d := range head.records() { // always in this order, so two calls cannot wait for each other
		d.mu.Lock()
		defer d.mu.Unlock()
		switch {
		case d.settled:
		case d.revoked || d.late.Load():
			result = late
		default:
			open = append(open, d)
			list = append(list, Settlement{d.Partition, d.Delivery, outcome, 0, reason, d.isShared()})
		}
	}
	results, err := s.sendAll(ctx, list)
	for i, d := range slices.Backward(open) {
		own := late // the member has left, or the broker is closed
		if remote.IsOutage(err) {
			own = unanswered
		} else if err == nil {
			own = results[i]
		}
		d.revoked = revokes || own == late
		d.settled = !d.revoked
		d.isAcked = d.settled && outcome == Ack
		if own != late || result == settledBefore {
			first, result = d, own
		}
	}
	return first, result
}

// revokeAll is revoke for all records of a handler. Its results are those of settleAll.
func (s *settler) revokeAll(head *Delivery, outcome Outcome, reason string, cause error) (*Delivery, Result) {
	if !head.isShared() {
		return head, s.revoke(head, outcome, reason, cause)
	}
	defer head.cancel(cause)
	return s.settleAll(s.state.taking, head, outcome, reason, true)
}

// fail settles the records of a handler that has failed. Its results are those of settleAll.
func (s *settler) fail(head *Delivery, reason string) (*Delivery, Result) {
	if !head.isShared() {
		return head, s.settle(s.state.taking, head, Fail, 0, reason)
	}
	return s.settleAll(s.state.taking, head, Fail, reason, false)
}

// revoke ends the delivery against the will of its worker. Only then does it cancel the handler; otherwise
// a handler that returns because of that could acknowledge the record. So it cancels no handler with other records.
func (s *settler) revoke(d *Delivery, outcome Outcome, reason string, cause error) Result {
	if !d.isShared() {
		defer d.cancel(cause)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.settled {
		return settledBefore
	}
	d.revoked = true
	if d.late.Load() {
		return late
	}
	return s.send(s.state.taking, Settlement{d.Partition, d.Delivery, outcome, 0, reason, d.isShared()})
}

// check returns the result that a settlement would have, but never noRoom or deadLettered.
func (s *settler) check(ctx context.Context, d *Delivery) Result {
	result := late
	if !d.late.Load() {
		result = s.send(ctx, d.settlement(Keep))
	}
	if result != late && result != unanswered {
		return result
	}
	// The broker also says late after the worker's own settlement, so only the delivery can tell a revocation.
	d.mu.Lock() // only now, so that a question does not delay a settlement
	defer d.mu.Unlock()
	if d.settled {
		return settledBefore
	}
	if d.revoked || result == late {
		d.revoked = true
		return late
	}
	return result
}

// checkAll is check for a handler. A batch is late if it has lost a record, and has none left in flight.
func (s *settler) checkAll(ctx context.Context, head *Delivery) Result {
	if !head.isShared() {
		return s.check(ctx, head)
	}
	results, err := s.sendAll(ctx, questions(head.records()))
	switch {
	case remote.IsOutage(err):
		return unanswered
	case slices.Contains(results, settled):
		return settled
	case slices.ContainsFunc(head.records(), func(d *Delivery) bool { return !d.isSettled() }):
		return late
	}
	return settledBefore
}

// questions returns the settlements that ask whether the records are in flight.
func questions(batch []*Delivery) []Settlement {
	list := make([]Settlement, len(batch))
	for i, d := range batch {
		list[i] = d.settlement(Keep)
	}
	return list
}

// send sends one settlement to the broker, and returns its result.
func (s *settler) send(ctx context.Context, settlement Settlement) Result {
	result, err := s.member.Settle(ctx, settlement)
	switch {
	case err == nil:
		return result
	case remote.IsOutage(err):
		return unanswered
	case errors.Is(err, broker.ErrDamaged): // the member may remain, and then its record would stay in flight
		s.state.stopAsGone(err)
	}
	return late // the member has left, or the broker is closed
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
	results, err := s.sendAll(s.state.taking, questions(batch))
	if err != nil && !remote.IsOutage(err) { // the next call reports it
		return nil
	}
	for i, result := range results {
		if result == late {
			batch[i] = nil
		}
	}
	return slices.DeleteFunc(batch, func(d *Delivery) bool { return d == nil })
}

// cancelRevoked cancels the handlers whose records are revoked. If a cluster does not answer, it begins again, until
// the member has left.
func (s *settler) cancelRevoked() {
scan:
	for !s.state.hasLeft() {
		s.state.mu.Lock()
		handling := s.state.holdings.beginScan()
		s.state.mu.Unlock()
		for _, d := range handling {
			switch s.checkAll(context.Background(), d) {
			case unanswered:
				continue scan
			case late:
				d.cancel(nil)
			}
		}
		return
	}
}
