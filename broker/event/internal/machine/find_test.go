package machine_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// requireSameFinds compares the results of find after the call c, which drawCall has drawn at this step. It asks for
// more ids if the call may have dropped records.
func requireSameFinds(t *testing.T, want, got remote.FileMachine, e remote.Entry, c *protocol.Call, step int) {
	ids := []int{step % 20, step * 7919 % (step + 1 + step/3)}
	for i := 0; (c.Seek != nil || len(c.Deliveries) > 0) && i < 20; i++ {
		ids = append(ids, i, step-i*i)
	}
	for _, id := range ids {
		e.Call = e.Level.Append(nil, &protocol.Call{Op: "find", Topic: "t", ID: fmt.Sprint(id)})
		require.Equal(t, want.Try(e).Result, got.Try(e).Result, "id %d after step %d: %+v", id, step, c)
	}
}

// sendIDs sends records with the ids first, first+1 and so on. key returns the key of a record.
func (f *savedFile) sendIDs(first, count int, key func(id int) string) {
	f.send(count, func(i int) base.SendOptions {
		return base.SendOptions{ID: fmt.Sprint(first + i), Key: key(first + i), Partition: new(0)}
	})
}

func ownKey(id int) string { return fmt.Sprint("key", id) }

// states returns the group's states of the ids from first up to, but not including, end.
func (f *savedFile) states(first, end int) string {
	var states []string
	for id := first; id < end; id++ {
		var status base.RecordStatus
		f.call(protocol.Call{Op: "find", ID: fmt.Sprint(id)}, &status)
		states = append(states, string(status.Groups[0].State))
	}
	return strings.Join(states, " ")
}

// rejectEveryOther takes and settles all records, and returns the deliveries of the dead letters.
func (f *savedFile) rejectEveryOther() (deliveries []int64) {
	for records := f.take(); len(records) > 0; records = f.take() {
		for i, r := range records {
			outcome := base.Ack
			if r.Offset%2 == 0 {
				outcome = base.Reject
				deliveries = append(deliveries, r.Delivery)
			}
			f.settle(records[i:i+1], outcome)
		}
	}
	return deliveries
}

func (f *savedFile) dropped() stored.Dropped {
	return stateOf(f.saved).Topics["t"].Groups["g"].Dropped[0]
}

// EX-55
func TestFind_ReadsOnlyTheBlockOfItsDeadLetter(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.blocks.complete = 1
	f.call(protocol.Call{Op: "set_id_window"}, nil)
	f.sendIDs(0, 40, ownKey)
	f.rejectEveryOther()
	f.sendIDs(40, 20, ownKey)
	f.reload()
	var read []string
	reader := readerFunc(func(b remote.Block) (string, error) {
		if content := f.blocks.blocks[b.Offset]; strings.Contains(content, "xxx") { // it has a payload
			read = append(read, content)
		}
		return f.blocks.Get(b)
	})
	f.saved = block.Must(machine.NewFile(100, broker.Options{MaxBytes: 1 << 20}, reader, codec.Latest, f.state))
	assert.Equal(t, "unknown", f.states(39, 40))
	assert.Empty(t, read)
	assert.Equal(t, "waiting", f.states(40, 41))
	assert.Len(t, slices.Compact(read), 1, "only the record")
	read = nil
	assert.Equal(t, "dead_letter", f.states(22, 23))
	assert.Len(t, slices.Compact(read), 1)
}

type readerFunc func(remote.Block) (string, error)

func (read readerFunc) Get(b remote.Block) (string, error) { return read(b) }

// EX-55. The blocks of dead letters from that level have no filter.
func TestFind_ReadsTheDeadLettersOfAnEarlierLevel(t *testing.T) {
	f := newSavedFileAt(t, codec.Find-1, 1, base.ByPartition)
	f.sendIDs(0, 8, ownKey)
	deliveries := f.rejectEveryOther()
	f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries[2:3]}, nil)
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: deliveries[3:]}, nil)
	f.checkpoint()
	var file stored.File
	require.NoError(t, codec.Latest.Decode(f.state, &file))
	file.Shelved["t"].Letters["g"].Dead[0].Filter = nil
	f.state = codec.Latest.Append(nil, &file)
	f.saved = f.load()
	f.level = codec.Latest
	f.call(protocol.Call{Op: "set_id_window"}, nil)
	assert.Equal(t, "dead_letter unknown dead_letter unknown", f.states(0, 4))
}

// EX-55. A query ends no period.
func TestFind_ForgetsAnIDByTheClock(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.sendIDs(0, 2, ownKey)
	f.rejectEveryOther()
	f.sendIDs(2, 1, ownKey)
	f.now += time.Hour.Milliseconds()
	assert.Equal(t, "dead_letter handled waiting", f.states(0, 3))
	f.now++
	assert.Equal(t, "dead_letter unknown waiting", f.states(0, 3))
}

// FI-06
func TestFind_EstimatesItsState(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.sendIDs(0, 100, ownKey)
	f.checkpoint()
	deliveries := f.rejectEveryOther()
	f.checkpoint()
	// The estimate of a loaded state has room to spare, so only the part that a call adds shows a fault.
	for _, c := range []protocol.Call{
		{Op: "discard", Group: "g", Deliveries: deliveries[:25]},
		{Op: "redeliver", Group: "g", Deliveries: deliveries[25:]},
	} {
		growth, size := f.saved.Growth(), len(f.state)
		f.call(c, nil)
		growth = f.saved.Growth() - growth
		f.checkpoint()
		assert.LessOrEqual(t, int64(len(f.state)-size), growth, c.Op)
	}
}

// FI-06, EX-55
func TestFind_DoesNotGuessAfterAFullDisk(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.sendIDs(0, 6, ownKey)
	deliveries := f.rejectEveryOther()
	f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries[:1]}, nil)
	growth := f.saved.Growth()
	f.diskFull = true
	f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries[1:2]}, nil)
	assert.Equal(t, growth, f.saved.Growth())
	assert.Equal(t, "dropped unknown unknown handled dead_letter handled", f.states(0, 6))
}

// EX-55
func TestFind_KeepsOldRangesOnlyWhileTheirIDsAreRemembered(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.sendIDs(0, 100, ownKey)
	deliveries := f.rejectEveryOther()
	f.sendIDs(100, 100, ownKey)
	deliveries = append(deliveries, f.rejectEveryOther()...)
	f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries}, nil)
	assert.Len(t, f.dropped().Ranges, 100)
	assert.Equal(t, "dropped handled", f.states(0, 2))
	f.now += time.Hour.Milliseconds() + 1
	f.sendIDs(200, 1, ownKey)
	assert.Len(t, f.dropped().Ranges, 64)
	assert.EqualValues(t, 71, f.dropped().UnknownBelow)
}

// EX-55, MV-06. A lost record must not look handled, and a lost redelivery must not hold its id for ever.
func TestFind_DoesNotGuessAfterDamage(t *testing.T) {
	for name, c := range map[string]struct {
		damaged string // a text of the damaged block
		seeks   bool   // or else salvages
		want    string
	}{
		"nothing":                   {"", false, "dead_letter handled waiting waiting waiting waiting waiting"},
		"dead letter":               {"a0", false, "unknown unknown waiting waiting waiting waiting waiting"},
		"redelivery":                {"c2", false, "dead_letter unknown unknown waiting waiting waiting waiting"},
		"held-back record":          {"d4", false, "dead_letter unknown waiting waiting unknown waiting waiting"},
		"record of the log":         {"f6", false, "dead_letter unknown waiting waiting waiting waiting unknown"},
		"seek":                      {"", true, "dead_letter handled waiting dropped dropped dropped dropped"},
		"seek past a damaged block": {"d4", true, "dead_letter unknown waiting dropped unknown dropped dropped"},
	} {
		f := newFailingFile(t, &base.Rules{Order: base.ByKey})
		send := func(payloads ...string) {
			for _, payload := range payloads {
				o := base.SendOptions{Partition: new(0), Key: payload[:1], ID: payload[1:2], Time: time.UnixMilli(1)}
				f.call(protocol.Call{Op: "send", Payload: "payload " + payload, Send: &o}, nil)
			}
		}
		send("a0", "b1", "c2")
		records := f.take().Records
		f.call(nextCall(0, base.Reject, records[0], records[2]), nil)
		send("d3", "d4")
		f.take(records[1])
		send("e5", "f6")
		f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{records[2].Delivery}}, nil)
		f.call(protocol.Call{Op: "leave", Group: "g", Member: "m"}, nil)
		f.damaged = "payload " + cmp.Or(c.damaged, "none")
		if c.seeks {
			f.call(protocol.Call{Op: "seek", Group: "g", Offset: 7}, nil)
		} else {
			f.machine.DropDamaged(&remote.Damage{})
			f.checkpoint()
		}
		var states []string
		for id := range 7 {
			var status base.RecordStatus
			f.call(protocol.Call{Op: "find", ID: fmt.Sprint(id)}, &status)
			states = append(states, string(status.State))
		}
		assert.Equal(t, c.want, strings.Join(states, " "), name)
		if !c.seeks && c.damaged != "" {
			var wasRemembered bool
			f.call(protocol.Call{Op: "forget", ID: c.damaged[1:]}, &wasRemembered)
			assert.False(t, wasRemembered, name)
		}
	}
}

// EX-55, MV-06. The group "slow" keeps the id, while the group "g" loses the dead letter, or has it at an old offset.
func TestFind_DoesNotGuessAboutARecordThatASalvageKeeps(t *testing.T) {
	for damaged, want := range map[string]base.RecordState{"the reason": "unknown", "second": "dead_letter"} {
		f := newFailingFile(t, &base.Rules{Order: base.ByKey})
		f.call(protocol.Call{Op: "create_group", Group: "slow"}, nil)
		for _, id := range []string{"first", "second", "third"} {
			f.call(protocol.Call{Op: "send", Payload: id, Send: &base.SendOptions{Partition: new(0), ID: id}}, nil)
		}
		records := f.take().Records
		reject := nextCall(0, base.Reject, records[0])
		reject.Reason = "the reason"
		f.call(reject, nil)
		f.take(records[1:]...)
		f.damaged = damaged
		f.machine.DropDamaged(&remote.Damage{})
		var status base.RecordStatus
		f.call(protocol.Call{Op: "find", ID: "first"}, &status)
		assert.Equal(t, want, status.Groups[0].State, damaged)
		assert.Equal(t, base.StateWaiting, status.Groups[1].State, damaged)
	}
}

// EX-55, MV-06. The log gets new offsets, but the copies of the group "g" keep the old ones.
func TestFind_SeesTheCopiesOfRenumberedRecords(t *testing.T) {
	f := newFailingFile(t, &base.Rules{Order: base.ByKey})
	f.capacity = 9
	f.checkpoint()
	f.call(protocol.Call{Op: "join", Group: "slow", Member: "m", Room: base.MaxPartitions}, nil)
	ids := []string{"dead", "failing", "redelivered", "acknowledged", "lost", "following"}
	for _, id := range ids {
		o := base.SendOptions{Partition: new(0), ID: id, Key: id[:1]}
		f.call(protocol.Call{Op: "send", Payload: "payload " + id, Send: &o}, nil)
	}
	records := f.take().Records
	f.call(nextCall(0, base.Reject, records[0], records[2]), nil)
	f.call(nextCall(0, base.Retry, records[1]), nil)
	f.call(nextCall(0, base.Ack, records[3:]...), nil)
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{records[2].Delivery}}, nil)
	f.damaged = "payload lost"
	f.machine.DropDamaged(&remote.Damage{})
	f.checkpoint()
	var last base.NextResult
	for range ids {
		next := nextCall(1, base.Ack, last.Records...)
		next.Group = "slow"
		last = base.NextResult{}
		f.call(next, &last)
	}
	states := func() (all []base.RecordState) {
		for _, id := range ids {
			var status base.RecordStatus
			f.call(protocol.Call{Op: "find", ID: id}, &status)
			all = append(all, status.State)
		}
		return all
	}
	assert.Equal(t, "[dead_letter retrying waiting unknown unknown waiting]", fmt.Sprint(states()))
	f.call(protocol.Call{Op: "reject_id", Group: "g", ID: "failing"}, nil)
	assert.Equal(t, base.StateDeadLetter, states()[1], "its old offset does not make it outdated")
}

// EX-55. Only the option latest pays for a search in all blocks.
func TestFind_OutdatesDeadLettersInBlocks(t *testing.T) {
	f := newSavedFile(t, 12, base.ByKey)
	f.blocks.complete = 1
	f.call(protocol.Call{Op: "set_id_window"}, nil)
	for p := range 12 {
		f.send(100, func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(100*p + i), Partition: &p} })
		f.settle(f.take(), base.Reject)
		f.settle(f.take(), base.Reject)
	}
	f.reload()
	again := []base.SendOptions{{ID: "0"}, {ID: "1", Latest: true}, {ID: "176"}}
	f.send(len(again), func(i int) base.SendOptions { return again[i] })
	f.settle(f.take(), base.Ack)
	f.reload()
	f.whole = f.load()
	assert.Equal(t, "dead_letter unknown dead_letter", f.states(0, 3))
	assert.Equal(t, "unknown dead_letter", f.states(176, 178))
}

// MV-06. Only the time is lost.
func TestFind_NeedsNoFilter(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.sendIDs(0, 1, ownKey)
	f.rejectEveryOther()
	f.checkpoint()
	filter := *machine.CoreOf(f.saved).SnapshotFile().Shelved["t"].Letters["g"].Dead[0].Filter
	reader := readerFunc(func(b remote.Block) (string, error) {
		if b == filter {
			return "", &remote.DamageError{Cause: "unreadable"}
		}
		return f.blocks.Get(b)
	})
	f.saved = block.Must(machine.NewFile(100, broker.Options{MaxBytes: 1 << 20}, reader, codec.Latest, f.state))
	assert.Equal(t, "dead_letter", f.states(0, 1))
	var report remote.Damage
	f.saved.DropDamaged(&report)
	assert.Len(t, report.Faults, 1)
	assert.Empty(t, report.Losses)
	f.reload()
	assert.NotContains(t, f.blocks.blocks, filter.Offset)
	assert.Equal(t, "dead_letter", f.states(0, 1))
}

// EX-55, EX-36. The group "slow" makes the topic retain the records, so their ids get the new positions.
func TestFind_FollowsACopyToOtherPartitions(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newSavedFile(t, 2, order)
		send := func(first, count int) {
			f.send(count, func(i int) base.SendOptions {
				return base.SendOptions{ID: fmt.Sprint(first + i), Partition: new(1)}
			})
		}
		f.call(protocol.Call{Op: "publish"}, nil) // moves the offsets in the copy
		f.settle(f.take(), base.Ack)
		send(0, 4)
		deliveries := f.rejectEveryOther()
		f.call(protocol.Call{Op: "create_group", Group: "slow"}, nil)
		send(4, 4)
		deliveries = append(deliveries, f.rejectEveryOther()...)
		f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: deliveries[1:3]}, nil)
		f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries[3:]}, nil)
		f.call(protocol.Call{Op: "leave", Group: "g", Member: "m"}, nil)
		settings := remote.Settings{Limit: 100, Limits: *machine.CoreOf(f.saved).Broker.Limits()}
		for _, m := range []remote.FileMachine{f.saved, f.whole} {
			block.Must(m.(remote.Repartitioner).Repartition(map[string]int{"t": 1}, settings))
			block.Must(m.Fit(settings))
		}
		f.reload()
		f.whole = f.load()
		assert.Equal(t, "dead_letter unknown waiting unknown waiting handled dropped handled", f.states(0, 8), order)
		f.call(protocol.Call{Op: "set_id_window"}, nil)
		assert.True(t, f.isDuplicate("2"))
		f.call(protocol.Call{Op: "join_with", Group: "g", Member: "m", Rules: &base.Rules{Order: order}}, nil)
		f.settle(f.take(), base.Ack)
		assert.False(t, f.isDuplicate("2"))
	}
}

// The core trusts the ranges, and only a settlement frees the id of a redelivery.
func TestImport_ChecksWhatFindNeeds(t *testing.T) {
	importWith := func(change func(*stored.Group)) (remote.Machine, error) {
		state := decodeState(richSnapshot(t))
		g := state.Topics["t"].Groups["p"]
		change(&g)
		state.Topics["t"].Groups["p"] = g
		m := block.Must(machine.New(importSettings.Limit, broker.Options(importSettings.Limits)))
		return m, m.Import(state)
	}
	for _, dropped := range [][]stored.Dropped{
		{{}},
		{{}, {UnknownBelow: -1}},
		{{}, {Ranges: []stored.DroppedRange{{First: 1, End: 1}}}},
		{{}, {Ranges: []stored.DroppedRange{{First: 2, End: 3}, {First: 0, End: 1}}}},
	} {
		_, err := importWith(func(g *stored.Group) { g.Dropped = dropped })
		assert.ErrorContains(t, err, "range of dropped records", "%v", dropped)
	}
	var want []stored.RedeliveredID
	m, err := importWith(func(g *stored.Group) {
		want = slices.Clone(g.RedeliveredIDs)
		g.RedeliveredIDs[0].Count++
		g.RedeliveredIDs = append(g.RedeliveredIDs, stored.RedeliveredID{Partition: 99, Count: 1})
	})
	require.NoError(t, err)
	assert.Equal(t, want, stateOf(m).Topics["t"].Groups["p"].RedeliveredIDs)
}

// EX-55. In an outage, each of very many keys has a backlog in a block of its own.
func TestFind_ReadsOnlyTheBacklogOfItsKey(t *testing.T) {
	const keys = 20
	f := newSavedFile(t, 1, base.ByKey)
	f.sendIDs(0, 3*keys, func(id int) string { return ownKey(id % keys) })
	f.sendIDs(3*keys, 2, ownKey)
	records := f.take()
	f.settle(records[keys:], base.Reject)
	f.call(protocol.Call{Op: "create_group", Group: "late"}, nil)
	f.checkpoint()
	blocksRead := func(want string, id int) int {
		read := map[remote.Block]bool{}
		reader := readerFunc(func(b remote.Block) (string, error) {
			if content := f.blocks.blocks[b.Offset]; strings.Contains(content, "xxx") { // it has a payload
				read[b] = true
			}
			return f.blocks.Get(b)
		})
		f.saved = block.Must(machine.NewFile(100, broker.Options{MaxBytes: 1 << 20}, reader, codec.Latest, f.state))
		assert.Equal(t, want, f.states(id, id+1))
		return len(read)
	}
	// One block is from the log, which has the content of the record and of its head.
	assert.Equal(t, 2, blocksRead("waiting", 3*keys-1))
	assert.Equal(t, 2, blocksRead("dead_letter", 3*keys), "no backlog, but the dead letter")
	f.now += 2 * time.Hour.Milliseconds() // only the window keeps the id now
	assert.Equal(t, 2, blocksRead("waiting", 3*keys-1))
}

// EX-55. The calls of earlier releases track nothing until a client of this level has joined the group.
func TestFind_DoesNotGuessAboutTheCallsOfAnEarlierLevel(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newSavedFileAt(t, codec.Find-1, 1, order)
		// It gives 4 records the states dropped, handled, waiting and dropped.
		endRecords := func(first int) {
			f.level = codec.Find - 1
			f.sendIDs(first, 3, ownKey)
			deliveries := f.rejectEveryOther()
			f.sendIDs(first+3, 1, ownKey)
			f.call(protocol.Call{Op: "seek", Group: "g", Offset: int64(first + 4)}, nil)
			f.call(protocol.Call{Op: "discard", Group: "g", Deliveries: deliveries[len(deliveries)-2:][:1]}, nil)
			f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: deliveries[len(deliveries)-1:]}, nil)
		}
		endRecords(0)
		f.checkpoint()
		f.level = codec.LogRules - 1
		assert.Equal(t, "unknown unknown unknown unknown", f.states(0, 4), order)
		f.call(protocol.Call{Op: "join_with", Group: "g", Member: "new", Rules: &base.Rules{Order: order}}, nil)
		f.call(protocol.Call{Op: "leave", Group: "g", Member: "new"}, nil)
		assert.Equal(t, "unknown unknown unknown unknown", f.states(0, 4), order)

		endRecords(4) // as an old client of a cluster can
		f.level = codec.LogRules - 1
		f.checkpoint()
		assert.Equal(t, "dropped handled waiting dropped", f.states(4, 8), order)
		f.call(protocol.Call{Op: "set_id_window"}, nil)
		assert.False(t, f.isDuplicate("6"), "the old call holds no id")
	}
}
