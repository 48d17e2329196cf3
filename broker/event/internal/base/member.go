package base

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// An Order says which records a group handles one after the other. The zero value means [ByPartition].
type Order string

// A Start says where a group reads on; package event explains it.
type Start int64

// A GroupOption is an [Order] or a [Start].
type GroupOption interface{ isGroupOption() }

func (Order) isGroupOption() {}
func (Start) isGroupOption() {}

// The orders; package event explains them.
const (
	ByPartition Order = "partition"
	ByKey       Order = "key"
)

// CheckOrder validates an order.
func CheckOrder(o Order) error {
	if o == "" || o == ByPartition || o == ByKey {
		return nil
	}
	return Invalid("order", "%.64q is not partition or key", string(o))
}

// Rules has the fields of event.Rules, where they are explained, and the RetryFor of a service.
type Rules struct {
	MaxAttempts int
	Backoff     time.Duration
	MaxBackoff  time.Duration `level:"3"`
	Jitter      bool          `level:"3"`
	HandOver    time.Duration `level:"3"`
	Order       Order         `level:"4"`
	RetryFor    time.Duration `level:"6"`
}

// Check validates the rules.
func (r *Rules) Check() error {
	err := cmp.Or(
		broker.CheckRange("max_attempts", r.MaxAttempts, 0, math.MaxInt32),
		CheckWait("backoff", r.Backoff),
		CheckWait("max_backoff", r.MaxBackoff),
		CheckWait("hand_over", r.HandOver),
		CheckOrder(r.Order),
		CheckDelay("retry_for", r.RetryFor),
	)
	if err == nil && r.MaxBackoff != 0 && r.MaxBackoff < r.Backoff {
		return Invalid("max_backoff", "%v is less than the backoff, %v", r.MaxBackoff, r.Backoff)
	}
	return err
}

// A Member names a member of a group in a file or a cluster.
type Member struct {
	Topic, Group, Name string

	Joined int64  // the number of the call that added the member, or 0 for any member with this name
	Rules  *Rules // with which that call added it, or nil
}

// Added is the result of a call that adds a member.
type Added struct {
	Joined int64  // the number of the call; 0 in memory
	Owned  uint64 // set of the member's partitions

	Partitions int `level:"3"` // number of partitions of the topic

	Missed      Missed `level:"7"`
	IsNewGroup  bool   `level:"7"`
	HasUnlogged bool   `level:"7"` // see [Unlogged]
}

// Joined is the result of a join for a limited buffer.
type Joined struct {
	Items []int // the member's partitions
	Need  int   // the number of all partitions; if the buffer has less room, the member has not joined

	Missed Missed `level:"7"`
}

// AddedGroup is the result of a call that creates a group. Below level 7, it has the bytes of a bool.
type AddedGroup struct {
	IsNew   bool
	Missed  Missed  `level:"7"`
	GivenUp GivenUp `level:"8"`
}

// Missed counts the records that new groups never get, although another group has not settled them (EX-57). It is
// zero if there are none, or if the call has created no group.
type Missed struct {
	Topic   string
	Groups  string // the names of the new groups, with commas between them
	Other   string // the group that has the most of these records
	Records int    // of that group
}

// Ownership says which partitions a member has in a file or a cluster.
type Ownership struct {
	Owned uint64 // set of the member's partitions
	Moved uint64 // set of the partitions that changed their owner after the earlier call
	Stamp int64  // the number of this call

	Rejected    []int64 `level:"7"` // the member's last deliveries that an operator has rejected
	HasUnlogged bool    `level:"7"` // see [Unlogged]
}

// Unlogged lists dead letters that no worker has settled, and that no service has logged yet (SV-31).
type Unlogged struct {
	Deliveries []int64 // in the order in which they were added
	LeftOut    int     // how many more the list had no room for
}

// Clone returns a copy that shares no memory.
func (u Unlogged) Clone() Unlogged {
	u.Deliveries = slices.Clone(u.Deliveries)
	return u
}

// A Rebalance is a change of the partitions that a member owns, both in ascending order.
type Rebalance struct {
	Revoked  []int // now belong to another member, or have done so meanwhile
	Assigned []int // now belong to this member
}
