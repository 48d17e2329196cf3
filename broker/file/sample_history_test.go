package file

import (
	"slices"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The samples have histories, pauses and the repairs of the command from level 5 on.

// fillHistory leaves the topic "visits" with a history that its paused group "slow" needs, so it survives a full
// budget. The history of "clicks" does not.
func (w *sampleWriter) fillHistory(b *event.Broker) {
	w.create(b, "clicks", 1, 3)
	must(b.Retain("clicks", event.Retention{MaxBytes: 1000}))
	must(b.SeekTo("clicks", "work", event.End))

	w.create(b, "visits", 2, 0)
	must(b.Retain("visits", event.Retention{Duration: 90 * time.Minute, MaxBytes: 5000}))
	for range 3 {
		w.sendKeys(b, "visits", "abab c")
		time.Sleep(100 * time.Millisecond)
	}
	must(b.SeekTo("visits", "work", event.End))
	must(b.CreateGroup("visits", "slow", event.Oldest))
	must(b.Pause("visits", "slow"))
}

// shedHistory makes the call of a full disk.
func (w *sampleWriter) shedHistory(b *event.Broker) {
	w.callWithoutArguments("shed_history")
	require.Zero(w.t, must(b.History("clicks")).Records)
}

// replay leaves groups of both orders in the middle of the history, and records that no group needs.
func (w *sampleWriter) replay(b *event.Broker) {
	second := event.StartAt(must(b.History("visits")).Since.Add(50 * time.Millisecond))
	must(b.CreateGroup("visits", "keyed", second, event.ByKey))
	must(b.JoinWith("visits", "keyed", "replayer", byKey))
	require.NotEmpty(w.t, must(b.NextAt("visits", "keyed", "replayer", nil, 2, time.Now())).Records)
	must(b.SeekTo("visits", "work", second))
	must(b.JoinWith("visits", "work", "replayer", event.Rules{}))
	w.settle(b, "replayer", w.take(b, "visits", "replayer", 1)[0], event.Ack, event.Settled)
	must(b.SeekTo("visits", "slow", second))
	must(b.Retain("visits", event.Retention{Duration: 100 * time.Minute, MaxBytes: 6000}))
}

// replayBeyondCapacity leaves a partition that retains more records than its capacity, and still has room (level 6).
func (w *sampleWriter) replayBeyondCapacity(b *event.Broker) {
	must(b.CreateWith("feeds", event.CreateOptions{Groups: []string{"work"}, Partitions: 2}))
	must(b.Retain("feeds", event.Retention{Duration: time.Hour}))
	must(b.Publish("feeds", 1, "past"))
	must(b.SeekTo("feeds", "work", event.End))
	must(b.SeekTo("feeds", "work", event.Oldest))
	offsets := must(b.PublishMany("feeds", slices.Repeat([]event.Message{{Partition: 1}}, 17)))
	require.EqualValues(w.t, 17, offsets[16])
}

// holdHistories leaves histories that outlast their duration, because a window has their first record (level 6). The
// records of "views" are unsettled; the records of "reviews" were settled, and are replayed.
func (w *sampleWriter) holdHistories(b *event.Broker) {
	for _, topic := range []string{"views", "reviews"} {
		must(b.Create(topic, 1))
		must(b.Retain(topic, event.Retention{Duration: 10 * time.Second}))
		must(b.JoinWith(topic, "work", "viewer", byKey))
		w.sendKeys(b, topic, "ab")
		if topic == "reviews" {
			must(b.SeekTo(topic, "work", event.End))
			must(b.SeekTo(topic, "work", event.Oldest))
		}
		taken := w.take(b, topic, "viewer", 2)
		w.settle(b, "viewer", taken[0], event.Fail, event.Settled)
		w.settle(b, "viewer", taken[1], event.Ack, event.Settled)
	}
}

// pause ends two back-offs of three, and leaves their group paused.
func (w *sampleWriter) pause(b *event.Broker) {
	w.create(b, "fees", 3, 6)
	must(b.JoinWith("fees", "work", "clerk", event.Rules{MaxAttempts: 3, Backoff: 30 * time.Minute}))
	taken := w.take(b, "fees", "clerk", 3)
	w.settle(b, "clerk", taken[0], event.Fail, event.Settled)
	require.Equal(w.t, 1, must(b.RetryNow("fees", "work")))
	w.settle(b, "clerk", taken[1], event.Fail, event.Settled)
	w.settle(b, "clerk", taken[2], event.Fail, event.Settled)
	require.True(w.t, must(b.RetryRecordNow("fees", "work", taken[1].Partition, taken[1].Offset)))
	must(b.Pause("fees", "work"))
	must(b.Pause(orders, "audit"))
	must(b.Resume(orders, "audit"))
}

// repair seeks and deletes as the command does.
func (w *sampleWriter) repair(b *event.Broker) {
	repairer := remote.InternalsOf(b).Repairer()
	w.create(b, "drafts", 2, 6)
	must(b.CreateGroup("drafts", "obsolete"))
	seek := remote.Seek{Partition: new(1), Offset: 2}
	seek.Agreed = must(repairer.PlanSeek("drafts", "work", seek)).Steps
	require.Empty(w.t, must(repairer.Seek("drafts", "work", seek)).Refusal)
	agreed := must(repairer.PlanDelete("drafts", "obsolete"))
	require.True(w.t, must(repairer.Delete("drafts", "obsolete", &agreed)).Deleted)
}

// inspectHistory prints the history of a topic with its first records.
func (r *sampleReader) inspectHistory(topic string) {
	h := must(r.History(topic))
	r.print("  history for", h.Duration, "of at most", h.MaxBytes, "has", h.Records, "records of", h.Bytes, "from",
		h.Oldest, milliseconds(h.Since))
	if h.Records == 0 {
		return
	}
	for partition, oldest := range h.Oldest {
		for _, record := range must(r.Peek(topic, "", partition, oldest, 3)) {
			r.printRecord("kept", record)
		}
	}
}

// resume shows that a paused group gets nothing, and ends its pause.
func (r *sampleReader) resume(topic, group string, now time.Time) {
	if must(r.IsPaused(topic, group)) {
		taken := must(r.NextAt(topic, group, "reader", nil, event.MaxRecords, now))
		r.print("    paused, and took", len(taken.Records), must(r.Resume(topic, group)))
	}
}
