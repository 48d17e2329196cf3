package profile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func decode(t *testing.T, text string) any {
	t.Helper()
	value, err := wire.Decode([]byte(text))
	require.NoError(t, err, text)
	return value
}

// add adds calls in JSON, and reports whether the tracker has allowed the last one.
func add(t *testing.T, tracker *Tracker, calls string) (allowed bool) {
	t.Helper()
	for _, each := range decode(t, "["+calls+"]").([]any) {
		words := each.([]any)
		allowed = tracker.Add(words[0].(string), words[1:])
	}
	return allowed
}

func TestEveryFeatureHasAProfile(t *testing.T) {
	for _, feature := range surface.Features {
		assert.Contains(t, byFeature, feature)
	}
}

func TestTracker_FindsTheEndOfTheCore(t *testing.T) {
	numbered := func(n int, format string) string {
		calls := []string{`["create","t",1]`}
		for i := range n {
			calls = append(calls, fmt.Sprintf(format, i))
		}
		return strings.Join(calls, ",")
	}
	handler := func(rule string) string {
		return `["create_topic","t"], ["subscribe","t","a",[` + rule + `]], ["publish","t","x"]`
	}
	const polled = `["create_topic","t"], ["poll","t","g"], ["dead_letters","t","g"]`
	long := strings.Repeat("é", 512)
	for _, tc := range []struct {
		system, core, beyond string
		want                 Profile
	}{
		{"event", `["publish","t",0,"` + long + `"]`, `["publish","t",0,"x` + long + `"]`, Strict},
		{"event", `["publish","t",0,null]`, `["publish","t",0,{"hex":"ff"}]`, Strict},
		{"event", `["ack","t","g","m",0,-1]`, `["ack","t","g","m",0,9223372036854775808]`, Strict},
		{"event", numbered(31, `["create","t%d",1]`), `["create","u",1]`, Strict},
		{"event", numbered(128, `["join","t","g%d","m"]`), `["join","t","h","m"]`, Strict},
		{"event", numbered(64, `["join","t","g","m%d"]`), `["join","t","g","n"]`, Strict},
		{"event", ``, `["create_group","t","g","key"]`, Sending},
		{"message", polled, `["create_topic","u"]`, Strict},
		{"message", polled, `["poll","u","g"]`, Strict},
		{"message", polled, `["dead_letters","t","h"]`, Strict},
		{"message", polled, `["ack","t","g",0,0]`, Strict},
		{"message", polled, `["ack","t","g",0,2]`, Strict},
		{"message", polled, `["publish","t",""]`, Strict},
		{"pubsub", handler(``), `["subscribe","t","a",[]]`, Strict},
		{"pubsub", handler(``), `["offset","t","b"]`, Strict},
		{"pubsub", handler(`{"do":[["create_topic",""]]}`), `["drain"]`, Strict},
		{"pubsub", handler(`{"do":[["create_topic","u"],["subscribe","u","b",[]]]}`), `["drain"]`, Strict},
		{"pubsub", handler(``) + `, ["drain"], ["seek","t","a",0]`, `["seek","t","a",0]`, Subscriptions},
		{"pubsub", handler(`{"ret":false}`) + `, ["drain"], ["drain"], ["drain"]`, `["offset","t","a"]`, Subscriptions},
		{"pubsub", handler(`{"times":3,"ret":false}`) + `, ["drain"], ["drain"], ["drain"]`, `["drain"]`, Subscriptions},
		{"pubsub", handler(`{"match":"y","ret":false}`) + `, ["publish","t","y"], ["drain"], ["drain"], ["seek","t","a",0], ["drain"]`, `["offset","t","a"]`, Subscriptions},
		{"pubsub", handler(`{"do":[["publish","t","x"]]}`), `["drain"]`, Subscriptions}, // it would never end
		{"pubsub", handler(``), `["subscribe","t","b",[{"do":[["drain"]]}]]`, Subscriptions},
		{"pubsub", ``, `["wait_idle"]`, Subscriptions},
		{"assign", `["decode_subscription",{"hex":"000000000000ffffffff"}]`, `["decode_subscription",{"hex":"000000000000ffffffff00"}]`, Kafka},
		{"assign", `["decode_subscription",{"hex":"000100000000ffffffff00000000"}]`, `["decode_subscription",{"hex":"000100000000ffffffff"}]`, Kafka},
		{"assign", `["range_assign",{"t":1},[]]`, `["range_assign",{"t":-1},[]]`, Kafka},
		{"assign", ``, `["range_assign",{},[{"id":"a","topics":[],"instance_id":"x"}]]`, Kafka},
		{"assign", ``, `["range_assign",{},[{"id":"😀","topics":[],"instance_id":null}]]`, Kafka},
	} {
		tracker := NewTracker(tc.system, []any{int64(1)}, nil, nil)
		add(t, tracker, tc.core)
		assert.Equal(t, Core, tracker.Profile(), tc.core)
		add(t, tracker, tc.beyond)
		assert.Equal(t, tc.want, tracker.Profile(), tc.beyond)
	}
}

func TestTracker_ForgetsARefusedDrain(t *testing.T) {
	tracker := NewTracker("pubsub", nil, nil, Selection{Core})
	require.True(t, add(t, tracker, `["create_topic","t"], ["subscribe","t","a",[{"ret":false}]], ["publish","t","x"], ["drain"], ["drain"]`))
	assert.False(t, add(t, tracker, `["drain"]`))
	assert.False(t, add(t, tracker, `["drain"]`), "the message must still wait for its third attempt")
	assert.True(t, add(t, tracker, `["unsubscribe","t","a"], ["drain"]`))
	assert.Equal(t, Core, tracker.Profile())
}

func TestSelection(t *testing.T) {
	var s Selection
	assert.Equal(t, "core", Kafka.Before("assign").String())
	assert.Equal(t, "core,strict,workers", Sending.Before("event").String())
	require.NoError(t, s.Set("kafka, workers,kafka"))
	assert.Equal(t, "workers,kafka", s.String())
	assert.Equal(t, []string{"raw_bytes", "binary", "next"}, s.Features("event", []string{"raw_bytes", "binary", "next", "send"}))
	assert.Equal(t, Core, s.Last("message"))
	assert.True(t, s.HasRandomCalls("event", []string{"next"}))
	assert.False(t, s.HasRandomCalls("event", []string{"send", "create_with"}))
	assert.Empty(t, Selection{Core}.Features("event", []string{"binary"}))
	assert.ErrorContains(t, s.Set("core,"), `"" is none of core, strict`)
}

func TestSelection_Comparable(t *testing.T) {
	for _, tc := range []struct {
		op, want, without, wrongExtension, wrongCore string
		extension                                    Profile
	}{
		{"calls_of", `[[0,"x",2]]`, `[[0,"x"]]`, `[[0,"x",1]]`, `[[1,"x"]]`, Subscriptions},
		{"decode_subscription", `{"version":3,"rack_id":"r"}`, `{"version":3}`, `{"version":3,"rack_id":null}`, `{"version":0}`, Kafka},
	} {
		passes := func(s Selection, got string) bool {
			return wire.Equal(s.Comparable(tc.op, decode(t, tc.want)), s.Comparable(tc.op, decode(t, got)))
		}
		for _, got := range []string{tc.without, tc.wrongExtension} {
			assert.True(t, passes(Selection{Core}, got), got)
			assert.False(t, passes(Selection{Core, tc.extension}, got), got)
			assert.False(t, passes(nil, got), got)
		}
		assert.False(t, passes(Selection{Core}, tc.wrongCore), tc.op)
	}
}
