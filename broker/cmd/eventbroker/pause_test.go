package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// on returns the arguments of a command for the topic orders.
func (f *fixture) on(command string, args ...string) []string {
	return append([]string{command, f.home, "orders"}, args...)
}

// startBackoff lets the next record of billing fail, with a back-off of an hour from now.
func (f *fixture) startBackoff() {
	record := f.take("billing")
	s := record.Settle(event.Retry)
	s.Rest = time.Hour
	_, err := f.SettleWith("orders", "billing", "billing-1", s, "no database", time.Now())
	require.NoError(f.t, err)
}

// takeAll returns the records that the member of billing gets now.
func (f *fixture) takeAll() []event.ConsumerRecord {
	taken, err := f.NextAt("orders", "billing", "billing-1", nil, 10, time.Now())
	require.NoError(f.t, err)
	return taken.Records
}

func TestPauseAndResume(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "a", "b")
	held := f.take("billing")
	assert.Contains(t, ok(t, f.on("pause", "billing")...),
		"Paused the group billing of orders. Its workers still finish 1 record.\nTo go on: eventbroker resume ")
	assert.JSONEq(t, `{"paused": true, "changed": false}`, ok(t, f.on("pause", "billing", "--json")...))

	printed := ok(t, "status", f.home, "--check")
	assert.Regexp(t, `^No problems.\n\nPAUSED: topic orders, group billing\n +since: +\d{4}-.* ago\)\n`, printed)
	assert.Regexp(t, `resume: +eventbroker resume .* orders billing\n`, printed)
	assert.Regexp(t, `\norders +billing .* paused for \d+ \w+\n`, printed)
	assert.Contains(t, ok(t, "status", f.home, "--json"), `"paused_since":"2`)

	_, err := f.SettleWith("orders", "billing", "billing-1", held.Settle(event.Ack), "", time.Now())
	require.NoError(t, err)
	assert.Empty(t, f.takeAll())
	assert.Equal(t, "Resumed the group billing of orders, with a lag of 1 record.\n",
		ok(t, f.on("resume", "billing")...))
	assert.Len(t, f.takeAll(), 1)
	assert.JSONEq(t, `{"paused": false, "changed": false}`, ok(t, f.on("resume", "billing", "--json")...))
	assert.NotContains(t, strings.ToLower(ok(t, f.on("status")...)), "paused:")
}

func TestResume_SuggestsRetryOnlyForABackoff(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "a")
	f.startBackoff()
	assert.Contains(t, ok(t, f.on("resume", "billing")...), "To end the back-offs: eventbroker retry ")
	ok(t, f.on("retry", "billing")...)
	require.Equal(t, 1, f.group("billing").Retrying)
	assert.NotContains(t, ok(t, f.on("resume", "billing")...), "eventbroker retry")
}

func TestStatus_SuggestsResumeForAFullPartition(t *testing.T) {
	t.Chdir(t.TempDir())
	ok(t, "create", "orders.db", "orders", "billing", "--partitions", "1", "--order", "partition", "--capacity", "1")
	ok(t, "pause", "orders.db", "orders", "billing")
	ok(t, "send", "orders.db", "orders", "a")
	r := run(t, "status", "orders.db", "--check")
	assert.Equal(t, exitProblem, r.code)
	assert.Regexp(t, `(?s)^1 problem:\n\nFULL.*resume: +eventbroker resume orders.db orders billing\n\nPAUSED`, r.out)
}

func TestRetry(t *testing.T) {
	for _, order := range []string{"partition", "key"} {
		f := newFixture(t, 3)
		ok(t, f.on("create", "billing", "--order", order)...)
		f.deadLetters("declined")
		for partition := range 3 {
			f.sendTo(partition)
			f.startBackoff()
		}
		require.Empty(t, f.takeAll())

		r := run(t, f.on("retry", "billing", "--partition", "1", "--offset", "1")...)
		assert.Equal(t, "Nothing to do: the offset 1 of partition 1 has no record in a back-off.\n", r.out)
		assert.Contains(t, r.err, "The group has 1 dead letter. To redeliver: eventbroker redeliver ")
		assert.Equal(t, "Ended 1 back-off.\n", ok(t, f.on("retry", "billing", "--partition", "1", "--offset", "0")...))
		taken := f.takeAll()
		require.Len(t, taken, 1)
		assert.Equal(t, []int{1, 2}, []int{taken[0].Partition, taken[0].Attempt})

		ok(t, f.on("pause", "billing")...)
		r = run(t, f.on("retry", "billing", "--json")...)
		assert.JSONEq(t, `{"retried": 2}`, r.out)
		assert.Contains(t, r.err, "The group has been paused")
		ok(t, f.on("resume", "billing")...)
		assert.Len(t, f.takeAll(), 2)
	}
}
