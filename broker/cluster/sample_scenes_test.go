package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// The scenes in this file give the sample of a release what the levels after the first have added.

// sampleRules has the rules of each group of [randomWork].
var sampleRules = map[string]event.Rules{
	"plain": {
		MaxAttempts: 2,
		Backoff:     100 * time.Millisecond,
		MaxBackoff:  time.Second,
		Jitter:      true,
		HandOver:    2 * time.Second,
	},
	"keyed": {MaxAttempts: 2, Backoff: 100 * time.Millisecond, Order: event.ByKey},
}

// connectSample connects to a broker whose partitions and whose budget of bytes both get full.
func connectSample(w *world, lease time.Duration) (*event.Broker, *fakeTransport) {
	link := &fakeTransport{world: w}
	o := Options{Options: broker.Options{MaxBytes: 2500}, Timeout: time.Second, Lease: lease}
	b := must(Connect(w.t.Context(), link, 12, o))
	w.t.Cleanup(func() { _ = b.Close() })
	must(b.Create("t", 2))
	return b, link
}

// services runs a service and a loop with batches, in both orders. One handler hangs.
func services(t *testing.T, w *world) {
	ctx := t.Context()
	b, _ := connectSample(w, time.Hour)
	must(b.CreateGroup("t", "served", event.ByKey))
	must(b.CreateGroup("t", "looped"))
	var records []event.ProducerRecord
	for _, key := range []string{"a", "a", "hangs", "b", "fails", ""} {
		records = append(records, event.ProducerRecord{Payload: "of " + key, Key: key})
	}
	must(b.SendMany(ctx, "t", records, event.SendManyOptions{}))
	must(b.Send(ctx, "t", "later", event.SendOptions{Delay: time.Minute}))

	handle := func(ctx context.Context, r *event.HeldRecord) error {
		switch r.Key() {
		case "hangs":
			<-ctx.Done()
		case "fails":
			return broker.ErrFull
		}
		return nil
	}
	service := must(b.Serve("t", "served", handle, event.ServeOptions{
		Member: "server", Order: event.ByKey, HandlerTimeout: time.Second, OnError: func(*event.HeldRecord, error) {},
	}))
	service.Drain(ctx)
	require.Len(t, must(b.Failures("t", "served")), 2)

	loop := event.ConsumeOptions{Member: "loop", Timeout: time.Second}
	for batch, err := range b.ConsumeBatches(ctx, "t", "looped", loop, event.BatchOptions{Wait: time.Millisecond}) {
		require.NoError(t, err)
		batch.Ack()
	}
	require.NoError(t, b.Close())
}

// randomWork lets the members of two clients work with rules. One client loses its lease from time to time.
// In the middle, the broker is exported, and imported again.
func randomWork(t *testing.T, w *world) {
	random := rand.New(rand.NewPCG(3, 4))
	workAtRandom(w, random)
	exported := w.export()
	require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
	require.NoError(t, w.importArchive(exported, func(int64) error { return nil }))
	workAtRandom(w, random)
}

func workAtRandom(w *world, random *rand.Rand) {
	steady, _ := connectSample(w, time.Hour)
	shaky, link := connectSample(w, 2*time.Second)
	var workers []*sampleWorker
	for _, group := range []string{"plain", "keyed"} {
		for i, b := range []*event.Broker{steady, steady, shaky} {
			workers = append(workers, &sampleWorker{Broker: b, Rand: random, group: group, member: fmt.Sprint("m", i)})
		}
		must(steady.CreateGroup("t", group, sampleRules[group].Order))
	}
	for n := 1; n <= 600; n++ {
		workers[random.IntN(len(workers))].step(w.t.Context(), n)
		if n%75 == 0 {
			link.cut.Store(true)
			time.Sleep(3 * time.Second)
			link.cut.Store(false)
		}
		time.Sleep(20 * time.Millisecond)
	}
	require.NoError(w.t, steady.Close())
	require.NoError(w.t, shaky.Close())
}

// A sampleWorker makes the calls of one member. They may be refused.
type sampleWorker struct {
	*event.Broker
	*rand.Rand
	group, member string
	held          []event.ConsumerRecord
	waiting       *event.Sender // of a batch, or nil
}

func (s *sampleWorker) step(ctx context.Context, n int) {
	switch choice := s.IntN(50); {
	case choice < 5:
		_, _ = s.JoinWith("t", s.group, s.member, sampleRules[s.group])
	case choice < 6:
		_, _ = s.Leave("t", s.group, s.member)
	case choice < 14:
		s.send(ctx, n)
	case choice < 28:
		taken, _ := s.NextAt("t", s.group, s.member, nil, 1+s.IntN(3), time.Now())
		s.held = append(s.held, taken.Records...)
	case choice < 45:
		s.settle(n)
	case choice < 48:
		failures, _ := s.Failures("t", s.group)
		numbers := event.Deliveries(failures)
		_, _ = s.Redeliver("t", s.group, numbers[:len(numbers)/2])
		_, _ = s.Discard("t", s.group, numbers[len(numbers)/2:len(numbers)*3/4])
	default:
		_, _ = s.Details("t")
	}
}

func (s *sampleWorker) send(ctx context.Context, n int) {
	key := func() string { return []string{"", "a", "a", "b", "c"}[s.IntN(5)] }
	batch := []event.ProducerRecord{
		{Payload: fmt.Sprint("first of ", n), Key: key(), Headers: []event.Header{{Name: "n", Value: "ä"}}},
		{Payload: fmt.Sprint("second of ", n), Key: key(), Partition: new(s.IntN(2)), Time: time.Unix(1e9, 0)},
	}
	delay := time.Duration(s.IntN(3000)) * time.Millisecond
	switch s.IntN(5) {
	case 0:
		_, _ = s.Send(ctx, "t", fmt.Sprint("delayed ", n), event.SendOptions{Key: key(), Delay: delay})
	case 1:
		_, _ = s.Send(ctx, "t", fmt.Sprint("timed ", n),
			event.SendOptions{Key: key(), NotBefore: time.Now().Add(delay)})
	case 2:
		if s.waiting != nil {
			_, _ = s.waiting.StopMany()
		}
		if topic, err := s.Topic("t"); err == nil {
			s.waiting, _ = topic.StartSendMany(batch)
		}
	default:
		_, _ = s.SendMany(ctx, "t", batch, event.SendManyOptions{})
	}
}

func (s *sampleWorker) settle(n int) {
	outcomes := []event.Outcome{event.Ack, event.Ack, event.Ack, event.Fail, event.Fail, event.Reject, event.Release}
	for _, r := range s.held {
		outcome := outcomes[s.IntN(len(outcomes))]
		_, _ = s.SettleWith("t", s.group, s.member, r.Settle(outcome), fmt.Sprint("reason ", n), time.Now())
	}
	s.held = nil
}
