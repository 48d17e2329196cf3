package base

// A Member names a member of a group in a file or a cluster.
type Member struct {
	Topic, Group, Name string

	Joined int64  // the number of the call that added the member, or 0 for any member with this name
	Rules  *Rules // with which that call added it, or nil
}

// Ownership says which partitions a member has in a file or a cluster.
type Ownership struct {
	Owned uint64 // set of the member's partitions
	Moved uint64 // set of the partitions that changed their owner after the earlier call
	Stamp int64  // the number of this call

	Rejected    []int64 `level:"7"` // the member's last deliveries that an operator has rejected
	HasUnlogged bool    `level:"7"` // see [Unlogged]
}

// A Rebalance is a change of the partitions that a member owns, both in ascending order.
type Rebalance struct {
	Revoked  []int // now belong to another member, or have done so meanwhile
	Assigned []int // now belong to this member
}
