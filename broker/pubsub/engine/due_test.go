package engine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// deliverAll confirms all messages, and then calls Drain and WaitIdle.
func deliverAll(t *testing.T, e *Engine) (confirmed int) {
	t.Helper()
	w, err := e.Drain()
	require.NoError(t, err)
	for {
		var d *Delivery
		if w != nil {
			d, err = w.Next(100)
		} else {
			d, err = e.Pool().Next(0, 100)
		}
		require.NoError(t, err)
		if d == nil {
			require.NoError(t, e.WaitIdle(ended))
			return confirmed
		}
		for ; d != nil; confirmed++ {
			d, _, err = d.Confirm(100)
			require.NoError(t, err)
		}
	}
}

// The test replaces all that is idle by nil, so that a visit panics.
func TestDrainAndWaitIdleVisitNothingIdle_PS23(t *testing.T) {
	const many, busy = 200, 100
	for _, o := range []Options{{}, {Dispatcher: Pool}} {
		e := open(t, o)
		for i := range many {
			topic := fmt.Sprint("t", i)
			_, err := e.CreateTopic(topic, TopicOptions{})
			require.NoError(t, err)
			_, err = e.Subscribe(topic, "a", nil, SubscribeOptions{})
			require.NoError(t, err)
			_, err = e.TryPublish(topic, "x")
			require.NoError(t, err)
			subscribe(t, e, fmt.Sprint("s", i))
		}
		publish(t, e, "x")
		require.Equal(t, 2*many, deliverAll(t, e))

		topics, roster := e.order, e.topics["t"].roster
		cursors := roster.cursors
		e.order, roster.cursors = make([]*topic, len(topics)), make([]*cursor, len(cursors))
		e.order[0], e.order[busy], roster.cursors[busy] = topics[0], topics[busy], cursors[busy]
		func() {
			defer func() { e.order, roster.cursors = topics, cursors }()
			_, err := e.Seek("t", cursors[busy].id.Name, 0)
			require.NoError(t, err)
			_, err = e.TryPublish(topics[busy].name, "y")
			require.NoError(t, err)
			require.Equal(t, 2, deliverAll(t, e))
			subscribe(t, e, "visitor")
			_, err = e.Unsubscribe("t", "visitor")
			require.NoError(t, err)
			require.Same(t, roster, e.topics["t"].roster, "a new roster would visit all subscriptions")
		}()
	}
}
