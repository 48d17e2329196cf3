package machine_test

import (
	"bytes"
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

// A delayFile is a file with the topic t, which has room for many delayed records.
type delayFile struct {
	remote.FileMachine
	blocks *mapBlocks
	state  []byte
	now    time.Time
}

func newDelayFile() *delayFile {
	f := &delayFile{blocks: &mapBlocks{complete: 4 << 10}, now: time.UnixMilli(1e12)}
	f.FileMachine = f.load()
	f.call(protocol.Call{Op: "create", Count: 2})
	return f
}

func (f *delayFile) load() remote.FileMachine {
	options := broker.Options{MaxPayload: 1 << 20, KafkaLimits: true}
	return block.Must(machine.NewFile(10_000, options, f.blocks, codec.Latest, f.state))
}

func (f *delayFile) checkpoint() {
	f.blocks.next = map[int64]string{}
	f.state = block.Must(f.Save(f.blocks))
	f.blocks.blocks = f.blocks.next
	f.FileMachine = f.load()
}

func (f *delayFile) entry(c protocol.Call) remote.Entry {
	c.Topic = "t"
	return remote.Entry{Session: 1, Time: f.now, Level: codec.Latest, Call: codec.Latest.Append(nil, &c)}
}

func (f *delayFile) call(c protocol.Call) remote.Outcome {
	f.now = f.now.Add(time.Millisecond)
	return f.Try(f.entry(c))
}

func resultOf[T any](out remote.Outcome) (result T) {
	block.Must(0, codec.Latest.Decode(out.Result.Value, &result))
	return result
}

// send sends records whose payloads are numbers from the first on, and whose delays grow with these.
func (f *delayFile) send(first, count int) {
	for i := first + count - 1; i >= first; i-- {
		o := base.SendOptions{Delay: time.Hour + time.Duration(i)*time.Minute}
		f.call(protocol.Call{Op: "send", Payload: fmt.Sprint(i), Send: &o})
	}
}

func (f *delayFile) step(last base.DelayEnding) base.DelayEnding {
	return resultOf[base.DelayEnding](f.call(protocol.Call{Op: "end_delays", Ending: &last}))
}

// due returns the payloads of the delayed records that are due, in their order.
func (f *delayFile) due() (payloads []string) {
	c := protocol.Call{Op: "delayed", Count: base.MaxPage}
	for {
		page := resultOf[[]base.DelayedRecord](f.call(c))
		for _, d := range page {
			if d.Due.Before(f.now) {
				payloads = append(payloads, d.Record.Payload)
			}
			c.Now, c.Offset = d.Due, d.Sequence
		}
		if len(page) == 0 {
			return payloads
		}
	}
}

// EX-53
func TestEndDelays_GoesInSteps(t *testing.T) {
	f := newDelayFile()
	for range 2 { // so the other records are not the first of their runs
		f.call(protocol.Call{Op: "send", Payload: "overdue", Send: &base.SendOptions{Delay: time.Millisecond}})
	}
	f.send(1000, 1500)
	f.checkpoint()
	f.send(0, 1000)
	var step base.DelayEnding
	var counts []int
	for len(counts) == 0 || step.HasMore {
		step = f.step(step)
		counts = append(counts, step.Count)
		f.send(1500, 10)
		f.checkpoint()
	}
	assert.Equal(t, []int{1024, 1014, 462}, counts, "a step also reads the later records")
	want := []string{"overdue", "overdue"}
	for i := range 2500 {
		want = append(want, fmt.Sprint(i))
	}
	assert.Equal(t, want, f.due())
}

// EX-53. A replica has a queue for the next steps, and one that has restored a snapshot has none.
func TestEndDelays_IsTheSameInAllReplicas(t *testing.T) {
	newReplica := func() remote.Machine { return block.Must(machine.New(5000, broker.Options{KafkaLimits: true})) }
	steady, restored := newReplica(), newReplica()
	now := time.UnixMilli(1e12)
	apply := func(c protocol.Call) remote.Outcome {
		c.Topic = "t"
		call := codec.Latest.Append(nil, &c)
		result := steady.Apply(1, now, codec.Latest, call)
		require.Nil(t, result.Error)
		require.Equal(t, result, restored.Apply(1, now, codec.Latest, call))
		return remote.Outcome{Result: result}
	}
	apply(protocol.Call{Op: "create", Count: 2})
	for i := range 4500 {
		o := base.SendOptions{ID: fmt.Sprint(i), Delay: time.Duration(i+1) * time.Second}
		if i%2 == 0 {
			o.Delay, o.NotBefore = 0, now.Add(o.Delay)
		}
		apply(protocol.Call{Op: "send", Send: &o})
	}
	var step base.DelayEnding
	count := 0
	for _, between := range []func(){
		func() { apply(protocol.Call{Op: "cancel", ID: "1500"}) },
		func() { apply(protocol.Call{Op: "send", Send: &base.SendOptions{Delay: 3000 * time.Second}}) },
		func() {
			steady.MoveWaits(time.Minute)
			restored.MoveWaits(time.Minute)
		},
		func() { apply(protocol.Call{Op: "end_delay", ID: "4400"}) },
		func() { assert.False(t, step.HasMore) },
	} {
		step = resultOf[base.DelayEnding](apply(protocol.Call{Op: "end_delays", Ending: &step}))
		count += step.Count
		between()
		snapshot := codec.Latest.Append(nil, restored.Snapshot())
		require.True(t, bytes.Equal(codec.Latest.Append(nil, steady.Snapshot()), snapshot))
		restored = newReplica()
		restored.Restore(decodeState(snapshot))
	}
	assert.Equal(t, 4498, count)
}

// EX-53
func TestEndDelays_AStepHasLimitedBytes(t *testing.T) {
	f := newDelayFile()
	payload := strings.Repeat("x", 1<<20)
	for range 5 {
		f.call(protocol.Call{Op: "send", Payload: payload, Send: &base.SendOptions{Delay: time.Hour}})
	}
	first := f.step(base.DelayEnding{})
	assert.Equal(t, 4, first.Count)
	assert.Equal(t, 1, f.step(first).Count)
}

// EX-53. The sequence numbers begin again, so they cannot tell that the records are new.
func TestEndDelays_LeavesTheRecordsOfANewSeries(t *testing.T) {
	f := newDelayFile()
	f.send(0, 1025)
	first := f.step(base.DelayEnding{})
	f.call(protocol.Call{Op: "delete_topic"})
	f.call(protocol.Call{Op: "create", Count: 1})
	f.send(2000, 1030)
	require.True(t, f.step(base.DelayEnding{}).HasMore, "another caller")
	assert.Zero(t, f.step(first))
	assert.Len(t, f.due(), 1024)
}

// FI-11
func TestEndDelays_FollowsAClockThatIsSetBack(t *testing.T) {
	f := newDelayFile()
	f.send(0, 1100)
	first := f.step(base.DelayEnding{})
	f.now = f.now.Add(-time.Hour)
	f.MoveWaits(-time.Hour)
	assert.Equal(t, 76, f.step(first).Count)
	assert.Len(t, f.due(), 1100)
}

// FI-06. The run has no ids, so nothing else cancels its records.
func TestEndDelays_EstimatesTheBitsOfARun(t *testing.T) {
	f := newDelayFile()
	for range 8000 {
		f.call(protocol.Call{Op: "send", Send: &base.SendOptions{Delay: time.Minute, Partition: new(0)}})
	}
	f.call(protocol.Call{Op: "send", Send: &base.SendOptions{Delay: time.Hour, Partition: new(0)}})
	f.checkpoint()
	f.now = f.now.Add(time.Minute)
	require.Equal(t, 1, f.step(base.DelayEnding{}).Count)
	growth, before := f.Growth(), len(f.state)
	f.checkpoint()
	assert.LessOrEqual(t, int64(len(f.state)-before), growth)
}

// EX-53. The workers of other processes sleep until a wake-up time.
func TestEndDelays_WakesTheWorkers(t *testing.T) {
	for _, op := range []string{"end_delay", "end_delays"} {
		for _, order := range []base.Order{base.ByPartition, base.ByKey} {
			f := newSavedFile(t, 1, order)
			f.send(2, withIDs("", time.Hour))
			f.reload()
			f.call(protocol.Call{Op: op, ID: "1"}, nil)
			require.Len(t, f.wakeUpTimes, 1)
			assert.LessOrEqual(t, f.wakeUpTimes[0].Due, f.now)
		}
	}
}
