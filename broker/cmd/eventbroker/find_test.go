package main

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
)

func TestFind(t *testing.T) {
	f := newFixture(t, 1, "audit", "billing", "mail", "report", "shipping").withShortHome()
	f.sendJobs("a")
	f.settle("billing", event.Reject, "declined")
	f.settle("mail", event.Retry, "no such\naddress")
	f.settle("shipping", event.Ack, "")
	f.moveGroup("report", 0, 1)
	sent := regexp.MustCompile(`\d+ s ago, at \S+`)
	assert.Equal(t, `The record with the id "a" has partition 0, offset 0.
    sent:      TIME
    key:       a
    payload:   a
  audit: waiting
    It waits for a worker, because the group has no members. Start its worker.
  billing: dead_letter, 1 failed attempt, reason: declined
    try again: eventbroker redeliver orders.db orders billing --number 1
    delete:    eventbroker discard orders.db orders billing --number 1
  mail: retrying, 1 failed attempt, reason: no such\naddress
    It waits for a free worker. The group has 1 member, 1 unsettled record, and 0 in flight.
    see more:  eventbroker peek orders.db orders mail --pending
    try now:   eventbroker retry orders.db orders mail --partition 0 --offset 0
    reject:    eventbroker reject orders.db orders mail --partition 0 --offset 0
  report: dropped
    forget id: eventbroker forget orders.db orders a
  shipping: handled
`, sent.ReplaceAllString(ok(t, f.on("find", "a")...), "TIME"))
	assert.Contains(t, ok(t, f.on("find", "a", "--json")...),
		`{"id":"a","state":"dead_letter","partition":0,"offset":0,"due":null,"groups":[{"name":"audit","state":`+
			`"waiting","waits_for":"worker","head":{"offset":0,"id":"a","attempt":1},"text":"It waits for a worker, `+
			`because the group has no members. Start its worker."},`+
			`{"name":"billing","state":"dead_letter","attempt":1,"reason":"declined","delivery":1},`)

	f.delay(time.Now().Add(150*time.Minute), "b")
	delayed := ok(t, f.on("find", "b")...)
	assert.Regexp(t, `"b" is due at \S+ \(in 2 h\), in partition 0.\n`, delayed)
	assert.Regexp(t, `  audit: delayed\n    It waits until it is due at \S+ \(in 2 h\).\n`, delayed)
	ok(t, append(paste(t, delayed, "end-delay"), "--yes")...)
	assert.NotContains(t, ok(t, f.on("find", "b")...), "end-delay")
	ok(t, append(paste(t, delayed, "cancel"), "--yes")...)
	assert.Contains(t, ok(t, f.on("find", "c")...), `The id "c" is unknown`)
	assert.Contains(t, ok(t, f.on("find", "c", "--json")...), `"state":"unknown","partition":null,"offset":null`)
}

func TestFind_InvitesNoRepairOfAHandledRecord(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	f.sendJobs("a")
	f.settle("billing", event.Reject, "declined")
	ok(t, f.on("forget", "a", "--yes")...)
	f.sendJobs("a")
	f.settle("billing", event.Ack, "")
	ok(t, f.on("create", "shipping", "--order", "partition")...)
	assert.Equal(t, `The record with the id "a" has partition 0, offset 1.
    The topic no longer has its content, because it keeps no history.
  billing: handled
  shipping: dropped
    The group was added too late to get it.
`, ok(t, f.on("find", "a")...))
	ok(t, f.on("forget", "a", "--yes")...)
	assert.Contains(t, ok(t, f.on("find", "a")...), `
  billing: unknown, 1 failed attempt, reason: declined
    A later record took the id of this outdated dead letter.
    delete:    eventbroker discard orders.db orders billing --number 1
  shipping: unknown
`)
}

func TestFind_ShowsTheWholeRecord(t *testing.T) {
	f := newFixture(t, 1, "billing")
	payload := strings.Repeat("x", 1_000_000) + "\x1b\nend"
	o := event.SendOptions{ID: "a", Key: "ann", Headers: []event.Header{{Name: "from", Value: "shop"}}}
	_, err := f.Send(t.Context(), "orders", payload, o)
	require.NoError(t, err)
	shown := "    key:       ann\n    header:    from=shop\n    payload:   " + payload[:1_000_000] + `\x1b\nend` + "\n"
	assert.Positive(t, strings.Index(ok(t, f.on("find", "a")...), shown))

	var found admin.RecordStatus
	require.NoError(t, json.Unmarshal([]byte(ok(t, f.on("find", "a", "--json")...)), &found))
	assert.Zero(t, strings.Compare(payload, found.Record.Payload))
	assert.NotContains(t, run(t, f.on("send", "again", "--id", "a")...).err, "xxx", "a hint stays short")
}

// The manual quotes this output.
func TestFind_Example(t *testing.T) {
	want, err := os.ReadFile("testdata/find.txt")
	require.NoError(t, err)
	f := newFixture(t, 1).withShortHome()
	ok(t, f.on("create", "billing", "--order", "key")...)
	for _, id := range []string{"order-16", "order-17"} {
		_, err := f.Send(t.Context(), "orders", `{"item": "book"}`, event.SendOptions{ID: id, Key: "ann", Time: f.then})
		require.NoError(t, err)
	}
	f.take("billing")
	sent := f.then.UTC().Format(time.RFC3339)
	assert.Equal(t, strings.Replace(string(want), "TIME", sent, 1), ok(t, "find", f.home, "order-17"))
}

func TestFind_SaysWhyARecordIsLate(t *testing.T) {
	f := newFixture(t, 1).withShortHome()
	ok(t, f.on("create", "billing", "--order", "key")...)
	for _, id := range []string{"first", "late"} {
		_, err := f.Send(t.Context(), "orders", "x", event.SendOptions{ID: id, Key: "ann"})
		require.NoError(t, err)
	}
	why := func(id string) string {
		_, text, _ := strings.Cut(ok(t, f.on("find", id)...), "  billing: ")
		return text
	}
	first := f.take("billing")
	assert.Equal(t, "running\n    It has been in a handler of billing-1 for 3 h.\n"+
		"    see more:  eventbroker status orders.db\n", why("first"))
	f.sendJobs("other")
	assert.Contains(t, why("other"), "It waits for a free worker. The group has 1 member, 3 unsettled records, and "+
		"1 in flight. A handler has run for 3 h, and may be stuck.\n")
	const behind = `waiting
    It waits behind the record "first" at offset 0, which has the same key. That record `
	const seeFirst = "\n    see more:  eventbroker find orders.db orders first\n"
	assert.Equal(t, behind+"has been in a handler of billing-1 for 3 h."+seeFirst, why("late"))

	retry := first.Settle(event.Retry)
	retry.Rest = 150 * time.Minute
	now := time.Now()
	end := "ends at " + now.Add(retry.Rest).UTC().Format(time.RFC3339) + " (in 2 h)."
	_, err := f.SettleWith("orders", "billing", "billing-1", retry, "no\nbank", now)
	require.NoError(t, err)
	assert.Contains(t, why("first"), "\n    It waits for its back-off, which "+end+"\n")
	const failure = ` That record has 1 failed attempt, reason: no\nbank`
	assert.Equal(t, behind+"is in a back-off, which "+end+failure+seeFirst, why("late"))

	ok(t, f.on("pause", "billing")...)
	paused := why("late")
	assert.Regexp(t, `It waits because the group has been paused for \d+ s.`, paused)
	ok(t, paste(t, paused, "resume")...)
	ok(t, f.on("retry", "billing")...)
	assert.Equal(t, behind+"waits for a free worker. The group has 1 member, 3 unsettled records, and 0 in flight."+
		failure+seeFirst, why("late"))
}

func TestFind_SearchesAllTopics(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	for _, topic := range []string{"idle", "mails"} {
		ok(t, "create", f.home, topic, "sender")
	}
	f.sendJobs("a")
	ok(t, "send", f.home, "mails", "hello", "--id", "a")
	assert.Regexp(t, `(?s)^Topic mails:\n.*payload: +hello\n  sender: waiting\n.*Topic orders:\n.*  billing: waiting\n`,
		ok(t, "find", f.home, "a"))
	assert.Regexp(t, `^{"id":"a".*"topic":"mails".*\n{"id":"a".*"topic":"orders".*\n$`,
		ok(t, "find", f.home, "a", "--json"))

	none := run(t, "find", f.home, "b")
	assert.Equal(t, result{err: none.err}, none)
	assert.Contains(t, none.err, `No topic knows the id "b"`)
	assert.Contains(t, run(t, f.on("find")...).err, "orders is a topic, so ID is missing")
}

func TestFind_SaysThatTheHistoryMayHaveAForgottenID(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	ok(t, f.on("retain", "--for", "1d")...)
	f.sendJobs("a")
	f.settle("billing", event.Ack, "")
	assert.Contains(t, ok(t, f.on("find", "a")...), "payload:   a\n  billing: handled\n")
	ok(t, f.on("forget", "a", "--yes")...)
	unknown := ok(t, f.on("find", "a")...)
	assert.Contains(t, unknown, "remembers an id for 60 min, and while its record is unsettled. The history may still")
	assert.Contains(t, ok(t, paste(t, unknown, "peek")...), "id:        a\n")
}

func TestForget(t *testing.T) {
	f := newFixture(t, 1)
	f.sendJobs("a", "b")
	f.delay(time.Now().Add(time.Hour), "later")
	assert.Contains(t, run(t, f.on("forget", "a")...).err, `This makes orders forget the id "a"`)
	assert.Equal(t, exitUsage, run(t, f.on("forget", "--yes", "--", "a", "")...).code)
	assert.JSONEq(t, `{"forgotten": ["a"], "not_remembered": ["c"]}`,
		ok(t, f.on("forget", "--yes", "--json", "--", "a", "c")...))
	r := run(t, f.on("forget", "--yes", "--", "later", "b")...)
	assert.Equal(t, exitUsage, r.code)
	assert.Regexp(t, `cancel .*\nNothing was forgotten from "later" on`, r.err)
	f.sendJobs("a", "b")
	assert.Equal(t, []string{"a", "b", "a"}, f.payloads())
}

func TestAnUnhandledRecordCanBeSentAgain(t *testing.T) {
	for name, end := range map[string]func(f *fixture) []string{
		"discard": func(f *fixture) []string {
			f.settle("billing", event.Reject, "")
			return f.on("discard", "billing", "--all", "--yes")
		},
		"seek":   func(f *fixture) []string { return f.on("seek", "billing", "--to", "end", "--yes") },
		"delete": func(f *fixture) []string { return f.on("delete", "--group", "billing", "--yes") },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, 1, "billing").withShortHome()
			f.send("", "without an id")
			assert.Empty(t, run(t, end(f)...).err)

			ok(t, f.on("create", "billing", "--start", "end", "--yes")...)
			f.sendJobs("a")
			hint := run(t, end(f)...).err
			assert.Contains(t, hint, "send --latest")
			assert.Equal(t, name == "discard", strings.HasSuffix(hint, " a\n"), hint)
			ok(t, append(paste(t, strings.Replace(hint, " ID\n", " a\n", 1), "forget"), "--yes")...)
			assert.Contains(t, ok(t, f.on("send", "again", "--id", "a")...), "Sent 1 record")
		})
	}
}

func TestCancel_KeepsTheID(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	f.delay(time.Now().Add(time.Hour), "a", "b")
	r := run(t, f.on("cancel", "a", "--keep-id", "--yes")...)
	assert.Equal(t, "Cancelled 1 delayed record.\n", r.out)
	duplicate := run(t, f.on("send", "again", "--id", "a")...)
	assert.Contains(t, duplicate.err, "was cancelled before it entered partition 0.\n  billing: dropped\n")
	ok(t, append(paste(t, r.err, "forget"), "--yes")...)
	assert.Contains(t, ok(t, f.on("send", "again", "--id", "a")...), "Sent 1 record")

	ok(t, f.on("create", "--id-window", "0", "--yes")...)
	assert.Contains(t, run(t, f.on("cancel", "b", "--keep-id", "--yes")...).err, "keeps no id")
}

func TestSend_TheLatestCounts(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	f.sendJobs("a")
	f.settle("billing", event.Ack, "")
	r := run(t, f.on("send", "v2", "--id", "a")...)
	assert.Regexp(t, `(?s)billing: handled\n.*send --latest, or first: eventbroker forget orders.db orders a\n`, r.err)

	assert.Equal(t, result{out: "Sent 1 record to orders, delayed by 1h0m0s.\n"},
		run(t, f.on("send", "v2", "--id", "a", "--latest", "--delay", "1h")...))
	r = run(t, f.on("send", "v3", "--id", "a")...)
	assert.Regexp(t, "billing: delayed\n.*due.*\nTo replace it, use send --latest.\n", r.err)
	assert.NotContains(t, r.err, "forget")
	assert.Equal(t, result{out: "Sent 1 record to orders: partition 0, offset 1.\n"},
		run(t, f.on("send", "v3", "--id", "a", "--latest")...))
	f.then = time.Now()
	assert.Equal(t, "v3", f.take("billing").Payload)
	assert.Zero(t, f.status().Delayed)

	twice := f.pipe(asInput(`{"n": "a"}`, `{"n": "a"}`), "--id-field", "n")
	assert.Regexp(t, "^While the topic .*\n.*forget orders.db orders ID\n$", twice.err)
}

func TestSuggestionsNameNoOtherID(t *testing.T) {
	orders := &target{home: home{shown: "orders.db"}, topic: "orders"}
	assert.Equal(t, "eventbroker forget orders.db orders ID", (&app{}).forgetLine(orders, "a\x00b"))
	assert.Empty(t, (&app{}).suggestForDelayed(orders, &admin.RecordStatus{ID: "a\x00b", State: event.StateDelayed}))
	assert.Equal(t, "eventbroker forget -- orders.db orders "+shellWord("-a; b"), (&app{}).forgetLine(orders, "-a; b"))
}

func TestEndDelay(t *testing.T) {
	f := newFixture(t, 1)
	assert.Equal(t, "Made 0 delayed records due now.\n", ok(t, f.on("end-delay", "--all")...))
	f.delay(time.Now().Add(time.Hour), "a", "", "c")
	assert.Contains(t, run(t, f.on("end-delay", "c")...).err, `up to 1 delayed record of orders due now`)
	assert.Contains(t, run(t, f.on("end-delay", "--all")...).err, "up to 3 delayed records of orders due now")
	for _, wrong := range [][]string{nil, {""}, {"", "--all"}, {"a", "--all"}, {"a", ""}} {
		assert.Equal(t, exitUsage, run(t, f.on("end-delay", append(wrong, "--yes")...)...).code, wrong)
	}
	require.True(t, f.status().NextDue.After(time.Now()))

	r := run(t, f.on("end-delay", "--yes", "--json", "--", "c", "typo")...)
	assert.Equal(t, exitFailed, r.code)
	assert.JSONEq(t, `{"ended": 1, "not_delayed": ["typo"]}`, r.out)
	assert.Equal(t, []string{"c", "a", ""}, f.delayedIDs())
	assert.Equal(t, "Made 2 delayed records due now.\n", ok(t, f.on("end-delay", "--all", "--yes")...))
}
