package event_test

import (
	"fmt"
	"slices"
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
			b := newInspected(t, 1000, event.Options{}, 2)
			for _, group := range []string{"fast", "slow"} {
				_, err := b.JoinWith("t", group, "m", event.Rules{Order: order})
				require.NoError(t, err)
			}
			// handle returns the WaitingSince of the group while it has its next record.
			handle := func(group int, now time.Time) time.Time {
				name := []string{"fast", "slow"}[group]
				taken, err := b.NextAt("t", name, "m", nil, 1, now)
				require.NoError(t, err)
				status := statusOf(t, b)
				assert.Equal(t, sent, status.Groups[group].Oldest)
				_, err = b.SettleWith("t", name, "m", taken.Records[0].Settle(event.Ack), "", now)
				require.NoError(t, err)
				return status.Groups[group].WaitingSince
			}
			for i := range c.records {
				o := event.SendOptions{Key: "k", Partition: new(1), Time: sent, NotBefore: due(i)}
				_, err := b.Send(t.Context(), "t", "x", o)
				require.NoError(t, err)
				require.Equal(t, due(i), handle(0, due(i)))
			}
			now := due(c.records)
			for i := range c.records {
				wait := now.Sub(handle(1, now)).Seconds()
				require.GreaterOrEqual(t, wait, now.Sub(due(i)).Seconds())
				require.LessOrEqual(t, wait, c.factor*now.Sub(due(i)).Seconds())
			}
			assert.Zero(t, statusOf(t, b).Groups[1].WaitingSince)
		}
	}
}

// waitsOf sends a record for each due time, and lets the group "fast" handle it at that time. The time 0 means no
// delay. It then returns the WaitingSince of the group "slow" at each record.
func waitsOf(t *testing.T, sent time.Time, dues ...time.Time) (since []time.Time) {
	b := newInspected(t, 100, event.Options{}, 1)
	for _, group := range []string{"fast", "slow"} {
		_, err := b.Join("t", group, "m")
		require.NoError(t, err)
	}
	for _, due := range dues {
		_, err := b.Send(t.Context(), "t", "x", event.SendOptions{Time: sent, NotBefore: due})
		require.NoError(t, err)
		settleNext(t, b, "fast", event.Ack, due)
	}
	for range dues {
		since = append(since, statusOf(t, b).Groups[1].WaitingSince)
		settleNext(t, b, "slow", event.Ack, time.Now())
	}
	return since
}

func TestInspect_RecordsThatAreDueWithinASecondShareTheirWait(t *testing.T) {
	at := time.UnixMilli
	assert.Equal(t, []time.Time{at(0), at(5000), at(5000), at(6000), at(6000)},
		waitsOf(t, at(0), at(0), at(5000), at(5999), at(6000), at(0)))
}

// The ages of 16 records grow by the factor 3. One more lies between two of them, and only its wait gets longer.
func TestInspect_ForgetsTheDueTimeThatMattersLeast(t *testing.T) {
	last := time.UnixMilli(1e12)
	dueBefore := func(age time.Duration) time.Time { return last.Add(time.Second - age) }
	for place := 1; place < 16; place++ {
		var dues, want []time.Time
		for age := time.Second; len(dues) < 17; age *= 3 {
			dues = append(dues, dueBefore(age))
			want = append(want, dueBefore(age))
			if len(dues) == place {
				dues = append(dues, dueBefore(2*age))
				want = append(want, dueBefore(3*age))
			}
		}
		slices.Reverse(dues)
		slices.Reverse(want)
		assert.Equal(t, want, waitsOf(t, time.UnixMilli(1), dues...), place)
	}
}

// The log has dropped such a record, but the group still needs its due time.
func TestInspect_ARecordInAWindowKeepsItsWait(t *testing.T) {
	b := newInspected(t, 100, event.Options{}, 1)
	_, err := b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey})
	require.NoError(t, err)
	for i := range int64(4) {
		o := event.SendOptions{Key: fmt.Sprint(i), Time: time.UnixMilli(1), NotBefore: time.Unix(100+i, 0)}
		_, err = b.Send(t.Context(), "t", "x", o)
		require.NoError(t, err)
		taken, err := b.NextAt("t", "g", "m", nil, 1, o.NotBefore)
		require.NoError(t, err)
		require.Len(t, taken.Records, 1)
		assert.Equal(t, time.Unix(100, 0), statusOf(t, b).Groups[0].WaitingSince)
	}
}
