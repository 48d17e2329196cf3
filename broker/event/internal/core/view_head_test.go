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
