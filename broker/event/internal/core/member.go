package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/sleep"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A member is a member of a group.
type member struct {
	name  string
	group *group // nil once the member has left or the group is deleted
	owned uint64 // set of its partitions
	next  int32  // partition with which Next begins
	held  int32  // the number of its deliveries, if the group is ordered by key

	standbyIndex int32 // its index in group.standbys, if it owns no partition

	watches  bool              // a call has begun to sleep since the member was last woken
	isHolder bool              // [holders] has the member
	sleepers sleep.Queue       // the calls that wait for its records
	changes  *rebalanceChanges // nil until a call needs them

	rules       *base.Rules // nil if it joined without; never changes
	handingOver uint64      // set of the partitions whose delivery it holds, although it no longer owns them

	wakeUp remote.WakeUp // 0 until a file needs it

	stored.MemberState
}

// remove marks the member as having left, and wakes its calls that wait.
func (m *member) remove() {
	m.setOwned(0)
	m.group = nil
	m.wakeAll()
}

// setOwned gives the member a new set of partitions.
func (m *member) setOwned(owned uint64) {
	if m.changes != nil {
		m.changes.lost |= m.owned &^ owned
	}
	m.owned = owned
}
