package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// makeTrouble gives billing a hung handler, mail a record that always fails, shipping a dead letter, and report no
// member.
func (f *fixture) makeTrouble() {
	f.send("customer-3", "a yacht")
	f.take("billing")
	for range 3 {
		f.settle("mail", event.Retry, "no such address")
	}
	f.settle("shipping", event.Reject, "too heavy")
}

// checkTrouble compares the status after makeTrouble with the text that the manual quotes, and runs the commands that
// show more.
func (f *fixture) checkTrouble(expected []byte) {
	t := f.t
	before := f.status()
	h, err := parseHome(f.home)
	require.NoError(t, err)
	printed := strings.Replace(ok(t, "status", f.home), "Broker: "+h.absolute(), "Broker: /srv/shop/orders.db", 1)
	assert.Equal(t, string(expected),
		strings.NewReplacer(f.home, "orders.db", f.then.UTC().Format(time.RFC3339), "TIME").Replace(printed))

	r := run(t, "status", f.home, "--json", "--check")
	assert.Equal(t, exitProblem, r.code)
	var status struct{ Problems []problem }
	require.NoError(t, json.Unmarshal([]byte(r.out), &status))
	causes := []string{"billing-1", "no such address", "a yacht", "too heavy"}
	require.Len(t, status.Problems, len(causes))
	for i, p := range status.Problems {
		r := run(t, strings.Fields(p.Commands[0].Command)[1:]...)
		assert.Zero(t, r.code, r.err)
		assert.Contains(t, r.out+r.err, causes[i], p.Commands[0])
	}
	assert.Equal(t, before, f.status())
}

func troubleText(t *testing.T) []byte {
	text, err := os.ReadFile("testdata/status.txt")
	require.NoError(t, err)
	return text
}

func TestStatus_NamesTheCauses(t *testing.T) {
	expected := troubleText(t)
	f := newFixture(t, 1, "billing", "mail", "report", "shipping")
	assert.Contains(t, ok(t, "status", f.home, "--check"), "No problems.")
	f.makeTrouble()
	t.Chdir(filepath.Dir(f.home)) // the folder's name might need quotes
	f.home = "orders.db"
	f.checkTrouble(expected)

	printed := ok(t, "status", f.home, "orders", "billing")
	assert.Contains(t, printed, "1 problem:")
	assert.Contains(t, printed, "Members of billing, which is ordered by partition:\n  billing-1\n")
	assert.NotContains(t, printed, "mail")
}

func TestStatus_ManyProblems(t *testing.T) {
	var groups []string
	for i := range shownProblems + 2 {
		groups = append(groups, fmt.Sprint("g", i))
	}
	f := newFixture(t, 1, groups...)
	_, err := f.Publish("orders", 0, "without a time")
	require.NoError(t, err)
	printed := ok(t, "status", f.home)
	assert.Equal(t, shownProblems, strings.Count(printed, "NO MEMBERS"))
	assert.Contains(t, printed, "To see the other 2, add --all.")
	assert.Equal(t, len(groups), strings.Count(printed, " unknown "))
	assert.Equal(t, len(groups), strings.Count(ok(t, "status", f.home, "--all"), "NO MEMBERS"))

	for i := range shownTopics {
		_, err = f.Create(fmt.Sprintf("t%02d", i), 1)
		require.NoError(t, err)
	}
	ok(t, "create", f.home, "unread", "--partitions", "1")
	ok(t, "send", f.home, "unread", "x")
	printed = ok(t, "status", f.home)
	assert.Contains(t, printed, "NO GROUPS: topic unread", "each kind of problem is shown")
	assert.Contains(t, printed, "\nunread ")
	assert.Contains(t, printed, "To see all 32 topics")
	assert.NotContains(t, printed, "t29")
	assert.Contains(t, ok(t, "status", f.home, "--all"), "t29")
}

func TestPeek(t *testing.T) {
	f := newFixture(t, 2, "billing", "mail")
	f.send("", "a", "b", "c")
	f.settle("billing", event.Ack, "")
	f.take("billing")
	_, err := f.Publish("orders", 1, "z")
	require.NoError(t, err)

	assert.Equal(t, []string{"a", "b", "c", "z"}, f.payloads())
	assert.Equal(t, []string{"b", "z"}, f.payloads("billing", "--limit", "1"))
	assert.Equal(t, []string{"c"}, f.payloads("--partition", "0", "--offset", "2"))
	assert.Equal(t, []string{"b"}, f.payloads("billing", "--pending"))
	assert.Contains(t, run(t, "peek", f.home, "orders", "--limit", "2").err, " orders --partition 0 --offset 2\n")
	assert.Empty(t, run(t, "peek", f.home, "orders", "--limit", "3").err)
	assert.Equal(t, "partition 1, offset 0, age unknown\n    payload:   z\n\n",
		ok(t, "peek", f.home, "orders", "--partition", "1"))
}

func TestPeek_LongListsAndPayloads(t *testing.T) {
	f := newFixture(t, 1)
	long := strings.Repeat("x", shownBytes+1)
	f.send("", long)
	_, err := f.PublishMany("orders", make([]event.Message, event.MaxPage))
	require.NoError(t, err)
	all := f.payloads("--limit", "0")
	require.Len(t, all, event.MaxPage+1)
	assert.Equal(t, long, all[0])
	assert.Contains(t, ok(t, "peek", f.home, "orders"), "the whole payload has 201 bytes")
	assert.Contains(t, ok(t, "peek", f.home, "orders", "--full"), long)
}

func TestDeadLetters(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("timed out", "declined", "timed out again", "timed out")
	assert.Equal(t, []string{"timed out", "timed out again"}, f.reasons("--reason", "time", "--limit", "2"))
	assert.Contains(t, run(t, "dead-letters", f.home, "orders", "billing", "--reason", "time", "--limit", "2").err,
		" --after 3 --reason time\n")
	assert.Equal(t, []string{"timed out"}, f.reasons("--after", "3"))
	assert.Equal(t, "        2  timed out\n        1  declined\n",
		ok(t, "dead-letters", f.home, "orders", "billing", "--count", "--limit", "2"))
	f.deadLetters("--json", "--json")
	assert.Contains(t, run(t, "dead-letters", f.home, "orders", "billing", "--reason=--json", "--limit", "1").err,
		"--reason=--json")
}

func TestUsersTextStaysText(t *testing.T) {
	const text = "<\x1b[2J\r\n\u009b\u202e\x7f>"
	f := newFixture(t, 1, "billing", "mail")
	_, err := f.Send(t.Context(), "orders", text,
		event.SendOptions{ID: text, Key: text, Headers: []event.Header{{Name: "h", Value: text}}})
	require.NoError(t, err)
	f.send("", "\xff\x1b")
	f.delay(time.Now().Add(time.Hour), text+"later")
	f.settle("billing", event.Reject, text)
	for range 3 {
		f.settle("mail", event.Retry, text)
	}
	for _, args := range [][]string{
		{"status"}, {"status", text}, {"peek", "orders"}, {"peek", "orders", "mail", "--pending"},
		{"dead-letters", "orders", "billing"}, {"dead-letters", "orders", "billing", "--count"},
		{"discard", "orders", "billing", "--reason", text},
		{"find", "orders", text}, {"reject", "orders", "mail", "--id", text}, {"forget", "orders", text},
		{"reject", "orders", "billing", "--id", text}, {"end-delay", "orders", text, "--yes"},
		{"delayed", "orders"}, {"cancel", "orders", text}, {"cancel", "orders", text, "--yes"},
	} {
		for _, format := range []string{"--json=false", "--json"} {
			r := run(t, append([]string{args[0], f.home, format}, args[1:]...)...)
			printed := r.out + r.err
			assert.Contains(t, printed, `[2J\r\n\u009b\u202e`, args)
			assert.False(t, strings.ContainsFunc(printed, func(r rune) bool {
				return r != '\n' && !unicode.IsPrint(r)
			}), "%q", printed)
		}
	}
	assert.Equal(t, []string{text, "/xs="}, f.payloads())
	assert.Contains(t, ok(t, "peek", f.home, "orders"), "in base64")
}

func TestMetrics(t *testing.T) {
	f := newFixture(t, 1, "billing")
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	reader, writer := io.Pipe()
	ended := make(chan result, 1)
	go func() {
		ended <- runWith(ctx, &app{out: writer}, "metrics", f.home, "--listen", "127.0.0.1:0", "--json")
		_ = writer.Close()
	}()
	line, err := bufio.NewReader(reader).ReadBytes('\n')
	require.NoError(t, err)
	var printed struct{ Metrics string }
	require.NoError(t, json.Unmarshal(line, &printed))
	response, err := http.Get(printed.Metrics)
	require.NoError(t, err)
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	assert.Contains(t, string(body), `group="billing"`)
	stop()
	assert.Equal(t, result{}, <-ended)
}

func TestRecordsOutsideThePartitionsAreShown(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		f := newFixture(t, 1)
		ok(t, "create", f.home, "orders", "billing", "--order", string(order))
		ok(t, "send", f.home, "orders", "later", "--delay", "150m")
		ok(t, "status", f.home, "--check")
		delayed := "Not listed: 1 delayed record (next in 2 h). See: eventbroker delayed " + shellWord(f.home) +
			" orders\n"
		assert.Equal(t, "No records.\n"+delayed, run(t, "peek", f.home, "orders").err)

		_, err := f.Send(t.Context(), "orders", "late", event.SendOptions{NotBefore: f.then.Add(-time.Minute)})
		require.NoError(t, err)
		r := run(t, "status", f.home, "--check")
		assert.Equal(t, exitProblem, r.code)
		assert.Contains(t, r.out, "Nobody runs this group. A delayed record has been due for 3 h.")
		assert.Regexp(t, `(?s)2 \(first overdue by 3 h\).*billing +0 +0 +3 h`, r.out)

		f.settle("billing", event.Reject, "")
		f.send("", "waits")
		ok(t, "redeliver", f.home, "orders", "billing", "--all")
		assert.Equal(t, "Not listed: 1 dead letter that the group gets again.\n"+delayed,
			run(t, "peek", f.home, "orders", "billing").err)
	}
}

func TestADelayIsNoWait(t *testing.T) {
	f := newFixture(t, 1, "billing")
	for range 2 {
		o := event.SendOptions{Time: f.then, NotBefore: time.Now().Add(-2 * time.Minute)}
		_, err := f.Send(t.Context(), "orders", "x", o)
		require.NoError(t, err)
	}
	f.then = time.Now()
	f.settle("billing", event.Ack, "") // publishes both
	assert.Regexp(t, `(?s)^No problems.*billing +1 +1 +\d min`, ok(t, "status", f.home))
	ok(t, "backup", f.home, f.home+".backup")
	assert.Regexp(t, `billing +0 +1 +\d min`, ok(t, "status", f.home+".backup"))
}
