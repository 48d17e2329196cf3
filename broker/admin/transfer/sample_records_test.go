package transfer

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// From level 6 on, the samples have the topics "tickets" and "replayed", and from level 7 on "corrected".

// ticketIDs must stay as it is.
var ticketIDs = []string{"discarded", "redelivered", "dead", "failing", "forgotten", "cancelled", "ended", "delayed"}

// fillTickets leaves records in the states of their ids, in groups of both orders.
func fillTickets(t *testing.T, b *event.Broker) {
	must(b.Create("tickets", 1))
	must(b.Retain("tickets", event.Retention{Duration: time.Hour, MaxBytes: 8000}))
	groups := []string{"plain", "keyed"}
	for _, group := range groups {
		must(b.CreateGroup("tickets", group, orders[group]))
	}
	for i, id := range ticketIDs {
		o := event.SendOptions{ID: id, Key: id}
		if i >= 5 {
			o.Delay = time.Hour
		}
		must(b.Send(t.Context(), "tickets", id, o))
	}
	for _, group := range groups {
		failTickets(t, b, group)
	}
	require.True(t, must(b.Forget("tickets", "forgotten")))
	require.True(t, must(b.CancelKeepingID("tickets", "cancelled")))
	require.True(t, must(b.EndDelay("tickets", "ended")))
}

// failTickets leaves a record and a redelivery that have used a part of their RetryFor.
func failTickets(t *testing.T, b *event.Broker, group string) {
	fail := func(_ context.Context, r *event.HeldRecord) error {
		return fmt.Errorf("%s, attempt %d", r.ID(), r.Attempt)
	}
	service := must(b.Serve("tickets", group, fail, event.ServeOptions{
		Member: "m", Order: orders[group], RetryFor: 10 * time.Hour, Backoff: time.Hour,
		OnError: func(*event.HeldRecord, error) {},
	}))
	awaitFailure := func(reason string) {
		require.Eventually(t, func() bool { return strings.Contains(findTickets(b), group+" retrying "+reason) },
			testTimeout, time.Millisecond, reason)
	}
	for _, id := range ticketIDs[:3] {
		awaitFailure(id + ", attempt 1")
		require.True(t, must(b.RejectID("tickets", group, id)))
	}
	awaitFailure("failing, attempt 1")
	must(b.RetryNow("tickets", group))
	awaitFailure("failing, attempt 2")
	dead := event.Deliveries(must(b.Failures("tickets", group)))
	must(b.Discard("tickets", group, dead[:1]))
	must(b.Redeliver("tickets", group, dead[1:2]))
	must(b.RetryNow("tickets", group))
	awaitFailure("redelivered, attempt 1")
	require.NoError(t, service.Close())
}

// fillReplayed leaves a partition that retains more records than its capacity.
func fillReplayed(b *event.Broker) {
	must(b.CreateWith("replayed", event.CreateOptions{Groups: []string{"live"}}))
	must(b.Retain("replayed", event.Retention{MaxBytes: 8000}))
	for n := range capacity + 4 {
		if n == 2 {
			must(b.CreateGroup("replayed", "replay", event.Oldest))
		}
		must(b.Publish("replayed", 0, fmt.Sprint(n)))
		must(b.SeekTo("replayed", "live", event.End))
	}
}

// findTickets returns what has become of each record of [fillTickets].
func findTickets(b *event.Broker) string {
	var text strings.Builder
	for _, id := range ticketIDs {
		found := must(b.Find("tickets", id))
		fmt.Fprintln(&text, "ticket", id, found.State, found.Partition, found.Offset, max(found.Due.UnixMilli(), 0))
		for _, g := range found.Groups {
			fmt.Fprintln(&text, " ", g.Name, g.State, g.Reason, "after", g.Attempt, "delivery", g.Delivery)
		}
	}
	return text.String()
}

// sendToNewTopics returns which ids of [fillTickets] the broker remembers, and shows that a replay leaves room.
func sendToNewTopics(b *event.Broker) string {
	var text strings.Builder
	for _, id := range ticketIDs {
		receipt := must(b.Send(context.Background(), "tickets", "", event.SendOptions{ID: id}))
		fmt.Fprintln(&text, "ticket", id, receipt.Offset, receipt.Duplicate)
	}
	fmt.Fprintln(&text, "replay of", must(b.Inspect("replayed")).Retained, "next", must(b.Publish("replayed", 0, "")))
	return text.String()
}

// fillCorrected leaves a dead letter that no service has logged, and whose id a handled record has taken. A late group
// has missed both records.
func fillCorrected(t *testing.T, b *event.Broker) {
	take := func(payload string) event.ConsumerRecord {
		must(b.Send(t.Context(), "corrected", payload, event.SendOptions{ID: "a"}))
		return must(b.NextAt("corrected", "work", "m", nil, 1, time.Now())).Records[0]
	}
	must(b.Create("corrected", 1))
	must(b.JoinWith("corrected", "work", "m", event.Rules{Order: event.ByKey}))
	take("wrong")
	require.True(t, must(b.RejectID("corrected", "work", "a")))
	require.True(t, must(b.Forget("corrected", "a")))
	right := take("right")
	must(b.SettleWith("corrected", "work", "m", right.Settle(event.Ack), "", time.Now()))
	must(b.CreateGroup("corrected", "late"))
}

// findCorrected returns what has become of the records of [fillCorrected].
func findCorrected(b *event.Broker) string {
	found := must(b.Find("corrected", "a"))
	dead := must(b.Failures("corrected", "work"))
	return fmt.Sprintln("corrected", found.State, found.Offset, "dead letter", describe(dead[0].Record))
}
