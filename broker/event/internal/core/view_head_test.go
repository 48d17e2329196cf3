package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// waitsFor returns what the group's first unsettled record of the partition waits for.
func (s *crashScene) waitsFor(m base.Member, partition int) base.WaitCause {
	v := block.Must(s.Broker.View(m.Topic))
	defer v.Close()
	g, _ := v.Group(m.Group)
	for r := range g.Unsettled(partition, 0) {
		return g.WaitsFor(Found{Position: base.Position{Partition: partition, Offset: r.Offset}}, g.Head(&r))
	}
	return ""
}

// EX-64
func TestWaitsFor_TheIsolation(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(1)
		assert.Equal(t, base.WaitTurn, s.waitsFor(s.m, 0), "one crash makes no suspect")
		s.loseBesideOthers(2)
		s.send(1, "healthy")
		assert.Equal(t, base.WaitIsolation, s.waitsFor(s.m, 0))
		assert.Equal(t, base.WaitTurn, s.waitsFor(s.m, 1))

		s.take(s.m, 1) // the prime suspect runs alone
		assert.Equal(t, base.WaitIsolation, s.waitsFor(s.m, 1))
		assert.Equal(t, base.WaitIsolation, s.waitsFor(s.n, 2), "also in another topic")
	})
}

// EX-64
func TestWaitsFor_TheIsolationOfEachMemberThatCouldTakeTheRecord(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		s.take(s.m, 1) // the prime suspect runs alone in the process of m
		s.join(2, "g", "other", *s.m.Rules)
		s.send(1, "for other")
		s.send(2, "for m")
		want := map[base.Order]base.WaitCause{base.ByPartition: base.WaitIsolation, base.ByKey: base.WaitTurn}
		assert.Equal(t, want[s.m.Rules.Order], s.waitsFor(s.m, 2))
		assert.Equal(t, base.WaitTurn, s.waitsFor(s.m, 1))
	})
}
