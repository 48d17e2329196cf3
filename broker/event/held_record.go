package event

// mutation: cases have no loops and no services; see service_test.go
import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"math"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A HeldRecord is a record that your code is handling, in the body of a loop ([Broker.Consume])
// or in a handler ([Broker.Serve]). When your code has finished, the loop or the service
// settles the record. To decide yourself what happens with it, call [HeldRecord.Ack],
// [HeldRecord.Retry], [HeldRecord.Reject] or [HeldRecord.Release]. The first of these calls
// counts. Each returns false if it came too late, because the record was already settled or
// belongs to another member now. On a cluster it also returns false if no answer came in time; the
// settlement is then carried out if the cluster comes back before the broker is closed.
type HeldRecord struct {
	Topic      string
	Partition  int   // from 0
	Offset     int64 // in its partition, from 0
	Payload    string
	Attributes `json:"-"` // key, headers and time of a record from [Broker.Send]
	Attempt    int        // 1 plus the number of failed attempts

	consumer *Consumer
	delivery int64
	retries  retries

	mu      sync.Mutex // held while a method settles the record; guards settled
	settled bool       // by a method, not by the end of the delivery
}

// String returns topic/partition/offset, for messages.
func (r *HeldRecord) String() string { return fmt.Sprintf("%s/%d/%d", r.Topic, r.Partition, r.Offset) }

// Ack acknowledges the record. Call it before you leave a loop with break or return, if you
// have finished the work.
func (r *HeldRecord) Ack() bool { return counts(r.settle(Ack, 0)) }

// Retry says that the attempt has failed. The record is delivered again after the back-off, or
// becomes a dead letter if this was the last attempt.
func (r *HeldRecord) Retry() bool { return r.RetryAfter(r.retries.rest(r.Attempt)) }

// RetryAfter is [HeldRecord.Retry] with another rest than the back-off, at most [MaxWait].
func (r *HeldRecord) RetryAfter(rest time.Duration) bool { return counts(r.fail(rest)) }

// Reject makes the record a dead letter at once.
func (r *HeldRecord) Reject() bool { return counts(r.settle(Reject, 0)) }

// Release gives the record back without counting an attempt. It is delivered again after the
// rest, which is at most [MaxWait]. Use it if the record is not to blame, for example because a
// server is down.
func (r *HeldRecord) Release(rest time.Duration) bool { return counts(r.settle(Release, rest)) }

// Revoked reports whether the record was taken away from you, because its partition moved to
// another member, or because of a seek, a deletion or [Broker.Close]. Somebody else may handle
// the record now, so stop if you can. In a handler, the context has then ended, too. While
// a cluster does not answer, Revoked returns false.
func (r *HeldRecord) Revoked() bool {
	revoked, _ := r.askRevoked()
	return revoked
}

func (r *HeldRecord) askRevoked() (revoked, answered bool) {
	if result := r.tell(Keep, 0); result != Late {
		return false, result != unanswered
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.settled, true
}

// unanswered is the result of a settlement that a cluster has not answered in time.
const unanswered = -2

// counts reports whether the settlement with this result is known to have ended its delivery.
func counts(result int) bool { return result == Settled || result == NoRoom }

// settle ends the delivery. It returns [Settled], [Late], [NoRoom] or unanswered.
func (r *HeldRecord) settle(outcome Outcome, rest time.Duration) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.settled {
		return Late
	}
	result := r.tell(outcome, min(max(rest, 0), MaxWait))
	r.settled = result != Late
	return result
}

func (r *HeldRecord) tell(outcome Outcome, rest time.Duration) int {
	s := Settlement{Partition: r.Partition, Delivery: r.delivery, Outcome: outcome, Rest: rest}
	told, err := r.consumer.AppendNext(context.Background(), Taken{}, []Settlement{s}, 0, &NextOptions{})
	switch {
	case err == nil:
		return told.Settled[0]
	case remote.IsOutage(err):
		return unanswered
	}
	return Late // the member has left, or the broker is closed
}

// fail settles the record after a failed attempt.
func (r *HeldRecord) fail(rest time.Duration) int {
	if r.isLastAttempt() {
		return r.settle(Reject, 0)
	}
	return r.settle(Retry, rest)
}

func (r *HeldRecord) isLastAttempt() bool { return r.Attempt >= r.retries.maxAttempts }

// hold waits for a record and takes it. It returns nil if ctx or the time is over, and an error
// if the member can get no more records. Without a timeout, it waits for the end of an outage.
func (c *Consumer) hold(ctx context.Context, timeout time.Duration, retries retries) (*HeldRecord, error) {
	for ctx.Err() == nil {
		r, err := c.tryHold(ctx, timeout, retries)
		if !remote.IsOutage(err) || timeout != Forever {
			return r, err
		}
		slog.Warn("waiting for the cluster", "topic", c.topic.Name(), "group", c.group, "error", err)
	}
	return nil, nil
}

func (c *Consumer) tryHold(ctx context.Context, timeout time.Duration, retries retries) (*HeldRecord, error) {
	taken, err := c.AppendNext(ctx, Taken{}, nil, 1, &NextOptions{Timeout: timeout})
	if err == nil && len(taken.Records) > 0 {
		r := &taken.Records[0]
		return &HeldRecord{Topic: r.Topic, Partition: r.Partition, Offset: r.Offset, Payload: r.Payload, Attributes: r.Attributes, Attempt: r.Attempt,
			consumer: c, delivery: r.Delivery, retries: retries}, nil
	}
	if err == nil && ctx.Err() == nil { // the time is over, or the member is gone
		_, err = c.AppendNext(ctx, taken, nil, 0, &NextOptions{})
	}
	if ctx.Err() != nil {
		err = nil
	}
	return nil, err
}

// retries say what happens after a failed attempt.
type retries struct {
	maxAttempts int
	backoff     time.Duration // after the first attempt
}

// NoLimit is the value of MaxAttempts with which a record is delivered until it is acknowledged.
const NoLimit = math.MaxInt32

const (
	defaultAttempts = 3
	defaultBackoff  = 100 * time.Millisecond
	longestBackoff  = 10 * time.Second // unless the first one is longer
)

// newRetries validates the options. 0 means the default.
func newRetries(maxAttempts int, backoff time.Duration) (retries, error) {
	if err := broker.CheckRange("max_attempts", maxAttempts, 0, NoLimit); err != nil {
		return retries{}, err
	}
	if err := checkWait("backoff", backoff); err != nil {
		return retries{}, err
	}
	return retries{cmp.Or(maxAttempts, defaultAttempts), cmp.Or(backoff, defaultBackoff)}, nil
}

// rest returns the back-off after a failed attempt. It doubles with each one.
func (r retries) rest(attempt int) time.Duration {
	rest, longest := r.backoff, max(r.backoff, longestBackoff)
	for ; attempt > 1 && rest < longest; attempt-- {
		rest *= 2
	}
	return min(rest, longest)
}
