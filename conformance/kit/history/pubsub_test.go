package history_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The subscription begins after a and before c, and during the publish of b.
func TestJudge_DeliveriesOfPubSub(t *testing.T) {
	a, b, c := []any{int64(0), "a"}, []any{int64(1), "b"}, []any{int64(2), "c"}
	for _, tc := range []struct {
		got   []any
		words string // "" if the deliveries are right
	}{
		{[]any{b, c}, ""},
		{[]any{c}, ""},
		{[]any{[]any{int64(2), "c", int64(7)}}, ""},
		{[]any{a, b, c}, "should have [1, b] in result[0], but has [0, a]"},
		{[]any{c, b}, "should have [1, b] in result[0], but has [2, c]"},
		{[]any{b, c, c}, "has [2, c] after the last message"},
		{[]any{}, "lacks [2, c], and all later messages"},
	} {
		h := history.History{System: "pubsub", Options: profile.Lanes, Ops: []history.Op{
			made(true, "create_topic", "t"), made(0, "publish", "t", "a"), made(1, "publish", "t", "b"),
			made(2, "publish", "t", "c"), made(tc.got, "calls_of", "t", "s"), made(nil, "subscribe", "t", "s", []any{}),
		}}
		for i := range h.Ops {
			h.Ops[i].Thread, h.Ops[i].From, h.Ops[i].To = 1, int64(10*i), int64(10*i+5)
		}
		h.Ops[5].Thread, h.Ops[5].From, h.Ops[5].To = 2, 21, 24
		j, err := history.Judge(h, ample)
		require.NoError(t, err)
		if tc.words == "" {
			assert.Equal(t, history.Linearizable, j.Verdict, "%v: %s", tc.got, j.Anomaly)
		} else {
			assert.Equal(t, history.WrongDeliveries+": calls_of t s "+tc.words, j.Anomaly.String())
		}
	}
}

func TestCheck_RefusesResultsThatDependOnHandlers(t *testing.T) {
	subscribe := func(rule map[string]any) corpus.Call { return made(nil, "subscribe", "t", "s", []any{rule}).Call }
	reached, callsOf := made(nil, "reached", "g", 1).Call, made(nil, "calls_of", "t", "s").Call
	check := func(calls ...corpus.Call) error { return history.Script{System: "pubsub", Before: calls}.Check() }

	require.NoError(t, check(subscribe(map[string]any{"do": []any{[]any{"gate", "g"}}}), reached, callsOf))
	require.Error(t, check(callsOf))
	require.Error(t, check(reached))
	require.Error(t, check(made(true, "unsubscribe", "t", "s").Call, reached, callsOf))
	require.Error(t, check(made(true, "seek", "t", "s", 0).Call, reached, callsOf))
	require.Error(t, check(subscribe(map[string]any{"ret": false})))
	require.Error(t, check(subscribe(map[string]any{"do": []any{[]any{"publish", "t", "x"}}})))
}
