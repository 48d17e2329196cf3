package service

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Delivery is a record that a worker holds, or has held.
type Delivery struct {
	Record
	Handler Handler // from Options.NewDelivery, or nil

	thread Thread      // the thread that holds the record
	first  int64       // the first delivery of the batch in which the record came, or 0
	late   atomic.Bool // a stop has given up on its handler; set under the service's lock
	shared bool        // its batch has other records

	isExtra  bool // it is an attempt of a record that has hung too often; set before it is held
	measured bool // the prefetcher has counted its handler's time; guarded by the prefetcher's lock

	// The service's lock guards these.
	failure  *Failure      // the failure of its handler, or nil
	began    time.Duration // when its handler or on_error began, since limits.began; 0 if it has no limit
	due      time.Duration // when the timer must check it, since limits.began, or 0
	returned bool          // its handler has failed, and no more code of the user will run
	handled  bool          // only the log entry of the failure is left to do
	stopping bool          // its handler has stopped the service

	mu      sync.Mutex // held while a call settles the record; guards the rest
	settled bool       // its worker has settled it
	isAcked bool       // by a call of Settle or Finish
	revoked bool       // the delivery is known to have ended before its worker settled it
}

func (r *Record) settlement(outcome Outcome) Settlement {
	return Settlement{Partition: r.Partition, Delivery: r.Delivery, Outcome: outcome}
}

// markSettled marks the record as settled, and reports whether the caller must settle it. It returns
// false if d is nil or its delivery is known to be over.
func (d *Delivery) markSettled() bool {
	if d == nil {
		return false
	}
	d.mu.Lock()
	open := !d.settled && !d.revoked
	d.settled = d.settled || open
	d.mu.Unlock()
	return open
}

// indexOf returns the index of a delivery in held, or -1. The caller holds the lock.
func (s *Service) indexOf(number int64) int {
	return slices.IndexFunc(s.held, func(d *Delivery) bool { return d.Delivery == number })
}

// find returns the delivery if a worker holds it, and otherwise nil. The caller holds the lock.
func (s *Service) find(number int64) *Delivery {
	if i := s.indexOf(number); i >= 0 {
		return s.held[i]
	}
	return nil
}

// Settle settles a record that a worker holds, and reports whether that is known to count. With
// [Keep], it reports whether the record may still be in flight. The outcome and the back-off must be valid.
// The reason is for a dead letter.
func (s *Service) Settle(number int64, outcome Outcome, backoff time.Duration, reason string) (bool, *notice.Entry) {
	d, hasFailed := s.findUnfinished(number)
	if d == nil {
		return false, s.lateSettlements.Describe(number, outcome, reason)
	}
	if outcome == Keep {
		result := s.check(context.Background(), d)
		return result != late && result != settledBefore, nil
	}
	result := s.settle(context.Background(), d, outcome, backoff, reason)
	if result == settledBefore {
		// Its handler may have returned meanwhile. isAcked never changes once the record is settled.
		if held, _ := s.findUnfinished(number); held == nil || d.isAcked {
			return false, s.lateSettlements.Describe(number, outcome, reason)
		}
	}
	entry := s.describeSettlement(d, outcome, reason, result)
	if !hasFailed { // otherwise on_error replaces the entry
		entry = cmp.Or(entry, s.describeRetry(d, Settlement{Outcome: outcome, Rest: backoff, Reason: reason}, result))
	}
	return result > late || result == noRoom, entry
}

// findUnfinished returns the delivery, or nil if its worker has finished it, and whether its handler has failed.
func (s *Service) findUnfinished(number int64) (d *Delivery, hasFailed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	d = s.find(number)
	if i := s.limits.findOverdue(number); i >= 0 { // it is revoked only after its attempt has failed
		d = s.limits.overdue[i]
	}
	return d, d != nil && d.failure != nil
}

// Revoked reports whether the record was revoked before its worker settled it.
func (s *Service) Revoked(d *Delivery) bool { return s.check(context.Background(), d) == late }

// check returns the result that a settlement would have, but never noRoom or deadLettered.
func (s *Service) check(ctx context.Context, d *Delivery) Result {
	result := late
	if !d.late.Load() {
		result = s.sendSettlement(ctx, d.settlement(Keep))
	}
	if result != late && result != unanswered {
		return result
	}
	d.mu.Lock() // only now, so that a question does not delay a settlement
	defer d.mu.Unlock()
	if d.settled {
		return settledBefore
	}
	d.revoked = d.revoked || result == late
	if d.revoked {
		return late
	}
	return result
}

// settle ends the delivery. The first settlement counts.
func (s *Service) settle(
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
	result := s.sendSettlement(ctx, Settlement{d.Partition, d.Delivery, outcome, backoff, reason, false})
	d.settled = result != late
	d.isAcked = d.settled && outcome == Ack
	return result
}

// revoke ends the delivery against the will of its worker. Only then does it cancel the handler; otherwise
// a handler that returns because of that could acknowledge the record.
func (s *Service) revoke(d *Delivery, outcome Outcome, reason string, cause error) Result {
	if d.Handler != nil {
		defer d.Handler.Cancel(cause)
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
	return s.sendSettlement(s.taking, Settlement{d.Partition, d.Delivery, outcome, 0, reason, d.shared})
}

// sendSettlement sends one settlement to the broker, and returns its result.
func (s *Service) sendSettlement(ctx context.Context, settlement Settlement) Result {
	result, err := s.member.Settle(ctx, settlement)
	switch {
	case err == nil:
		return result
	case remote.IsOutage(err):
		return unanswered
	case errors.Is(err, broker.ErrDamaged): // the member may remain, and then its record would stay in flight
		s.stopAsGone(err)
	}
	return late // the member has left, or the broker is closed
}

// describeRecord returns a warning with the position of the record, the attributes, and its key and id.
func (s *Service) describeRecord(message string, r *Record, attributes ...slog.Attr) *notice.Entry {
	position := []slog.Attr{
		slog.Int("partition", r.Partition), slog.Int64("offset", r.Offset), slog.Int("attempt", r.Attempt),
	}
	return s.warning(message, slices.Concat(position, attributes, s.identity(r))...)
}

// loggedKeyBytes limits the key in an entry, because a key may be as long as a payload.
const loggedKeyBytes = 256

// identity returns the key and the id of the record, as far as it has them.
func (s *Service) identity(r *Record) (attributes []slog.Attr) {
	if s.options.Identify == nil {
		return nil
	}
	key, id := s.options.Identify(r.Attributes)
	if len(key) > loggedKeyBytes {
		key = key[:loggedKeyBytes] + "..."
	}
	if key != "" {
		attributes = append(attributes, slog.String("key", key))
	}
	if id != "" {
		attributes = append(attributes, slog.String("id", id))
	}
	return attributes
}
