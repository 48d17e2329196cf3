package core

import "github.com/eventbroker/eventbroker/broker/event/internal/stored"

// keepReason gives a record that is retried the reason of the failure that the group has just counted (EX-30).
func (g *group) keepReason(r *Replicated, retries *stored.Retries, reason string) {
	if reason != "" {
		reason = g.counters.Reason // is cut and copied already, so records with the same reason share their memory
	}
	if reason == retries.Reason {
		return
	}
	// No reason is better than the reason of an earlier attempt.
	if !r.keepsReasons() || r.isDiskFull() {
		reason = ""
	}
	retries.Reason = reason
	if reason != "" && r != nil {
		r.Estimate.AddReason(reason)
	}
}

// shareReasons replaces the reasons of the entries by references, and returns the list to which these refer.
func shareReasons(windows []stored.Window) (reasons []string) {
	numbers := map[string]int{"": 0}
	for _, w := range windows {
		for i := range w.Slots {
			e := &w.Slots[i]
			reason := e.State.Retries.Reason
			number, isListed := numbers[reason]
			if !isListed {
				reasons = append(reasons, reason)
				number = len(reasons)
				numbers[reason] = number
			}
			e.Reason = number
			e.State.Retries.Reason = ""
		}
	}
	return reasons
}
