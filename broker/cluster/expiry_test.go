package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// pair needs all room of partition 0.
var pair = []event.ProducerRecord{{Payload: "a", Partition: new(0)}, {Payload: "b", Partition: new(0)}}

// waitWithPair starts a batch that waits for room, and returns its error.
func waitWithPair(t *testing.T, b *event.Broker, timeout time.Duration) chan error {
	result := later(func() error {
		return errorOf(b.SendMany(t.Context(), "t", pair, event.SendManyOptions{Timeout: timeout}))
	})
	require.Empty(t, result)
	return result
}

func TestSendMany_OfALostClientEndsWithItsTimeout(t *testing.T) {
	const timeout = 3300 * time.Millisecond
	for _, hasWaiter := range []bool{false, true} {
		inWorld(t, func(t *testing.T, w *world) {
			lost, c := w.connect(Options{Lease: time.Hour, Timeout: time.Hour})
			b, _ := w.connect(Options{})
			must(b.Publish("t", 0, ""))
			began := time.Now()
			result := waitWithPair(t, lost, timeout)
			c.cut.Store(true)
			require.NoError(t, w.reload())
			if hasWaiter { // no other call comes
				must(b.Send(t.Context(), "t", "", event.SendOptions{Partition: new(0), Timeout: time.Minute}))
				assert.WithinRange(t, time.Now(), began.Add(timeout), began.Add(timeout+200*time.Millisecond))
			} else {
				time.Sleep(timeout - time.Millisecond)
				assert.EqualValues(t, event.Full, must(b.Publish("t", 0, "")))
				time.Sleep(2 * time.Millisecond)
				assert.EqualValues(t, 1, must(b.Publish("t", 0, "")))
			}
			require.NoError(t, w.reload())
			c.cut.Store(false)
			err := <-result
			assert.ErrorIs(t, err, broker.ErrFull)
			assert.ErrorContains(t, err, "room for 0 of 2 records in partition 0")
		})
	}
}

func TestSend_OfALostClientIsNotPublishedAfterItsTimeout(t *testing.T) {
	for reason, meanwhile := range map[string]func(*event.Broker){
		"had no room before the timeout": func(*event.Broker) {},
		"was deleted": func(b *event.Broker) {
			must(b.DeleteTopic("t"))
			must(b.Create("t", 1))
		},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			lost, c := w.connect(Options{})
			b, _ := w.connect(Options{})
			join(b, "m")
			must(b.PublishMany("t", []event.Message{{Partition: 1}, {Partition: 1}}))
			result := later(func() error {
				o := event.SendOptions{Partition: new(1), Timeout: time.Second}
				return errorOf(lost.Send(t.Context(), "t", "", o))
			})
			c.cut.Store(true)
			time.Sleep(time.Second + time.Millisecond)
			must(b.Seek("t", "g", 1, 2))
			assert.EqualValues(t, 2, must(b.Inspect("t")).Sent)
			meanwhile(b)
			require.NoError(t, w.reload())
			c.cut.Store(false)
			assert.ErrorContains(t, <-result, reason)
		})
	}
}

func TestSendMany_ReservesRoomOnlyDuringTheLease(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		lost, c := w.connect(Options{})
		b, _ := w.connect(Options{})
		join(b, "m")
		must(b.Publish("t", 0, ""))
		result := waitWithPair(t, lost, event.Forever)
		c.cut.Store(true)
		require.NoError(t, w.reload())
		began := time.Now()
		must(b.Send(t.Context(), "t", "", event.SendOptions{Partition: new(0), Timeout: time.Minute}))
		assert.WithinRange(t, time.Now(), began.Add(defaultLease), began.Add(2*defaultLease))

		require.NoError(t, w.reload())
		must(b.Seek("t", "g", 0, 1))
		assert.EqualValues(t, 2, must(b.Publish("t", 0, "")))

		c.cut.Store(false)
		must(lost.Topics())
		must(b.Seek("t", "g", 0, 2))
		assert.EqualValues(t, event.Full, must(b.Publish("t", 0, "")), "the client is back")
		must(b.Seek("t", "g", 0, 3))
		assert.NoError(t, <-result)
	})
}

func TestSendMany_AWaitBehindABatchMakesFewCalls(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		result := waitWithPair(t, b, 500*time.Millisecond)
		behind := must(b.StartSendMany("t", pair, event.Forever))
		before := w.entryCount()
		assert.ErrorIs(t, <-result, broker.ErrFull)
		time.Sleep(2 * time.Second)
		assert.ErrorIs(t, errorOf(behind.Stop()), broker.ErrFull)
		w.mu.Lock()
		defer w.mu.Unlock()
		var calls []string
		for _, e := range w.entries[before:] {
			if !new(decoded(e)).IsProbe() {
				calls = append(calls, operationsOf(e)...)
			}
		}
		assert.Equal(t, []string{"stop_send", "expire_sends", "stop_send"}, calls)
	})
}

func TestStartSendWithin_EndsWithoutAStop(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		o := event.SendOptions{Partition: new(0)}
		assert.ErrorIs(t, errorOf(b.StartSend("t", "", o, -time.Second)), broker.ErrInvalidArgument)
		assert.ErrorIs(t, errorOf(b.StartSendMany("t", pair, -time.Second)), broker.ErrInvalidArgument)
		for _, timeout := range []time.Duration{0, time.Second} {
			single := must(b.StartSend("t", "", o, timeout))
			batch := must(b.StartSendMany("t", pair, timeout))
			time.Sleep(timeout + 2*time.Millisecond)
			must(b.Topics()) // any call ends the waits
			for _, s := range []*event.Sender{single, batch} {
				require.NoError(t, s.Wait(t.Context()))
				assert.ErrorIs(t, errorOf(s.Stop()), broker.ErrFull)
			}
		}
	})
}
