package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// withHistory returns a fixture whose history has the records 5h, 3h and 1h, which were sent that long ago. The
// record "new" waits for the group billing.
func withHistory(t *testing.T) *fixture {
	f := newFixture(t, 1, "billing")
	ok(t, f.on("retain", "--for", "7d")...)
	for _, hours := range []int{5, 3, 1} {
		f.then = time.Now().Add(-time.Duration(hours) * time.Hour)
		f.send("", fmt.Sprint(hours, "h"))
	}
	f.moveGroup("billing", 0, 3)
	f.then = time.Now().Add(-time.Minute)
	f.send("", "new")
	return f
}

func (f *fixture) retention() event.Retention {
	h := f.status().History
	return event.Retention{Duration: h.Duration, MaxBytes: h.MaxBytes}
}

func TestRetain_ChangesOnlyTheNamedLimit(t *testing.T) {
	f := withHistory(t)
	assert.Regexp(t, `^The topic orders keeps settled records for 7d, up to 1,000,000 bytes.\n`+
		`Its history has 3 records in \d+ bytes, since .* \(5 h ago\).\n$`,
		ok(t, f.on("retain", "--max-bytes", "1MB")...))
	assert.Regexp(t, `\norders +3 +\d+ +\d{4}-.*\(5 h ago\) +for 7d, up to 1,000,000 bytes\n`, ok(t, "status", f.home))
	ok(t, f.on("retain", "--for", "8d")...)
	ok(t, f.on("retain", "--for", "0")...)
	assert.Regexp(t,
		`^{"changed":false,"history":{"duration_ms":0,"max_bytes":1000000,"records":3,"bytes":\d+,"since":"`,
		ok(t, f.on("retain", "--json")...))
	assert.Contains(t, run(t, f.on("retain", "--max-bytes", "0", "--yes")...).err, "retain --off")
	assert.Equal(t, event.Retention{MaxBytes: 1e6}, f.retention())
}

func TestRetain_AsksBeforeItDrops(t *testing.T) {
	for line, c := range map[string]struct {
		question string
		left     int64
	}{
		"retain --off":            {"This drops all of them", 0},
		"retain --max-bytes 1":    {"down to 1 byte.", 0},
		"retain --for 90min":      {"settled more than 1h 30min ago", 3},
		"create --retain-bytes 1": {"down to 1 byte.", 0},
	} {
		f := withHistory(t)
		words := strings.Fields(line)
		args := f.on(words[0], words[1:]...)
		r := typed(t, "n\n", nil, args...)
		assert.Equal(t, exitFailed, r.code, line)
		assert.Contains(t, r.err, "The history of orders has 3 records", line)
		assert.Contains(t, r.err, c.question, line)
		assert.Equal(t, event.Retention{Duration: 7 * day}, f.retention(), line)
		assert.Zero(t, typed(t, "y\n", nil, args...).code, line)
		assert.NotEqual(t, event.Retention{Duration: 7 * day}, f.retention(), line)
		assert.Equal(t, c.left, f.status().History.Records, line)
	}
}

func TestRetain_OffLeavesWhatAGroupReplays(t *testing.T) {
	f := withHistory(t)
	ok(t, f.on("create", "report", "--order", "partition", "--start", "oldest")...)
	const stays = `\.\nThe group report replays the history, so the records that it has yet to read stay`
	assert.Regexp(t, `down to 1 byte`+stays, run(t, f.on("retain", "--max-bytes", "1")...).err)
	assert.Regexp(t, `keeps no history.\n.*3 records.*`+stays, ok(t, f.on("retain", "--off", "--yes")...))
	assert.Regexp(t, `ago\) +off\n`, ok(t, "status", f.home))
}

func TestStatus_ShowsARetentionAsAFlagTakesIt(t *testing.T) {
	f := newFixture(t, 1)
	ok(t, f.on("retain", "--for", "1000000005ms")...)
	const shown = "11d 13h 46min 40s 5ms"
	assert.Contains(t, ok(t, "status", f.home), " for "+shown+"\n")
	assert.Contains(t, ok(t, f.on("retain", "--for", shown, "--json")...), `"changed":false`)
}

func TestCreate_WithAHistoryAndAStart(t *testing.T) {
	f := withHistory(t)
	assert.Contains(t,
		ok(t, "create", f.home, "other", "--partitions", "1", "--retain", "36h", "--retain-bytes", "1kB"),
		"It keeps settled records for 1d 12h, up to 1,000 bytes.")
	for _, order := range []string{"partition", "key"} {
		for start, want := range map[string][]string{
			"oldest": {"5h", "3h", "1h", "new"}, "4h": {"3h", "1h", "new"}, "end": nil,
		} {
			ok(t, f.on("create", order+start, "--order", order, "--start", start)...)
			assert.Equal(t, want, f.payloads(order+start), start)
			assert.Equal(t, event.Order(order), f.group(order+start).Order)
		}
	}
	ok(t, f.on("create", "plain", "--order", "partition")...)
	r := run(t, f.on("create", "plain", "--start", "2d")...)
	assert.Regexp(t, `(?s)^--start 2d is \d{4}-.*\(2 days ago\)`, r.err)
	assert.Contains(t, r.out, "The group plain exists already.\nIt stays where it is")
	assert.Equal(t, []string{"new"}, f.payloads("plain"))
}

func TestCreate_AsksBeforeTheFirstGroupSkipsRecords(t *testing.T) {
	f := newFixture(t, 1)
	f.send("", "a", "b")
	for _, start := range []string{"end", "1h"} {
		assert.Contains(t, run(t, f.on("create", "first", "--start", start)...).err, "has 2 records, but no group yet")
	}
	ok(t, f.on("create", "first", "--start", "oldest")...)
	ok(t, f.on("create", "second", "--start", "end")...)
	assert.Equal(t, []string{"a", "b"}, f.payloads())
}

func TestSeekAndPeek_KnowARecordThatOnlyAWindowHas(t *testing.T) {
	f := newLimitedFixture(t, smallBroker, 1)
	ok(t, f.on("create", "billing", "--order", "key")...)
	f.send("a", "in flight")
	f.take("billing")
	f.giveUpWindows()
	ok(t, f.on("retain", "--for", "7d")...)
	f.send("b", "waits")
	assert.Equal(t, []string{"in flight", "waits"}, f.payloads("billing", "--since", "1d"))
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "end")...).err, "older than the history for good")
	for _, yes := range []string{"--yes", "--yes=false"} {
		r := run(t, f.seekArgs("billing", "--to", "oldest", yes)...)
		assert.Equal(t, exitFailed, r.code)
		assert.Regexp(t, `eventbroker: nothing was changed, because this seek would lose offset 0 of partition 0`+
			`.* a seek to offset 1,.*\nTo see the record: eventbroker peek .* orders billing\n$`, r.err)
		assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "1d", yes)...), "the group is already there")
	}
	assert.Equal(t, []string{"in flight", "waits"}, f.payloads("billing"))
	ok(t, f.seekArgs("billing", "--to", "1", "--yes")...)
	assert.Equal(t, []string{"waits"}, f.payloads("billing"))
}

func TestSeek_WithoutAHistoryOnlyGoingForwardsSkipsAWindow(t *testing.T) {
	f := newLimitedFixture(t, smallBroker, 1)
	ok(t, f.on("create", "billing", "--order", "key")...)
	f.send("a", "in flight")
	f.take("billing")
	f.giveUpWindows()
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "2h", "--yes")...).err, "would lose offset 0")
	assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "1", "--yes")...), "skip 1 record for good")
	assert.Empty(t, f.payloads("billing"))
}

func TestSeek_ToATimeNamesWhatItDoesNotSkip(t *testing.T) {
	f := newFixture(t, 1, "billing")
	ok(t, f.on("retain", "--for", "7d")...)
	f.deadLetters("declined")
	ok(t, f.on("redeliver", "billing", "--all")...)
	f.send("", "waits")
	const hint = "\nNot skipped: 1 redelivered dead letter."
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "1h")...).err, "skip 1 record."+hint)
	assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "1h", "--yes")...), "skip 1 record."+hint)
	assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "1h")...), "already there."+hint)
	assert.NotContains(t, ok(t, f.seekArgs("billing", "--to", "1d", "--yes")...), hint)
}

func TestStart_SaysWhatItTakes(t *testing.T) {
	f := newFixture(t, 1, "billing")
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "oldset")...).err,
		`eventbroker: --to "oldset" must be oldest, end, an offset, or a time such as 2h (ago), `)
	assert.Contains(t, run(t, f.on("create", "report", "--start", "2026-13-01")...).err,
		`eventbroker: --start "2026-13-01" is not in the calendar`)
}

func TestSeek_ToATime(t *testing.T) {
	f := withHistory(t)
	fourHoursAgo := time.Now().Add(-4 * time.Hour).Truncate(time.Minute)
	r := typed(t, "y\n", nil, f.seekArgs("billing", "--to", fourHoursAgo.UTC().Format("2006-01-02 15:04 UTC"))...)
	assert.Contains(t, r.err, fourHoursAgo.Format(" is 2006-01-02 15:04:05 -07:00")+" (4 h ago).\n"+
		"The group billing of orders will get 2 settled records again.")
	assert.Equal(t, []string{"3h", "1h", "new"}, f.payloads("billing"))

	for _, c := range []struct {
		to, hint string
		lag      int
	}{
		{"30m", "(30 min ago)", 1},
		{"0m", "(0 s ago)", 0},
		{"2", "", 2},
		{"oldest", "", 4},
		{"now", "(0 s ago)", 0},
		{"1d", "(24 h ago)", 4},
	} {
		r := run(t, f.seekArgs("billing", "--to", c.to, "--yes")...)
		require.Zero(t, r.code, r.err)
		assert.NotContains(t, r.err, "gone")
		assert.Contains(t, r.err, c.hint, c.to)
		assert.Equal(t, c.lag, f.group("billing").Lag, c.to)
	}
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "end")...).err, "will skip 4 records.")
	assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "2026-03-01T14:00+01:00", "--yes", "--json")...),
		`"time":"2026-03-01T13:00:00Z"`)
}

// EX-47
func TestSeekAndCreate_RefuseTheFuture(t *testing.T) {
	f := newFixture(t, 1, "billing")
	ok(t, "send", f.home, "orders", "waits")
	missing := filepath.Join(t.TempDir(), "new.db")
	for _, args := range [][]string{
		f.seekArgs("billing", "--yes", "--to"),
		{"create", f.home, "orders", "report", "--start"},
		{"create", missing, "orders", "report", "--start"},
	} {
		r := run(t, append(args, "9999-01-01 01:00 +01:00")...)
		assert.Equal(t, exitUsage, r.code)
		assert.Contains(t, r.err, args[len(args)-1]+" 9999-01-01 00:00:00 UTC is in the future")
		assert.Contains(t, r.err, `write "end"`)
	}
	assert.Equal(t, 1, f.group("billing").Lag)
	assert.NotContains(t, ok(t, "status", f.home, "--all"), "report")
	assert.NoFileExists(t, missing)
}

func TestSeekAndPeek_TellOfRecordsThatAreGone(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "gone", "kept")
	f.moveGroup("billing", 0, 1)
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "1d")...).err, "orders has no history")
	ok(t, f.on("retain", "--for", "7d")...)
	f.moveGroup("billing", 0, 2)
	assert.Regexp(t, `begins at .*\(3 h ago\), and earlier records are gone`,
		run(t, f.seekArgs("billing", "--to", "1d")...).err)
	assert.NotContains(t, run(t, f.seekArgs("billing", "--to", "2h")...).err, "gone")
	assert.Contains(t, run(t, f.on("peek", "--since", "1d")...).err, "earlier records are gone")
	assert.NotContains(t, run(t, f.on("peek", "--since", "2h")...).err, "gone")
	assert.NotContains(t, run(t, f.on("peek", "billing", "--since", "1d")...).err, "gone")
}

func TestATimeBeforeAllKeptRecordsIsRefused(t *testing.T) {
	f := newFixture(t, 2, "billing", "mail")
	f.send("", "gone", "kept")
	f.moveGroup("billing", 0, 2)
	f.moveGroup("mail", 0, 1)
	before := f.status()
	for flag, args := range map[string][]string{
		"--to":    f.seekArgs("billing", "--to", "1d", "--yes"),
		"--start": f.on("create", "report", "--start", "1d", "--order", "key", "--id-window", "5h"),
	} {
		r := run(t, args...)
		assert.Equal(t, exitUsage, r.code)
		assert.Contains(t, r.err, "write "+flag+" oldest")
	}
	ok(t, f.seekArgs("billing", "--to", "1d", "--partition", "1", "--yes")...) // it has lost nothing
	assert.Equal(t, before, f.status())

	r := run(t, f.seekArgs("mail", "--to", "2h", "--yes")...)
	assert.Contains(t, r.out, "skip 1 record")
	assert.NotContains(t, r.err, "gone")

	_, err := f.Send(t.Context(), "orders", "old", event.SendOptions{Partition: new(1), Time: f.then})
	require.NoError(t, err)
	r = run(t, f.seekArgs("mail", "--to", "2h", "--yes")...)
	assert.Contains(t, r.out, "skip 1 record")
	assert.Contains(t, r.err, "orders has no history", "partition 0 may have lost later records")
}

func TestPeek_IntoTheHistory(t *testing.T) {
	f := withHistory(t)
	check := func() {
		for since, want := range map[string][]string{
			"1d": {"5h", "3h", "1h", "new"}, "2h": {"1h", "new"}, "30min": {"new"}, "9999-01-01": nil,
		} {
			assert.Equal(t, want, f.payloads("--since", since), since)
		}
	}
	assert.Equal(t, []string{"5h", "3h", "1h", "new"}, f.payloads())
	assert.Equal(t, []string{"new"}, f.payloads("billing", "--since", "1d"))
	check()
	f.moveGroup("billing", 0, 4)
	check()
	ok(t, f.on("delete", "--group", "billing", "--yes")...)
	check()
}

func TestPeek_FindsATimeWithoutReadingTheHistory(t *testing.T) {
	f, m := newMetered(t)
	_, err := f.Retain("orders", event.Retention{MaxBytes: 1e6})
	require.NoError(t, err)
	from := f.then
	f.then = from.Add(-time.Hour)
	f.send("", make([]string, 500)...)
	f.moveGroup("billing", 0, 500)
	f.then = from
	f.send("", "wanted")
	found, err := findTarget(f.Broker, home{}, []string{"orders"})
	require.NoError(t, err)
	_, bytes := m.cost(func() {
		offset, err := found.offsetAt(0, from)
		require.NoError(t, err)
		assert.EqualValues(t, 500, offset)
	})
	assert.Less(t, bytes, 500)
}

func TestSeekAndPeek_CountADelayedRecordFromWhenItWasDue(t *testing.T) {
	f := newLimitedFixture(t, smallBroker, 1)
	_, err := f.CreateGroup("orders", "billing", event.ByKey)
	require.NoError(t, err)
	for _, payload := range []string{"in the window", "in the log"} {
		o := event.SendOptions{Time: f.then.Add(-24 * time.Hour), NotBefore: f.then.Add(-time.Minute)}
		_, err = f.Send(t.Context(), "orders", payload, o)
		require.NoError(t, err)
	}
	f.take("billing")
	f.giveUpWindows()
	assert.Equal(t, []string{"in the log"}, f.payloads("--since", "4h"))
	assert.Equal(t, []string{"in the window", "in the log"}, f.payloads("billing", "--since", "4h"))
	assert.Empty(t, f.payloads("billing", "--since", "2h"))
	assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "4h")...), "the group is already there")
}

func TestStatus_AReplayIsNotBehind(t *testing.T) {
	f := withHistory(t)
	ok(t, f.on("create", "report", "--order", "partition", "--start", "oldest")...)
	f.settle("report", event.Ack, "")
	assert.Regexp(t, `\norders +report +1 +3 +replay `, ok(t, f.on("status", "report", "--check")...))
}

func TestDelete_CountsTheHistory(t *testing.T) {
	f := withHistory(t)
	assert.NotContains(t, run(t, f.on("delete", "--group", "billing")...).err, "history")
	assert.Contains(t, run(t, f.on("delete", "--whole-topic")...).err, "and its history of 3 records.")
}
