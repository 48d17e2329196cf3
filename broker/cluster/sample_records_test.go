package cluster

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// The scenes in this file give the sample of a release what level 6 has added.

// randomRepairs is [randomOperations] with the calls for single records.
func randomRepairs(t *testing.T, w *world) { workAroundAMove(t, w, (*sampleWorker).stepOrRepair) }

func (s *sampleWorker) stepOrRepair(ctx context.Context, n int) {
	id := fmt.Sprint("id ", s.IntN(8))
	switch s.IntN(40) {
	case 0:
		_, _ = s.Forget("t", id)
	case 1, 2:
		_, _ = s.CancelKeepingID("t", id)
	case 3:
		_, _ = s.EndDelay("t", id)
	case 4:
		_, _ = s.EndDelays("t")
	case 5, 6:
		_, _ = s.RejectID("t", s.group, id)
	case 7:
		pending, _ := s.Pending("t", s.group, 1)
		for _, p := range pending {
			_, _ = s.Reject("t", s.group, p.Record.Partition, p.Record.Offset)
		}
	case 8:
		_, _ = s.Send(ctx, "t", fmt.Sprint("latest ", n), event.SendOptions{ID: id, Key: "b", Latest: true})
	case 9:
		latest := event.ProducerRecord{Payload: fmt.Sprint("latest ", n), ID: id, Delay: time.Second, Latest: true}
		_, _ = s.SendMany(ctx, "t", []event.ProducerRecord{latest}, event.SendManyOptions{})
	default:
		s.stepOrOperate(ctx, n)
	}
}

// singleRecords makes each call for a single record so that it has an effect, and then again.
func singleRecords(t *testing.T, w *world) {
	b, _ := connectSample(w, time.Hour)
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}, Partitions: 2}))
	must(b.CreateWith("u", event.CreateOptions{Groups: []string{"g", "h"}}))
	must(b.Retain("u", event.Retention{Duration: time.Hour}))
	for _, id := range []string{"a", "b", "c", "d"} {
		must(b.Send(t.Context(), "u", id, event.SendOptions{ID: id, Delay: time.Minute}))
	}
	for _, isFirst := range []bool{true, false} {
		require.Equal(t, isFirst, must(b.CancelKeepingID("u", "a")))
		require.Equal(t, isFirst, must(b.EndDelay("u", "b")))
		require.Equal(t, isFirst, must(b.EndDelays("u")) == 2)
		for _, group := range []string{"g", "h"} {
			must(b.Join("u", group, "m"))
			must(b.NextAt("u", group, "m", nil, 1, time.Now()))
		}
		require.Equal(t, isFirst, must(b.RejectID("u", "g", "b")))
		require.Equal(t, isFirst, must(b.Reject("u", "h", 0, 0)))
		require.Equal(t, isFirst, must(b.Forget("u", "c")))
	}
	must(b.SetIDWindow("u", 0))
	must(b.Redeliver("u", "g", event.Deliveries(must(b.Failures("u", "g")))))
	require.True(t, must(b.Send(t.Context(), "u", "again", event.SendOptions{ID: "b"})).Duplicate)
	require.NoError(t, b.Close())
}

// retriesByTime lets a record and then its redelivery use up RetryFor, in both orders. Each service is drained
// during a back-off.
func retriesByTime(t *testing.T, w *world) {
	b, _ := connectSample(w, time.Hour)
	fail := func(_ context.Context, r *event.HeldRecord) error { return fmt.Errorf("attempt %d", r.Attempt) }
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		topic := string(order)
		must(b.Create(topic, 1))
		must(b.Send(t.Context(), topic, "fails", event.SendOptions{ID: "a", Key: "k"}))
		service := must(b.Serve(topic, "g", fail, event.ServeOptions{
			Member: "m", Order: order, RetryFor: 3 * time.Second, Backoff: time.Second,
			OnError: func(*event.HeldRecord, error) {},
		}))
		for range 2 {
			require.NoError(t, b.WaitIdle(t.Context(), topic, "g"))
			require.Equal(t, 1, must(b.Redeliver(topic, "g", event.Deliveries(must(b.Failures(topic, "g"))))))
		}
		time.Sleep(100 * time.Millisecond)
		require.NoError(t, service.Drain(t.Context()))
	}
	require.NoError(t, b.Close())
}

// lostAttempts lets services with RetryFor lose their lease while they hold a record.
func lostAttempts(t *testing.T, w *world) {
	b, link := connectSample(w, 2*time.Second)
	hang := func(ctx context.Context, _ *event.HeldRecord) error {
		<-ctx.Done()
		return ctx.Err()
	}
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		topic := string(order)
		must(b.Create(topic, 1))
		must(b.Publish(topic, 0, "is lost"))
		must(b.Serve(topic, "g", hang, event.ServeOptions{Member: "m", Order: order, RetryFor: time.Hour}))
		for range 3 {
			time.Sleep(3 * time.Second)
			link.cut.Store(true)
			time.Sleep(4 * time.Second)
			link.cut.Store(false)
		}
		time.Sleep(time.Second)
		require.Len(t, must(b.Failures(topic, "g")), 1)
	}
	require.NoError(t, b.Close())
}

// sendsDuringAReplay makes a partition retain more records than its capacity.
func sendsDuringAReplay(t *testing.T, w *world) {
	b, _ := w.connect(Options{Lease: time.Hour})
	must(b.Retain("t", event.Retention{MaxBytes: 10_000}))
	must(b.CreateGroup("t", "g"))
	for n := range 5 {
		if n == 2 {
			must(b.CreateGroup("t", "replay", event.Oldest))
		}
		must(b.Publish("t", 0, fmt.Sprint(n)))
		must(b.SeekTo("t", "g", event.End))
	}
	require.NoError(t, b.Close())
}

// manyDelays has so many delayed records that EndDelays takes two steps.
func manyDelays(t *testing.T, w *world) {
	o := Options{Options: broker.Options{KafkaLimits: true}, Lease: time.Hour}
	b := must(Connect(t.Context(), &fakeTransport{world: w}, 2*event.MaxBatch, o))
	must(b.Create("t", 1))
	records := slices.Repeat([]event.ProducerRecord{{Delay: time.Hour}}, event.MaxBatch)
	must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{}))
	must(b.SendMany(t.Context(), "t", records[:2], event.SendManyOptions{}))
	require.Equal(t, event.MaxBatch+2, must(b.EndDelays("t")))
	for range 100 { // so that the sample has a snapshot of this state
		must(b.Topics())
	}
	require.NoError(t, b.Close())
}
