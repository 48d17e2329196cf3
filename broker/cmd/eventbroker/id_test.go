package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func TestSend_WithAnID(t *testing.T) {
	f := newFixture(t, 1)
	f.send("", "without")
	assert.Equal(t, "Sent 1 record to orders: partition 0, offset 1.\n",
		ok(t, "send", f.home, "orders", "first", "--id", "a"))
	assert.Equal(t, "Sent 0 records to orders; skipped 1 duplicate of partition 0, offset 1.\n",
		ok(t, "send", f.home, "orders", "second", "--id", "a"))
	assert.JSONEq(t, `{"sent": 0, "duplicates": 1, "empty_lines": 0, "partition": 0, "offset": 1,
		"stopped_at": null, "uncertain": false}`,
		f.pipe(strings.NewReader("third"), "--whole", "--id", "a", "--json").out)
	assert.Equal(t, []string{"without", "first"}, f.payloads())

	lines := strings.Split(ok(t, "peek", f.home, "orders", "--json"), "\n")
	assert.NotContains(t, lines[0], `"id"`)
	assert.Contains(t, lines[1], `"id":"a"`)
	assert.Equal(t, 1, strings.Count(ok(t, "peek", f.home, "orders"), "id: "))
}

func TestSend_Replaces(t *testing.T) {
	f := newFixture(t, 1)
	ok(t, "send", f.home, "orders", "first", "--id", "a", "--delay", "1h")
	assert.Equal(t, "Sent 0 records to orders; skipped 1 duplicate.\n",
		ok(t, "send", f.home, "orders", "second", "--id", "a"))
	assert.Equal(t, "Sent 1 record to orders, delayed by 3h0m0s.\n",
		ok(t, "send", f.home, "orders", "third", "--id", "a", "--delay", "3h", "--latest"))
	delayed := f.records("delayed", f.home, "orders")
	require.Len(t, delayed, 1)
	assert.Equal(t, "third", delayed[0].Payload)
	assert.Greater(t, time.Until(*delayed[0].Due), 2*time.Hour)

	ok(t, "send", f.home, "orders", "published", "--id", "b")
	assert.Equal(t, "Sent 1 record to orders, delayed by 1h0m0s.\n",
		ok(t, "send", f.home, "orders", "late", "--id", "b", "--delay", "1h", "--latest"))
}

func TestSend_TakesIDsFromAField(t *testing.T) {
	f := newFixture(t, 1)
	const input = `{"n": "a"}
{"n": 12345678901234567890}
{"n": "a", "again": true}

{"n": 12345678901234567891}
`
	r := f.pipe(strings.NewReader(input+"{}\n"), "--id-field", "n")
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, `line 6: it lacks the field "n" for --id-field`+
		"\nSent 3 records (skipped 1 duplicate), and nothing from line 6 on.")
	assert.Equal(t, "Sent 1 record to orders; skipped 4 duplicates; skipped 1 empty line.\n",
		f.pipe(strings.NewReader(`{"n": "new"}`+"\n"+input), "--id-field", "n").out)

	for payload, message := range map[string]string{
		`{"n": "é", "x": NaN}`: "at column 17, JSON allows neither NaN",
		`{"n": -Infinity}`:     "at column 8, JSON allows neither NaN nor Infinity",
		`{"n": 1, }`:           "at column 10, JSON allows no trailing comma",
		`{"n": 1},`:            "at column 9, JSON allows no trailing comma",
		`{"n": 1`:              "at column 8, it ends too early",
		` `:                    "at column 2, it ends too early",
		`{“n”: 1}`:             "at column 2, invalid character '“'",
		"{\n n: 1}":            "at line 2, column 2, invalid character 'n'",
		`[{"n": 1}]`:           "it is an array",
		`text`:                 "not a JSON object",
		`null`:                 "not a JSON object",
		`["n"]`:                "not a JSON object",
		`{"N": 1}`:             "lacks the field",
		`{"n": ""}`:            "must be a number, or a string",
		`{"n": null}`:          "must be a number, or a string",
		`{"n": true}`:          "must be a number, or a string",
		`{"n": [1]}`:           "must be a number, or a string",
		`{"n": "\ud800"}`:      "is broken",
		`{"n": "` + "\xff\"}":  "is broken",
		`{"n": "` + strings.Repeat("x", 257) + `"}`: "256",
	} {
		r := run(t, "send", f.home, "orders", payload, "--id-field", "n")
		assert.NotZero(t, r.code, payload)
		assert.Contains(t, r.err, message, payload)
	}
	var ids []string
	for _, record := range f.records("peek", f.home, "orders") {
		ids = append(ids, record.ID)
	}
	assert.Equal(t, []string{"a", "12345678901234567890", "12345678901234567891", "new"}, ids)
}

func TestSend_TakesNoIDUnasked(t *testing.T) {
	f := newFixture(t, 1)
	ok(t, "send", f.home, "orders", "x", "--id", "a")
	listed := ok(t, "peek", f.home, "orders", "--json")
	assert.Equal(t, "Sent 2 records to orders.\n", f.pipe(strings.NewReader(listed+listed)).out)
}

func TestSend_SaysThatAnUnknownOutcomeWithAnIDIsSafeToRepeat(t *testing.T) {
	_, m := newMetered(t)
	f := &sendFlags{idField: "n", input: sendInput{fromLine: 1, limits: broker.Options{MaxPayload: 100}}}
	f.input.limits.MaxBytes = 100 // so that each line is a call
	lines := strings.NewReader(`{"n": 1}` + "\n" + `{"n": 2}`)
	err := (&app{}).send(t.Context(), failingTarget(m, 1, broker.ErrUnknownOutcome), f, lines)
	require.ErrorIs(t, err, broker.ErrUnknownOutcome)
	assert.Regexp(t, "Whether line 2 was sent is unknown, but its id makes it safe.*\n.*--from-line 2$", err.Error())

	batch := asInput(`{"n": 3}`, `{"n": 4}`)
	_, err = sendThrough(t.Context(), failingTarget(m, 0, broker.ErrUnknownOutcome), *f, batch)
	assert.ErrorContains(t, err, "the batch of lines 1 through 2 was sent is unknown, but its ids make it safe")
}

func TestStatus_CountsDuplicates(t *testing.T) {
	f := newFixture(t, 1)
	ok(t, "create", f.home, "other", "g")
	ok(t, "send", f.home, "orders", "first", "--id", "a")
	assert.NotContains(t, ok(t, "status", f.home), "DUPLICATES")
	ok(t, "send", f.home, "orders", "second", "--id", "a")
	ok(t, "send", f.home, "orders", "third", "--id", "a")
	assert.Regexp(t, `IDS +DUPLICATES\norders .*\) +2\nother .* 0 +0\n`, ok(t, "status", f.home))
	assert.Contains(t, ok(t, "status", f.home, "--json"), `"duplicates":2`)
}

func TestCreate_SetsTheIDWindow(t *testing.T) {
	f := newFixture(t, 1)
	assert.NotRegexp(t, `IDS|"ids"|id_window`, ok(t, "status", f.home)+ok(t, "status", f.home, "--json"))
	assert.Equal(t, "Created the topic other.\nIts id window is 0s.\nCreated the group g.\n",
		ok(t, "create", f.home, "other", "g", "--id-window", "0"))
	assert.Equal(t, "The topic orders exists already.\nIts id window is 30m0s, and was 1h0m0s.\n",
		ok(t, "create", f.home, "orders", "--id-window", "30m"), "it has no ids to forget")

	ok(t, "send", f.home, "orders", "x", "--id", "a")
	assert.JSONEq(t, `{"topic": {"name": "orders", "created": false}, "groups": [],
		"id_window": {"ms": 7200000, "earlier_ms": 1800000}}`,
		ok(t, "create", f.home, "orders", "--id-window", "2h", "--json"))
	ok(t, "create", f.home, "orders", "billing")
	r := run(t, "create", f.home, "orders", "mail", "--id-window", "1m")
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "from 2h0m0s to 1m0s, so the topic forgets up to 1 id early")
	assert.Equal(t, []string{"billing"}, groupNames(f.status()))
	assert.Regexp(t, `SENT +IDS\norders .* 1 \(for 2h0m0s\)\nother .* 0 \(for 0s\)\n`, ok(t, "status", f.home))
	assert.Contains(t, ok(t, "status", f.home, "--json"), `"ids":1,"id_window_ms":7200000`)

	ok(t, "create", f.home, "orders", "--id-window", "0", "--yes")
	assert.Zero(t, f.status().IDs)
}

// EX-28
func TestSend_QueuesBehindDueRecords(t *testing.T) {
	f := newFixture(t, 1)
	due := make([]event.ProducerRecord, 300)
	for i := range due {
		due[i].NotBefore = f.then
	}
	_, err := f.SendMany(t.Context(), "orders", due, event.SendManyOptions{})
	require.NoError(t, err)
	assert.Equal(t, "Sent 1 record to orders: partition 0, behind the delayed records that are due.\n",
		ok(t, "send", f.home, "orders", "refund"))
}
