package model_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// Package faults runs the corpus on the model. The tests here are only for behaviour that
// cases cannot express.

// newModel makes a broker and performs the calls.
func newModel(t *testing.T, system string, args []any, calls ...corpus.Call) model.System {
	m, err := model.New(system, args, nil)
	require.NoError(t, err)
	for _, call := range calls {
		_, err := m.Call(call.Op, call.Args)
		require.NoError(t, err, call.Op)
	}
	return m
}

func call(op string, args ...any) corpus.Call {
	for i, arg := range args {
		if n, ok := arg.(int); ok {
			args[i] = int64(n)
		}
	}
	return corpus.Call{Op: op, Args: args}
}

func settle(partition, delivery int64, outcome string, backoff int64) []any {
	return []any{[]any{partition, delivery, outcome, backoff}}
}

// For a mistake in a case, the model does not return InvalidArgument, because the case might
// expect that error.
func TestCall_Mistakes(t *testing.T) {
	for system, calls := range map[string][]corpus.Call{
		"event":  {call("explode"), call("seek"), call("create", "t"), call("create", "t", "1"), call("create", 1, 1), call("create", "t", nil)},
		"pubsub": {call("explode"), call("publish", "t"), call("subscribe", "t", "a", "no list"), call("subscribe", "t", "a", []any{}, map[string]any{"retain": int64(1)})},
	} {
		var args []any
		if system == "event" {
			args = []any{int64(1)}
		}
		m := newModel(t, system, args)
		for _, c := range calls {
			_, err := m.Call(c.Op, c.Args)
			var invalid *model.InvalidArgument
			require.Error(t, err, "%s%v", c.Op, c.Args)
			assert.NotErrorAs(t, err, &invalid, "%s%v", c.Op, c.Args)
		}
	}
	_, err := model.New("nothing", nil, nil)
	assert.ErrorContains(t, err, `"nothing"`)
	_, err = model.NewEvent([]any{int64(1)}, map[string]any{"maxPayload": int64(1)})
	assert.Error(t, err)
}

// Reports of failures show the state.
func TestString(t *testing.T) {
	event := newModel(t, "event", []any{int64(2)},
		call("create", "t", 2), call("publish", "t", 0, "a"), call("join", "t", "g", "m"), call("poll", "t", "g", "m", 1),
		call("join", "t", "idle", "m"), call("leave", "t", "idle", "m"))
	worker := newModel(t, "event", []any{int64(2)},
		call("create", "t", 1), call("publish", "t", 0, "a"), call("publish", "t", 0, "b"), call("join", "t", "g", "m"),
		call("next_at", "t", "g", "m", []any{}, 1, 5), call("next_at", "t", "g", "m", settle(0, 1, "reject", 0), 1, 5),
		call("next_at", "t", "g", "m", settle(0, 2, "reject", 1), 1, 6), call("redeliver", "t", "g", []any{int64(1)}),
		call("next_at", "t", "g", "m", []any{}, 1, 7))
	message := newModel(t, "message", []any{int64(1)},
		call("create_topic", "t"), call("publish", "t", "a"), call("publish", "t", "b"),
		call("poll", "t", "g"), call("nack", "t", "g", 0, 1), call("poll", "t", "g"))
	pubsub := newModel(t, "pubsub", nil,
		call("create_topic", "t"), call("subscribe", "t", "A", []any{map[string]any{"ret": false}}),
		call("subscribe", "t", "B", []any{}, map[string]any{"group": "g"}), call("publish", "t", "a"), call("drain"))
	for want, m := range map[string]model.System{`
capacity 2, payloads of at most 1024 bytes
topic t
  partition 0: retains [0], next 1
  partition 1: retains [], next 0
  group g: members [m]
    partition 0: owned by m, committed 0, offset 0 in flight
    partition 1: owned by m, committed 0, nothing in flight
  group idle: members []
    partition 0: owned by nobody, committed 0, nothing in flight
    partition 1: owned by nobody, committed 0, nothing in flight
`: event, `
capacity 2, payloads of at most 1024 bytes, last delivery 3
topic t
  partition 0: retains [], next 2
  group g: members [m], next_at begins with map[m:1], dead letters [1 of partition 0, attempt 1, delivery 2], again [0 of partition 0, attempt 1, delivery 1]
    partition 0: owned by m, committed 2, a dead letter in flight as delivery 3 since 7, rests until 7
`: worker, `
1 attempts, payloads of at most 1048576 bytes
topic t: 2 messages
  group g: at 1, delivered 1 times, in flight, dead letters [0]
`: message, `
synchronous
topic t: messages 0 through 0
  A: at 0, failed 1 times
  group g: at 1, members [B], next B
`: pubsub} {
		assert.Equal(t, strings.TrimPrefix(want, "\n"), m.String())
	}
}
