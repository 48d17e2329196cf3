package service

import (
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// LateSettlements warns once if the user's code gives a record back after its handler has returned, for example from a
// pool of threads (SV-37). The record is acknowledged by then, so its failure would be lost in silence.
type LateSettlements struct {
	group     Group   // only its names, so that the broker does not stay alive
	held      []int64 // the deliveries whose handlers had not returned when the service was closed
	hasWarned atomic.Bool

	// An exception that ends a loop fails the loop's last batch, even if the body has settled that batch itself or the
	// loop is closed. That is no mistake, so the batches that were held, or finished by Finish, get no warning.
	hadBatches   bool
	knownBatches []int64
}

// DescribeFailedBatch returns the warning for a [Service.Finish] with [Fail] after the service was dropped, or nil.
func (l *LateSettlements) DescribeFailedBatch(number int64, reason string) *notice.Entry {
	if !l.hadBatches || slices.Contains(l.knownBatches, number) {
		return nil
	}
	return l.Describe(number, Fail, reason)
}

// Describe returns the warning for a settlement of a delivery that no worker holds, or nil.
func (l *LateSettlements) Describe(number int64, outcome Outcome, reason string) *notice.Entry {
	isLost := outcome != Ack && outcome != Keep && !slices.Contains(l.held, number)
	if !isLost {
		return nil
	}
	if hadWarned := l.hasWarned.Swap(true); hadWarned {
		return nil
	}
	return l.group.warning("a record is settled too late",
		slog.String("advice", "the call had no effect, because a record is acknowledged by ack, or when its handler "+
			"or the body of its loop returns; finish the work first"),
		slog.String("reason", cut(reason, loggedReasonBytes)))
}

// LateSettlements returns what a binding needs for settlements after it has dropped the service. Call it before
// [Service.Close]. The result does not keep the service alive.
func (s *Service) LateSettlements() *LateSettlements {
	l := &LateSettlements{group: s.lateSettlements.group}
	l.hasWarned.Store(s.lateSettlements.hasWarned.Load())
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	for _, d := range slices.Concat(s.state.holdings.held, s.limits.overdue.records()) {
		l.held = append(l.held, d.Delivery)
	}
	l.hadBatches = s.batches.used
	l.knownBatches = slices.AppendSeq(slices.Collect(maps.Keys(s.batches.held)), maps.Keys(s.batches.finished))
	return l
}
