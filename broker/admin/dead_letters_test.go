package admin

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func TestLetters_MoreThanOneCallTakes(t *testing.T) {
	const each = chunk + 1
	s := newShop(t, 2*each)
	must(s.Join("t", "g", "m"))
	for range each {
		s.send("a", "b")
		s.settle(event.Reject, "error: no credit")
		s.settle(event.Reject, "error: timed out")
	}
	credit := must(Numbers(t.Context(), s.Broker, "t", "g", "credit"))
	require.Len(t, credit, each)

	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := Numbers(cancelled, s.Broker, "t", "g", "")
	require.ErrorIs(t, err, context.Canceled)
	_, err = Discard(cancelled, s.Broker, "t", "g", credit)
	require.ErrorIs(t, err, context.Canceled)
	_, err = Numbers(t.Context(), s.Broker, "missing", "g", "")
	require.ErrorIs(t, err, broker.ErrInvalidArgument)

	assert.Equal(t, each, must(Redeliver(t.Context(), s.Broker, "t", "g", credit)))
	assert.Equal(t, each,
		must(Discard(t.Context(), s.Broker, "t", "g", must(Numbers(t.Context(), s.Broker, "t", "g", "")))))
	g := must(s.Inspect("t")).Groups[0]
	assert.Equal(t, []int{each, 0}, []int{g.Lag, g.DeadLetters})
	assert.Equal(t, "a", s.take("g").Payload)
}
