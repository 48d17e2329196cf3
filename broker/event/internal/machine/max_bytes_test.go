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

// CL-13
func TestSetMaxBytes_SurvivesALostBlock(t *testing.T) {
	m := block.Must(machine.New(9, broker.Options{MaxBytes: 10})).(remote.Paged)
	apply := func(c protocol.Call) {
		c.Topic, c.Group, c.Member = "t", "g", "m"
		err := m.Apply(1, time.UnixMilli(1), codec.Latest, codec.Latest.Append(nil, c)).Error
		require.Equal(t, c.Op == "poll", err != nil, "%s: %v", c.Op, err)
	}
	apply(protocol.Call{Op: "create", Count: 1})
	apply(protocol.Call{Op: "join", Room: 1})
	apply(protocol.Call{Op: "publish", Payload: "lost"})
	f := &failingFile{mapBlocks: mapBlocks{complete: 1, next: map[int64]string{}}, damaged: "lost"}
	f.blocks = f.next
	require.NoError(t, m.Resume(codec.Latest, f, m.WriteBlocks(codec.Latest, f, f, remote.Rewrite{})))

	m.ExpectDamage()
	apply(protocol.Call{Op: "publish", Payload: "refused"})
	apply(protocol.Call{Op: "set_max_bytes", Offset: 1000})
	apply(protocol.Call{Op: "poll", Count: 1, Room: base.AnyRoom}) // meets the damage, so the calls are repeated
	assert.NotContains(t, string(m.State(codec.Latest)), "refused")
	assert.EqualValues(t, 1000, m.(remote.Resizable).MaxBytes())

	m.OnlyAdd()
	apply(protocol.Call{Op: "set_max_bytes", Offset: 2000})
	assert.EqualValues(t, 2000, m.(remote.Resizable).MaxBytes())
}
