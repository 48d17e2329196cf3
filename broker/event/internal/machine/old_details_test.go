package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func TestMachine_AClientOfLevel8GetsDetailsAndItsOwnFieldsOfInspect(t *testing.T) {
	const old codec.Level = 8
	now := time.UnixMilli(1e12)
	due := now.Add(time.Hour)
	m := block.Must(machine.New(9, broker.Options{}))
	apply := func(level codec.Level, c protocol.Call) remote.Result {
		c.Topic = "t"
		return m.Apply(1, now, level, level.Append(nil, &c))
	}
	for _, c := range []protocol.Call{
		{Op: "create", Count: 1},
		{Op: "join_with", Group: "g", Member: "m", Rules: &base.Rules{Order: base.ByKey}},
		{Op: "send", Send: &base.SendOptions{Key: "k", ID: "a"}},
		{Op: "send", Send: &base.SendOptions{Key: "k", ID: "a"}},
		{Op: "send", Send: &base.SendOptions{Key: "k"}},
		{Op: "send", Send: &base.SendOptions{Key: "k"}},
		{Op: "send", Send: &base.SendOptions{NotBefore: due}},
		{Op: "next", Group: "g", Member: "m", Count: 9},
	} {
		require.Nil(t, apply(codec.Latest, c).Error, c.Op)
	}

	var details inspect.TopicDetails
	require.NoError(t, old.Decode(apply(old, protocol.Call{Op: "details"}).Value, &details))
	assert.Equal(t, []inspect.GroupDetails{{Name: "g", Order: base.ByKey, InFlight: 1, HeldBack: 2}}, details.Groups)
	assert.Equal(t, []int64{1, due.UnixMilli()}, []int64{int64(details.Delayed), details.NextDue.UnixMilli()})
	assert.NotNil(t, apply(codec.Latest, protocol.Call{Op: "details"}).Error)

	var whole, shorter base.TopicStatus
	require.NoError(t, codec.Latest.Decode(apply(codec.Latest, protocol.Call{Op: "inspect"}).Value, &whole))
	require.NoError(t, old.Decode(apply(old, protocol.Call{Op: "inspect"}).Value, &shorter))
	shorter.Duplicates, shorter.Groups[0].HeldBack = 1, 2
	assert.Equal(t, whole, shorter)
}
