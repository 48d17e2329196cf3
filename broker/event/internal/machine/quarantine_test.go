package machine_test

import (
	"cmp"
	"errors"
	"fmt"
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
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A failingFile drives a machine as a file does, with a checkpoint after each call, and a block for each record. It has
// the topic t with two partitions, and the member m of the group g.
type failingFile struct {
	mapBlocks
	t        *testing.T
	machine  remote.FileMachine
	state    []byte
	capacity int
	options  broker.Options
	rules    *base.Rules
	session  remote.Session // 0 means 1
	now      int64
	damaged  string   // the blocks with this text cannot be read; may be empty
	calls    []string // the quarantines
}

func newFailingFile(t *testing.T, rules *base.Rules) *failingFile {
	f := &failingFile{mapBlocks: mapBlocks{complete: 1}, t: t, rules: rules, now: 1e12}
	f.load()
	f.call(protocol.Call{Op: "create", Count: 2}, nil)
	f.join("m")
	return f
}

func (f *failingFile) Get(b remote.Block) (string, error) {
	if f.damaged != "" && strings.Contains(f.blocks[b.Offset], f.damaged) {
		return "", &remote.DamageError{Cause: "unreadable"}
	}
	return f.blocks[b.Offset], nil
}

func (f *failingFile) load() {
	f.machine = block.Must(machine.NewFile(cmp.Or(f.capacity, 3), f.options, f, codec.Latest, f.state))
}

func (f *failingFile) checkpoint() {
	f.next = map[int64]string{}
	f.state = block.Must(f.machine.Save(f))
	f.blocks = f.next
	f.load()
}

func (f *failingFile) entry(call []byte) remote.Entry {
	return remote.Entry{Session: cmp.Or(f.session, 1), Time: time.UnixMilli(f.now), Level: codec.Latest, Call: call}
}

// change repeats do after each quarantine. It returns false if no quarantine helps.
func (f *failingFile) change(do func()) bool {
	for {
		failed := func() (failed bool) {
			defer func() { failed = recover() != nil }()
			do()
			return false
		}()
		if !failed {
			f.checkpoint()
			return true
		}
		call := f.machine.Quarantine()
		f.load()
		if call == nil {
			return false
		}
		if f.machine.Try(f.entry(call)).Effect == remote.Nothing {
			return false
		}
		var c protocol.Call
		require.NoError(f.t, codec.Latest.Decode(call, &c))
		f.calls = append(f.calls, fmt.Sprint(c.Group, "/", c.Partition))
		require.Less(f.t, len(f.calls), 10)
		f.checkpoint()
	}
}

func encodeFor(c protocol.Call) []byte {
	c.Topic = cmp.Or(c.Topic, "t")
	return codec.Latest.Append(nil, &c)
}

// try decodes the result into value, which may be nil.
func (f *failingFile) try(c protocol.Call, value any) error {
	var result remote.Result
	if !f.change(func() { result = f.machine.Try(f.entry(encodeFor(c))).Result }) {
		return broker.ErrDamaged
	}
	if result.Error != nil {
		return result.Error
	}
	if value == nil {
		return nil
	}
	return codec.Latest.Decode(result.Value, value)
}

func (f *failingFile) call(c protocol.Call, value any) {
	f.t.Helper()
	require.NoError(f.t, f.try(c, value))
}

func (f *failingFile) join(member string) {
	c := protocol.Call{Op: "join_with", Group: "g", Member: member, Rules: f.rules}
	if f.rules == nil {
		c.Op = "join"
		c.Room = base.MaxPartitions
	}
	f.call(c, nil)
}

// send takes the first letter of each payload as its key.
func (f *failingFile) send(partition int, delay time.Duration, payloads ...string) {
	for _, payload := range payloads {
		o := base.SendOptions{Partition: &partition, Key: payload[:1], Delay: delay}
		f.call(protocol.Call{Op: "send", Payload: payload, Send: &o}, nil)
	}
}

func nextCall(count int, outcome base.Outcome, done ...base.ConsumerRecord) protocol.Call {
	c := protocol.Call{Op: "next", Group: "g", Member: "m", Count: count}
	for i := range done {
		c.Settlements = append(c.Settlements, done[i].Settle(outcome))
	}
	return c
}

// take acknowledges the records, and takes the next.
func (f *failingFile) take(done ...base.ConsumerRecord) (result base.NextResult) {
	f.t.Helper()
	f.call(nextCall(base.MaxRecords, base.Ack, done...), &result)
	return result
}

func payloadsOf(result base.NextResult) (payloads []string) {
	for _, r := range result.Records {
		payloads = append(payloads, r.Payload)
	}
	return payloads
}

func (f *failingFile) due(op string) int64 {
	return f.machine.Watch(codec.Latest, encodeFor(protocol.Call{Op: op, Group: "g", Member: "m"}))().Due
}

// onlyDamageIsLeft asks both a wait for an idle group and its watch.
func (f *failingFile) onlyDamageIsLeft() bool {
	var backlog string
	err := f.try(protocol.Call{Op: "backlog", Group: "g"}, &backlog)
	require.Equal(f.t, backlog == "", f.due("backlog") == 0)
	return errors.Is(err, broker.ErrDamaged)
}

func (f *failingFile) damagedPartitions() int {
	var status base.TopicStatus
	f.call(protocol.Call{Op: "inspect"}, &status)
	return status.Groups[0].Damaged
}

// FI-10
func TestQuarantine_HoldsUpOnePartition(t *testing.T) {
	for i := range 4 {
		f := newFailingFile(t, &base.Rules{Order: []base.Order{base.ByPartition, base.ByKey}[i/2]})
		bad := i % 2
		f.send(1-bad, 0, "sound")
		f.send(bad, 0, "bad")
		f.damaged = "bad"
		assert.Equal(t, 1, f.damagedPartitions(), "before a call needs the block")
		taken := f.take()
		assert.Equal(t, []string{"sound"}, payloadsOf(taken))
		assert.Equal(t, base.Bit(bad), taken.Quarantined)
		assert.False(t, f.onlyDamageIsLeft())
		assert.Empty(t, f.take(taken.Records...).Records)
		assert.Empty(t, f.take().Records)
		assert.True(t, f.onlyDamageIsLeft())
		assert.EqualValues(t, remote.Never, f.due("next"))
		f.send(1-bad, 0, "later")
		assert.Zero(t, f.due("next"))
		f.take(f.take().Records...)
		assert.Equal(t, []string{fmt.Sprint("g/", bad)}, f.calls)

		f.damaged = ""
		assert.Equal(t, 1, f.damagedPartitions(), "until a member joins")
		f.join("n")
		f.call(protocol.Call{Op: "leave", Group: "g", Member: "n"}, nil)
		assert.Zero(t, f.damagedPartitions())
		taken = f.take()
		assert.Equal(t, []string{"bad"}, payloadsOf(taken))
		f.take(taken.Records...)
		assert.False(t, f.onlyDamageIsLeft())
	}
}

// FI-10
func TestQuarantine_OfAllPartitionsFailsTheCall(t *testing.T) {
	f := newFailingFile(t, &base.Rules{})
	f.send(0, 0, "sound", "bad")
	f.send(1, 0, "bad")
	f.damaged = "bad"
	taken := f.take()
	err := f.try(nextCall(1, base.Ack, taken.Records...), nil)
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.ErrorContains(t, err, `holds up the partitions [0 1] of topic "t" for group "g"`)
	assert.Zero(t, f.due("next"))
	var settled base.NextResult
	f.call(nextCall(0, base.Ack, taken.Records...), &settled)
	assert.Equal(t, []int{base.Settled}, settled.Settled, "the failed call has settled nothing")
	stranger := protocol.Call{Op: "next", Group: "g", Member: "x", Count: 1}
	assert.ErrorIs(t, f.try(stranger, nil), broker.ErrInvalidArgument)

	f.call(protocol.Call{Op: "seek", Group: "g", Partition: 1, Offset: 1}, nil)
	assert.Equal(t, base.Bit(0), f.take().Quarantined)
}

// FI-10
func TestQuarantine_FailsAMemberWithoutRulesThatHasNothingToDo(t *testing.T) {
	f := newFailingFile(t, nil)
	f.send(0, 0, "bad")
	f.send(1, 0, "first", "second")
	f.damaged = "bad"
	poll := protocol.Call{Op: "poll", Group: "g", Member: "m", Count: 2, Room: base.AnyRoom}
	f.call(poll, nil)
	assert.ErrorIs(t, f.try(poll, nil), broker.ErrDamaged)
	f.call(protocol.Call{Op: "ack", Group: "g", Member: "m", Partition: 1}, nil)
	assert.Empty(t, f.take(f.take().Records...).Records)
	assert.ErrorIs(t, f.try(nextCall(1, base.Ack), nil), broker.ErrDamaged)
	assert.Zero(t, f.due("next"))

	f.join("a")
	assert.ErrorIs(t, f.try(protocol.Call{Op: "next", Group: "g", Member: "a", Count: 1}, nil), broker.ErrDamaged)
	assert.Empty(t, f.take().Records, "another member owns the partition")
}

// FI-10
func TestQuarantine_OfDelayedRecords(t *testing.T) {
	f := newFailingFile(t, &base.Rules{})
	f.send(0, time.Minute, "later")
	f.send(1, time.Second, "bad")
	f.send(1, 0, "undelayed")
	f.damaged = "bad"
	f.now += 2000
	taken := f.take()
	assert.Equal(t, []string{"undelayed"}, payloadsOf(taken))
	assert.Equal(t, base.Bit(1), taken.Quarantined)
	f.take(taken.Records...)
	assert.False(t, f.onlyDamageIsLeft())
	f.now = f.due("next")
	taken = f.take()
	assert.Equal(t, []string{"later"}, payloadsOf(taken))
	f.take(taken.Records...)
	assert.True(t, f.onlyDamageIsLeft())
	assert.Equal(t, []string{"/1"}, f.calls)

	f.damaged = ""
	f.join("a")
	assert.Equal(t, []string{"bad"}, payloadsOf(f.take()))
}

// FI-10. The block is damaged after the delivery.
func TestQuarantine_EndsADeliveryWhoseSettlementNeedsTheBlock(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newFailingFile(t, &base.Rules{Order: order})
		f.send(0, 0, "sound")
		f.send(1, 0, "bad", "other")
		taken := f.take().Records
		f.damaged = "bad"
		var result base.NextResult
		f.call(nextCall(0, base.Reject, taken...), &result)
		assert.Equal(t, []int{base.Settled, base.Late, base.Settled}[:len(taken)], result.Settled)
		assert.Equal(t, []string{"g/1", "g/1"}, f.calls)
		assert.True(t, f.onlyDamageIsLeft())
		again := protocol.Call{Op: "quarantine", Group: "g", Partition: 1}
		effect := f.machine.Try(f.entry(encodeFor(again))).Effect
		assert.Equal(t, remote.Nothing, effect, "otherwise a file would repeat a call for ever")
	}
}

// FI-10, CL-18. The last return makes a dead letter, which needs the block.
func TestQuarantine_LetsAConnectionCloseAfterTheFreeReturns(t *testing.T) {
	const freeReturns = 3
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newFailingFile(t, &base.Rules{Order: order, MaxAttempts: 1})
		closeConnection := func() bool { return f.change(func() { f.machine.End(f.entry(nil), false) }) }
		f.send(1, 0, "bad")
		for range freeReturns {
			f.take()
			require.True(t, closeConnection())
			f.join("m")
		}
		f.take()
		f.damaged = "bad"
		assert.True(t, closeConnection(), order)
		assert.Contains(t, f.calls, "g/1", order)
	}
}

// FI-10. All partitions share the queue of suspects.
func TestQuarantine_OfASuspect(t *testing.T) {
	for _, isInFlight := range []bool{false, true} {
		f := newFailingFile(t, &base.Rules{Order: base.ByKey, MaxAttempts: 1})
		lose := func() {
			require.True(t, f.change(func() { f.machine.End(f.entry(nil), true) }))
			f.join("m")
		}
		f.send(0, 0, "bad")
		f.send(1, 0, "first", "second")
		f.take()
		lose()
		if isInFlight { // then its dead letter needs the block
			assert.Equal(t, []string{"bad"}, payloadsOf(f.take()))
		}
		f.damaged = "bad"
		lose()
		assert.Equal(t, []string{"first"}, payloadsOf(f.take()), "the other suspects still come alone")
	}
}

// FI-10
func TestQuarantine_AWaitForAnIdleGroupReadsNoDamagedRedelivery(t *testing.T) {
	f := newFailingFile(t, &base.Rules{})
	f.send(0, 0, "bad")
	letter := f.take().Records
	f.call(nextCall(0, base.Reject, letter...), nil)
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{letter[0].Delivery}}, nil)
	f.send(1, 0, "sound")
	f.damaged = "bad"
	var backlog string
	f.call(protocol.Call{Op: "backlog", Group: "g"}, &backlog)
	assert.Contains(t, backlog, "2 left, the first in partition 1 at offset 0")
}

// FI-10
func TestQuarantine_DoesNotHelpAnOperatorsCall(t *testing.T) {
	f := newFailingFile(t, &base.Rules{Order: base.ByKey})
	f.send(0, 0, "a dead letter")
	letter := f.take().Records
	f.call(nextCall(0, base.Reject, letter...), nil)
	redeliver := protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{letter[0].Delivery}}
	f.damaged = "dead letter"
	assert.ErrorIs(t, f.try(redeliver, nil), broker.ErrDamaged)
	f.damaged = ""
	f.call(redeliver, nil)
	f.send(0, 0, "a bad record")
	f.take()

	f.damaged = "bad"
	f.call(protocol.Call{Op: "describe"}, nil)
	assert.ErrorIs(t, f.try(protocol.Call{Op: "peek", Group: "g", Count: 1}, nil), broker.ErrDamaged)
	assert.Empty(t, f.calls)
	for _, c := range []protocol.Call{{Topic: "x"}, {Group: "x"}, {Group: "g", Partition: 2}, {}} {
		c.Op = "quarantine"
		effect := f.machine.Try(f.entry(encodeFor(c))).Effect
		assert.Equal(t, remote.Nothing, effect, c)
	}
}
