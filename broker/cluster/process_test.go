package cluster

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// takeTwice connects for the topic t and for the topic u, and takes their records.
func (w *world) takeTwice(rules event.Rules) (taken []event.ConsumerRecord, crash func()) {
	var transports []*fakeTransport
	for i, topic := range []string{"t", "u"} {
		b, c := w.connect(Options{Lease: defaultLease / time.Duration(1+i)}) // the leases end at different checks
		must(b.JoinWith(topic, "g", "m", rules))
		taken = append(taken, take(b, topic, "m")...)
		transports = append(transports, c)
	}
	return taken, func() {
		transports[0].cut.Store(true)
		lose(transports[1])
		require.NoError(w.t, w.reload())
	}
}

// SV-38.
func TestProcess_OnlyTheKillerBecomesADeadLetter(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Create("u", 1))
		must(b.Publish("t", 0, "killer"))
		must(b.Publish("u", 0, "healthy"))
		rules := event.Rules{MaxAttempts: 3, HandOver: time.Hour}
		for _, want := range []int{2, 2, 1} { // two suspects run apart
			taken, crash := w.takeTwice(rules)
			require.Len(t, taken, want)
			crash()
		}
		taken, _ := w.takeTwice(rules)
		require.Len(t, taken, 1)
		assert.Equal(t, "healthy", taken[0].Payload)
		assert.Equal(t, 1, taken[0].Attempt)
	})
}

// SV-38, CL-10. The handler of a prime suspect sends through a connection that has no member.
func TestProcess_GoesOnWhileAnyOfItsConnectionsWaitsForRoom(t *testing.T) {
	for name, send := range map[string]func(context.Context, *event.Broker){
		"send": func(ctx context.Context, b *event.Broker) {
			_, _ = b.Send(ctx, "u", "waits", event.SendOptions{Timeout: time.Hour})
		},
		"send_many": func(ctx context.Context, b *event.Broker) {
			records := []event.ProducerRecord{{Payload: "waits"}}
			_, _ = b.SendMany(ctx, "u", records, event.SendManyOptions{Timeout: time.Hour})
		},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			sender, _ := w.connect(Options{})
			must(sender.Create("u", 1))
			must(sender.Publish("t", 0, "prime"))
			must(sender.Publish("u", 0, "first"))
			w.crash(event.Rules{MaxAttempts: 1}, "t")
			_, crash := w.takeTwice(event.Rules{MaxAttempts: 2, HandOver: time.Hour})
			crash()
			must(sender.Seek("u", "g", 0, 0)) // so that its record is no suspect
			must(sender.Publish("u", 0, "fills the partition"))

			b, _ := w.connect(Options{})
			for _, topic := range []string{"t", "u"} {
				must(b.JoinWith(topic, "g", "m", event.Rules{HandOver: time.Hour}))
			}
			require.Len(t, take(b, "t", "m"), 1)
			require.Empty(t, take(b, "u", "m"), "the prime suspect runs alone")
			go send(t.Context(), sender)
			time.Sleep(time.Second)
			assert.Len(t, take(b, "u", "m"), 1, name)
		})
	}
}
