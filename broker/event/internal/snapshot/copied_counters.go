package snapshot

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// copiedCounters returns the group's counters for a backup or a copy. The reason of the last failure may quote its
// record, so the counters keep it only while a record or a dead letter of the group has the same reason (MV-07).
func (r *topicReader) copiedCounters(group string, letters *stored.DeadLetterBlocks) *stored.Counters {
	g := r.topic.Groups[group]
	if g.Tally == nil || g.Tally.Reason == "" {
		return g.Tally
	}
	if hasReason(&g, g.Tally.Reason) || letters.HasReason(r.from, g.Tally.Reason) {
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
