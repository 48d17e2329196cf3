package snapshot

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// copiedCounters returns the group's counters for a backup or a copy. The reason of the last failure may quote its
// record, so the counters keep it only if it may belong to a record or a dead letter of the group (MV-07).
func (r *topicReader) copiedCounters(group string, letters *stored.DeadLetterBlocks) *stored.Counters {
	g := r.topic.Groups[group]
	if g.Tally == nil || g.Tally.Reason == "" {
		return g.Tally
	}
	if hasReason(&g, g.Tally.Reason) || hasFailureWithoutReason(&g) || letters.HasReason(r.from, g.Tally.Reason) {
		return g.Tally
	}
	return &stored.Counters{Acknowledged: g.Tally.Acknowledged, Failed: g.Tally.Failed}
}

// hasReason reports whether a record of the group, or a dead letter in memory, has the reason.
func hasReason(g *stored.Group, reason string) bool {
	for _, cause := range g.Causes {
		if cause.Reason == reason {
			return true
		}
	}
	return slices.Contains(g.Reasons, reason) || slices.ContainsFunc(g.Places, func(p stored.Progress) bool {
		return p.Retries.Reason == reason || p.LetterRetries.Reason == reason
	})
}

// hasFailureWithoutReason reports whether a record of the group has failed, and has no reason. The last reason may
// belong to that record, because the levels below 6 stored no other.
func hasFailureWithoutReason(g *stored.Group) bool {
	for _, p := range g.Places {
		hasFailedRedelivery := len(p.Offered) > 0 && p.Offered[0].Attempt > 0
		if (p.Failures > 0 && p.Retries.Reason == "") || (hasFailedRedelivery && p.LetterRetries.Reason == "") {
			return true
		}
	}
	return slices.ContainsFunc(g.Windows, func(w stored.Window) bool {
		return slices.ContainsFunc(w.Slots, func(e stored.Entry) bool { return e.State.Failures > 0 && e.Reason == 0 })
	})
}
