package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (f *failingFile) setClock(by time.Duration) {
	f.now += by.Milliseconds()
	f.machine.MoveWaits(by)
}

// FI-11
func TestMoveWaits_BackoffsAndDeliveries(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newFailingFile(t, &base.Rules{Order: order, Backoff: time.Second})
		f.send(0, 0, "failed")
		f.send(1, 0, "in flight")
		f.call(nextCall(0, base.Fail, f.take().Records[0]), nil)
		f.setClock(-time.Hour)
		assert.Equal(t, f.now+1000, f.due("next"))
		var pending []base.PendingRecord
		f.call(protocol.Call{Op: "pending", Group: "g", Count: 2}, &pending)
		assert.Equal(t, time.UnixMilli(f.now), pending[0].Since)
		assert.Zero(t, pending[0].RestsUntil)

		f.setClock(-time.Duration(f.now+1000) * time.Millisecond)
		f.call(protocol.Call{Op: "pending", Group: "g", Count: 2}, &pending)
		assert.Equal(t, time.UnixMilli(1), pending[1].RestsUntil, "0 would mean none")
	}
}

// FI-11. The records change their order, in memory and in blocks.
func TestMoveWaits_DelayedRecords(t *testing.T) {
	for _, inBlocks := range []bool{false, true} {
		f := newFailingFile(t, &base.Rules{})
		f.send(0, 0, "1", "2", "3") // so that the first due record waits for room
		point := f.now + 1
		for payload, o := range map[string]base.SendOptions{
			"later": {Partition: new(0), Delay: 2 * time.Minute},
			"point": {Partition: new(0), NotBefore: time.UnixMilli(point)},
			"delay": {Partition: new(0), Delay: time.Minute},
		} {
			f.machine.Try(f.entry(encodeFor(protocol.Call{Op: "send", Payload: payload, Send: &o})))
		}
		f.now++
		taken := f.machine.Try(f.entry(encodeFor(nextCall(1, base.Ack)))).Result
		var result base.NextResult
		assert.NoError(t, codec.Latest.Decode(taken.Value, &result))
		if inBlocks {
			f.checkpoint()
		}
		f.setClock(-time.Hour)
		status := f.machine.Try(f.entry(encodeFor(protocol.Call{Op: "inspect"}))).Result
		var d base.TopicStatus
		assert.NoError(t, codec.Latest.Decode(status.Value, &d))
		assert.Equal(t, time.UnixMilli(f.now+60_000), d.NextDue)
		for range 3 {
			result = f.take(result.Records...)
		}
		assert.Empty(t, result.Records)
		for _, want := range []struct {
			payload string
			due     int64
		}{{"delay", f.now + 60_000}, {"later", f.now + 120_000}, {"point", point}} {
			f.now = f.due("next")
			assert.Equal(t, want.due, f.now)
			result = f.take()
			assert.Equal(t, []string{want.payload}, payloadsOf(result))
			f.take(result.Records...)
		}
	}
}

// MV-06
func TestBeginAdditions_LiftsTheLimits(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.send(100, withKeys(1))
	waiting := protocol.Call{Op: "start_send", Send: &base.SendOptions{}}
	f.call(waiting, nil)
	f.call(protocol.Call{Op: "seek", Group: "g", Offset: 1}, nil) // publishes that record
	f.call(waiting, nil)
	f.call(protocol.Call{Op: "start_send_many", Records: make([]base.ProducerRecord, 2)}, nil)
	assert.EqualValues(t, 3, f.saved.BeginAdditions())
	assert.Zero(t, f.saved.BeginAdditions())
	add := func(c protocol.Call) int64 {
		return f.saved.ReplayAdditions(remote.Entry{Level: codec.Latest, Call: encodeFor(c)})
	}
	batch := protocol.Call{Op: "send_many", Records: make([]base.ProducerRecord, 1000)}
	for range 20 { // more than max_bytes
		assert.Zero(t, add(batch))
	}
	batch.Topic = "new"
	assert.EqualValues(t, 1000, add(batch))
	add(protocol.Call{Op: "create", Topic: "new", Count: 1})
	assert.Zero(t, add(batch))
	f.saved.Replay(remote.Entry{Level: codec.Latest, Call: encodeFor(protocol.Call{Op: "seek", Group: "g", Offset: 1})})
	counts := block.Must(f.saved.Fit(remote.Settings{Limit: 100}))
	assert.EqualValues(t, 100+21*1000, counts.Records, "the dropped records stay out")
}

// MV-06
func TestReplayAdditions_KeepsATopicThatWasCreatedWithItsGroups(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.saved.BeginAdditions()
	for _, c := range []protocol.Call{
		{Op: "create_with", Topic: "new", Groups: []string{"g"}},
		{Op: "publish", Topic: "new"},
	} {
		assert.Zero(t, f.saved.ReplayAdditions(remote.Entry{Level: codec.Latest, Call: encodeFor(c)}))
	}
}
