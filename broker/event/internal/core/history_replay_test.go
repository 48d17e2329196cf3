package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const beforeReplays = codec.Replays - 1

// atLevel makes the calls of do for a client of this level.
func (r *replica) atLevel(level codec.Level, do func()) {
	require.Zero(r.t, r.storedLevel(), "the level of the log would decide; use newMixedReplica")
	defer func(before codec.Level) { r.level = before }(r.level)
	r.level = level
	do()
}

func (r *replica) retainBytes(maxBytes int64) {
	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{MaxBytes: maxBytes})) })
}

func (r *replica) rewind(start int64) (lag int64) {
	r.call(1, func() { lag = block.Must(r.Broker.SeekTo("t", "g", start)).Lag })
	return lag
}

// newReplay returns a topic with the capacity 1, whose group g replays a record.
func newReplay(t *testing.T, level codec.Level, maxBytes int64) *replica {
	r := newMixedReplica(t, 1, 1)
	r.atLevel(level, func() {
		r.retainBytes(maxBytes)
		m := r.join(1, "g", "m", base.Rules{})
		r.send(0, "past")
		r.settle(m, r.take(m, 1)[0], base.Ack)
		r.rewind(0)
		r.send(0, "present")
	})
	return r
}

func (r *replica) startSend() (waiting int64) {
	r.call(2, func() { waiting = block.Must(r.Send("t", "x", base.SendOptions{}, true)).Waiting })
	return waiting
}

// EX-50
func TestReplay_OfAnOldClientStopsTheSenders(t *testing.T) {
	assert.Zero(t, newReplay(t, codec.Replays, kib).startSend())
	assert.NotZero(t, newReplay(t, beforeReplays, kib).startSend())
}

// EX-50
func TestReplay_AnyClientMakesRoomWithRetain(t *testing.T) {
	for _, level := range []codec.Level{beforeReplays, codec.Replays} {
		r := newReplay(t, codec.Replays, 100)
		sender := r.startSend()
		require.Equal(t, never, r.SenderDue(sender))
		r.atLevel(level, func() { r.retainBytes(kib) })
		assert.Zero(t, r.SenderDue(sender))
	}
}

// EX-49
func TestUnsettled_OnlyForANewClient(t *testing.T) {
	for level, settled := range map[codec.Level]int64{beforeReplays: 1, codec.Replays: 0} {
		r := newMixedReplica(t, 1, 1)
		r.retainBytes(kib)
		m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
		r.send(0, "a")
		r.atLevel(level, func() { r.take(m, 1) })
		assert.Equal(t, []int64{settled}, r.kept("t"), "level %d", level)
	}
}

// EX-49. A salvage may remove the last unsettled record. No later call would then begin the time of the unsettled
// records.
func TestUnsettled_EndsIfARestoredGroupHasNothingLeft(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.retainBytes(kib)
	r.send(0, "a")
	r.take(r.join(1, "g", "m", base.Rules{Order: base.ByKey}), 1)
	state := r.Snapshot()
	require.Equal(t, []int64{1}, state.Topics["t"].History.Open)
	state.Topics["t"].Groups["g"].Windows[0] = stored.Window{}
	restored := block.Must(NewReplicated(1, broker.Options{}, nil))
	restored.Restore(state)
	assert.Empty(t, restored.Snapshot().Topics["t"].History.Open)
}

// EX-47
func TestStart_KnowsDueTimesOnlyForANewClient(t *testing.T) {
	for level, lag := range map[codec.Level]int64{beforeReplays: 0, codec.Replays: 1} {
		r := newMixedReplica(t, 1, 1)
		m := r.join(1, "g", "m", base.Rules{})
		r.sendLater(3000)
		r.now = 4000
		r.atLevel(level, func() { r.take(m, 1) })
		assert.Equal(t, lag, r.rewind(2000), "level %d", level)
	}
}

// EX-47
func TestStart_SelectsPublishedRecordsOnlyForANewClient(t *testing.T) {
	for level, lag := range map[codec.Level]int64{beforeReplays: 0, codec.Replays: 1} {
		r := newMixedReplica(t, 1, 1)
		r.join(1, "g", "m", base.Rules{})
		r.call(1, func() { block.Must(new(block.Must(r.Broker.Topic("t"))).Publish(0, "a")) })
		r.atLevel(level, func() { assert.Equal(t, lag, r.rewind(500), "level %d", level) })
	}
}

// EX-47, CL-05
func TestStart_KnowsTheDueTimeOfARecordThatALossHasPublished(t *testing.T) {
	for level, lag := range map[codec.Level]int64{beforeReplays: 0, codec.Replays: 1} {
		r := newMixedReplica(t, 1, 1)
		m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
		r.send(0, "killer")
		r.sendLater(3000)
		r.take(m, 1)
		r.lose()
		r.now = 4000
		r.take(m, 1)
		r.SetPresence(Call{Session: 1, Time: time.UnixMilli(r.now), Level: level}, remote.Absent)
		require.Nil(t, r.Snapshot().Topics["t"].Delays)
		assert.Equal(t, lag, r.rewind(2000), "level %d", level)
	}
}

// EX-47. In memory, delays run on the broker's own clock, but a start is a time of the system.
func TestStart_FollowsASystemClockThatWasSet(t *testing.T) {
	for _, step := range []time.Duration{time.Hour, -time.Hour} {
		b, c := newMember(t, 2)
		b.createdAt -= step.Milliseconds()
		sent := time.Now()
		_, _, err := c.topic.StartSend("later", &base.SendOptions{Delay: time.Minute})
		require.NoError(t, err)
		due := base.NextOptions{Now: time.UnixMilli(b.now()).Add(2 * time.Minute)}
		taken := block.Must(c.Next(t.Context(), base.Taken{}, nil, 1, &due, &base.Batch{}))
		require.Len(t, taken.Records, 1)
		arrival := time.UnixMilli(c.topic.state.partitions[0].read(0).Arrival())
		assert.WithinRange(t, arrival, sent.Add(time.Minute-time.Second), time.Now().Add(time.Minute+time.Second))

		atFixedTime := base.SendOptions{Time: time.UnixMilli(5), NotBefore: time.UnixMilli(40)}
		_, _, err = c.topic.StartSend("long ago", &atFixedTime)
		require.NoError(t, err)
		block.Must(c.Next(t.Context(), base.Taken{}, nil, 1, &due, &base.Batch{}))
		assert.EqualValues(t, 40, c.topic.state.partitions[1].read(0).Arrival(), "not_before is a time of the system")
	}
}

// EX-50
func TestReplay_MayExceedTheCapacityAfterARestart(t *testing.T) {
	r := newReplay(t, codec.Replays, kib)
	r.restart()
	assert.False(t, r.Snapshot().Topics["t"].Overfull)
	r.send(0, "beyond the capacity")
	assert.True(t, r.Snapshot().Topics["t"].Overfull)

	r.call(1, func() { block.Must(r.Broker.DeleteGroup("t", "g")) })
	r.restart()
	assert.True(t, r.Snapshot().Topics["t"].Overfull)
}

// EX-50
func TestReplay_OfANewGroupDependsOnlyOnItsStart(t *testing.T) {
	r := newReplay(t, codec.Replays, kib)
	r.now = 2000
	r.send(0, "last")
	r.call(1, func() { block.Must(r.Broker.CreateGroupAt("t", "new", 2000, base.ByPartition)) })
	assert.NotZero(t, r.startSend())
}

// EX-50
func TestReplay_OfANewGroupMakesRoomForASender(t *testing.T) {
	for name, addGroup := range map[string]func(*replica){
		"join": func(r *replica) { r.join(1, "g", "m", base.Rules{}) },
		"create": func(r *replica) {
			r.call(1, func() { _, _, _, _ = r.Broker.CreateWith("t", 0, []string{"g"}, base.ByPartition) })
		},
	} {
		r := newReplay(t, codec.Replays, kib)
		r.send(0, "beyond the capacity")
		r.call(1, func() { block.Must(r.Broker.DeleteGroup("t", "g")) })
		sender := r.startSend()
		require.Equal(t, never, r.SenderDue(sender))
		addGroup(r)
		assert.Zero(t, r.SenderDue(sender), name)
	}
}

// EX-46
func TestReplay_ByKeyHoldsTheHistoryAfterARestart(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{Duration: time.Second, MaxBytes: kib})) })
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	r.settle(m, r.take(m, 1)[0], base.Ack)
	r.rewind(0)
	r.take(m, 1)
	r.restart()
	assert.False(t, r.expireAt(5000))
}
