package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Replicas of the last release apply the same calls, and must have the same state.
func TestArrivals_NeedTheirLevel(t *testing.T) {
	for level, partitions := range map[codec.Level]int{4: 0, 5: 1} {
		m := replicaAfter(level, protocol.Call{Op: "send", Send: new(delayed(0))},
			protocol.Call{Op: "join_with", Group: "g", Member: "m"})
		next := protocol.Call{Op: "next", Topic: "t", Group: "g", Member: "m", Count: 1}
		m.Apply(1, time.Unix(2, 0), level, level.Append(nil, next))
		require.Nil(t, stateOf(m).Topics["t"].Delays)
		assert.Len(t, stateOf(m).Topics["t"].Arrivals, partitions)
	}
}

// FI-06
func TestArrivals_NeedDisk(t *testing.T) {
	for _, diskFull := range []bool{false, true} {
		f := newSavedFile(t, 1, base.ByPartition)
		f.send(1, delayed)
		before := f.saved.Growth()
		f.now += 2000
		f.diskFull = diskFull
		require.Len(t, f.take(), 1)
		assert.Equal(t, diskFull, stateOf(f.saved).Topics["t"].Arrivals == nil)
		assert.Equal(t, diskFull, f.saved.Growth() == before)
		f.checkpoint()
	}
}

func TestArrivals_EndWithTheirRecordsAndMoveWithTheClock(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	for range 5 {
		f.send(1, delayed)
		f.now += 1001
		f.settle(f.take(), base.Ack)
		f.checkpoint()
	}
	f.saved.MoveWaits(-time.Second)
	assert.Equal(t, [][]stored.Arrival{{{Offset: 4, Due: f.now - 1000}}}, stateOf(f.saved).Topics["t"].Arrivals)
}
