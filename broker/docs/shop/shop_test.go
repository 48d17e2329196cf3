package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestOnlyAnUnpaidOrderGetsAReminder(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("prices.json", []byte(`{"book": 12}`), 0o600))
	b, err := connect(t.Context(), "memory:")
	require.NoError(t, err)
	defer func() { require.NoError(t, b.Close()) }()

	_, err = checkout(t.Context(), b, "1", "ann", "book")
	require.NoError(t, err)
	handleAll(t, b, "orders", "billing", bill(b))
	_, err = checkout(t.Context(), b, "2", "bob", "pen") // billing has stopped
	require.NoError(t, err)
	_, err = b.EndDelays("reminders") // skips the three days
	require.NoError(t, err)
	handleAll(t, b, "reminders", "mail", remind)

	for id, want := range map[string]string{"order-1": "dropped", "order-2": "handled"} {
		reminder, err := b.Find("reminders", id)
		require.NoError(t, err)
		require.EqualValues(t, want, reminder.State, id)
	}
}

// handleAll runs a service until all records are handled. A handler's error fails the test at once.
func handleAll(t *testing.T, b *event.Broker, topic, group string, handler event.Handler) {
	service, err := b.Serve(topic, group, handler, event.ServeOptions{})
	require.NoError(t, err)
	defer func() { require.NoError(t, service.Close()) }()
	require.NoError(t, service.WaitIdle(t.Context()))
}
