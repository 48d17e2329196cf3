package file

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/conformance/bubble"
)

// The list has everything that a file stores beside the calls and the state of its machine.
func TestFileFormat_Layout(t *testing.T) {
	s, _ := storeWith(t, nil)
	b := base{Checkpoint: remote.Block{Offset: 0x400, Size: 0x20, Sum: 0x1112131415161718}, Start: 0x21, Room: 0x31}
	require.NoError(t, s.writeAnchor(0, anchor{ID: 0x4142434445464748, Base: b, End: 0x51, IsBackup: true}))
	j := newJournal(s, b)
	written := func(err error) string {
		require.NoError(t, err)
		return fmt.Sprintf("%x", j.buffer)
	}
	frame := func(k kind, noRoom bool, call string) string {
		return written(j.append(&entry{k, remote.Entry{Session: 0x61626364, Time: time.UnixMilli(0x7172737475), Level: firstLevel,
			NoRoom: noRoom, Call: []byte(call)}}))
	}
	codectest.PinFile(t, "file", map[string]any{
		"checkpoint":   checkpoint{},
		"header":       fmt.Sprint(pageSize, headerSize),
		"anchor":       fmt.Sprintf("%x", must(s.read(make([]byte, anchorSize), 0))),
		"sum of block": fmt.Sprintf("%x", sumOf(0x01020304, []byte("block"))),
		"frames, each with the mark": strings.Join([]string{frame(callFrame, false, "call"), frame(callFrame, true, "call"),
			frame(closeFrame, false, ""), frame(lossFrame, false, ""), written(j.link(b, firstLevel))}, "\n"),
	})
}

// Processes of two versions share the board and the locks. No sample has them, because they end with the processes.
func TestFileFormat_Board(t *testing.T) {
	const rule = "any change but a field at the end needs a new boardVersion"
	var b board
	assert.Equal(t, []uintptr{0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 160, 168, 176, 184, 188, 192, 196, 200}, []uintptr{
		unsafe.Offsetof(b.magic), unsafe.Offsetof(b.version), unsafe.Offsetof(b.token), unsafe.Offsetof(b.id), unsafe.Offsetof(b.inode),
		unsafe.Offsetof(b.size), unsafe.Offsetof(b.end), unsafe.Offsetof(b.wanted), unsafe.Offsetof(b.anchors), unsafe.Offsetof(b.bases),
		unsafe.Offsetof(b.synced), unsafe.Offsetof(b.reaped), unsafe.Offsetof(b.writer), unsafe.Offsetof(b.syncs),
		unsafe.Offsetof(b.failed), unsafe.Offsetof(b.bell), unsafe.Offsetof(b.bell) + unsafe.Offsetof(b.bell.sleeper), unsafe.Offsetof(b.bells)}, rule)
	assert.Equal(t, []int64{1, 0x6b636f6c2d6265, 1 << 31, 1<<32 - 1, 0, 1, 8, 1 << 31},
		[]int64{boardVersion, boardMagic, contended, several, gateLock, backupLock, firstSession, firstToken}, rule)
}

// sampleAnswers maps each sample to the text file with its answers. Two ways to store a state share one.
var sampleAnswers = map[string]string{"killed": "killed.txt", "killed-small": "killed.txt", "closed": "closed.txt", "backup": "closed.txt"}

// The samples of each level open with all their content, and give the answers of the version that wrote them.
func TestFileFormat_Samples(t *testing.T) {
	for name, answers := range sampleAnswers {
		for _, path := range codectest.FileSamples(t, name+".db.gz") {
			folder := filepath.Dir(path)
			t.Run(filepath.Base(folder)+"/"+name, func(t *testing.T) {
				assert.Equal(t, codectest.ReadText(t, filepath.Join(folder, answers)), answersOf(t, unpack(path)))
			})
		}
	}
}

// Otherwise a change of an operation could go unnoticed, although it changes what a killed file has.
func TestFileFormat_TheKilledSampleReplaysEveryOperation(t *testing.T) {
	if *codectest.Record != "" {
		t.Skip("the samples are not complete yet")
	}
	for _, path := range codectest.FileSamples(t, "killed.db.gz") {
		s, found := storeWith(t, unpack(path))
		j, calls, kinds := newJournal(s, found.base), []string{}, map[byte]bool{}
		for data := must(j.read(found.at)); len(data) > 0; data = j.pass(data) {
			body, _, err := j.peek(data)
			require.NoError(t, err)
			calls, kinds[body[0]] = append(calls, string(readEntry(body).Call)), true
		}
		assert.Equal(t, map[byte]bool{byte(callFrame): true, byte(callFrame) | noRoomBit: true, byte(closeFrame): true, byte(lossFrame): true}, kinds)
		_, operations, _ := strings.Cut(codectest.ReadText(t, filepath.Join(filepath.Dir(path), "event-layout.txt")), "\noperations:\n")
		operations, _, _ = strings.Cut(operations, "\n\n")
		for operation := range strings.SplitSeq(strings.TrimSpace(operations), "\n") {
			head := firstLevel.Append(nil, operation)
			assert.True(t, event.IsQuery(&remote.Entry{Call: head}) || strings.Contains("\n"+strings.Join(calls, "\n"), "\n"+string(head)), "%s lacks %s", path, operation)
		}
	}
}

// This test writes the samples. It keeps them only with the flag -record; see [codectest.Record].
func TestFileFormat_NewSamples(t *testing.T) {
	files, answers := map[string][]byte{}, map[string]string{}
	bubble.Test(t, func(t *testing.T) {
		w := writeSample(t, newTuning())
		files["killed"] = must(os.ReadFile(w.path))
		for _, b := range w.brokers {
			require.NoError(t, b.Close())
		}
		files["closed"] = must(os.ReadFile(w.path))
	})
	bubble.Test(t, func(t *testing.T) {
		w := writeSample(t, small(&fakeDisk{}))
		files["killed-small"] = must(os.ReadFile(w.path))
		require.NoError(t, w.brokers[0].Backup(w.path+".backup"))
		files["backup"] = must(os.ReadFile(w.path + ".backup"))
	})
	for name, file := range files {
		got := answersOf(t, file)
		if other, found := answers[sampleAnswers[name]]; found {
			require.Equal(t, other, got, name)
		}
		answers[sampleAnswers[name]] = got
	}
	if *codectest.Record == "" {
		return
	}
	for name, file := range files {
		codectest.WriteSample(t, name+".db.gz", pack(file))
	}
	for name, text := range answers {
		codectest.WriteSample(t, name, []byte(text))
	}
}

func pack(file []byte) []byte {
	var packed bytes.Buffer
	w := must(gzip.NewWriterLevel(&packed, gzip.BestCompression))
	must(w.Write(file))
	return must(&packed, w.Close()).Bytes()
}

func unpack(path string) []byte {
	return must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(must(os.ReadFile(path)))))))
}

// storeWith returns a new file with this content and, unless it is empty, the place of its last call.
func storeWith(t *testing.T, content []byte) (*store, *recovery) {
	file := must(os.Create(tempPath(t)))
	t.Cleanup(func() { _ = file.Close() })
	s := &store{dataFile{file}, file.Name()}
	if must(file.Write(content)) == 0 {
		return s, nil
	}
	return s, must(scan(s, must(s.readAnchors())[0], int64(len(content))))
}

// A sampleWriter makes the calls of the samples. It needs the clock of package synctest.
type sampleWriter struct {
	t       *testing.T
	path    string
	tuning  tuning
	brokers []*event.Broker
}

// A sampleClient can make calls that otherwise need a fault.
type sampleClient struct {
	*client
	detour func(call []byte) // takes the next call, unless it is nil
}

func (c *sampleClient) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	if detour := c.detour; detour != nil {
		c.detour = nil
		return nil, c.step(func() error { detour(call); return errors.New("no answer") })
	}
	return c.client.Call(ctx, call, keepTrying)
}

// Watch makes no system call, because that would stop the clock.
func (*sampleClient) Watch(ctx context.Context, _ []byte) error { <-ctx.Done(); return ctx.Err() }

func (c *sampleClient) step(do func() error) error { return c.lockedUntil(context.Background())(do) }

// writeSample returns with open connections, so a copy of the file is that of killed processes.
func writeSample(t *testing.T, tuned tuning) *sampleWriter {
	tuned.delay, tuned.retired = time.Hour, math.MaxInt64 // no upkeep changes the file meanwhile
	w := &sampleWriter{t: t, path: tempPath(t), tuning: tuned}
	b, c := w.connect()
	w.fill(b)
	require.NoError(t, c.step(c.endJournal)) // the following calls find their records and dead letters in blocks
	require.NoError(t, c.moveAnchor(c.step))
	for _, calls := range []func(*event.Broker){w.poll, w.removeLetters, w.crash, w.handOver, w.waitForRoom} {
		time.Sleep(time.Second)
		calls(b)
	}
	return w
}

func (w *sampleWriter) connect() (*event.Broker, *sampleClient) {
	_, c := connect(w.t, w.path, Options{Capacity: 16, MaxPayload: 5000, Binary: new(true), MaxBytes: 20_000}, w.tuning)
	wrapped := &sampleClient{client: c}
	b := event.NewRemote(wrapped, c.settings.Limits)
	w.brokers = append(w.brokers, b)
	w.t.Cleanup(func() { _ = b.Close() })
	return b, wrapped
}

func (w *sampleWriter) create(b *event.Broker, topic string, partitions, records int) {
	must(b.Create(topic, partitions))
	must(b.CreateGroup(topic, "work"))
	var messages []event.Message
	for n := range records {
		messages = append(messages, event.Message{Partition: n % partitions, Payload: fmt.Sprint(topic, " ", n)})
	}
	must(b.PublishMany(topic, messages))
}

// take returns the next records of a member of the group "work".
func (w *sampleWriter) take(b *event.Broker, topic, member string, count int) []event.ConsumerRecord {
	records := must(b.NextAt(topic, "work", member, nil, count, time.Now())).Records
	require.Len(w.t, records, count)
	return records
}

func (w *sampleWriter) settle(b *event.Broker, member string, r event.ConsumerRecord, outcome event.Outcome, want int) {
	require.Equal(w.t, want, must(b.SettleWith(r.Topic, "work", member, r.Settle(outcome), fmt.Sprint("no route für ", r.Offset), time.Time{})))
}

const orders = "orders.eu"

func (w *sampleWriter) fill(b *event.Broker) {
	w.create(b, orders, 3, 0)
	must(b.CreateGroup(orders, "audit"))
	must(b.CreateGroup(orders, "obsolete"))
	for n := range 33 {
		must(b.Send(w.t.Context(), orders, fmt.Sprint("order ", n, "\xff\x00ä", strings.Repeat(".", n*n%100)),
			event.SendOptions{Key: fmt.Sprint("customer ", n), Headers: []event.Header{{Name: "n", Value: fmt.Sprint(n)}}}))
	}
	must(b.JoinWith(orders, "work", "first", event.Rules{MaxAttempts: 1}))
	for range 18 {
		w.settle(b, "first", w.take(b, orders, "first", 1)[0], event.Fail, event.DeadLettered)
	}
	must(b.Redeliver(orders, "work", event.Deliveries(must(b.Failures(orders, "work"))[:9])))
	must(b.Create("empty", 2))
}

func (w *sampleWriter) poll(b *event.Broker) {
	must(b.Publish(orders, 0, "\x89PNG\r\n\x1a\n"))
	must(b.Publish(orders, 1, ""))
	for _, o := range []event.SendOptions{{}, {}, {Key: "customer 1"}, {Partition: new(2), Time: time.Unix(1e9, 0)}} {
		must(b.Send(w.t.Context(), orders, "日本語", o))
	}
	must(b.Seek(orders, "audit", 0, 4))
	must(b.Join(orders, "audit", "poller"))
	polled := must(b.Poll(orders, "audit", "poller", 3))
	must(b.Ack(orders, "audit", "poller", polled[0].Partition, polled[0].Offset))
	must(b.Retry(orders, "audit", "poller", polled[1].Partition, polled[1].Offset))
	must(b.AckMany(orders, "audit", "poller", []event.Position{{Partition: polled[2].Partition, Offset: polled[2].Offset}}))
	must(b.Poll(orders, "audit", "poller", 1))
	must(must(b.Topic(orders)).JoinNew("audit", "second"))
	must(b.DeleteGroup(orders, "obsolete"))
}

func (w *sampleWriter) removeLetters(b *event.Broker) {
	listed := event.Deliveries(must(b.Failures(orders, "work")))
	must(b.Discard(orders, "work", []int64{listed[1], listed[4], listed[8]}))
	must(b.Redeliver(orders, "work", listed[2:4]))
	again := w.take(b, orders, "first", 3)
	w.settle(b, "first", again[0], event.Ack, event.Settled)
	w.settle(b, "first", again[1], event.Reject, event.Settled)
	w.settle(b, "first", again[2], event.Release, event.Settled)
	must(b.Leave(orders, "work", "first"))
}

// crash makes four suspects, of which one was a dead letter before. The second crash buries a suspect, and the
// recovery of the sample buries another one.
func (w *sampleWriter) crash(b *event.Broker) {
	w.create(b, "jobs", 4, 8)
	for i, count := range []int{4, 1, 1} {
		worker, c := w.connect()
		must(worker.JoinWith("jobs", "work", "worker", event.Rules{MaxAttempts: 2}))
		taken := w.take(worker, "jobs", "worker", count)
		if i == 0 {
			w.settle(worker, "worker", taken[3], event.Reject, event.Settled)
			must(worker.Redeliver("jobs", "work", []int64{taken[3].Delivery}))
			w.take(worker, "jobs", "worker", 1)
		}
		if i < 2 {
			kill(worker, c.client)
			time.Sleep(time.Second)
		}
	}
}

// handOver ends two hand-overs. A third stays open; by the rules of its holder, the recovery makes a suspect.
func (w *sampleWriter) handOver(b *event.Broker) {
	w.create(b, "mails", 5, 15)
	rules := event.Rules{MaxAttempts: 2, Backoff: 50 * time.Minute, MaxBackoff: time.Hour, Jitter: true, HandOver: time.Minute}
	leaver, c := w.connect()
	must(leaver.JoinWith("mails", "work", "leaver", rules))
	w.take(leaver, "mails", "leaver", 5)
	require.NoError(w.t, c.leave(w.t.Context())) // it dies during Close, before the checkpoint
	kill(leaver, c.client)

	must(b.JoinWith("mails", "work", "old", rules))
	taken := w.take(b, "mails", "old", 5)
	next, c := w.connect()
	must(next.JoinWith("mails", "work", "new", event.Rules{})) // gets the even partitions
	w.settle(b, "old", taken[0], event.Ack, event.Settled)
	w.settle(b, "old", taken[1], event.Fail, event.Settled)
	must(b.NextAt("mails", "work", "old", []event.Settlement{{Partition: 3, Delivery: taken[3].Delivery, Outcome: event.Retry, Rest: 7 * time.Minute}}, 0, time.Now()))
	w.settle(b, "old", taken[4], event.Ack, event.Settled)

	taken = w.take(next, "mails", "new", 2)
	c.detour = func(call []byte) { // as on a full disk
		_, _, err := c.change(&entry{callFrame, remote.Entry{Session: remote.Session(c.session), Time: time.Now(), Level: codec.Latest, NoRoom: true, Call: call}})
		require.NoError(w.t, err)
	}
	_, _ = next.NextAt("mails", "work", "new", []event.Settlement{taken[0].Settle(event.Reject)}, 0, time.Now())
	c.detour = func(call []byte) { // as after a timeout: the connection gives back what the call takes
		c.pending = append(c.pending, call)
		require.NoError(w.t, c.prepare(time.Now()))
	}
	_, _ = next.NextAt("mails", "work", "new", []event.Settlement{taken[1].Settle(event.Ack)}, 1, time.Now())
}

// waitForRoom has senders that wait for the budget or for a partition. The last one still waits at the end.
func (w *sampleWriter) waitForRoom(b *event.Broker) {
	start := func(topic, payload string) *event.Sender {
		return must(must(b.Topic(topic)).StartSend(payload, event.SendOptions{Partition: new(0)}))
	}
	w.create(b, "queue", 1, 17)
	w.create(b, "bulk", 1, 0)
	offsets := must(b.PublishMany("bulk", slices.Repeat([]event.Message{{Payload: strings.Repeat("bulk ", 1000)}}, 4)))
	require.EqualValues(w.t, event.Full, offsets[3])
	sender := start("jobs", "has waited for the budget")
	must(b.DeleteTopic("bulk"))
	must(sender.Stop())

	sender = start("queue", "is stopped in time")
	start("queue", "has waited for its partition")
	start("queue", "still waits")
	_, err := sender.Stop()
	require.ErrorIs(w.t, err, broker.ErrFull)
	must(b.Seek("queue", "work", 0, 1))
}

// A sampleReader makes calls on a sample, and notes the answers. The samples have recorded them, so its calls and
// its output must stay as they are. It names every field, so that a new field changes nothing.
type sampleReader struct {
	*event.Broker
	answers strings.Builder
}

// A viewClient answers calls that only look.
type viewClient struct {
	remote.Client
	*view
}

func (c viewClient) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result, _ := c.apply(&entry{callFrame, remote.Entry{Level: codec.Latest, Call: call}})
	return result.Value, nil
}

// answersOf returns the whole content of a file, and its answers to later calls.
func answersOf(t *testing.T, file []byte) string {
	var r sampleReader
	bubble.Test(t, func(t *testing.T) {
		began := time.Now() // the same as for the writer
		time.Sleep(time.Minute)
		s, found := storeWith(t, file)
		v := must(loadView(&cache{store: s}, found.base))
		require.NoError(t, v.follow(found.at))
		limits := v.saved.Settings.Limits
		r.note("capacity", v.saved.Settings.Capacity, "limits", limits.MaxPayload, limits.Binary, limits.KafkaLimits, limits.MaxBytes)
		r.Broker = event.NewRemote(viewClient{view: v}, limits)
		r.describe("as the writer has left it")

		var warnings bytes.Buffer
		reopen := func() {
			r.Broker = openTuned(t, s.path, Options{NoCreate: true, Logger: logTo(&warnings)}, small(&fakeDisk{}))
		}
		reopen()
		r.describe("after open")
		r.measureBudget()
		r.eachGroup(func(topic, group string) { r.failOnce(topic, group, began) })
		require.NoError(t, r.Close())
		reopen()
		r.eachGroup(func(topic, group string) { r.drain(topic, group, began.Add(48*time.Hour)) })
		r.describe("at the end")
		r.measureBudget()
		assert.Empty(t, warnings.String())
	})
	return r.answers.String()
}

func (r *sampleReader) note(words ...any) { fmt.Fprintln(&r.answers, words...) }

func (r *sampleReader) noteRecord(what any, record event.ConsumerRecord) {
	text := fmt.Sprintf("%+.32q %08x", record.Payload, crc32.ChecksumIEEE([]byte(record.Payload)))
	if record.Attributes != "" {
		text += fmt.Sprintf(" key %q time %d", record.Key(), record.Time().UnixMilli())
	}
	for name, value := range record.Headers() {
		text += fmt.Sprintf(" %s=%s", name, value)
	}
	r.note("   ", what, record.Topic, record.Partition, record.Offset, "attempt", record.Attempt, "delivery", record.Delivery, text)
}

func (r *sampleReader) eachGroup(do func(topic, group string)) {
	for _, topic := range must(r.Topics()) {
		for _, group := range must(r.Groups(topic)) {
			do(topic, group)
		}
	}
}

func (r *sampleReader) describe(when string) {
	r.note("\n#", when)
	for _, topic := range must(r.Topics()) {
		d, ranges := must(r.Describe(topic)), ""
		for _, p := range d.Partitions {
			ranges += fmt.Sprintf(" %d+%d=%d", p.Earliest, p.Retained, p.Next)
		}
		r.note("topic", topic+ranges)
		for _, g := range d.Groups {
			r.note("  group", g.Name, g.Members)
			for i, p := range g.Partitions {
				r.note("   ", i, *cmp.Or(p.Owner, new("-")), "committed", p.Committed, "lag", p.Lag, "attempts", p.Attempts,
					"letters", p.DeadLetters, "in flight", p.InFlight, max(p.Since.UnixMilli(), 0))
			}
			for _, f := range must(r.Failures(topic, g.Name)) {
				r.noteRecord(fmt.Sprintf("dead (%s, %s, %d)", f.Reason, f.Member, f.Time.UnixMilli()), f.Record)
			}
		}
	}
}

// measureBudget fills the budget with empty records, and deletes them.
func (r *sampleReader) measureBudget() {
	messages := make([]event.Message, event.MaxBatch)
	for i := range messages {
		messages[i].Partition = i % event.MaxPartitions
	}
	must(r.Create("budget", event.MaxPartitions))
	r.note("room for", slices.Index(must(r.PublishMany("budget", messages)), event.Full), "empty records")
	must(r.DeleteTopic("budget"))
}

// failOnce shows when each partition has its next record, which depends on rests and suspects.
func (r *sampleReader) failOnce(topic, group string, from time.Time) {
	r.note("\n# fail once:", topic, group, must(r.JoinWith(topic, group, "reader", event.Rules{MaxAttempts: 2})))
	var failures []event.Settlement
	for minute := range 61 {
		for _, record := range must(r.NextAt(topic, group, "reader", nil, event.MaxRecords, from.Add(time.Duration(minute)*time.Minute))).Records {
			r.noteRecord(fmt.Sprint("minute ", minute), record)
			failures = append(failures, record.Settle(event.Fail))
		}
	}
	r.note("    settled", must(r.NextAt(topic, group, "reader", failures, 0, from.Add(time.Hour))).Settled)
}

// drain takes all records and dead letters, and then a new record.
func (r *sampleReader) drain(topic, group string, now time.Time) {
	r.note("\n# drain:", topic, group, must(r.Redeliver(topic, group, event.Deliveries(must(r.Failures(topic, group))))))
	must(r.Join(topic, group, "reader"))
	for sent, acks := false, []event.Settlement(nil); ; {
		taken := must(r.NextAt(topic, group, "reader", acks, event.MaxRecords, now))
		acks = nil
		for _, record := range taken.Records {
			r.noteRecord("took", record)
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
