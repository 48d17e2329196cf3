package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// fileWithEachKind returns a file in whose blocks each kind of record is, with the kind as its id. Only the group has
// the records that it has read.
func fileWithEachKind(t *testing.T) *failingFile {
	f := newFailingFile(t, &base.Rules{Order: base.ByKey})
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{MaxBytes: 1}}, nil)
	send := func(id, key string, delay time.Duration) {
		o := base.SendOptions{Partition: new(0), Key: key, ID: id, Delay: delay}
		f.call(protocol.Call{Op: "send", Payload: "payload " + id, Send: &o}, nil)
	}
	for _, id := range []string{"dead", "again", "last"} {
		send(id, id, 0)
	}
	dead := f.take().Records
	f.call(nextCall(0, base.Reject, dead...), nil)
	send("head", "k", 0)
	send("behind", "k", 0)
	send("handled", "other", 0)
	f.call(nextCall(0, base.Ack, f.take().Records[1]), nil)
	send("handled too", "other", 0)
	f.call(nextCall(0, base.Ack, f.take().Records[0]), nil)
	send("unread", "other", 0)
	send("delayed", "other", time.Hour)
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{dead[1].Delivery, dead[2].Delivery}}, nil)
	return f
}

func (f *failingFile) find(id string) (status base.RecordStatus) {
	f.call(protocol.Call{Op: "find", ID: id}, &status)
	return status
}

// EX-64
func TestFind_ReadsEachKindOfRecordFromItsBlock(t *testing.T) {
	f := fileWithEachKind(t)
	for id, want := range map[string]base.WaitCause{
		"dead": "", "again": "turn", "last": "turn", "head": "handler", "behind": "key",
		"unread": "turn", "delayed": "delay",
	} {
		found := f.find(id)
		require.NotNil(t, found.Record, id)
		assert.Equal(t, "payload "+id, found.Record.Payload)
		assert.Equal(t, want, found.Groups[0].WaitsFor, id)
	}
	assert.Equal(t, "head", f.find("behind").Groups[0].Head.ID)
}

// EX-64, FI-10
func TestFind_ExplainsDamage(t *testing.T) {
	for _, id := range []string{"last", "head", "unread"} {
		f := fileWithEachKind(t)
		f.call(protocol.Call{Op: "leave", Group: "g", Member: "m"}, nil)
		f.damaged = "payload " + id
		found := f.find(id)
		assert.Nil(t, found.Record, id)
		assert.Equal(t, base.WaitSalvage, found.Groups[0].WaitsFor, id)
	}

	f := fileWithEachKind(t)
	f.damaged = "payload head"
	behind := f.find("behind")
	assert.Equal(t, base.WaitKey, behind.Groups[0].WaitsFor)
	assert.Empty(t, behind.Groups[0].Head.ID)

	f.damaged = "payload again"
	f.take()
	assert.Equal(t, base.WaitSalvage, f.find("unread").Groups[0].WaitsFor, "the partition is in quarantine")
}

// EX-55, MV-06. After the salvage, the group "g" cannot tell how the second record with the id has ended.
func TestFind_MistakesNoRecordOfAnotherPartitionForARenumberedCopy(t *testing.T) {
	f := newFailingFile(t, &base.Rules{Order: base.ByKey})
	f.call(protocol.Call{Op: "create_group", Group: "slow"}, nil)
	send := func(partition int, id string) base.ConsumerRecord {
		o := base.SendOptions{Partition: &partition, ID: id, Latest: true}
		f.call(protocol.Call{Op: "send", Payload: "payload " + id, Send: &o}, nil)
		return f.take().Records[0]
	}
	earlier := send(1, "twice")
	f.call(nextCall(0, base.Reject, earlier), nil)
	for _, id := range []string{"twice", "lost"} {
		f.call(nextCall(0, base.Ack, send(0, id)), nil)
	}
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{earlier.Delivery}}, nil)
	f.damaged = "payload lost"
	f.machine.DropDamaged(&remote.Damage{})
	assert.Equal(t, base.GroupRecordStatus{Name: "g", State: base.StateUnknown}, f.find("twice").Groups[0])
}

// EX-64. An import accepts a dead letter at the position of another record.
func TestFind_ReturnsNoOtherRecordFromTheDeadLettersPosition(t *testing.T) {
	b, d, _ := connectDirectly(2, event.Options{})
	block.Must(b.Create("t", 1))
	block.Must(b.JoinWith("t", "g", "m", event.Rules{}))
	block.Must(b.Send(t.Context(), "t", "dead", event.SendOptions{ID: "dead"}))
	dead := block.Must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
	block.Must(b.SettleWith("t", "g", "m", dead.Settle(event.Reject), "", time.Time{}))
	other := block.Must(b.Send(t.Context(), "t", "other", event.SendOptions{}))
	state := decodeState(codec.Latest.Append(nil, d.machine.Snapshot()))
	topic := state.Topics["t"]
	topic.IDs = nil // so that only the dead letter has a position for the id
	topic.Groups["g"].Dead[0].Offset = other.Offset
	state.Topics["t"] = topic

	b, d, _ = connectDirectly(2, event.Options{})
	require.NoError(t, d.machine.Import(state))
	found := block.Must(b.Find("t", "dead"))
	require.NotNil(t, found.Record)
	assert.Equal(t, "dead", found.Record.Payload)
}
