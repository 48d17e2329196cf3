package core

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// hold sends records of this size to partition 0, and returns them as the member has taken them.
func (r *replica) hold(m base.Member, records, size int) []base.ConsumerRecord {
	payload := strings.Repeat("x", size-56) // the rest is what each sent record counts (OP-03)
	r.call(1, func() {
		for range records {
			block.Must(r.Send("t", payload, base.SendOptions{Partition: new(0)}, false))
		}
	})
	return r.take(m, records)
}

func (r *replica) ackAll(m base.Member, records []base.ConsumerRecord) {
	for _, record := range records {
		r.settle(m, record, base.Ack)
	}
}

// addLateGroup adds the group "late", and returns its first offset in partition 0 and the number of its missed records.
func (r *replica) addLateGroup() (start int64, missed int) {
	r.call(1, func() { missed = block.Must(r.Broker.CreateGroup("t", "late", base.ByPartition)).Missed.Records })
	return block.Must(r.Broker.topics.find("t")).groups["late"].committed[0], missed
}

// EX-62
func TestWithoutLimits_HidesTheSettledRecordsOfItsFirstSegment(t *testing.T) {
	r := newReplica(t, 99, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.ackAll(m, r.hold(m, 64, kib)[:61])
	r.restart()
	p := &block.Must(r.Broker.topics.find("t")).partitions[0]
	require.Less(t, p.oldest(), int64(61), "the test needs a segment that is partly settled")

	v := block.Must(r.Broker.View("t"))
	assert.Equal(t, base.History{Oldest: []int64{61}}, v.History())
	for record := range v.Records(0, 0) {
		assert.GreaterOrEqual(t, record.Offset, int64(61))
	}
	v.Close()
	assert.Zero(t, block.Must(r.PlanDelete("t", "")).History)
	r.call(1, func() {
		_, err := r.Broker.Seek("t", "g", 0, 60)
		assert.ErrorIs(t, err, broker.ErrInvalidArgument)
		for _, start := range []int64{0, 1} {
			assert.EqualValues(t, 3, block.Must(r.Broker.SeekTo("t", "g", start)).Lag)
		}
	})
}

// EX-62
func TestWithoutLimits_BringsBackNoSettledRecordWithALimit(t *testing.T) {
	r := newReplica(t, 99, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.ackAll(m, r.hold(m, 64, kib)[:61])
	p := &block.Must(r.Broker.topics.find("t")).partitions[0]
	require.Less(t, p.oldest(), int64(61), "the test needs a segment that is partly settled")

	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{MaxBytes: 99 * kib})) })
	r.restart()
	v := block.Must(r.Broker.View("t"))
	defer v.Close()
	assert.Equal(t, []int64{61}, v.History().Oldest)
	assert.EqualValues(t, 3*kib, r.HistoryBytes())
}

// EX-48, EX-62
func TestWithoutLimits_CountsTheBytesOfTheRecordsThatItShowsDuringAReplay(t *testing.T) {
	r := newReplica(t, 99, 1)
	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{MaxBytes: 99 * kib})) })
	m := r.join(1, "g", "m", base.Rules{})
	for range 64 {
		r.ackAll(m, r.hold(m, 1, kib))
	}
	r.call(1, func() {
		block.Must(r.Broker.Seek("t", "g", 0, 61))
		block.Must(r.Broker.Retain("t", base.Retention{}))
	})
	require.Greater(t, r.HistoryBytes(), int64(3*kib), "the test needs a group within a segment")
	v := block.Must(r.Broker.View("t"))
	defer v.Close()
	assert.Equal(t, v.History().Records*kib, v.History().Bytes)
}

// EX-62
func TestWithoutLimits_BoundsTheBytesOfItsSurplus(t *testing.T) {
	const size = 1 << 20
	r := newEmptyReplica(t, 999, broker.Options{MaxPayload: size})
	r.call(1, func() { block.Must(r.Broker.Create("t", 2)) })
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(1, "the oldest record stays exempt")
	r.take(m, 1)
	all := r.HistoryBytes() + 2*maxSurplusBytes
	var held []base.ConsumerRecord
	for range 2 * maxSurplusBytes / size {
		held = append(held, r.hold(m, 1, size)...)
	}
	assert.Equal(t, all, r.HistoryBytes(), "all records are exempt")
	quarter := len(held) / 4
	r.ackAll(m, held[1:quarter])
	assert.Equal(t, all, r.HistoryBytes(), "the surplus is within its bound")

	r.ackAll(m, held[quarter:])
	assert.InDelta(t, maxSurplusBytes, r.HistoryBytes(), maxSurplusBytes/8)
	start, missed := r.addLateGroup()
	assert.Positive(t, start)
	assert.Equal(t, 1, missed, "only the first record of partition 0")
}

// EX-62, FI-12
func TestWithoutLimits_GivesWayToAFullDiskWithoutACut(t *testing.T) {
	r := newReplica(t, 9, 1)
	r.hold(r.join(1, "g", "m", base.Rules{Order: base.ByKey}), 3, kib)
	r.call(1, func() { assert.True(t, r.ShedHistory()) })
	v := block.Must(r.Broker.View("t"))
	assert.Zero(t, v.HistoryCutAt())
	v.Close()
	_, missed := r.addLateGroup()
	assert.Equal(t, 3, missed)
}

// FI-12
func TestWithoutLimits_KeepsNoSurplusForAWhileAfterAFullDisk(t *testing.T) {
	r := newReplica(t, 99, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.ackAll(m, r.hold(m, 5, kib)[1:])
	r.call(1, func() { r.ShedBytes(1) })
	assert.EqualValues(t, kib, r.HistoryBytes(), "one record is exempt")
	r.restart()
	r.ackAll(m, r.hold(m, 5, kib))
	assert.EqualValues(t, kib, r.HistoryBytes())

	r.now += surplusPause
	r.ackAll(m, r.hold(m, 5, kib))
	assert.EqualValues(t, 6*kib, r.HistoryBytes())
}

// CL-13
func TestWithoutLimits_AllowsALowerMaxBytes(t *testing.T) {
	r := newEmptyReplica(t, 9, broker.Options{MaxBytes: 99 * kib})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	r.hold(r.join(1, "g", "m", base.Rules{Order: base.ByKey}), 3, kib)
	_, err := r.SetMaxBytes(4 * kib)
	assert.NoError(t, err)
}

func TestWithoutLimits_ReservesNoDiskForEachRecord(t *testing.T) {
	r := newReplica(t, 9, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.ackAll(m, r.hold(m, 2, kib))
	before := r.Estimate.Growth
	r.ackAll(m, r.hold(m, 2, kib))
	assert.Equal(t, before, r.Estimate.Growth)
}

func TestWithoutLimits_BeginsWithTheFirstRecordOfItsLevel(t *testing.T) {
	r := newMixedReplica(t, 9, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.hold(m, 2, kib)
	assert.Nil(t, r.Snapshot().Topics["t"].History)

	r.level = codec.Latest
	r.hold(m, 1, kib)
	start, missed := r.addLateGroup()
	assert.EqualValues(t, 2, start)
	assert.Equal(t, 2, missed)
}
