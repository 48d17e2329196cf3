package core

import "github.com/eventbroker/eventbroker/broker/internal/codec"

// A journal or a log stores calls without their results, so a replay must decide as the release that wrote them did.
// For example, an ack names a delivery by its number. If the replayed Next chose another record, the ack would delete a
// record that no handler has seen. So each corrected rule keeps its old branch, behind a question of this file.
//
// Invariants:
//
//   - No other file of the core compares a level.
//   - Only a replay gets the answer false, and so does a cluster until its first client of [codec.LogRules] calls.
//   - r is nil in memory, where each answer is true.

// hasLevel reports whether the current call has the rules of this level.
func (r *Replicated) hasLevel(level codec.Level) bool { return r == nil || r.call.Level >= level }

// IsRaisedBy reports whether a call of this level would raise the level of the rules for all later calls.
func (r *Replicated) IsRaisedBy(level codec.Level) bool {
	return level > r.level && level >= codec.LogRules
}

// raiseLevel gives all later calls the level of the current call, and adds what the state of an old level lacks.
func (r *Replicated) raiseLevel() {
	hadOldReturns := r.level < codec.Returns // a later raise must keep the returns that have cost an attempt
	r.level = r.call.Level
	for g := range r.Broker.topics.allGroups {
		g.beginCounters(r)
		g.beginTrackingDrops(r)
		if hadOldReturns {
			g.convertOldReturns()
		}
	}
	r.beginProgressRules()
}

// storedLevel returns [stored.State.Level].
func (r *Replicated) storedLevel() codec.Level {
	if r == nil {
		return codec.Latest
	}
	return r.level
}

// presenceLevel returns the level of the rules for a change of presence in a log of this level. Releases before
// [codec.Replays] have used one level for all such changes.
func presenceLevel(log codec.Level) codec.Level {
	if log < codec.Replays {
		return codec.HandOvers
	}
	return log
}

// Level 3.

func (r *Replicated) handsOver() bool    { return r.hasLevel(codec.HandOvers) }
func (r *Replicated) storesCauses() bool { return r.hasLevel(codec.HandOvers) }

// Level 4.

func (r *Replicated) countsSettlements() bool { return r.hasLevel(codec.Counters) }

// Level 5.

func (r *Replicated) sendersHaveDeadlines() bool { return r.hasLevel(codec.Expiry) }
func (r *Replicated) tracksArrivals() bool       { return r.hasLevel(codec.Arrivals) }
func (r *Replicated) movesWaitsWithClock() bool  { return r.hasLevel(codec.MovingWaits) }

// Level 6.

func (r *Replicated) keepsReasons() bool           { return r.hasLevel(codec.Retries) }
func (r *Replicated) budgetBoundsHistories() bool  { return r.hasLevel(codec.Retries) }
func (r *Replicated) widensWindows() bool          { return r.hasLevel(codec.Retries) || r.progressRules }
func (r *Replicated) hintsKeys() bool              { return r.hasLevel(codec.Find) }
func (r *Replicated) tracksDrops() bool            { return r.hasLevel(codec.Find) }
func (r *Replicated) redeliveriesHoldIDs() bool    { return r.hasLevel(codec.Find) }
func (r *Replicated) historyWaitsForWindows() bool { return r.hasLevel(codec.Replays) }
func (r *Replicated) makesRoomForReplays() bool    { return r.hasLevel(codec.Replays) }
func (r *Replicated) storesDueTimes() bool         { return r.hasLevel(codec.Replays) }
func (r *Replicated) remembersCuts() bool          { return r.hasLevel(codec.Replays) }
func (r *Replicated) startsByTime() bool           { return r.hasLevel(codec.Replays) }

// Level 7.

func (r *Replicated) beginsProgressRules() bool   { return r.hasLevel(codec.Progress) }
func (r *Replicated) hasProgressRules() bool      { return r == nil || r.progressRules }
func (r *Replicated) tracksLateGroups() bool      { return r.hasLevel(codec.SteadyFind) }
func (r *Replicated) tracksOutdatedLetters() bool { return r.hasLevel(codec.SteadyFind) }
func (r *Replicated) namesLowestHolder() bool     { return r.hasLevel(codec.LowestHolder) }
func (r *Replicated) rewindsToWindows() bool      { return r.hasLevel(codec.SafeRewind) }
func (r *Replicated) advisesOnBacklogs() bool     { return r.hasLevel(codec.BacklogAdvice) }

// Level 8.

func (c *Call) remembersIncidents() bool  { return c.Level >= codec.Incidents }
func (r *Replicated) countsGivenUp() bool { return r.hasLevel(codec.GivenUp) }

// Level 9.

func (r *Replicated) countsReturns() bool { return r.hasLevel(codec.Returns) }

func (r *Replicated) keepsUnsettled() bool { return r.hasLevel(codec.UnsettledStart) }

func (r *Replicated) sendsBehindDue() bool { return r.hasLevel(codec.DueFirst) }

func (r *Replicated) countsFreedBytes() bool { return r.hasLevel(codec.NeededBytes) }

func (r *Replicated) countsDuplicates() bool { return r.hasLevel(codec.Duplicates) }
