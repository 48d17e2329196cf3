package timeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// tracks returns a line for each track, with the first step and the text of each span.
func tracks(t timeline.Timeline) string {
	var b strings.Builder
	for _, track := range t.Tracks {
		b.WriteString("\n" + track.Name)
		for _, span := range track.Spans {
			fmt.Fprintf(&b, " [%d] %s", span.From, span.Text)
		}
	}
	return b.String()
}

func TestOfCase_TracksOfEverySystem(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	all, err := corpus.Load(cases.FS)
	require.NoError(t, err)
	for id, expected := range map[string]string{
		"example-retry-then-dead-letter": `
log · orders/0 [2] holds #0 [3] holds #0–1 [7] holds #1 [8] empty
billing · orders/0 [4] a: at #0 [5] a: ▶#0 [6] a: ▶#0 attempt 2 [7] a: ▶#1 [8] a: at #2
billing · orders dead [7] dead #0`,
		"message-example-nack-then-redelivery": `
log · t [2] holds #0
g · t [3] ▶#0 [5] at #0, failed 1× [7] ▶#0 attempt 2 [8] at #1`,
		"pubsub-disconnect-ends-the-dead-letters": `
log · t [3] holds #0 [6] holds #1 [7] holds #2
A · t [2] at #0 [4] ▶#0 [5] at #1 [8] disconnected
A · t dead [4] dead #0`,
		"pubsub-seek-forgets-the-failed-tries": `
log · t [3] holds #0
A · t [2] at #0 [4] ▶#0, failed [5] at #0 [6] ▶#0, failed [7] at #0, failed 1× [8] ▶#0 attempt 2 [9] at #1
A · t dead [8] dead #0`,
		"pubsub-group-member-who-publishes": `
log · t [4] holds #0 [5] holds #0–1
A · t [2] group g at #0 [5] ▶#0 [6] group g at #2
B · t [3] group g at #0 [5] ▶#1 [6] group g at #2`,
		"range-example-of-7-by-3": `
a · t [1] partitions [0, 1, 2]
b · t [1] partitions [3, 4]
c · t [1] partitions [5, 6]`,
	} {
		selected, err := corpus.Select(all, []string{id})
		require.NoError(t, err)
		assert.Equal(t, expected, tracks(timeline.OfCase(&selected[0], timeline.All)), id)
	}
}

func TestOfCase_TracksOfKeysAndDelayedRecords(t *testing.T) {
	step := func(op string, args ...any) corpus.Step { return corpus.Step{Call: corpus.Call{Op: op, Args: args}} }
	send := func(key string, notBefore int64) corpus.Step {
		return step("send", "t", "x", map[string]any{"time": int64(0), "key": key, "not_before": notBefore})
	}
	c := corpus.Case{System: "event", New: []any{int64(9)}, Steps: []corpus.Step{
		step("create", "t", int64(1)), step("join_with", "t", "g", "m", map[string]any{"order": "key"}),
		send("a", 0), send("a", 0), send("", 5),
		step("next_at", "t", "g", "m", []any{}, int64(9), int64(4)),
		step("next_at", "t", "g", "m", []any{[]any{int64(0), int64(1), "retry", int64(2)}}, int64(9), int64(5)),
	}}
	assert.Equal(t, `
log · t/0 [3] holds #0 [4] holds #0–1 [6] empty
log · t/0 delayed [5] due at 5
g · t/0 [2] reads #0 [6] reads #2 [7] reads #3
g · t/0 key a [6] m: ▶#0, #1 [7] #0 failed 1× rests until 7, #1
g · t/0 no key [7] m: ▶#2`, tracks(timeline.OfCase(&c, timeline.All)))
}

func TestOfCase_TracksOfPausesAndHistories(t *testing.T) {
	step := func(op string, args ...any) corpus.Step { return corpus.Step{Call: corpus.Call{Op: op, Args: args}} }
	c := corpus.Case{System: "event", New: []any{int64(9)}, Steps: []corpus.Step{
		step("create", "t", int64(1)), step("retain", "t", int64(0), int64(1000)), step("create_group", "t", "g"),
		step("publish", "t", int64(0), "x"), step("pause", "t", "g"), step("seek", "t", "g", int64(0), int64(1)),
	}}
	assert.Equal(t, `
log · t/0 [4] holds #0 [6] empty
log · t/0 history [6] holds #0
g · t [5] paused
g · t/0 [3] at #0 [6] at #1`, tracks(timeline.OfCase(&c, timeline.All)))
}

func TestOfCase_EndlessHandler(t *testing.T) {
	step := func(op string, args ...any) corpus.Step { return corpus.Step{Call: corpus.Call{Op: op, Args: args}} }
	rules := []any{map[string]any{"do": []any{[]any{"publish", "t", "x"}}}}
	c := corpus.Case{System: "pubsub", Steps: []corpus.Step{
		step("create_topic", "t"), step("subscribe", "t", "a", rules), step("publish", "t", "x"), step("drain"), step("calls_of", "t", "b"),
	}}
	steps := timeline.OfCase(&c, timeline.All).Steps
	assert.Equal(t, "100000", steps[4].Model)
	assert.Equal(t, "received = [offset, payload, attempt]", steps[5].Notation)
}

func TestOfCase_LongCaseKeepsTheStepsUpToEachMark(t *testing.T) {
	create := corpus.Step{Call: corpus.Call{Op: "create_topic", Args: []any{"t"}}, Returns: true}
	publish := corpus.Step{Call: corpus.Call{Op: "publish", Args: []any{"t", "x"}}, Returns: int64(0)}
	c := corpus.Case{System: "message", New: []any{int64(1)}, Steps: append([]corpus.Step{create}, slices.Repeat([]corpus.Step{publish}, 999)...)}
	got := timeline.OfCase(&c, timeline.UpTo(2, 500))
	assert.Contains(t, got.String(), `
   2 publish(topic: t, payload: x) → 0
       log · t  holds #0
 461 publish(topic: t, payload: x) → 0
       model: 459
       log · t  holds #0–459
`)
	assert.Equal(t, 500, got.Steps[len(got.Steps)-1].Number)
}
