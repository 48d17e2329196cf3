package service

import (
	"context"
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Member is the membership of a service in its group. Package event implements it for every home
// of the broker. Only Closed may be called before Join has succeeded.
type Member interface {
	// Join adds a new member with the rules of the service's options, and returns the number of the
	// topic's partitions.
	Join(ctx context.Context) (partitions int, err error)
	// Settle carries out the settlement, if it has a delivery. It fails if the member is gone.
	Settle(ctx context.Context, s Settlement) (Result, error)
	// Next acknowledges done, unless it is nil, and then waits for a record, like event.Consumer.Next. If it
	// takes one, it sets taken. The records are pointers, because copies would be a large part of the call's time.
	// If ctx forbids waits, it may set taken and return an [Unsynced].
	Next(ctx context.Context, done, taken *Record, timeout time.Duration) error
	// NextBatch is Next for any settlements that have the same Reason and Shared, and several records. A record that
	// has failed comes alone, and not at all if the batch has begun; the call then fails with [ErrAlone].
	NextBatch(
		ctx context.Context, done []Settlement, maxRecords int, begun bool, timeout time.Duration,
	) ([]Result, []Record, error)
	// Wait returns when Next need not wait.
	Wait(ctx context.Context) error
	// NextRebalance waits until the member's partitions change.
	NextRebalance(ctx context.Context) (revoked, assigned []int, err error)
	// WatchDeliveries returns a channel that is closed when another call may have ended a delivery of
	// the member, or on a cluster has paused its group. It is nil if the member has left. The caller needs it until
	// ctx ends.
	WatchDeliveries(ctx context.Context) <-chan struct{}
	// WaitIdle waits until the group has settled every record.
	WaitIdle(ctx context.Context) error
	// WaitIdleUnless is WaitIdle, but returns true as soon as the group has one of these blockers.
	WaitIdleUnless(ctx context.Context, unless Holdups) (hasBlocker bool, err error)
	// Backlog returns what the group has not settled.
	Backlog(ctx context.Context) (Backlog, error)
	// BackoffAfter returns the back-off that the broker chooses after this failed attempt.
	BackoffAfter(attempt int, delivery int64) time.Duration
	// LongestBackoff returns the back-off that the broker chooses after a return that is not free.
	LongestBackoff(delivery int64) time.Duration
	// Paused returns for how long a cluster has not worked during a delivery that is in flight.
	Paused(ctx context.Context, partition int, delivery int64) (time.Duration, error)
	// Hurry makes all calls wait only briefly for a cluster from now on.
	Hurry()
	// Leave removes the member, which gives back its records. That counts no return.
	Leave() error
	// Closed reports whether the broker is closed.
	Closed() bool
	// Order returns the group's order, also if the options have omitted it.
	Order() string
	// IsPaused reports whether the group is paused.
	IsPaused(ctx context.Context) bool

	// For handlers that are overdue:

	// Rejected returns the member's last deliveries that an operator has rejected before the last call of
	// WatchDeliveries.
	Rejected() []int64
	// SetOverdue tells a file or a cluster which records have overdue handlers in the service.
	SetOverdue(ctx context.Context, records []Record) error
	// WaitingSends returns the number of the calls that wait for room in other topics.
	WaitingSends(ctx context.Context) (int, error)

	// For the log (SV-30, SV-31):

	// JoinWarning returns the entry for a group that Join has created beside other groups, or nil.
	JoinWarning(ctx context.Context) *notice.Entry
	// OtherGroups returns the names of the topic's other groups, or "".
	OtherGroups(ctx context.Context) string
	// HasUnlogged reports whether the group had dead letters to log at the last call of Join or WatchDeliveries.
	HasUnlogged() bool
	// TakeUnlogged confirms that this many of the last result are logged, and returns the next dead letters.
	TakeUnlogged(ctx context.Context, logged int) (Unlogged, error)

	// Only in memory:

	// Runnable returns the member's records in flight and, for each partition, those that it could take next, which
	// have no delivery. All lack their payloads. A record without an attempt stands for a back-off that ends within the
	// horizon. At the same instant, ends had the next offset of each partition.
	Runnable(horizon time.Duration) (records []Record, ends []int64)

	// Only in a file or a cluster:

	// Fetch is NextBatch for a batch that has not begun. It also returns when it asked for the records that it has got.
	// If ctx forbids waits, it may return an [Unsynced] beside the records.
	Fetch(
		ctx context.Context, done []Settlement, maxRecords int, timeout time.Duration,
	) (records []Record, asked time.Time, err error)
	// Interruptions returns a number that has risen when a call returns that may have revoked a delivery, changed the
	// members of a group, or paused it. On a cluster, only the calls of this connection count. It makes no call.
	Interruptions() uint64
	// SetStopping makes the loss of the process no crash (CL-12). In an outage, the connection repeats the call.
	SetStopping(ctx context.Context) error
	// Contact returns when a cluster last answered, and an error if its last request has failed. It makes no call.
	Contact() (answered time.Time, err error)
}

// ErrAlone says that the available records cannot join a batch that has begun.
var ErrAlone = errors.New("the next record must come alone")

// A Record is a record in flight.
type Record struct {
	Partition           int
	Offset              int64
	Payload, Attributes string
	Attempt             int
	Delivery            int64
	LastLoss            string // how its last delivery has ended with a process, or ""
}

// A Settlement is an event.Settlement.
type Settlement struct {
	Partition int
	Delivery  int64
	Outcome   Outcome
	Rest      time.Duration // the back-off before the next attempt
	Reason    string        // the reason that a dead letter gets
	Shared    bool          // the record has failed with others, so it becomes no dead letter (SV-21)
}

// An Outcome is an event.Outcome.
type Outcome string

// The outcomes that a service chooses itself.
const (
	Ack     Outcome = "ack"
	Fail    Outcome = "fail"
	Release Outcome = "release"
	Keep    Outcome = "keep"
)

const (
	reject Outcome = "reject"
	retry  Outcome = "retry"
)

// A Result is what the broker says to a settlement, for example event.Settled.
type Result int

const (
	late         Result = 0
	settled      Result = 1
	noRoom       Result = -1
	deadLettered Result = 2
	failedReturn Result = 3 // a release has counted as a failed attempt, and the record is in a back-off

	// The broker does not have these two.
	unanswered    Result = -2 // a cluster or a file has not answered; it carries out the settlement later
	settledBefore Result = -3 // the worker has settled the record before
)

// A Backlog is the state of a group.
type Backlog struct {
	Members    int
	Partitions []Partition
	Delayed    int       // the number of delayed records of the topic
	NextDue    time.Time // when the first delayed record is due
	Paused     bool
	BacksOff   bool // a record is in a back-off
}

// Holdups is a set of blockers: conditions that can keep a group busy for a long time, even with healthy workers.
type Holdups struct {
	Delayed bool // the topic has a delayed record
	Paused  bool // the group is paused
	Backoff bool // a record is in a back-off
}

// A Partition is the state of a group in one partition.
type Partition struct {
	Committed     int64
	Lag, InFlight int       // numbers of records
	Owned         bool      // this member may take its records
	Refused       bool      // by key: full dead letters block all its records
	Since         time.Time // when the delivery in flight began
}

// count returns the sum of a number over all partitions.
func (b Backlog) count(of func(Partition) int) (sum int) {
	for _, p := range b.Partitions {
		sum += of(p)
	}
	return sum
}

func (p Partition) unsettled() int { return p.Lag }

// waiting returns the number of records that are not in flight.
func (p Partition) waiting() int { return p.Lag - p.InFlight }
