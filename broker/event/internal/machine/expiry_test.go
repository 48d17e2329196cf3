package machine_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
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

// withRoomForOne are the calls that make a topic with one record, in a broker with the capacity 2.
var withRoomForOne = []protocol.Call{{Op: "create", Count: 1}, {Op: "publish"}}

func pairWithin(timeout time.Duration) protocol.Call {
	return protocol.Call{Op: "start_send_many", Records: make([]base.ProducerRecord, 2), Timeout: timeout}
}

func singleWithin(timeout time.Duration) protocol.Call {
	return protocol.Call{Op: "start_send", Send: &base.SendOptions{}, Timeout: timeout}
}

// replicaAfter returns a state machine that has applied withRoomForOne and these calls at the time 0.
func replicaAfter(level codec.Level, calls ...protocol.Call) remote.Machine {
	m := block.Must(machine.New(2, broker.Options{}))
	for _, c := range append(withRoomForOne[:2:2], calls...) {
		c.Topic = "t"
		m.Apply(1, time.Unix(0, 0), level, level.Append(nil, c))
	}
	return m
}

// recordsAt returns the number of records after a call at this time.
func recordsAt(t *testing.T, m remote.Machine, milliseconds int64) int {
	m.Apply(2, time.UnixMilli(milliseconds), codec.Latest, encodeFor(protocol.Call{Op: "expire_sends"}))
	require.NoError(t, machine.CoreOf(m).Broker.CheckInvariants())
	return len(stateOf(m).Topics["t"].Partitions[0].Records)
}

func TestExpiry_LeavesOlderLevelsAlone(t *testing.T) {
	for level, records := range map[codec.Level]int{4: 1, 5: 2} {
		m := replicaAfter(level, pairWithin(time.Second), singleWithin(time.Minute))
		assert.Equal(t, 1, recordsAt(t, m, 1000))
		assert.Equal(t, records, recordsAt(t, m, 1001))

		m = replicaAfter(level, pairWithin(base.Forever), singleWithin(base.Forever))
		assert.Equal(t, 1, recordsAt(t, m, 1<<40))
		m.SetPresence(1, remote.Absent, time.UnixMilli(1<<40), codec.Latest)
		assert.Equal(t, records, recordsAt(t, m, 1<<40))
	}
}

func TestExpiry_FollowsTheOrderOfTheDeadlines(t *testing.T) {
	for timeout, records := range map[time.Duration]int{time.Second: 1, 2 * time.Second: 2, 3 * time.Second: 2} {
		m := replicaAfter(codec.Latest, pairWithin(2*time.Second), singleWithin(timeout))
		assert.Equal(t, records, recordsAt(t, m, 5000), timeout)
	}
}

// FI-11
func TestExpiry_MovesWithTheClock(t *testing.T) {
	m := replicaAfter(codec.Latest, pairWithin(time.Hour), singleWithin(base.Forever))
	m.MoveWaits(-time.Hour + time.Second)
	assert.Equal(t, 1, recordsAt(t, m, 1000))
	assert.Equal(t, 2, recordsAt(t, m, 1001))
}

// A salvage must not publish the refused record.
func TestExpiry_PutsARefusedCallIntoTheJournal(t *testing.T) {
	m := block.Must(machine.NewFile(2, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	try := func(c protocol.Call, second int64) remote.Outcome {
		return m.Try(remote.Entry{Time: time.Unix(second, 0), Level: codec.Latest, Call: encodeFor(c)})
	}
	for _, c := range append(withRoomForOne[:2:2], pairWithin(time.Second)) {
		try(c, 0)
	}
	refused := protocol.Call{Op: "send_many", Records: make([]base.ProducerRecord, 2)}
	assert.Equal(t, remote.Nothing, try(refused, 1).Effect)
	try(protocol.Call{Op: "describe"}, 2) // must change nothing, because it gets no entry
	out := try(refused, 2)
	assert.Equal(t, remote.Changed, out.Effect)
	assert.True(t, out.LeavesOut)
	assert.Equal(t, []remote.WakeUpTime{{WakeUp: remote.ControlChange}}, out.WakeUpTimes)
}

// Other processes replay most polls without the payloads, and these would fit any buffer.
func TestReplay_OfAPollWhoseBufferWasTooSmallTakesNothing(t *testing.T) {
	for cause, c := range map[string]protocol.Call{
		"a sender expires": {Op: "start_send_many", Records: make([]base.ProducerRecord, 100), Timeout: time.Second},
		"a record is due":  {Op: "send", Send: &base.SendOptions{Delay: time.Second}},
	} {
		f := newSavedFile(t, 1, base.ByPartition)
		f.send(1, withKeys(1))
		f.call(c, nil)
		f.checkpoint()
		poll := protocol.Call{Op: "poll", Group: "g", Member: "m", Count: 1, Room: 100}
		e := remote.Entry{Session: 1, Time: time.UnixMilli(f.now + 2000), Level: codec.Latest, Call: encodeFor(poll)}
		out := f.saved.Try(e)
		require.NotEqual(t, remote.Nothing, out.Effect, cause)
		e.LeavesOut = out.LeavesOut
		other := f.load()
		other.Replay(e)
		assert.Zero(t, stateOf(other).Topics["t"].Groups["g"].InFlight, cause)
	}
}

// A race has two replicas, of which one often begins anew from its snapshot.
type race struct {
	t                  *testing.T
	options            broker.Options
	straight, restored remote.Machine
	now                time.Time
	published          int64 // records that the results of the calls have reported
	waiting            []waitingSend
}

type waitingSend struct {
	session remote.Session
	number  int64
	records int
}

func (x *race) both(change func(remote.Machine)) {
	change(x.straight)
	change(x.restored)
}

func (x *race) call(session remote.Session, c protocol.Call) remote.Result {
	result := x.straight.Apply(session, x.now, codec.Latest, encodeFor(c))
	require.Equal(x.t, result, x.restored.Apply(session, x.now, codec.Latest, encodeFor(c)), c.Op)
	require.NoError(x.t, machine.CheckInvariants(x.straight))
	return result
}

func (x *race) start(session remote.Session, c protocol.Call) {
	var sent base.Sent
	require.NoError(x.t, codec.Latest.Decode(x.call(session, c).Value, &sent))
	if records := max(len(c.Records), 1); sent.Waiting == 0 {
		x.published += int64(records)
	} else {
		x.waiting = append(x.waiting, waitingSend{session, sent.Waiting, records})
	}
}

func (x *race) stop(i int) {
	s := x.waiting[i]
	x.waiting = slices.Delete(x.waiting, i, i+1)
	if err := x.call(s.session, protocol.Call{Op: "stop_send", Stamp: s.number}).Error; err != nil {
		require.ErrorIs(x.t, err, broker.ErrFull)
	} else {
		x.published += int64(s.records)
	}
}

func (x *race) reload() {
	var data bytes.Buffer
	require.NoError(x.t, codec.Latest.Write(&data, x.restored.Snapshot()))
	saved := new(stored.State)
	require.NoError(x.t, codec.Latest.Decode(data.Bytes(), saved))
	x.restored = block.Must(machine.New(3, x.options))
	x.restored.Restore(saved)
}

// EX-17, CL-03, FI-11
func TestExpiry_PublishesExactlyWhatItReports(t *testing.T) {
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0))
		x := &race{t: t, now: time.UnixMilli(1e12)}
		x.options = broker.Options{MaxPayload: 10, MaxBytes: oneOf[int64](r, 0, 300)}
		x.straight = block.Must(machine.New(3, x.options))
		x.restored = block.Must(machine.New(3, x.options))
		x.call(1, protocol.Call{Op: "create", Count: 2})
		x.call(1, protocol.Call{Op: "create_group", Group: "g", Rules: &base.Rules{}})
		for range 300 {
			x.now = x.now.Add(time.Duration(r.IntN(3)) * time.Millisecond)
			session := remote.Session(1 + r.IntN(3))
			timeout := oneOf(r, base.Forever, time.Duration(1+r.IntN(20))*time.Millisecond, 10*time.Millisecond)
			switch n := r.IntN(10); {
			case n == 0:
				x.start(session, singleWithin(timeout))
			case n == 1:
				x.start(session, pairWithin(timeout))
			case n < 4 && len(x.waiting) > 2:
				x.stop(r.IntN(len(x.waiting)))
			case n == 4:
				presence := oneOf(r, remote.Absent, remote.Present)
				x.both(func(m remote.Machine) { m.SetPresence(session, presence, x.now, codec.Latest) })
			case n == 5:
				step := time.Duration(r.IntN(8)) * -time.Millisecond
				x.now = x.now.Add(step)
				x.both(func(m remote.Machine) { m.MoveWaits(step) })
			case n == 6:
				i := r.IntN(2)
				offset := stateOf(x.straight).Topics["t"].Groups["g"].Places[i].Committed + 1
				x.call(session, protocol.Call{Op: "seek", Group: "g", Partition: i, Offset: offset})
			default:
				x.reload()
			}
		}
		for len(x.waiting) > 0 {
			x.stop(0)
		}
		var status base.TopicStatus
		require.NoError(t, codec.Latest.Decode(x.call(1, protocol.Call{Op: "inspect"}).Value, &status))
		require.Equal(t, x.published, status.Sent, "seed %d", seed)
		require.Greater(t, x.published, int64(10), "seed %d", seed)
	}
}
