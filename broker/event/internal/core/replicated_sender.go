package core

import (
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An ownedSender is a sender with the session that may stop it.
type ownedSender struct {
	*Sender
	session   remote.Session
	call      int64 // the number of the call that had to wait
	deadline  int64 // when the wait ends, or 0
	isExpired bool  // the wait has ended at the deadline
}

// Send is [Topic.StartSend]. If the record has no room, it fails, or with mayWait it keeps the sender for the session.
func (r *Replicated) Send(topic, payload string, o base.SendOptions, mayWait bool) (base.Sent, error) {
	t, err := r.Broker.Topic(topic)
	if err != nil {
		return base.Sent{}, err
	}
	if r.Isolation.lendRoom(t.state) {
		defer t.state.account.budget.endLoan()
	}
	o.Time = r.orCallTime(o.Time)
	receipt, s, err := t.StartSend(payload, &o)
	switch {
	case s == nil:
		return base.Sent{Position: receipt}, err
	case mayWait:
		return r.claimSender(s), nil
	}
	_, err = s.Stop() // says why there is no room
	return base.Sent{}, err
}

// SendMany is [Replicated.Send] for a batch.
func (r *Replicated) SendMany(topic string, records []base.ProducerRecord, mayWait bool) (base.Sent, error) {
	t, err := r.Broker.Topic(topic)
	if err != nil {
		return base.Sent{}, err
	}
	if r.Isolation.lendRoom(t.state) {
		defer t.state.account.budget.endLoan()
	}
	var timeout time.Duration
	if mayWait {
		timeout = base.Forever
	}
	s, err := t.StartSendMany(records, timeout)
	switch {
	case err != nil:
		return base.Sent{}, err
	case s.isWaiting():
		return r.claimSender(s), nil
	}
	return base.Sent{Positions: s.receipts()}, nil
}

func (r *Replicated) claimSender(s *Sender) base.Sent {
	r.processes.add(&r.call, &r.Estimate)
	r.senders[r.number] = &ownedSender{Sender: s, session: r.call.Session, call: r.number}
	if !r.sendersHaveDeadlines() {
		return base.Sent{Waiting: r.number}
	}
	if s.batch != nil {
		s.batch.needsLease = !r.isFile()
	}
	t := s.state
	isBehindBatch := t.senders.hasBatches() && t.senders.batches.Front() != s.element
	return base.Sent{Waiting: r.number, NeedsExpiry: isBehindBatch || t.account.budget != nil} // ids may come later
}

// StopSend is [Sender.Stop] for the session's sender of the call with this number. It also reports whether the
// sender has a batch.
func (r *Replicated) StopSend(number int64) (receipts []base.Receipt, isBatch bool, err error) {
	s, found := r.senders[number]
	if !found || s.session != r.call.Session {
		const format = "%w: the cluster has forgotten the record that waited for room"
		return nil, false, fmt.Errorf(format, broker.ErrUnknownOutcome)
	}
	delete(r.senders, number)
	receipts, err = s.Stop()
	if s.isExpired && errors.Is(err, broker.ErrFull) {
		if room := s.state.roomFor(nil); room.fits(s.Sender) { // so err gives a wrong reason
			err = fmt.Errorf("%w: topic %q had no room before the timeout was over", broker.ErrFull, s.state.name)
		}
	}
	return receipts, s.batch != nil, err
}

// HasSenders reports whether a sender had to wait, and is not stopped yet.
func (r *Replicated) HasSenders() bool { return len(r.senders) > 0 }

// dropSenders forgets the senders of the session. It reports whether that has ended the reservation of a batch.
func (r *Replicated) dropSenders() (freed bool) {
	for number, s := range r.senders {
		if s.session != r.call.Session {
			continue
		}
		if s.batch != nil && s.isWaiting() {
			freed = true
		}
		s.dequeue()
		delete(r.senders, number)
	}
	return freed
}

// LiftLimits gives every partition room for any number of records, for a salvage. It drops all senders, and returns the
// number of the records that were waiting.
func (r *Replicated) LiftLimits() (dropped int64) {
	for _, s := range r.senders {
		switch {
		case !s.isWaiting():
		case s.batch != nil:
			dropped += int64(s.batch.need.records)
		default:
			dropped++
		}
		s.dequeue()
	}
	clear(r.senders)
	b := &r.Broker
	b.capacity = math.MaxInt32
	for _, t := range b.topics.all() {
		t.capacity = b.capacity
		if t.delays != nil {
			t.delays.blocked = 0 // otherwise the next call would publish records, whose blocks may be damaged
		}
	}
	if b.budget != nil {
		b.budget.max = math.MaxInt64
	}
	return dropped
}
