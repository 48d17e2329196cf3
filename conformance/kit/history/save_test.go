package history_test

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEncode_DecodeGivesItBack(t *testing.T) {
	refused := made(nil, "publish", "u", 0, wire.Bytes("\xff"))
	refused.Error = "invalid_argument"
	h := in("event", 2, create, joinA, meanwhile(first), pollX, refused)
	h.Options = map[string]any{"max_payload": int64(9)}
	data, err := history.Encode(h)
	require.NoError(t, err)
	back, err := history.Decode(data)
	require.NoError(t, err)
	assert.Equal(t, h, back)
}

func TestDecode_PubSub(t *testing.T) {
	const head = `{"system":"pubsub","new":[{"dispatcher":"lanes"}],"calls":[{"thread":1,"at":[1,2],"ok":true,"call":`
	_, err := history.Decode([]byte(head + `["create_topic","t"]}]}`))
	require.NoError(t, err)
	_, err = history.Decode([]byte(head + `["drain"]}]}`))
	assert.ErrorContains(t, err, "a history of pubsub may only have")
}

func TestDecode_Refuses(t *testing.T) {
	for text, reason := range map[string]string{
		``:                                        "not a saved history",
		`[]`:                                      "not a saved history",
		`{"system":"assign","new":[]}`:            `"assign" has no histories`,
		`{"system":"event"}`:                      "new: expected a list",
		`{"system":"event","new":[0]}`:            "new: invalid argument: capacity_per_partition",
		`{"system":"event","new":[]}`:             "new: new: 0 arguments",
		`{"system":"event","new":[1]}`:            "calls: threads have 0",
		withCalls(call + "," + call):              "number 2 begins before",
		withCalls(`1`):                            "number 1: expected a map",
		withCalls(`{"thread":9}`):                 "call: expected a list",
		withCalls(`{"call":["sing"]}`):            "event has no operation sing",
		withCalls(`{"call":["create","t"]}`):      "create takes 2 arguments, 1 are given",
		withCalls(`{"call":["create","t","x"]}`):  "partition_count: string is not an integer",
		but(`:1,"at`, `:9,"at`):                   "thread: expected 0 through 8",
		but(`[1,2]`, `[2,1]`):                     "at: expected the times",
		but(`[1,2]`, `[1]`):                       "at: expected the times",
		but(`,"ok":true`, ``):                     "expected either ok or error",
		but(`"ok"`, `"error"`):                    "expected either ok or error",
		but(`"thread":1,`, ``):                    "thread: expected 0 through 8",
		withCalls(strings.Repeat(" ", 3) + "nil"): "not a saved history",
	} {
		_, err := history.Decode([]byte(text))
		assert.ErrorContains(t, err, reason, text)
	}
}

func withCalls(calls string) string { return `{"system":"event","new":[1],"calls":[` + calls + `]}` }

// call is valid. The function but replaces one part of it.
const call = `{"thread":1,"at":[1,2],"call":["create","t",1],"ok":true}`

func but(old, by string) string { return withCalls(strings.Replace(call, old, by, 1)) }
