package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// sendDue adds a delayed record that is due after this time. The record is overdue if the time is negative.
func (f *fixture) sendDue(partition int, after time.Duration) {
	o := event.SendOptions{Partition: &partition, NotBefore: time.Now().Add(after)}
	_, err := f.Send(f.t.Context(), "orders", "reminder", o)
	require.NoError(f.t, err)
}

// publishDue makes the due records enter their partitions, and leaves one record of the group in flight.
func (f *fixture) publishDue(group string) {
	_, err := f.Join("orders", group, "poller")
	require.NoError(f.t, err)
	_, err = f.Poll("orders", group, "poller", 1)
	require.NoError(f.t, err)
}

func (f *fixture) sendTo(partition int) {
	_, err := f.Publish("orders", partition, "x")
	require.NoError(f.t, err)
}

func (f *fixture) moveGroup(group string, partition int, offset int64) {
	_, err := f.Seek("orders", group, partition, offset)
	require.NoError(f.t, err)
}

func (f *fixture) seekArgs(group string, flags ...string) []string {
	return append([]string{"seek", f.home, "orders", group}, flags...)
}

func TestSeek_KnowsTheWordsOfOtherTools(t *testing.T) {
	f := newFixture(t, 1, "billing", "keeper")
	f.send("", "a", "b")
	for to, from := range map[string]string{
		"end": "oldest", "End": "OLDEST",
	} {
		assert.Contains(t, ok(t, f.seekArgs("billing", "--to", to, "--yes")...), "skip 2 records")
		assert.Contains(t, ok(t, f.seekArgs("billing", "--to", from, "--yes")...), "get 2 settled records")
	}
	for _, to := range []string{"-1", "-2", "3", "last"} {
		assert.Equal(t, exitUsage, run(t, f.seekArgs("billing", "--to", to, "--yes")...).code, to)
	}
	assert.Contains(t, run(t, f.seekArgs("billing", "--to", "1,000")...).err, "through 2 (end), but not 1000")
	assert.Equal(t, 2, f.group("billing").Lag)
}

func TestSeek_MovesAllPartitionsOrNone(t *testing.T) {
	f := newFixture(t, 2, "billing", "keeper")
	for partition := range 2 {
		f.sendTo(partition)
		f.moveGroup("billing", partition, 1)
	}
	r := typed(t, "y\n", func() { f.moveGroup("keeper", 1, 1) }, f.seekArgs("billing", "--to", "oldest")...)
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "nothing was changed")
	assert.Contains(t, r.err, "partition 1 allows 1 (earliest) through 1 (end), but not 0")
	assert.Zero(t, f.group("billing").Lag)
}

func TestSeek_SkipsNoMoreThanWasAgreed(t *testing.T) {
	f := newFixture(t, 1, "billing", "keeper")
	f.send("", "a", "b", "c")
	f.moveGroup("billing", 0, 2)
	r := typed(t, "y\n", func() { f.moveGroup("billing", 0, 1) }, f.seekArgs("billing", "--to", "end")...)
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "the group has moved back in partition 0")
	assert.Equal(t, 2, f.group("billing").Lag)

	r = typed(t, "y\n", func() { f.moveGroup("billing", 0, 2) }, f.seekArgs("billing", "--to", "end")...)
	assert.Contains(t, r.err, "skip 2 records")
	assert.Contains(t, r.out, "skip 1 record for good", "the result counts what was really skipped")
}

func TestSeek_RepeatsNothingUnlessThatWasAgreed(t *testing.T) {
	f := newFixture(t, 1, "billing", "keeper")
	f.send("", "a", "b", "c")
	f.settle("billing", event.Retry, "")
	r := typed(t, "y\n", func() { f.settle("billing", event.Ack, "") }, f.seekArgs("billing", "--to", "0")...)
	assert.Contains(t, r.err, "its failing record at once")
	assert.Contains(t, r.out, "Nothing to do: the workers have got there")

	r = typed(t, "y\n", func() {
		f.settle("billing", event.Ack, "")
		f.settle("billing", event.Retry, "")
	}, f.seekArgs("billing", "--to", "2")...)
	assert.Contains(t, r.out, "Nothing to do")
	assert.Equal(t, 2, f.take("billing").Attempt, "a skip must not reset the attempts of the next record")

	ok(t, "create", f.home, "orders", "mail", "--order", "key")
	r = typed(t, "y\n", func() {
		f.take("mail")
		f.settle("mail", event.Ack, "")
	}, f.seekArgs("mail", "--to", "1")...)
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "settled later records of partition 0")
	assert.Equal(t, []string{"a", "c"}, f.payloads("mail"))
}

func TestSeek_CountsHeldBackRecordsOnTheDisk(t *testing.T) {
	f := newFixture(t, 1, "keeper")
	ok(t, "create", f.home, "orders", "mail", "--order", "key")
	for _, key := range []string{"a", "a", "b", "a", "c", "a", "d"} {
		f.send(key, key)
	}
	f.take("mail")
	for range 3 {
		f.settle("mail", event.Ack, "")
	}
	require.NoError(t, f.Close()) // writes a checkpoint
	assert.Contains(t, run(t, f.seekArgs("mail", "--to", "3")...).err, "skip 2 records for good, and get 2 settled")
	assert.Contains(t, run(t, f.seekArgs("mail", "--to", "0")...).err, "will get 3 settled records again.")
	assert.Contains(t, ok(t, f.seekArgs("mail", "--to", "end", "--yes")...), "will skip 4 records for good.")
}

func TestSeek_ToTheEndNamesTheDelayedRecords(t *testing.T) {
	f := newFixture(t, 2, "billing")
	toEnd := f.seekArgs("billing", "--to", "end", "--yes")
	f.sendDue(1, 150*time.Minute)
	assert.Contains(t, ok(t, toEnd...), "Not skipped: 1 delayed record; the first is due in 2 h.")
	assert.NotContains(t, ok(t, append(toEnd, "--partition", "0")...), "delayed")

	f.send("", "now")
	f.sendDue(0, -210*time.Minute)
	const overdue = "Not skipped: 2 delayed records; the first is overdue by 3 h."
	r := typed(t, "y\n", func() { f.publishDue("billing") }, f.seekArgs("billing", "--to", "end")...)
	assert.Contains(t, r.err, overdue)
	assert.Contains(t, r.out, "skip 1 record for good.\nNot skipped: 1 record that came after the count.\n"+
		"Not skipped: 1 delayed record; the first is due in 2 h.")

	assert.Regexp(t, `"left":{"records":0,"redeliveries":0,"delayed":1,"next_due":".*"skipped":1`,
		ok(t, append(toEnd, "--json")...))
}

func TestSeek_ToTheEndExplainsTheRestOfTheLag(t *testing.T) {
	for _, order := range []string{"partition", "key"} {
		f := newFixture(t, 1)
		ok(t, "create", f.home, "orders", "billing", "--order", order)
		f.deadLetters("declined", "declined")
		f.send("", "a", "b", "c")
		ok(t, "redeliver", f.home, "orders", "billing", "--all")
		f.take("billing")
		require.Equal(t, 5, f.group("billing").Lag)
		assert.Contains(t, ok(t, f.seekArgs("billing", "--to", "end", "--yes")...),
			"skip 3 records for good.\nNot skipped: 2 redelivered dead letters.")
		assert.Equal(t, 2, f.group("billing").Lag)
	}
}

func TestSeekAndDelete_AreOneCall(t *testing.T) {
	f, m := newMetered(t)
	f.send("", "a")
	found, err := findTarget(f.Broker, home{}, []string{"orders", "billing"})
	require.NoError(t, err)
	a := &app{yes: true, out: t.Output()}
	toEnd, err := a.readSeek(found, nil, "end")
	require.NoError(t, err)
	calls, _ := m.cost(func() {
		require.NoError(t, a.seek(t.Context(), found, toEnd))
		require.NoError(t, a.delete(t.Context(), found))
	})
	assert.Equal(t, 2, calls)
	assert.Empty(t, f.status().Groups)
	assert.ErrorContains(t, a.seek(t.Context(), found, toEnd), `"billing" does not exist`)
	assert.ErrorContains(t, a.delete(t.Context(), found), `"billing" does not exist`)
}

func TestSeek_AUnixTimeNeedsItsMark(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.then = time.Unix(1_700_000_000, 0)
	f.send("", "early")
	f.then = f.then.Add(time.Second)
	f.send("", "late")
	seek := func(to string) result { return run(t, "seek", f.home, "orders", "billing", "--yes", "--to", to) }
	assert.Contains(t, seek("1700000001000").err, "Write a Unix time as @SECONDS")
	assert.Zero(t, seek("@1700000001").code)
	assert.Equal(t, []string{"late"}, f.payloads("billing"))
}
