package file

import (
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest/sparsetest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// From level 8 on, the samples whose names begin with "strained" have rewritten blocks, and records with incidents. At
// level 8, their topic "flood" also has more bytes than max_bytes.

// writeStrainedSample is [writeSample] for these samples. The journal has all calls after the rewrites.
func writeStrainedSample(t *testing.T) *sampleWriter {
	tuned := newTuning()
	tuned.block = sparsetest.BlockSize
	w := newSampleWriter(t, tuned)
	w.options.Capacity = sparsetest.Capacity
	w.options.MaxBytes = 150_000
	b, c := w.connect()
	w.rewriteLists(b, c)
	require.NoError(t, c.advanceHeader(c.step))
	w.shareCrashes(b)
	w.shareOverdueCrashes(b)
	w.keepReturning(b)
	return w
}

func (w *sampleWriter) rewriteLists(b *event.Broker, c *sampleClient) {
	waste := func() (bytes int64) {
		require.NoError(w.t, c.step(func() error {
			bytes = c.waste()
			return nil
		}))
		return bytes
	}
	checkpoint := func() { require.NoError(w.t, c.step(c.endJournal)) }
	sparsetest.Writer{T: w.t, Broker: b, Checkpoint: checkpoint}.EachList(func(topic string) {
		require.Positive(w.t, waste(), topic)
		for before := waste(); before > 0; before = waste() {
			require.NoError(w.t, new(rewriter).rewrite(c.client))
			require.Less(w.t, waste(), before, topic)
		}
	})
}

// shareCrashes loses two records twice together. In the topics "acquitted", the first then crashes alone, so the
// second gets its attempts back.
func (w *sampleWriter) shareCrashes(b *event.Broker) {
	take := func(count int) sampleLife {
		return func(worker *event.Broker, _ *client, topic string) { w.take(worker, topic, "worker", count) }
	}
	expectAttempt := func(want int) sampleLife {
		return func(worker *event.Broker, _ *client, topic string) {
			r := w.take(worker, topic, "worker", 1)[0]
			require.Equal(w.t, want, r.Attempt)
			w.settle(worker, "worker", r, event.Release, event.Settled)
		}
	}
	w.live(b, "acquitted", 3, take(2), take(2), take(1), expectAttempt(1))
	w.live(b, "suspected", 3, take(2), take(2), func(_ *event.Broker, _ *client, topic string) {
		require.Equal(w.t, 2, suspectsIn(b, topic).Records)
	})
}

// shareOverdueCrashes loses an overdue handler of each record three times. The second record is no dead letter,
// because the first accounts for two of its crashes.
func (w *sampleWriter) shareOverdueCrashes(b *event.Broker) {
	hang := func(left int, overdue ...event.Position) sampleLife {
		return func(worker *event.Broker, c *client, topic string) {
			for _, r := range w.take(worker, topic, "worker", left) {
				w.settle(worker, "worker", r, event.Fail, event.Settled)
			}
			callAsService(c, "set_overdue", topic, overdue...)
		}
	}
	both := []event.Position{{Partition: 0}, {Partition: 1}}
	w.live(b, "overdue", 0, hang(2, both...), hang(2, both...), hang(2, both[0]), hang(1, both[1]), hang(1))
}

// keepReturning lets two records return from three connections. The fourth return of the first then counts.
func (w *sampleWriter) keepReturning(b *event.Broker) {
	release := func(worker *event.Broker, _ *client, topic string) {
		for _, r := range w.take(worker, topic, "worker", 2) {
			must(worker.SettleWith(topic, "work", "worker", r.Settle(event.Release), remote.ReasonReturn, time.Now()))
		}
	}
	stop := func(worker *event.Broker, c *client, topic string) {
		w.take(worker, topic, "worker", 2)
		callAsService(c, "set_stopping", topic)
	}
	leave := func(worker *event.Broker, c *client, topic string) {
		w.take(worker, topic, "worker", 2)
		require.NoError(w.t, c.leave(w.t.Context()))
	}
	w.live(b, "returns", 3, release, stop, leave, func(worker *event.Broker, _ *client, topic string) {
		taken := w.take(worker, topic, "worker", 2)
		fourth := taken[0].Settle(event.Release)
		must(worker.SettleWith(topic, "work", "worker", fourth, remote.ReasonReturn, time.Now()))
		w.settle(worker, "worker", taken[1], event.Release, event.Settled)
		require.Len(w.t, must(b.Pending(topic, "work", 9)), 1)
	})
}

func suspectsIn(b *event.Broker, topic string) remote.Suspects {
	for _, s := range must(remote.InternalsOf(b).Suspects()) {
		if s.Topic == topic {
			return s
		}
	}
	return remote.Suspects{}
}

// answersOfStrained returns the content of a file of [writeStrainedSample], and its answers to later calls.
func answersOfStrained(t *testing.T, level codec.Level, file []byte) string {
	r := sampleReader{level: level}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Minute)
		s, _ := storeWith(t, file)
		closeAndRestore(t, s)
		tuned := small(&fakeDisk{})
		tuned.maxRoom = 64 << 10 // otherwise most calls would write a checkpoint
		tuned.room = tuned.maxRoom
		b, c := connect(t, s.path, Options{NoCreate: true, Logger: slog.New(slog.DiscardHandler)}, tuned)
		r.Broker = b
		r.describe("after open")
		for _, found := range must(remote.InternalsOf(b).Suspects()) {
			r.print("suspects", found.Topic, found.Records)
		}
		for _, order := range sampleOrders {
			topic := "suspected." + string(order)
			r.print("\n# convict:", topic, must(r.RejectID(topic, "work", "0")))
			r.inspectRecords(topic)
		}
		for _, topic := range []string{"flood", "sparse.failing", "sparse.dead", "sparse.delayed"} {
			r.giveUp(c, topic)
		}
		for n := 0; n < 400; n += 50 {
			receipt := must(r.Send(t.Context(), "sparse.ids", "", event.SendOptions{ID: fmt.Sprint(n)}))
			r.print("id", n, receipt.Offset, receipt.Duplicate)
		}
		r.drain("sparse.held", "work", time.Now().Add(2*time.Hour))
	})
	return r.answers.String()
}

// giveUp deletes the topic, and prints the counts that the public call only logs.
func (r *sampleReader) giveUp(c *client, topic string) {
	var found struct {
		Exists                        bool
		Records, Delayed, DeadLetters int
	}
	must(0, codec.Latest.Decode(callAsService(c, "delete_topic", topic), &found))
	r.print("given up", topic, found.Records, "delayed", found.Delayed, "dead", found.DeadLetters)
}
