package core

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-53
func TestEndDelays_ContinuesAmongRecordsOfTheSameTime(t *testing.T) {
	r := newEmptyReplica(t, 8, broker.Options{MaxPayload: maxEndedBytes / 4})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	payload := strings.Repeat("x", maxEndedBytes/4-56) // the rest is what each sent record counts (OP-03)
	o := base.SendOptions{NotBefore: time.UnixMilli(r.now + 1)}
	for range 5 {
		r.call(1, func() { block.Must(r.Send("t", payload, o, false)) })
	}
	var ending base.DelayEnding
	r.call(1, func() { ending = block.Must(r.Broker.EndDelays("t", ending)) })
	require.Equal(t, 4, ending.Count)
	assert.EqualValues(t, 5, ending.FromSequence, "otherwise a file might read the same later records for ever")
	r.restart()
	r.now++
	r.call(1, func() { ending = block.Must(r.Broker.EndDelays("t", ending)) })
	assert.Equal(t, 1, ending.Count)
	assert.False(t, ending.HasMore)
}
