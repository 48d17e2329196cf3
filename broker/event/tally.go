package event

import "github.com/eventbroker/eventbroker/broker/internal/codec"

// A tally counts the settlements of a group (EX-29).
type tally struct {
	Acknowledged, Failed int64
	Reason               string // of the last failed attempt that had one
	FailedAt             int64  // in milliseconds since 1970
}

const (
	// tallyLevel is the level from which a machine stores tallies. An older group gets one when a client of this level joins.
	tallyLevel codec.Level = 4
	// tallyStateBytes is what the state of a file needs at most for a tally.
	tallyStateBytes = MaxReason + 40
)

// fail counts a failed attempt.
func (y *tally) fail(reason string, now int64) {
	if y.Failed++; reason == "" {
		return
	}
	if y.FailedAt = now; reason != y.Reason {
		y.Reason = cutReason(reason)
	}
}

// settle counts a settlement with the outcome that [topicState.judge] has returned.
func (y *tally) settle(outcome Outcome, reason string, now int64) {
	if outcome == Ack {
		y.Acknowledged++
	} else if outcome != Release {
		y.fail(reason, now)
	}
}

// beginTally makes the group's tally count from now on, unless it does so already.
func (g *group) beginTally() {
	if !g.hasTally {
		g.tally, g.hasTally = tally{}, true
	}
}

// counted returns a copy of the tally, or nil if the group has none.
func (g *group) counted() *tally {
	if !g.hasTally {
		return nil
	}
	return new(g.tally)
}

// tallyGrowth returns by how many bytes the tally can make the state of a file grow.
func (g *group) tallyGrowth() int {
	if !g.hasTally {
		return 0
	}
	return tallyStateBytes
}
