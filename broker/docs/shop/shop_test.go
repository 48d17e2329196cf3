package main

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestOnlyAnUnpaidOrderGetsAReminder(t *testing.T) {
	b := newShop(t)
	_, err := checkout(t.Context(), b, "1", "ann", "book")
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

func TestAnOrderOutlastsAnOutage(t *testing.T) {
	b := newShop(t)
	billing, err := b.Serve("orders", "billing", bill(b), event.ServeOptions{Backoff: 10 * time.Minute})
	require.NoError(t, err)
	defer func() { require.NoError(t, billing.Close()) }()

	require.NoError(t, os.WriteFile("bank-is-down", nil, 0o600))
	_, err = checkout(t.Context(), b, "1", "ann", "book")
	require.NoError(t, err)
	require.ErrorContains(t, billing.WaitIdle(t.Context()), "the bank does not answer")

	require.NoError(t, os.Remove("bank-is-down"))
	retried, err := b.RetryNow("orders", "billing") // skips the back-off
	require.NoError(t, err)
	require.Equal(t, 1, retried)
	require.NoError(t, billing.WaitIdle(t.Context()))
}

// newShop returns a broker in memory, and changes to a new folder with a price list.
func newShop(t *testing.T) *event.Broker {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("prices.json", []byte(`{"book": 12}`), 0o600))
	b, err := connect(t.Context(), "memory:")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, b.Close()) })
	return b
}

// handleAll runs a service until all records are handled. A handler's error fails the test at once.
func handleAll(t *testing.T, b *event.Broker, topic, group string, handler event.Handler) {
	service, err := b.Serve(topic, group, handler, event.ServeOptions{})
	require.NoError(t, err)
	defer func() { require.NoError(t, service.Close()) }()
	require.NoError(t, service.WaitIdle(t.Context()))
}
