package main

import (
	"context"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestDestroyingNeedsAYes(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("declined", "declined")
	f.send("", "a", "b", "c")
	before := f.status()
	for consequence, args := range map[string][]string{
		"deletes 2 dead letters of the group billing":           {"discard", f.home, "orders", "billing", "--all"},
		"skip 3 records for good":                               {"seek", f.home, "orders", "billing", "--to", "end"},
		"with 3 unsettled records, 2 dead letters and 1 member": {"delete", f.home, "orders", "--group", "billing"},
		"the topic orders, with 3 records":                      {"delete", f.home, "orders", "--whole-topic"},
	} {
		piped := runWith(t.Context(), &app{in: strings.NewReader("y\n")}, args...)
		for _, r := range []result{piped, typed(t, "n\n", nil, args...), typed(t, "\n", nil, args...),
			typed(t, "", nil, args...)} {
			assert.Equal(t, exitFailed, r.code, args)
			assert.Contains(t, r.err, consequence)
			assert.Contains(t, r.err, "nothing was changed")
		}
	}
	assert.Equal(t, before, f.status())
}

func TestCtrlCEndsAWaitForInput(t *testing.T) {
	f := newFixture(t, 1)
	for _, args := range [][]string{f.on("delete", "--whole-topic"), f.on("send")} {
		ctx, interrupt := context.WithCancel(t.Context())
		r := runWith(ctx, &app{interactive: true, in: readerFunc(func([]byte) (int, error) {
			interrupt()
			<-t.Context().Done()
			return 0, io.EOF
		})}, args...)
		assert.Equal(t, exitInterrupted, r.code, r.err)
	}
	assert.Zero(t, f.status().Sent)
}

func TestRedeliver(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("timed out", "declined", "timed out", "lost", "late")
	assert.Equal(t, "2 dead letters redelivered.\n",
		ok(t, "redeliver", f.home, "orders", "billing", "--reason", "timed"))
	assert.Equal(t, "1 dead letter redelivered.\n", ok(t, f.on("redeliver", "billing", "--number=4", "--number=4")...))
	assert.Equal(t, []string{"declined", "late"}, f.reasons())
	assert.JSONEq(t, `{"redelivered": 2}`, ok(t, "redeliver", f.home, "orders", "billing", "--all", "--json"))
	assert.Equal(t, 5, f.group("billing").Lag)
}

func TestDiscard_KeepsWhatArrivesAfterTheCount(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("timed out", "declined")
	r := typed(t, "y\n", func() { f.deadLetters("timed out later") }, "discard", f.home, "orders", "billing",
		"--reason", "timed")
	assert.Equal(t, "1 dead letter discarded.\n", r.out, r.err)
	assert.Equal(t, []string{"declined", "timed out later"}, f.reasons())
	assert.Zero(t, f.group("billing").Lag)
}

func TestSeek(t *testing.T) {
	f := newFixture(t, 2, "billing", "keeper")
	f.send("", "a", "b", "c")
	seek := []string{"seek", f.home, "orders", "billing"}
	assert.JSONEq(t, `{"moved": [{"partition": 0, "from": 0, "to": 2, "skipped": 2, "repeated": 0}]}`,
		ok(t, append(seek, "--partition", "0", "--to", "2", "--yes", "--json")...))
	assert.Equal(t, []string{"c"}, f.payloads("billing"))
	assert.Contains(t, ok(t, append(seek, "--to", "oldest", "--yes")...), "get 2 settled records again")

	r := typed(t, "y\n", func() {
		f.settle("billing", event.Ack, "")
		f.settle("billing", event.Ack, "")
	}, append(seek, "--partition", "0", "--to", "1")...)
	assert.Contains(t, r.out, "Nothing to do", r.err)
	assert.Equal(t, []string{"c"}, f.payloads("billing"), "a skip must not go back")

	typed(t, "y\n", func() { f.send("", "new") }, append(seek, "--to", "end")...)
	assert.Equal(t, []string{"new"}, f.payloads("billing"))

	f.settle("billing", event.Retry, "")
	assert.Contains(t, ok(t, append(seek, "--partition", "0", "--to", "3", "--yes")...), "its failing record at once")
	assert.Equal(t, 1, f.take("billing").Attempt)
}

func TestSeek_CountsTheRecordsOfAGroupByKey(t *testing.T) {
	f := newFixture(t, 1, "keeper")
	ok(t, "create", f.home, "orders", "mail", "--order", "key")
	for _, key := range []string{"a", "b", "c", "d"} {
		f.send(key, key)
	}
	f.take("mail")
	f.settle("mail", event.Ack, "")
	f.settle("mail", event.Ack, "")
	assert.Contains(t, ok(t, "seek", f.home, "orders", "mail", "--to", "2", "--yes"),
		"skip 1 record for good, and get 1 settled record again")
	assert.Equal(t, []string{"c", "d"}, f.payloads("mail"))
}

func TestCreate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "new.db")
	assert.Equal(t, "Created the topic orders.\nCreated the group billing.\n",
		ok(t, "create", path, "orders", "billing", "--partitions", "3", "--order", "partition", "--capacity", "7"))
	assert.JSONEq(t, `{"topic": {"name": "orders", "created": false},
		"groups": [{"name": "billing", "created": false}, {"name": "mail", "created": true}]}`,
		ok(t, "create", path, "orders", "--order", "partition", "--json", "--", "billing", "mail"))
	assert.Contains(t, ok(t, "status", path, "--json"), `"partitions":3,"capacity":7`)
}

func TestDelete(t *testing.T) {
	f := newFixture(t, 1, "billing", "mail")
	r := typed(t, "yes\n", func() { f.send("", "new") }, "delete", f.home, "orders", "--whole-topic")
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "more has arrived")
	assert.Zero(t, typed(t, "Y\n", nil, "delete", f.home, "orders", "--group", "mail").code)
	assert.Equal(t, exitUsage, run(t, "delete", f.home, "orders", "--group", "", "--yes").code,
		"an empty group must not mean the topic")
	assert.Equal(t, []string{"billing"}, groupNames(f.status()))
	assert.Contains(t, ok(t, f.on("delete", "--whole-topic", "--yes")...), "Deleted the topic orders, with 1 record")
	assert.Regexp(t, `^The broker has no topics\.\n\nBroker: .+\n$`, ok(t, "status", f.home))
}

func (f *fixture) pipe(in io.Reader, flags ...string) result {
	return runWith(f.t.Context(), &app{in: in}, append([]string{"send", f.home, "orders"}, flags...)...)
}

func TestSend(t *testing.T) {
	f := newFixture(t, 2)
	assert.Equal(t, "Sent 1 record to orders: partition 1, offset 0.\n",
		ok(t, "send", f.home, "orders", "x", "--key", "k", "--header", "a=b=c", "--partition", "1"))
	assert.Contains(t, ok(t, "peek", f.home, "orders", "--json"),
		`"key":"k","headers":[{"name":"a","value":"b=c"}],"payload":"x"`)
	assert.Equal(t, "Sent 4 records to orders; skipped 2 empty lines.\n",
		f.pipe(strings.NewReader("\ufeffa\r\nb\r\n\n \t\nc\r d"), "--partition", "0").out)
	f.pipe(strings.NewReader("e\r\nf\n"), "--whole", "--partition", "0")
	assert.Equal(t, []string{"a", "b", "c", " d", "e\r\nf\n"}, f.payloads("--partition", "0"))
	ok(t, "send", f.home, "orders", "--partition", "1", "--", "-")
	ok(t, "send", f.home, "orders", "--partition", "1", "--", f.home)
	assert.Equal(t, []string{"x", "-", f.home}, f.payloads("--partition", "1"))
	ok(t, "send", f.home, "orders", "later", "--delay", "150m")
	assert.Contains(t, ok(t, "status", f.home), "1 (next in 2 h)")
}

func TestSend_StopsAtTheFirstFailure(t *testing.T) {
	f := &fixture{t: t, home: filepath.Join(t.TempDir(), "small.db")}
	ok(t, "create", f.home, "orders", "--partitions", "1", "--capacity", "4", "--max-payload", "1024")
	check := func(r result, message string) {
		t.Helper()
		require.NotZero(t, r.code)
		assert.Contains(t, r.err, message)
	}
	check(f.pipe(strings.NewReader("a\x00\n\x00")), "UTF-16 without a byte order mark")
	check(f.pipe(strings.NewReader("caf\xe9\n")), "--encoding windows-1252")
	check(f.pipe(strings.NewReader("\n{\n  \"id\": 7\n")), "it ends too early")
	check(f.pipe(strings.NewReader("\xff\xfe\x00\xd8a\x00\n\x00")), "begins as UTF-16, but is damaged")
	check(f.pipe(io.MultiReader(strings.NewReader("a\nhalf"), iotest.ErrReader(io.ErrUnexpectedEOF))),
		"Sent 1 record, and nothing from line 2 on.")
	input := "b\n" + strings.Repeat("x", 5000) + "\nc\nd\ne\n"
	check(f.pipe(strings.NewReader(input)), "line 2: it is longer than the broker's max_payload")
	r := f.pipe(strings.NewReader(input), "--from-line", "3", "--json")
	check(r, "add --from-line 5\nTo wait for room")
	assert.JSONEq(t, `{"sent": 2, "empty_lines": 0, "partition": 0, "offset": 3, "stopped_at": 5, "uncertain": false}`,
		r.out)
	assert.Equal(t, []string{"a", "b", "c", "d"}, f.payloads())
}
