package machine_test

import (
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

// wakeUpTimesAt makes a call that must change the file, and returns its wake-up times.
func wakeUpTimesAt(t *testing.T, m remote.FileMachine, second int64, call []byte) []remote.WakeUpTime {
	t.Helper()
	out := m.Try(remote.Entry{Session: 1, Time: time.Unix(second, 0), Level: codec.Latest, Call: call})
	require.NotEqual(t, remote.Nothing, out.Effect)
	return out.WakeUpTimes
}

// The batch expires in a call for another topic, and the record behind the batch gets its room.
func TestFileMachine_TheExpiryOfASenderIsAControlChange(t *testing.T) {
	m := block.Must(machine.NewFile(2, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	for _, c := range append(withRoomForOne[:2:2], pairWithin(time.Second), singleWithin(base.Forever)) {
		wakeUpTimesAt(t, m, 0, encodeFor(c))
	}
	wakeUpTimesAt(t, m, 0, codec.Latest.Append(nil, protocol.Call{Op: "create", Topic: "u", Count: 1}))
	publish := codec.Latest.Append(nil, protocol.Call{Op: "publish", Topic: "u"})
	assert.Empty(t, wakeUpTimesAt(t, m, 1, publish))
	assert.Equal(t, []remote.WakeUpTime{{WakeUp: remote.ControlChange}}, wakeUpTimesAt(t, m, 2, publish))
}

// EX-20. The former holder must learn that it has lost its delivery.
func TestFileMachine_TheDeadlineOfAHandOverIsAControlChange(t *testing.T) {
	m := block.Must(machine.NewFile(2, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	rules := &base.Rules{HandOver: time.Second}
	for _, c := range []protocol.Call{
		{Op: "create", Count: 1},
		{Op: "publish"},
		{Op: "join_with", Group: "g", Member: "b", Rules: rules},
		{Op: "next", Group: "g", Member: "b", Count: 1},
		{Op: "join_with", Group: "g", Member: "a", Rules: rules},
	} {
		wakeUpTimesAt(t, m, 1, encodeFor(c))
	}
	next := encodeFor(protocol.Call{Op: "next", Group: "g", Member: "a", Count: 1})
	assert.Equal(t, []remote.WakeUpTime{{WakeUp: remote.ControlChange}}, wakeUpTimesAt(t, m, 2, next))
}
