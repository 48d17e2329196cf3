package cluster

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
)

func (w *world) entryCount() int {
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.entries)
}

// startBatch sends two records to partition 0 and one to partition 1.
func startBatch(b *event.Broker) *event.Sender {
	return must(b.StartSendMany("t", []event.ProducerRecord{
		{Payload: "a", Key: "k", Partition: new(0)}, {Payload: "b", Partition: new(0)}, {Payload: "c"}}, event.Forever))
}

func TestSendMany_IsOneEntryUnlessItIsLarge(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b := must(Connect(t.Context(), &fakeTransport{world: w}, 1000, Options{}))
		defer func() { _ = b.Close() }()
		must(b.Create("t", 8))
		for bytes, entries := range map[int]int{100: 1, 900: 4} {
			records := make([]event.ProducerRecord, event.MaxBatch)
			for i := range records {
				records[i] = event.ProducerRecord{Payload: strings.Repeat("x", bytes), Key: string(rune('a' + i%26))}
			}
			before := w.entryCount()
			assert.Len(t, must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{Timeout: event.Forever})),
				len(records))
			assert.Equal(t, entries, w.entryCount()-before, "payloads of %d bytes", bytes)
		}
	})
}

func TestSendMany_PartsOfALostClientPublishNothing(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		o := Options{Options: broker.Options{MaxPayload: protocol.MaxPart}}
		b, _ := w.connect(o)
		large := event.ProducerRecord{Payload: strings.Repeat("x", protocol.MaxPart*3/4)}
		lost := must(Connect(t.Context(), cutAfterOne{&fakeTransport{world: w}}, 2, o))
		defer func() { _ = lost.Close() }()
		before := w.entryCount()
		_, err := lost.SendMany(t.Context(), "t", []event.ProducerRecord{large, large}, event.SendManyOptions{})
		require.ErrorIs(t, err, broker.ErrUnknownOutcome)
		require.Greater(t, w.entryCount(), before)
		time.Sleep(state.Retention + 2*defaultLease)
		assert.Zero(t, must(b.Inspect("t")).Sent)
	})
}

func TestSendMany_WaitsThroughSnapshots(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		join(b, "m")
		must(b.PublishMany("t", make([]event.Message, 2)))
		batch := startBatch(b)
		behind := must(b.StartSend("t", "d", event.SendOptions{Partition: new(0)}, event.Forever))
		for offset := range int64(2) {
			require.NoError(t, w.reload())
			must(b.Seek("t", "g", 0, offset+1))
			require.NoError(t, w.reload())
			assert.EqualValues(t, event.Full, must(b.Publish("t", 0, "")))
		}
		require.NoError(t, batch.Wait(t.Context()))
		assert.Equal(t, []event.Receipt{{Offset: 2}, {Offset: 3}, {Partition: 1}}, must(batch.Stop()))
		first := must(b.Peek("t", "", 0, 2, 1))[0]
		assert.Equal(t, "a k", first.Payload+" "+first.Key())
		assert.WithinDuration(t, time.Now(), first.Time(), time.Second)
		assert.ErrorIs(t, errorOf(behind.Stop()), broker.ErrFull)
	})
}

func TestSendMany_AClientThatIsGoneReservesNothing(t *testing.T) {
	for name, end := range map[string]func(*event.Broker, *fakeTransport){
		"closed": func(b *event.Broker, _ *fakeTransport) { _ = b.Close() },
		"lost": func(_ *event.Broker, c *fakeTransport) {
			c.cut.Store(true)
			time.Sleep(state.Retention + 2*defaultLease)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				gone, c := w.connect(Options{})
				b, _ := w.connect(Options{})
				must(b.Publish("t", 0, ""))
				startBatch(gone)
				behind := later(func() event.Receipt {
					return must(b.Send(t.Context(), "t", "",
						event.SendOptions{Partition: new(0), Timeout: 2 * state.Retention}))
				})
				require.Empty(t, behind)
				began := time.Now()
				end(gone, c)
				assert.Equal(t, event.Receipt{Offset: 1}, <-behind)
				assert.Less(t, time.Since(began), 2*state.Retention)
				assert.EqualValues(t, 2, must(b.Inspect("t")).Sent)
			})
		})
	}
}

// A cutAfterOne is a transport that breaks when it has carried a part of a long call.
type cutAfterOne struct{ *fakeTransport }

func (c cutAfterOne) Request(ctx context.Context, request []byte) ([]byte, error) {
	answer, err := c.fakeTransport.Request(ctx, request)
	if len(request) >= protocol.MaxPart {
		c.cut.Store(true)
	}
	return answer, err
}
