package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/require"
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
		MaxAttempts: 5, // otherwise the log would have an hour of idle entries
	}))
	require.NoError(t, service.Drain(ctx))
	require.Len(t, must(b.Failures("t", "served")), 2)

	loop := event.ConsumeOptions{Member: "loop", Timeout: time.Second}
	handler := func(context.Context, event.Batch) error { return nil }
	require.NoError(t, b.ConsumeBatches(ctx, "t", "looped", handler, loop, event.BatchOptions{Wait: time.Millisecond}))
	require.NoError(t, b.Close())
}

// randomWork lets the members of two clients work with rules. One client loses its lease from time to time.
// In the middle, the broker is exported, and imported again.
func randomWork(t *testing.T, w *world) { workAroundAMove(t, w, (*sampleWorker).step) }

// randomOperations is [randomWork] with ids, pauses, a history and the repairs of the command.
func randomOperations(t *testing.T, w *world) { workAroundAMove(t, w, (*sampleWorker).stepOrOperate) }

// A sampleStep makes the call with this number.
type sampleStep func(s *sampleWorker, ctx context.Context, n int)

func workAroundAMove(t *testing.T, w *world, step sampleStep) {
	random := rand.New(rand.NewPCG(3, 4))
	workAtRandom(w, random, step)
	exported := w.export()
	require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
	require.NoError(t, w.importArchive(exported, func(int64) error { return nil }))
	workAtRandom(w, random, step)
}

func workAtRandom(w *world, random *rand.Rand, step sampleStep) {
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
		step(workers[random.IntN(len(workers))], w.t.Context(), n)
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
		_, _ = s.Describe("t")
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
			_, _ = s.waiting.Stop()
		}
		s.waiting, _ = s.StartSendMany("t", batch, event.Forever)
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

func (s *sampleWorker) stepOrOperate(ctx context.Context, n int) {
	switch choice := s.IntN(10); {
	case choice < 6:
		s.step(ctx, n)
	case choice < 8:
		s.sendWithID(ctx, n)
	default:
		s.operate()
	}
}

// sendWithID draws from few ids, so that many records are duplicates.
func (s *sampleWorker) sendWithID(ctx context.Context, n int) {
	id := func() string { return fmt.Sprint("id ", s.IntN(8)) }
	payload := fmt.Sprint("with an id ", n)
	delay := time.Duration(1+s.IntN(3000)) * time.Millisecond
	switch s.IntN(8) {
	case 0, 1:
		_, _ = s.Send(ctx, "t", payload, event.SendOptions{ID: id(), Key: "a"})
	case 2, 3:
		_, _ = s.Send(ctx, "t", payload, event.SendOptions{ID: id(), Delay: delay, Latest: n%2 == 0})
	case 4:
		_, _ = s.SendMany(ctx, "t", []event.ProducerRecord{
			{Payload: payload, ID: id(), NotBefore: time.Now().Add(delay), Latest: true},
			{Payload: payload, ID: id(), Delay: delay},
			{Payload: payload, ID: id()},
		}, event.SendManyOptions{})
	case 5, 6:
		_, _ = s.Cancel("t", id())
	default:
		_, _ = s.SetIDWindow("t", []time.Duration{0, time.Second, time.Minute}[s.IntN(3)])
	}
}

func (s *sampleWorker) operate() {
	start := []event.Start{event.Oldest, event.End, event.StartAt(time.Now().Add(-time.Second))}[s.IntN(3)]
	repairer := remote.InternalsOf(s.Broker).Repairer()
	switch choice := s.IntN(20); {
	case choice < 2:
		_, _ = s.Pause("t", s.group)
	case choice < 7:
		_, _ = s.Resume("t", s.group)
	case choice < 8:
		_, _ = s.RetryNow("t", s.group)
	case choice < 10:
		pending, _ := s.Pending("t", s.group, 2)
		for _, p := range pending {
			_, _ = s.RetryRecordNow("t", s.group, p.Record.Partition, p.Record.Offset)
		}
	case choice < 13:
		limits := []event.Retention{{}, {MaxBytes: 600}, {MaxBytes: 2000}, {MaxBytes: 2000, Duration: time.Second}}
		_, _ = s.Retain("t", limits[s.IntN(len(limits))])
	case choice < 16:
		_, _ = s.SeekTo("t", s.group, start)
	case choice < 17:
		_, _ = s.CreateGroup("t", "late", start)
	case choice < 18:
		seek := remote.Seek{To: []remote.SeekTarget{remote.ToEarliest, remote.ToEnd}[s.IntN(2)]}
		plan, _ := repairer.PlanSeek("t", s.group, seek)
		seek.Agreed = plan.Steps
		_, _ = repairer.Seek("t", s.group, seek)
	default:
		agreed, _ := repairer.PlanDelete("t", "late")
		_, _ = repairer.Delete("t", "late", &agreed)
	}
}

// waitingSends has a batch that reserves room until its timeout, and one that does so only during its client's lease.
func waitingSends(t *testing.T, w *world) {
	lost, link := w.connect(Options{Lease: 4 * time.Second, Timeout: time.Hour})
	b, _ := w.connect(Options{Lease: time.Hour})
	must(b.Publish("t", 0, ""))
	limited := waitWithPair(t, lost, 2*time.Second)
	link.cut.Store(true)
	must(b.Send(t.Context(), "t", "behind the batch", event.SendOptions{Partition: new(0), Timeout: time.Minute}))
	link.cut.Store(false)
	require.ErrorIs(t, <-limited, broker.ErrFull)

	unlimited := waitWithPair(t, lost, event.Forever)
	link.cut.Store(true)
	time.Sleep(6 * time.Second)
	link.cut.Store(false)
	must(b.CreateGroup("t", "g", event.End))
	require.NoError(t, <-unlimited)
	require.NoError(t, lost.Close())
	require.NoError(t, b.Close())
}

// longHistory has a history that keeps its records in segments, and a replay by key. Then the clock is set back while
// there are ids, a delayed record and a pause.
func longHistory(t *testing.T, w *world) {
	w.skew.Store(int64(10 * time.Second))
	b, _ := w.connect(Options{Options: broker.Options{MaxPayload: 30_000}, Lease: time.Hour})
	must(b.Retain("t", event.Retention{Duration: time.Minute, MaxBytes: 60_000}))
	must(b.CreateGroup("t", "g"))
	for n := range 20 {
		payload := strings.Repeat(".", max(20_000-n*10_000, 100))
		must(b.Send(t.Context(), "t", payload, event.SendOptions{ID: fmt.Sprint(n), Key: fmt.Sprint(n % 3)}))
		must(b.SeekTo("t", "g", event.End))
	}
	must(b.Send(t.Context(), "t", "later", event.SendOptions{ID: "later", Delay: 5 * time.Second}))
	must(b.Pause("t", "g"))
	w.skew.Store(0)
	must(b.CreateGroup("t", "keyed", event.Oldest, event.ByKey))
	must(b.JoinWith("t", "keyed", "m", event.Rules{Order: event.ByKey}))
	time.Sleep(6 * time.Second)
	require.NotEmpty(t, must(b.NextAt("t", "keyed", "m", nil, 2, time.Now())).Records)
	must(b.DeleteGroup("t", "keyed"))
	time.Sleep(70 * time.Second)
	must(b.Resume("t", "g"))
	require.Less(t, must(b.History("t")).Records, int64(20))
	require.NoError(t, b.Close())
}
