package file

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A sampleReader makes calls on a sample, and prints the answers. The samples have recorded them, so its calls and
// its output must stay as they are. It names every field, so that a new field changes nothing.
type sampleReader struct {
	*event.Broker
	level   codec.Level // of the sample
	answers strings.Builder
}

// A localClient answers calls that only read.
type localClient struct {
	remote.Client
	*localState
}

func (c localClient) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result := c.apply(&entry{callFrame, remote.Entry{Level: codec.Latest, Call: call}}).Result
	return result.Value, nil
}

// answersOf returns the whole content of a file, and its answers to later calls.
func answersOf(t *testing.T, level codec.Level, file []byte) string {
	r := sampleReader{level: level}
	synctest.Test(t, func(t *testing.T) {
		began := time.Now() // the same as for the writer
		time.Sleep(time.Minute)
		s, found := storeWith(t, file)
		local := must(loadLocalState(&cache{store: s}, found.epoch))
		require.NoError(t, local.follow(found.at))
		limits := local.saved.Settings.Limits
		r.print("capacity", local.saved.Settings.Capacity, "limits", limits.MaxPayload, limits.Binary,
			limits.KafkaLimits, limits.MaxBytes)
		r.Broker = private.NewRemote(localClient{localState: local}, limits)
		r.describe("as the writer has left it")

		var warnings bytes.Buffer
		var c *client
		closeAndRestore(t, s)
		reopen := func() {
			r.Broker, c = connect(t, s.path, Options{NoCreate: true, Logger: logTo(&warnings)}, small(&fakeDisk{}))
		}
		reopen()
		r.describe("after open")
		if level >= 5 {
			r.sendAgain()
		}
		if level >= 6 {
			r.sendFirstIDsAgain()
			r.seekByDueTime()
			r.useUpRetries(t, c)
		}
		if level >= 7 {
			r.inspectUnlogged(c)
		}
		r.measureBudget()
		r.eachGroup(func(topic, group string) { r.failOnce(topic, group, began) })
		require.NoError(t, r.Close())
		reopen()
		r.eachGroup(func(topic, group string) { r.drain(topic, group, began.Add(48*time.Hour)) })
		r.describe("at the end")
		r.measureBudget()
		if level >= 5 {
			time.Sleep(2 * time.Hour) // so that the windows of the first ids end
			r.sendAgain()
		}
		for line := range strings.Lines(warnings.String()) { // the reader's own seeks and deletions give up records
			assert.Regexp(t, `msg="unhandled records were given up" by=(seek_to|delete_topic) `, line)
		}
	})
	return r.answers.String()
}

func (r *sampleReader) print(words ...any) { fmt.Fprintln(&r.answers, words...) }

func (r *sampleReader) printRecord(what any, record event.ConsumerRecord) {
	text := fmt.Sprintf("%+.32q %08x", record.Payload, crc32.ChecksumIEEE([]byte(record.Payload)))
	if record.Attributes != "" {
		text += fmt.Sprintf(" key %q time %d", record.Key(), record.Time().UnixMilli())
	}
	for name, value := range record.Headers() {
		text += fmt.Sprintf(" %s=%s", name, value)
	}
	if record.ID() != "" {
		text += fmt.Sprintf(" id %q", record.ID())
	}
	r.print("   ", what, record.Topic, record.Partition, record.Offset, "attempt", record.Attempt, "delivery",
		record.Delivery, text)
}

func (r *sampleReader) eachGroup(do func(topic, group string)) {
	for _, topic := range must(r.Topics()) {
		for _, group := range must(r.Groups(topic)) {
			do(topic, group)
		}
	}
}

func (r *sampleReader) describe(when string) {
	r.print("\n#", when)
	for _, topic := range must(r.Topics()) {
		d := must(r.Describe(topic))
		ranges := ""
		for _, p := range d.Partitions {
			ranges += fmt.Sprintf(" %d+%d=%d", p.Earliest, p.Retained, p.Next)
		}
		r.print("topic", topic+ranges)
		for _, g := range d.Groups {
			r.print("  group", g.Name, g.Members)
			for i, p := range g.Partitions {
				r.print("   ", i, *cmp.Or(p.Owner, new("-")), "committed", p.Committed, "lag", p.Lag,
					"attempts", p.Attempts,
					"letters", p.DeadLetters, "in flight", p.InFlight, max(p.Since.UnixMilli(), 0))
			}
			for _, f := range must(r.Failures(topic, g.Name)) {
				r.printRecord(fmt.Sprintf("dead (%s, %s, %d)", f.Reason, f.Member, f.Time.UnixMilli()), f.Record)
			}
		}
		if r.level >= 4 {
			r.inspect(topic)
		}
		if r.level >= 5 {
			r.inspectMore(topic)
			r.inspectHistory(topic)
		}
		if r.level >= 6 {
			r.inspectRecords(topic)
		}
	}
}

func milliseconds(t time.Time) int64 { return max(t.UnixMilli(), 0) }

func (r *sampleReader) inspect(topic string) {
	status := must(r.Inspect(topic))
	r.print("  delayed", status.Delayed, "due", milliseconds(status.NextDue))
	for _, g := range status.Groups {
		r.print("  group", g.Name, "by", g.Order, "acknowledged", g.Acknowledged, "failed", g.Failed,
			fmt.Sprintf("%q", g.Reason), milliseconds(g.FailedAt))
		for _, p := range must(r.Pending(topic, g.Name, 100)) {
			r.printRecord(fmt.Sprintf("pending (%s, %d, %d)", p.Member, milliseconds(p.Since),
				milliseconds(p.RestsUntil)), p.Record)
		}
	}
}

// inspectMore prints what level 5 has added to a status, and the delayed records.
func (r *sampleReader) inspectMore(topic string) {
	status := must(r.Inspect(topic))
	r.print("  ids", status.IDs, "for", status.IDWindow, "blocked", status.Blocked.ByBytes, status.Blocked.ByBatch,
		status.Blocked.ForDelays)
	for _, g := range status.Groups {
		r.print("  group", g.Name, "damaged", g.Damaged, "redeliveries", g.Redeliveries, "waits",
			milliseconds(g.WaitingSince), "paused", milliseconds(g.PausedSince), "replays", g.Replaying)
	}
	for _, d := range must(r.Delayed(topic, time.Time{}, 0, event.MaxPage)) {
		r.printRecord(fmt.Sprintf("delayed (%d, %d)", milliseconds(d.Due), d.Sequence), d.Record)
	}
}

func (r *sampleReader) order(topic, group string) event.Order {
	groups := must(r.Inspect(topic)).Groups
	return groups[slices.IndexFunc(groups, func(g event.GroupStatus) bool { return g.Name == group })].Order
}

// measureBudget fills the budget with empty records, and deletes them.
func (r *sampleReader) measureBudget() {
	messages := make([]event.Message, event.MaxBatch)
	for i := range messages {
		messages[i].Partition = i % event.MaxPartitions
	}
	must(r.Create("budget", event.MaxPartitions))
	r.print("room for", slices.Index(must(r.PublishMany("budget", messages)), event.Full), "empty records")
	must(r.DeleteTopic("budget"))
}

// failOnce shows when each partition has its next record, which depends on back-offs and suspects.
func (r *sampleReader) failOnce(topic, group string, from time.Time) {
	r.print("\n# fail once:", topic, group,
		must(r.JoinWith(topic, group, "reader", event.Rules{MaxAttempts: 2, Order: r.order(topic, group)})))
	r.resume(topic, group, from)
	var failures []event.Settlement
	for minute := range 61 {
		for _, record := range must(r.NextAt(topic, group, "reader", nil, event.MaxRecords,
			from.Add(time.Duration(minute)*time.Minute))).Records {
			r.printRecord(fmt.Sprint("minute ", minute), record)
			failures = append(failures, record.Settle(event.Fail))
		}
	}
	r.print("    settled", must(r.NextAt(topic, group, "reader", failures, 0, from.Add(time.Hour))).Settled)
}

// drain takes all records and dead letters, each delayed record when it is due, and then a new record.
func (r *sampleReader) drain(topic, group string, now time.Time) {
	r.print("\n# drain:", topic, group,
		must(r.Redeliver(topic, group, event.Deliveries(must(r.Failures(topic, group))))))
	if order := r.order(topic, group); order == event.ByKey {
		must(r.JoinWith(topic, group, "reader", event.Rules{Order: order}))
	} else {
		must(r.Join(topic, group, "reader"))
	}
	var acks []event.Settlement
	for sent := false; ; {
		at := now
		if status := must(r.Inspect(topic)); status.Delayed > 0 {
			at = status.NextDue
			r.print("    due", at.UnixMilli())
		}
		taken := must(r.NextAt(topic, group, "reader", acks, event.MaxRecords, at))
		acks = nil
		for _, record := range taken.Records {
			r.printRecord("took", record)
			acks = append(acks, record.Settle(event.Ack))
		}
		if len(acks) == 0 && sent {
			return
		} else if len(acks) == 0 {
			must(r.Send(context.Background(), topic, "new", event.SendOptions{Time: now}))
			sent = true
		}
	}
}

// A blockWriter is the part of [remote.Paged] that writes a checkpoint of an old level, which a file never does.
type blockWriter interface {
	WriteBlocks(codec.Level, remote.BlockReader, remote.BlockWriter, remote.Rewrite) []byte
}

// Some fields change no answer of a small sample, for example because they only save reads.
func TestFileFormat_ARestoredSampleKeepsEveryField(t *testing.T) {
	for _, path := range codectest.FileSamples(t, "*.db.gz") {
		// Only the checkpoint of a killed file has sessions and members.
		names := []string{"closed.db.gz", "strained-closed.db.gz", "rules-closed.db.gz", "rules-killed.db.gz"}
		if !slices.Contains(names, filepath.Base(path)) {
			continue
		}
		s, found := storeWith(t, unpack(path))
		saved, level, err := s.readCheckpoint(found.epoch)
		require.NoError(t, err)
		local := must(newLocalState(&cache{store: s}, found.epoch, saved, level))
		to := &saver{store: s, tuning: new(newTuning()), minimal: true}
		state := local.machine.(blockWriter).WriteBlocks(level, &cache{store: s}, to, remote.Rewrite{})
		assert.True(t, bytes.Equal(saved.State, state), "the state of %s has changed", path)
	}
}
