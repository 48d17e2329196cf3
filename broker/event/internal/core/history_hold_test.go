package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// CL-14
func TestHoldMoves_FreesTheLogOfRecordsInWindows(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a", "b")
	taken := r.take(m, 2)
	require.Positive(t, r.HistoryBytes())
	r.HoldMoves(time.UnixMilli(r.now))
	assert.Zero(t, r.HistoryBytes())
	r.settle(m, taken[0], base.Ack)
	assert.Len(t, r.take(m, 1), 1, "the window has its own copy")
}
