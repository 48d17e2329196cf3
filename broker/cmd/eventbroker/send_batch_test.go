package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// numbered returns the numbers from 1 through count.
func numbered(count int) (lines []string) {
	for n := range count {
		lines = append(lines, strconv.Itoa(n+1))
	}
	return lines
}

func asInput(lines ...string) io.Reader { return strings.NewReader(strings.Join(lines, "\n") + "\n") }

// newLimited returns a fixture whose broker has these flags of create. Only commands can use it.
func newLimited(t *testing.T, flags ...string) *fixture {
	f := &fixture{t: t, home: filepath.Join(t.TempDir(), "small.db")}
	ok(t, append([]string{"create", f.home, "orders", "billing"}, flags...)...)
	return f
}

// sendThrough sends the source to the target, with the flags that a command line without any would give.
func sendThrough(ctx context.Context, t *target, f sendFlags, source io.Reader) (printed string, _ error) {
	var out strings.Builder
	f.input = sendInput{fromLine: 1, limits: broker.Options{MaxPayload: broker.MaxMaxPayload}}
	err := (&app{out: &out, err: io.Discard, json: true}).send(ctx, t, &f, source)
	return out.String(), err
}

func TestSend_MakesOneCallForABatch(t *testing.T) {
	f, m := newMetered(t)
	found, err := findTarget(f.Broker, home{}, []string{"orders"})
	require.NoError(t, err)
	lines := numbered(5 * event.MaxBatch) // one Read gets them all
	calls, _ := m.cost(func() { _, err = sendThrough(t.Context(), found, sendFlags{}, asInput(lines...)) })
	require.NoError(t, err)
	assert.Equal(t, 5, calls)
	var sent []string
	for record, err := range found.records(t.Context(), 0, 0, 1000) {
		require.NoError(t, err)
		sent = append(sent, record.Payload)
	}
	assert.Equal(t, lines, sent)

	long := sendFlags{options: event.SendOptions{Headers: []event.Header{{Name: "h", Value: strings.Repeat("x", 990)}}}}
	calls, _ = m.cost(func() { _, err = sendThrough(t.Context(), found, long, asInput(lines[:event.MaxBatch]...)) })
	require.NoError(t, err)
	assert.Equal(t, 2, calls, "the bytes end the first batch")
}

func TestSend_SendsALineBeforeItWaitsForTheNext(t *testing.T) {
	f := newFixture(t, 1)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	reader, writer := io.Pipe()
	defer writer.Close() //nolint:errcheck // always nil
	ended := make(chan result, 1)
	go func() { ended <- runWith(ctx, &app{in: reader}, f.on("send")...) }()
	for i, part := range []string{"a\n", "b\r", "\n\nc\nhal", "f\nunfinished"} {
		_, err := io.WriteString(writer, part)
		require.NoError(t, err)
		require.Eventually(t, func() bool { return len(f.payloads()) == i+1 }, time.Minute, time.Millisecond, part)
	}
	interrupt()
	r := <-ended
	assert.Equal(t, exitInterrupted, r.code)
	assert.Contains(t, r.err, "line 6: interrupted\nSent 4 records, and nothing from line 6 on.")
	assert.Equal(t, []string{"a", "b", "c", "half"}, f.payloads())
}

func TestSend_EndsAtAFailureWhileItsInputIsOpen(t *testing.T) {
	f := newLimited(t, "--capacity", "2")
	silent, writer := io.Pipe()
	defer writer.Close() //nolint:errcheck // always nil
	r := f.pipe(io.MultiReader(asInput("a", "b", "c", "d"), silent))
	assert.Contains(t, r.err, "Sent 2 records, and nothing from line 3 on.")
}

func TestSend_SendsExactlyTheLinesBeforeAFailure(t *testing.T) {
	lines := numbered(1500)
	replaced := func(number int, line string) []string {
		return slices.Replace(slices.Clone(lines), number-1, number, line)
	}
	long := strings.Repeat("x", 100)
	for name, c := range map[string]struct {
		limits, flags, message string
		input                  []string
		sent                   int
	}{
		"a full partition":      {"--capacity 1100", "", ": full: ", lines, 1100},
		"a capacity of 1":       {"--capacity 1", "", ": full: ", lines, 1},
		"no room after --wait":  {"--capacity 7", "--wait 1ms", ": full: ", lines, 7},
		"a refused line":        {"--max-payload 100", "--key k", "line 700: invalid", replaced(700, long), 699},
		"an unreadable line":    {"--max-payload 99", "", "line 1030: it is longer", replaced(1030, long), 1029},
		"full before that line": {"--max-payload 99 --capacity 5", "", ": full: ", replaced(9, long), 5},
	} {
		t.Run(name, func(t *testing.T) {
			f := newLimited(t, strings.Fields(c.limits)...)
			r := f.pipe(asInput(c.input...), append(strings.Fields(c.flags), "--json")...)
			assert.NotZero(t, r.code)
			assert.Contains(t, r.err, c.message)
			assert.JSONEq(t, fmt.Sprintf(`{"sent": %d, "empty_lines": 0, "partition": 0, "offset": %d, "stopped_at": %d,
				"uncertain": false}`, c.sent, c.sent-1, c.sent+1), r.out)
			assert.Equal(t, lines[:c.sent], f.payloads("--limit", "0"))
		})
	}
}

func TestSend_SendsNoOtherKeyAfterAFullPartition(t *testing.T) {
	f := newLimited(t, "--capacity", "2", "--partitions", "2", "--order", "key")
	const first, other = `{"k": "a"}`, `{"k": "d"}` // for different partitions
	r := f.pipe(asInput(first, "", other, first, first, "", other), "--key-field", "k", "--json")
	assert.Contains(t, r.out, `{"sent":3,"empty_lines":1,`)
	assert.Contains(t, r.err, "Sent 3 records, and nothing from line 5 on.")
	assert.ElementsMatch(t, []string{first, first, other}, f.payloads())
}

func TestSend_StaysNearMaxBytes(t *testing.T) {
	lines := numbered(45)
	singly, sent := newLimited(t, "--max-bytes", "2000"), 0
	for run(t, singly.on("send", lines[sent])...).code == 0 {
		sent++
	}
	together := newLimited(t, "--max-bytes", "2000")
	assert.Contains(t, together.pipe(asInput(lines...)).err, "max_bytes is 2000")
	assert.Equal(t, lines[:sent], together.payloads("--limit", "0"))
}

func TestSend_WaitsForRoomInASmallPartition(t *testing.T) {
	f := newLimited(t, "--capacity", "3", "--order", "partition")
	worker := &app{timeout: time.Minute, err: io.Discard}
	require.NoError(t, worker.withBroker(t.Context(), f.home, func(b *event.Broker, _ home) error {
		lines := numbered(40)
		handled := make(chan string, len(lines))
		_, err := b.Serve("orders", "billing", func(_ context.Context, r *event.HeldRecord) error {
			handled <- r.Payload
			return nil
		}, event.ServeOptions{Workers: 1})
		require.NoError(t, err)
		require.Equal(t, result{out: "Sent 40 records to orders.\n"}, f.pipe(asInput(lines...), "--wait", "1m"))
		for _, line := range lines {
			assert.Equal(t, line, <-handled)
		}
		return nil
	}))
}

func TestSend_GivesEachRecordOfABatchItsOptions(t *testing.T) {
	f := newFixture(t, 2)
	f.pipe(asInput("a", "b"), "--key", "k", "--header", "h=v", "--partition", "1")
	assert.Equal(t, 2, strings.Count(ok(t, f.on("peek", "--partition", "1", "--json")...),
		`"key":"k","headers":[{"name":"h","value":"v"}]`))

	job := func(id string, version int) string { return fmt.Sprintf(`{"n": %q, "v": %d}`, id, version) }
	for version := range 2 {
		r := f.pipe(asInput(job("a", -1), job("b", version), job("a", version), job("c", version)),
			"--id-field", "n", "--delay", "1h", "--latest")
		assert.Equal(t, "Sent 4 records to orders, delayed by 1h0m0s.\n", r.out)
		var delayed []string
		for _, record := range f.records(f.on("delayed")...) {
			delayed = append(delayed, record.Payload)
		}
		assert.ElementsMatch(t, []string{job("a", version), job("b", version), job("c", version)}, delayed)
	}
}

func TestSend_NamesAllLinesOfAnUnknownOutcome(t *testing.T) {
	_, m := newMetered(t)
	printed, err := sendThrough(t.Context(), failingTarget(m, 1, broker.ErrUnknownOutcome), sendFlags{},
		asInput(numbered(3000)...))
	require.ErrorIs(t, err, broker.ErrUnknownOutcome)
	assert.Regexp(t, "Sent 1,024 records. Whether the batch of lines 1025 through 2048 was sent is unknown.*\n"+
		".*--from-line 1025, or 2049 if that batch was sent$", err.Error())
	assert.JSONEq(t, `{"sent": 1024, "empty_lines": 0, "partition": 0, "offset": 1023, "stopped_at": 1025,
		"uncertain": true, "uncertain_through": 2048}`, printed)

	printed, err = sendThrough(t.Context(), failingTarget(m, 1, broker.ErrUnknownOutcome), sendFlags{},
		asInput(numbered(1025)...))
	require.ErrorContains(t, err, "--from-line 1025, or 1026 if that line was sent")
	assert.NotContains(t, printed, "uncertain_through")
}

// A spy is a connection that shows each call's context to a function, before the call.
type spy struct {
	remote.Client
	see func(context.Context)
}

func (s spy) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	s.see(ctx)
	return s.Client.Call(ctx, call, keepTrying)
}

func spiedTarget(t *testing.T, see func(context.Context)) *target {
	_, m := newMetered(t)
	limits := broker.Limits{MaxPayload: broker.DefaultMaxPayload}
	return &target{Broker: private.NewRemote(spy{m, see}, limits), topic: "orders"}
}

func TestSend_SendsNoFurtherBatchAfterCtrlC(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	_, err := sendThrough(ctx, spiedTarget(t, func(context.Context) { interrupt() }), sendFlags{},
		asInput(numbered(3000)...))
	require.ErrorIs(t, err, context.Canceled)
	assert.ErrorContains(t, err, "Sent 1,024 records, and nothing from line 1025 on.")
}

func TestSend_WaitsForTheLateAnswerToABatchWithIDs(t *testing.T) {
	var until time.Time
	spied := spiedTarget(t, func(ctx context.Context) { until, _ = remote.AnswerDeadline(ctx) })
	f := sendFlags{idField: "n", options: event.SendOptions{Timeout: time.Hour}}
	began := time.Now()
	_, err := sendThrough(t.Context(), spied, f, asInput(`{"n": 1}`, `{"n": 2}`))
	require.NoError(t, err)
	assert.WithinRange(t, until, began.Add(time.Hour), time.Now().Add(time.Hour))
}
