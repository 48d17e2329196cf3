package machine_test

import (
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

// A replica sizes its cache by this result. Each record has a block of its own.
func TestReaders_CountsEachNeededBlockOnce(t *testing.T) {
	const recordBytes = 1000
	m := block.Must(machine.New(9, broker.Options{MaxPayload: 2 * recordBytes})).(remote.Paged)
	apply := func(c protocol.Call) {
		require.Nil(t, m.Apply(1, time.UnixMilli(1), codec.Latest, encodeFor(c)).Error, c.Op)
	}
	blocks := &mapBlocks{complete: 1, next: map[int64]string{}}
	blocks.blocks = blocks.next
	check := func(wantPlaces int, wantBlocks int64) {
		t.Helper()
		state := m.WriteBlocks(codec.Latest, blocks, blocks, remote.Rewrite{})
		require.NoError(t, m.Resume(codec.Latest, blocks, state))
		places, bytes := m.Readers()
		assert.Equal(t, wantPlaces, places)
		assert.Equal(t, wantBlocks, bytes/recordBytes)
	}
	payload := strings.Repeat("x", recordBytes)
	apply(protocol.Call{Op: "create", Count: 1})
	apply(protocol.Call{Op: "create_group", Group: "g"})
	apply(protocol.Call{Op: "join_with", Group: "k", Member: "m", Rules: &base.Rules{Order: base.ByKey}})
	check(0, 0)
	for range 3 {
		apply(protocol.Call{Op: "send", Payload: payload, Send: &base.SendOptions{Key: "a"}})
	}
	check(2, 1)
	apply(protocol.Call{Op: "next", Group: "k", Member: "m", Count: 9})
	check(1, 2) // k has reached the end, and holds two records back
	apply(protocol.Call{Op: "send", Payload: payload, Send: &base.SendOptions{Delay: time.Hour}})
	check(1, 3)
}
