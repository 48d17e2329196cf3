package core

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// CL-16. The test sets the size, because it would take too long to store that much.
func TestPaged_RefusesToListTooManyDeadLetters(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.sendAndReject(r.join(1, "g", "m", base.Rules{}))
	_, g := r.Broker.topics.findGroup("t", "g")
	list := func(isPaged bool, size int) error {
		r.isPaged = isPaged
		g.deliveries.deadOnDisk = &stored.DeadLetterBlocks{Bytes: size}
		_, err := r.Broker.Failures("t", "g")
		_, same := r.Broker.DeadLetters("t", "g")
		assert.Equal(t, err, same)
		return err
	}
	require.NoError(t, list(true, 1<<30))
	require.NoError(t, list(false, 1<<30+1))
	err := list(true, 1<<30+1)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	assert.ErrorContains(t, err, "failures_after")
}

// CL-15
func TestWithoutLimits_PublishesAllAndRestoresTheLimits(t *testing.T) {
	for capacity, maxBytes := range map[int]int64{2: 0, 1000: 100} {
		r := newEmptyReplica(t, capacity, broker.Options{MaxBytes: maxBytes})
		r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
		r.sendLater(2000)
		var last base.Sent
		for range 3 {
			last = r.sendWith(base.SendOptions{})
		}
		require.NotZero(t, last.Waiting)

		r.now = 2000
		r.WithoutLimits(Call{Time: time.UnixMilli(r.now), Level: r.level}, func() {
			assert.Len(t, r.Snapshot().Topics["t"].Partitions[0].Records, 4)
			r.send(0, "beyond the limit")
		})
		assert.NotZero(t, r.sendWith(base.SendOptions{}).Waiting)
		assert.Len(t, r.Snapshot().Topics["t"].Partitions[0].Records, 5)
	}
}

// CL-15
func TestSkipDeliveries_RepeatsNoNumberOfAnUndoneCall(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	r.SkipDeliveries()
	assert.Greater(t, r.take(m, 1)[0].Delivery, int64(math.MaxUint32))
}

// CL-15. An undone settlement may have freed the id, so dropping the send could lose a record.
func TestUndoneSettlements_OnlyTheWindowMakesDuplicates(t *testing.T) {
	r := newReplica(t, 9, 1)
	r.setIDWindow(time.Minute)
	sendAgain := func(id string) {
		r.Begin(Call{Session: 1, Time: time.UnixMilli(r.now), Level: r.level, Topic: "t", LacksSettlements: true})
		defer r.End()
		block.Must(r.Send("t", "", base.SendOptions{ID: id}, false))
	}
	r.sendWith(base.SendOptions{ID: "published"})
	r.sendWith(base.SendOptions{ID: "delayed", Delay: time.Hour})
	sendAgain("published")
	r.expireAt(r.now + 3*time.Minute.Milliseconds())
	sendAgain("delayed")
	assert.Len(t, r.Snapshot().Topics["t"].Partitions[0].Records, 1)
	sendAgain("published")
	assert.Len(t, r.Snapshot().Topics["t"].Partitions[0].Records, 2)
}

// CL-15
func TestLiftQuarantines_LetsAGroupTryAgain(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	r.call(1, func() { require.True(t, r.Quarantine(BlockUse{"t", "g", 0, 0})) })
	r.LiftQuarantines()
	r.take(m, 1)
}

// CL-14
func TestHoldMoves_DelaysAGroupByKey(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b")
	r.HoldMoves(time.UnixMilli(r.now))
	r.take(m, 1)
	assert.Equal(t, r.now+noRoomBackoff, r.RecordDue(m))
}
