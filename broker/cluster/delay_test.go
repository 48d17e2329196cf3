package cluster

import (
	"strconv"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The sender has gone, and both replicas start from a snapshot, before the records are due.
func TestDelayed_ComeOnTimeAfterASnapshot(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		inWorld(t, func(t *testing.T, w *world) {
			sender, _ := w.connect(Options{})
			b, _ := w.connect(Options{})
			must(b.JoinWith("t", "g", "m", event.Rules{Order: order}))
			began := time.Now()
			for _, minutes := range []int{3, 1, 4, 2} {
				o := event.SendOptions{Delay: time.Duration(minutes) * time.Minute}
				if minutes > 2 {
					o = event.SendOptions{NotBefore: began.Add(o.Delay)}
				}
				must(sender.Send(t.Context(), "t", strconv.Itoa(minutes), o))
			}
			require.NoError(t, sender.Close())
			causeSnapshots(b)
			for minutes := 1; minutes <= 4; minutes++ {
				for i := range w.replicas {
					w.restart(i)
					<-w.replicas[i].Load().Ready()
				}
				assert.Equal(t, 5-minutes, must(b.Inspect("t")).Delayed)
				r := w.await(b, "t", "m")
				due := began.Add(time.Duration(minutes) * time.Minute)
				assert.Equal(t, strconv.Itoa(minutes), r.Payload)
				assert.WithinRange(t, time.Now(), due, due.Add(10*time.Millisecond))
				must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Ack)}, 0, time.Now()))
			}
		})
	}
}
