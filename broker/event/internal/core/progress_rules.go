package core

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// By the progress rules, a failing record holds up only its key:
//
//   - suspects run beside other records, and prime suspects alone (isolation.go)
//   - slow retries let other records go first (member.yieldAfter)
//   - only heads that are ready or in flight crowd a window (topicState.isCrowded)
//   - a redelivery displaces the head of its key (window.displace)
//   - records in windows leave room in a full broker (topicState.isExempt)
//
// They hold in the whole broker from the first join of [remote.ProgressLevel] on (CL-04). The level of each call
// would not do, because a watch must agree with the call that follows it.

// hasProgressRules reports whether the progress rules hold. r is nil in memory, where they always do.
func (r *Replicated) hasProgressRules() bool { return r == nil || r.progressRules }

// beginProgressRules follows a join.
func (r *Replicated) beginProgressRules() {
	if r.progressRules || !r.hasLevel(remote.ProgressLevel) {
		return
	}
	r.progressRules = true
	for g := range r.allGroups {
		if g.keys != nil {
			g.keys.isWidened = true
		}
	}
	if b := r.Broker.budget; b != nil {
		b.sendWaiting()
	}
}
