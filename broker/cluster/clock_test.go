package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

// FI-11
func TestClock_SetBackStretchesNoWait(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.skew.Store(int64(time.Hour))
		b, _ := w.connect(Options{})
		join(b, "m")
		must(b.Send(t.Context(), "t", "point", event.SendOptions{NotBefore: time.Now().Add(time.Hour + time.Minute)}))
		must(b.Send(t.Context(), "t", "delay", event.SendOptions{Delay: 2 * time.Minute}))
		began := time.Now()
		causeSnapshots(b)
		w.restart(0)
		w.skew.Store(0)
		assert.Equal(t, "delay", w.await(b, "t", "m").Payload)
		assert.InDelta(t, 2*time.Minute, time.Since(began), float64(2*time.Second))
		assert.WithinDuration(t, began.Add(time.Hour+time.Minute), must(b.Inspect("t")).NextDue, time.Millisecond)
	})
}
