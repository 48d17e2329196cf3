package history_test

import (
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const ample = time.Minute

// made returns a call. In a history, each call begins after the previous one has
// returned.
func made(value any, op string, args ...any) history.Op {
	for i, arg := range args {
		if n, ok := arg.(int); ok {
			args[i] = int64(n)
		}
	}
	if n, ok := value.(int); ok {
		value = int64(n)
	}
	return history.Op{Call: corpus.Call{Op: op, Args: args}, Value: value}
}

// meanwhile moves the call to a second thread, where it overlaps with the previous call.
func meanwhile(op history.Op) history.Op {
	op.Thread = 2
	return op
}

// record returns a record of the topic t.
func record(partition, offset int, payload string) any {
	return map[string]any{"topic": "t", "partition": int64(partition), "offset": int64(offset), "payload": payload}
}

func records(list ...any) any { return append([]any{}, list...) }

func owned(partitions ...int) any {
	list := []any{}
	for _, p := range partitions {
		list = append(list, int64(p))
	}
	return list
}

func delivery(offset int, payload string, attempt int) any {
	return map[string]any{"topic": "t", "offset": int64(offset), "payload": payload, "attempt": int64(attempt)}
}

// pair returns an item of a batch.
func pair(partition int, of any) any {
	if n, is := of.(int); is {
		of = int64(n)
	}
	return []any{int64(partition), of}
}

func publishMany(offsets []any, messages ...any) history.Op {
	for i, offset := range offsets {
		offsets[i] = int64(offset.(int))
	}
	return made(offsets, "publish_many", "t", messages)
}

func ackMany(acked []any, positions ...any) history.Op {
	return made(acked, "ack_many", "t", "g", "a", positions)
}

// in returns a history of these calls. The limit is the argument of the constructor.
func in(system string, limit int, ops ...history.Op) history.History {
	h := history.History{System: system, New: []any{int64(limit)}}
	for i, op := range ops {
		op.From, op.To = int64(10*i), int64(10*i+5)
		if op.Thread == 2 {
			op.From = h.Ops[i-1].From
		} else {
			op.Thread = 1
		}
		h.Ops = append(h.Ops, op)
	}
	return h
}

var (
	create  = made(true, "create", "t", 2)
	joinA   = made(owned(0, 1), "join", "t", "g", "a")
	first   = made(0, "publish", "t", 0, "x")
	second  = made(1, "publish", "t", 0, "y")
	other   = made(0, "publish", "t", 1, "z")
	pollX   = made(records(record(0, 0, "x")), "poll", "t", "g", "a", 64)
	pollNo  = made(records(), "poll", "t", "g", "a", 64)
	pollXZ  = made(records(record(0, 0, "x"), record(1, 0, "z")), "poll", "t", "g", "a", 64)
	nextX   = next(map[string]any{"topic": "t", "partition": int64(0), "offset": int64(0), "payload": "x", "attempt": int64(1), "delivery": int64(1)})
	ackX    = made(true, "ack", "t", "g", "a", 0, 0)
	retryX  = made(true, "retry", "t", "g", "a", 0, 0)
	topic   = made(true, "create_topic", "t")
	message = made(0, "publish", "t", "a")
	deliver = made(delivery(0, "a", 1), "poll", "t", "g")
	nack    = made(true, "nack", "t", "g", 0, 1)
)

// next returns a call of next_at with these records.
func next(list ...any) history.Op {
	return made(map[string]any{"settled": []any{}, "records": records(list...)}, "next_at", "t", "g", "a", []any{}, 1, 0)
}

// settleX rejects x, with this result.
func settleX(result int) history.Op {
	value := map[string]any{"settled": []any{int64(result)}, "records": records()}
	return made(value, "next_at", "t", "g", "a", []any{[]any{int64(0), int64(1), "reject", int64(0)}}, 0, 0)
}

// Each history becomes illegal with its last call.
func TestJudge_NamesTheAnomaly(t *testing.T) {
	failed := made(nil, "poll", "t", "g", "a", 64)
	failed.Error = "EB_INTERNAL"
	sendID := func(offset int64) history.Op {
		sent := map[string]any{"partition": int64(0), "offset": offset}
		return made(sent, "send", "t", "x", map[string]any{"time": int64(0), "partition": int64(0), "id": "a"})
	}
	for _, tc := range []struct {
		name string
		h    history.History
	}{
		{history.UnexpectedError, in("event", 2, create, failed)},
		{history.OffsetReused, in("event", 2, create, first, made(0, "publish", "t", 0, "y"))},
		{history.OffsetReused, in("event", 1, create, first, meanwhile(first))},
		{history.OffsetSkipped, in("event", 3, create, first, made(2, "publish", "t", 0, "w"))},
		{history.CapacityFreedLate, in("event", 1, create, joinA, first, pollX, ackX, made(-1, "publish", "t", 0, "y"))},
		{history.CapacityExceeded, in("event", 1, create, joinA, first, pollX, second)},
		{history.NotAvailable, in("event", 2, create, joinA, pollX, first)},
		{history.DeliveredTwice, in("event", 2, create, joinA, first, pollX, meanwhile(pollX))},
		{history.DeliveredTwice, in("event", 2, create, joinA, first, pollX, ackX, pollX)},
		{history.Lost, in("event", 2, create, joinA, first, pollNo)},
		{history.Lost, in("event", 2, create, joinA, first, pollX, made(false, "ack", "t", "g", "a", 0, 0))},
		{history.Lost, in("event", 2, create, joinA, first, second, made(records(record(0, 1, "y")), "poll", "t", "g", "a", 1))},
		{history.TwoOwners, in("event", 2, create, joinA, made(owned(0, 1), "join", "t", "g", "b"))},
		{history.NoOwner, in("event", 2, create, joinA, made(owned(), "join", "t", "g", "b"))},
		{history.NotInFlight, in("event", 2, create, joinA, first, pollX, ackX, meanwhile(ackX))},
		{history.NotInFlight, in("event", 2, create, joinA, first, pollX, ackX, meanwhile(retryX))},
		{history.NoOrder, in("event", 2, create, made(true, "create", "t", 1))},
		{history.DifferentInstants, in("event", 2, create, joinA, first, meanwhile(other),
			made(records(record(1, 0, "z")), "poll", "t", "g", "a", 64), meanwhile(pollX), pollNo)},

		{history.HalfDone, in("event", 4, create, publishMany([]any{0, 2}, pair(0, "x"), pair(0, "y")), meanwhile(made(1, "publish", "t", 0, "z")))},
		{history.HalfDone, in("event", 4, create, joinA, first, second, pollX, ackMany([]any{true, true}, pair(0, 0), pair(0, 1)),
			meanwhile(made(records(record(0, 1, "y")), "poll", "t", "g", "a", 64)))},
		{history.HalfDone, in("event", 2, create, joinA, publishMany([]any{0, 0}, pair(0, "x"), pair(1, "z")), meanwhile(pollX),
			made(records(record(1, 0, "z")), "poll", "t", "g", "a", 64))},
		{history.HalfDone, in("event", 1, create, joinA, first, other, pollXZ, ackMany([]any{true, true}, pair(0, 0), pair(1, 0)),
			meanwhile(publishMany([]any{1, -1}, pair(0, "y"), pair(1, "w"))), made(1, "publish", "t", 1, "w"))},
		{history.OffsetReused, in("event", 4, create, first, publishMany([]any{0}, pair(0, "y")))},
		{history.NotInFlight, in("event", 2, create, joinA, first, ackMany([]any{false, true}, pair(1, 0), pair(0, 0)))},
		{history.NoOrder, in("event", 2, create, ackMany([]any{}, pair(0, 0)))},

		{history.Lost, in("event", 2, create, joinA, first, nextX, settleX(0))},
		{history.NotInFlight, in("event", 2, create, joinA, first, nextX, ackX, meanwhile(settleX(1)))},
		{history.CapacityFreedLate, in("event", 2, create, joinA, first, nextX, settleX(-1))},
		{history.DeliveredTwice, in("event", 2, create, joinA, first, pollX, meanwhile(nextX))},
		{history.Lost, in("event", 2, create, joinA, first, next())},

		{history.SentTwice, in("event", 2, create, sendID(0), meanwhile(sendID(1)))},
		{history.GaveUpEarly, in("event", 2, create, joinA, made(next().Value, "next", "t", "g", "a", []any{}, 1, 1000))},

		{history.OffsetReused, in("message", 2, topic, message, made(0, "publish", "t", "b"))},
		{history.DeliveredTwice, in("message", 2, topic, message, deliver, made(true, "ack", "t", "g", 0, 1), deliver)},
		{history.NotInFlight, in("message", 2, topic, message, deliver, nack, meanwhile(nack))},
		{history.WrongAttempt, in("message", 2, topic, message, deliver, made(delivery(0, "a", 2), "poll", "t", "g"))},
		{history.Lost, in("message", 2, topic, message, made(nil, "poll", "t", "g"))},
		{history.NoOrder, in("message", 2, topic, message, made(records(delivery(0, "a", 2)), "dead_letters", "t", "g"))},
	} {
		j, err := history.Judge(tc.h, ample)
		require.NoError(t, err)
		assert.Equal(t, history.Illegal, j.Verdict, tc.name)
		assert.Equal(t, tc.name, j.Anomaly.Name, j.Anomaly)
		assert.Contains(t, j.Text(), "→", tc.name)
		assert.Equal(t, j.Prefix[len(j.Prefix)-1], j.Anomaly.Order[j.Anomaly.Wrong-1], tc.name)
	}
}

// These results are wrong even if calls take effect in parts.
func TestJudge_WhatIsNotTorn(t *testing.T) {
	for _, last := range []history.Op{
		made(owned(0), "join", "u", "g", "a"), // there is no such topic
		made(owned(0, 1, 2), "join", "t", "g", "a"),
		made("odd", "poll", "t", "g", "a", 64),
		made(owned(0), "poll", "t", "g", "a", 1),
		made(records(record(7, 0, "x")), "poll", "t", "g", "a", 64),
	} {
		j, err := history.Judge(in("event", 2, create, joinA, meanwhile(first), last), ample)
		require.NoError(t, err)
		assert.Equal(t, history.Illegal, j.Verdict, last)
		assert.NotContains(t, []string{history.HalfRebalanced, history.DifferentInstants}, j.Anomaly.Name, last)
	}
}

// These results are possible only because the last two calls overlap.
func TestJudge_Meeting(t *testing.T) {
	for _, ops := range [][]history.Op{
		{create, joinA, first, meanwhile(pollX)},
		{create, joinA, first, meanwhile(pollNo)},
		{create, joinA, first, pollX, ackX, meanwhile(made(-1, "publish", "t", 0, "y"))},
		{create, joinA, first, pollX, retryX, meanwhile(made(false, "ack", "t", "g", "a", 0, 0))},
		{create, joinA, publishMany([]any{0, 0}, pair(0, "x"), pair(1, "z")), meanwhile(pollNo), pollXZ},
		{create, joinA, publishMany([]any{0, 0}, pair(0, "x"), pair(1, "z")), meanwhile(pollXZ)},
		{create, joinA, publishMany([]any{}), ackMany([]any{})},
	} {
		j, err := history.Judge(in("event", 1, ops...), ample)
		require.NoError(t, err)
		assert.Equal(t, history.Linearizable, j.Verdict, ops[len(ops)-1])
		assert.Empty(t, j.Text())
	}
}

func TestJudge_ShortestPrefix(t *testing.T) {
	elsewhere := made(true, "create", "u", 1)
	h := in("event", 2, create, elsewhere, joinA, first, pollX, ackX, ackX, pollNo, second)
	j, err := history.Judge(h, ample)
	require.NoError(t, err)
	assert.Equal(t, "t", j.Topic)
	assert.Len(t, j.Prefix, 6, "through the second ack, without the other topic")
	assert.Equal(t, h.Ops[6].To, j.Prefix[5].To)
}

func TestJudge_FindsTheCallsThatContradict(t *testing.T) {
	joinB, batch := made(owned(1), "join", "t", "g", "b"), publishMany([]any{0, 0}, pair(0, "x"), pair(1, "z"))
	for why, tc := range map[string]struct {
		conflict history.Op
		calls    []history.Op
	}{
		"the same offset":     {first, []history.Op{create, first, second, other, made(0, "publish", "t", 0, "w")}},
		"the same record":     {pollX, []history.Op{create, joinA, first, pollX, ackX, second, pollX}},
		"an earlier owner":    {joinB, []history.Op{create, joinA, first, other, pollXZ, joinB, second, made(true, "ack", "t", "g", "a", 1, 0)}},
		"an offset too large": {first, []history.Op{create, first, other, made(7, "publish", "t", 0, "w")}},
		"half a batch":        {batch, []history.Op{create, joinA, batch, meanwhile(pollX)}},
	} {
		j, err := history.Judge(in("event", 4, tc.calls...), ample)
		require.NoError(t, err)
		a := j.Anomaly
		require.Positive(t, a.Conflict, why)
		assert.Equal(t, tc.calls[len(tc.calls)-1].Call, a.Order[a.Wrong-1].Call, why)
		assert.Equal(t, tc.conflict.Call, a.Order[a.Conflict-1].Call, why)
		assert.NotEqual(t, a.Wrong, a.Conflict, why)
	}
}

func TestJudge_BlamesNoInnocentCall(t *testing.T) {
	j, err := history.Judge(in("event", 4, create, joinA, first, ackX), ample)
	require.NoError(t, err)
	assert.Zero(t, j.Anomaly.Conflict, "the record was never in flight")

	h := in("event", 4, create, made(3, "publish", "t", 0, "slow"), first, first, made(2, "publish", "t", 0, "late"))
	h.Ops[1].Thread, h.Ops[1].To = 2, 1000
	j, err = history.Judge(h, ample)
	require.NoError(t, err)
	assert.Equal(t, int64(1), j.Anomaly.Expected.Value, "the other calls have the offsets 0, 2 and 3")

	slow := made(false, "ack", "t", "g", "a", 0, 0)
	h = in("event", 4, create, joinA, first, second, pollX, slow, made(records(record(0, 1, "y")), "poll", "t", "g", "a", 64))
	h.Ops[5].Thread, h.Ops[5].To = 2, 1000
	j, err = history.Judge(h, ample)
	require.NoError(t, err)
	assert.Equal(t, slow.Call, j.Anomaly.Order[j.Anomaly.Wrong-1].Call, "the ack took effect, although it returned false")
}

// One call is slow: it overlaps all later calls.
func TestJudge_JoinsBothDeliveries(t *testing.T) {
	pollY := made(records(record(0, 1, "y")), "poll", "t", "g", "a", 64)
	for why, tc := range map[string]struct {
		calls []history.Op
		slow  int
	}{
		"a refused retry":      {[]history.Op{create, joinA, first, made(false, "retry", "t", "g", "a", 0, 0), pollX, pollX}, 3},
		"a poll during an ack": {[]history.Op{create, joinA, first, second, pollX, pollY, ackX, pollY}, 5},
	} {
		h := in("event", 4, tc.calls...)
		h.Ops[tc.slow].Thread, h.Ops[tc.slow].To = 2, 1000
		j, err := history.Judge(h, ample)
		require.NoError(t, err)
		a := j.Anomaly
		assert.Equal(t, history.DeliveredTwice, a.Name, why)
		require.Positive(t, a.Conflict, why)
		assert.Equal(t, a.Order[a.Wrong-1].Value, a.Order[a.Conflict-1].Value, why)
	}
}

// A search that takes too long has no result. Here, 2^40 sets of publishes may have
// happened before the last call.
func TestJudge_TakesTooLong(t *testing.T) {
	const calls = 40
	h := in("event", 2, made(true, "create", "t", calls))
	for p := range calls {
		op := made(0, "publish", "t", p, "x")
		op.Thread, op.From, op.To = p+1, 10, int64(20+p)
		h.Ops = append(h.Ops, op)
	}
	last := made(true, "leave", "t", "g", "a")
	last.Thread, last.From, last.To = 1, 100, 110
	h.Ops = append(h.Ops, last)
	j, err := history.Judge(h, time.Millisecond)
	require.NoError(t, err)
	assert.Equal(t, history.Unknown, j.Verdict)
}

func TestJudge_OtherSystems(t *testing.T) {
	for system, reason := range map[string]string{"assign": "no histories", "other": "no model"} {
		_, err := history.Judge(history.History{System: system}, ample)
		assert.ErrorContains(t, err, reason)
	}
}

func TestText_LongHistories(t *testing.T) {
	ops := []history.Op{create, joinA}
	for range 50 {
		ops = append(ops, pollNo)
	}
	j, err := history.Judge(in("event", 2, append(ops, first, pollNo)...), ample)
	require.NoError(t, err)
	assert.Contains(t, j.Text(), "… 24 earlier calls\n")
	assert.Contains(t, j.Text(), "  state of the reference model:\n    capacity 2")
	assert.Equal(t, 1, strings.Count(j.Text(), "  → thread"))
}

func TestText_ShowsAWrongCallThatBeganEarly(t *testing.T) {
	j := history.Judgement{Verdict: history.Illegal}
	for i := range int64(50) {
		j.Prefix = append(j.Prefix, history.Op{Thread: 1, From: 2*i + 1, To: 2*i + 2})
	}
	j.Prefix = append(j.Prefix, history.Op{Thread: 2, To: 200})
	assert.Contains(t, j.Text(), "… 20 earlier calls\n  → thread 2")
}
