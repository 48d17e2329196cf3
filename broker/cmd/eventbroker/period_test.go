package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPeek_APeriodHasExactlyItsRecords(t *testing.T) {
	f := newFixture(t, 1).withShortHome()
	noon := time.Date(2020, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, hour := range []int{9, 12, 15, 13, 10, 14, 12} {
		f.then = noon.Add(time.Duration(hour-12) * time.Hour)
		f.send("", fmt.Sprint(hour))
	}
	f.sendTo(0)
	const from, to = "2020-03-01 12:00 UTC", "2020-03-01 14:00 UTC"
	assert.Equal(t, []string{"9", "10"}, f.payloads("--until", from))
	assert.Equal(t, []string{"12", "13", "12"}, f.payloads("--since", from, "--until", to))
	assert.Equal(t, []string{"15", "14"}, f.payloads("--since", to, "--until", "now"))
	assert.Contains(t, run(t, f.on("peek", "--until", to)...).err, "Not listed: 1 record without a time")

	r := run(t, f.on("peek", "--since", from, "--until", to, "--limit", "1")...)
	assert.Len(t, f.records(paste(t, r.err, "peek")...), 3)
}

func TestPeek_APeriodEndsAlthoughRecordsArrive(t *testing.T) {
	f := newFixture(t, 2)
	f.send("", "a", "b")
	printed := 0
	sendForEachLine := writerFunc(func(p []byte) (int, error) {
		printed += strings.Count(string(p), "\n")
		require.Less(t, printed, 10)
		f.send("", "late")
		ok(t, f.on("send", "late", "--partition", "1")...)
		return len(p), nil
	})
	r := runWith(t.Context(), &app{out: sendForEachLine}, f.on("peek", "--until", "9999-01-01", "-n0", "--json")...)
	require.Zero(t, r.code, r.err)
	assert.Equal(t, 2, printed)
	assert.Empty(t, f.status().Groups)
}

func TestPeek_APeriodWarnsOfRecordsThatGoWhileItRuns(t *testing.T) {
	for _, period := range [][]string{{"--until", "9999-01-01"}, {"--since", "2020-01-01", "--until", "9999-01-01"}} {
		f := newFixture(t, 2, "billing")
		for _, partition := range []string{"0", "1"} {
			ok(t, f.on("send", "a", "--partition", partition)...)
		}
		assert.NotContains(t, run(t, f.on("peek", period...)...).err, "gone")
		settleAll := writerFunc(func(p []byte) (int, error) {
			f.moveGroup("billing", 1, 1)
			return len(p), nil
		})
		r := runWith(t.Context(), &app{out: settleAll}, f.on("peek", append(period, "--json")...)...)
		require.Zero(t, r.code, r.err)
		assert.Contains(t, r.err, "are gone", period)
	}
}
