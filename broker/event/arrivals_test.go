package event_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// One group takes each delayed record when it is due, and the other works through the backlog afterwards.
func TestInspect_ADelayedRecordWaitsFromWhenItWasDue(t *testing.T) {
	sent := time.UnixMilli(1_000_000)
	due := func(i int) time.Time { return sent.Add(time.Hour + time.Duration(i)*time.Second) }
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		for _, c := range []struct {
			records int
			factor  float64 // by which a wait may be too long
		}{{16, 1}, {600, 2.5}} {
			b, err := event.New(1000, event.Options{})
			require.NoError(t, err)
			_, err = b.Create("t", 2)
			require.NoError(t, err)
			for _, group := range []string{"fast", "slow"} {
				_, err = b.JoinWith("t", group, "m", event.Rules{Order: order})
				require.NoError(t, err)
			}
			// handle returns the WaitingSince of the group while it has its next record.
			handle := func(group int, now time.Time) time.Time {
				name := []string{"fast", "slow"}[group]
				taken, err := b.NextAt("t", name, "m", nil, 1, now)
				require.NoError(t, err)
				status, err := b.Inspect("t")
				require.NoError(t, err)
				assert.Equal(t, sent, status.Groups[group].Oldest)
				_, err = b.SettleWith("t", name, "m", taken.Records[0].Settle(event.Ack), "", now)
				require.NoError(t, err)
				return status.Groups[group].WaitingSince
			}
			for i := range c.records {
				o := event.SendOptions{Key: "k", Partition: new(1), Time: sent, NotBefore: due(i)}
				_, err = b.Send(t.Context(), "t", "x", o)
				require.NoError(t, err)
				require.Equal(t, due(i), handle(0, due(i)))
			}
			now := due(c.records)
			for i := range c.records {
				wait := now.Sub(handle(1, now)).Seconds()
				require.GreaterOrEqual(t, wait, now.Sub(due(i)).Seconds())
				require.LessOrEqual(t, wait, c.factor*now.Sub(due(i)).Seconds())
			}
			status, err := b.Inspect("t")
			require.NoError(t, err)
			assert.Zero(t, status.Groups[1].WaitingSince)
		}
	}
}
