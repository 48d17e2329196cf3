package file

import (
	"bytes"
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// FI-11. Each bubble begins at the same time, so the second one has a clock that was set back by an hour.
func TestClock_SetBackStretchesNoWait(t *testing.T) {
	for _, isKilled := range []bool{false, true} {
		path := tempPath(t)
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Hour)
			b, c := connect(t, path, Options{}, small(&fakeDisk{}))
			for _, order := range []event.Order{event.ByPartition, event.ByKey} {
				topic := string(order)
				must(b.Create(topic, 1))
				must(b.JoinWith(topic, "g", "m", event.Rules{Order: order}))
				must(b.Publish(topic, 0, "failed"))
				s := must(b.NextAt(topic, "g", "m", nil, 1, time.Now())).Records[0].Settle(event.Retry)
				s.Rest = time.Minute
				must(b.NextAt(topic, "g", "m", []event.Settlement{s}, 0, time.Now()))
			}
			must(b.Create("delayed", 1))
			point := event.SendOptions{NotBefore: time.Now()}
			delay := event.SendOptions{Delay: 2 * time.Minute}
			for i := range 20 { // so that some are in blocks
				must(b.Send(t.Context(), "delayed", fmt.Sprintf("point%99d", i), point))
				must(b.Send(t.Context(), "delayed", fmt.Sprintf("delay%99d", i), delay))
			}
			if isKilled {
				kill(b, c)
			}
		})
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			view := must(View(path, Options{}))
			assert.Equal(t, began.Add(time.Minute), must(view.Pending("key", "g", 1))[0].RestsUntil)
			require.NoError(t, view.Close())

			b := openTuned(t, path, Options{}, small(&fakeDisk{}))
			waitFor := func(topic string, order event.Order) (string, time.Duration) {
				_, _ = b.JoinWith(topic, "g", "m", event.Rules{Order: order})
				for range 2 * 60 {
					records := must(b.NextAt(topic, "g", "m", nil, 1, time.Now())).Records
					if len(records) > 0 {
						must(b.NextAt(topic, "g", "m", []event.Settlement{records[0].Settle(event.Ack)}, 0, time.Now()))
						return records[0].Payload, time.Since(began).Truncate(time.Minute)
					}
					time.Sleep(30 * time.Second)
				}
				return "", 0
			}
			var got, want []string
			for _, order := range []event.Order{event.ByPartition, event.ByKey} {
				got = append(got, fmt.Sprint(waitFor(string(order), order)))
				want = append(want, "failed1m0s")
			}
			for i := range 40 {
				got = append(got, fmt.Sprint(waitFor("delayed", event.ByPartition)))
				want = append(want, fmt.Sprintf([]string{"delay%99d2m0s", "point%99d1h0m0s"}[i/20], i%20))
			}
			assert.Equal(t, want, got)
		})
	}
}

// FI-11. A delivery that has begun with a clock that was an hour ahead is handed over.
func TestClock_AWaitingCallNotices(t *testing.T) {
	b, c := connect(t, tempPath(t), Options{}, newTuning())
	must(b.Create("t", 1))
	must(b.Publish("t", 0, "x"))
	must(b.JoinWith("t", "g", "old", event.Rules{HandOver: time.Millisecond}))
	ahead := time.Now().Add(time.Hour)
	require.Len(t, must(b.NextAt("t", "g", "old", nil, 1, ahead)).Records, 1)
	must(b.JoinWith("t", "g", "new", event.Rules{}))

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	taken := make(chan event.Taken)
	go func() {
		consumer := must(must(b.Topic("t")).Consumer("g", "new"))
		taken <- must(private.Next(ctx, consumer, event.Taken{}, nil, 1, &private.NextOptions{Timeout: event.Forever}))
	}()
	eventually(t, "the call waits", func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		return len(c.watchers.all) > 0
	})
	require.NoError(t, c.lockedUntil(ctx)(func() error { // any change shows the time that the clock had
		_, _, err := c.change(&entry{closeFrame, remote.Entry{Time: ahead, Level: codec.Latest}})
		return err
	}))
	assert.Len(t, (<-taken).Records, 1)
}

// FI-11. The machine boots with a clock that is a month behind, and then gets the right time.
func TestClock_AJumpAheadUndoesAStepBack(t *testing.T) {
	const month = 30 * 24 * time.Hour
	path := tempPath(t)
	var due time.Time
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(month)
		b := openTuned(t, path, Options{}, small(&fakeDisk{}))
		must(b.Create("t", 1))
		must(b.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Hour}))
		due = must(b.Inspect("t")).NextDue
	})
	synctest.Test(t, func(t *testing.T) {
		var warnings bytes.Buffer
		b, c := connect(t, path, Options{Logger: logTo(&warnings)}, small(&fakeDisk{}))
		other, d := connect(t, path, Options{Logger: logTo(&warnings)}, small(&fakeDisk{}))
		assert.Equal(t, due.Add(-month), must(b.Inspect("t")).NextDue)
		assert.Contains(t, warnings.String(), "the clock was set")
		for _, jump := range []time.Duration{month / 2, month} {
			time.Sleep(jump)
			c.skew -= jump.Milliseconds()
			d.skew -= jump.Milliseconds()
			must(b.Inspect("t"))
			must(other.Create(fmt.Sprint(jump.Hours()), 1))
			assert.Equal(t, due.Add(jump-month), must(other.Inspect("t")).NextDue)
		}
	})
}
