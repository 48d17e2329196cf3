package adapter_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// faults maps the field About of each failed check to its finding.
func faults(t *testing.T, stub string) map[string]adapter.Finding {
	t.Helper()
	found := map[string]adapter.Finding{}
	for _, f := range adapter.Examine(t.Context(), adaptertest.Command(stub), ample, nil) {
		if f.Fault != "" {
			found[f.About] = f
		}
	}
	return found
}

// Some checks are only for some systems.
func TestExamine_NothingToFix(t *testing.T) {
	for stub, checks := range map[string]int{"faithful": 27, "threads": 28, "message": 18, "pubsub": 23, "assign": 17} {
		findings := adapter.Examine(t.Context(), adaptertest.Command(stub), ample, nil)
		assert.Len(t, findings, checks, stub)
		for _, f := range findings {
			assert.Empty(t, f.Fault, stub)
		}
	}
}

func TestExamine_WithoutHelloThereIsNothingElse(t *testing.T) {
	findings := adapter.Examine(t.Context(), adaptertest.Command("exits"), ample, nil)
	require.Len(t, findings, 1)
	assert.Equal(t, "it exited with status 1 before its hello", findings[0].Fault)
	assert.Equal(t, "no library\n", findings[0].Stderr)
}

func TestExamine_Faults(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	found := map[string]map[string]adapter.Finding{} // stub => its faults
	for _, tc := range []struct{ stub, about, fault, fix string }{
		{"misspelt", "hello", `has the unknown system "events"; the kit knows event, message, pubsub, assign`, "the hello that the protocol describes"},
		{"prints", "hello", "its first line is not a JSON object", "send it to standard error"},
		{"stray", "a call returns a result", "not a JSON object", "send it to standard error"},
		{"garbage", "a call returns a result", "not a JSON object", "send it to standard error"},
		{"wrong-id", "a call returns a result", "has the id 2 instead of 1", "the id of the request"},
		{"float-id", "an id of 64 bits comes back", "has the id 9007199254740992 instead of 9007199254740993", "not as floating point"},
		{"untimed", "threads make calls at the same time", `has no "at"`, `add "serial": true`},
		{"records", "threads make calls at the same time", "the clock does not count nanoseconds", "from one clock"},
		{"overlaps", "threads make calls at the same time", "call 2 began before the previous call", "from one clock"},
		{"forgetful", "threads make calls at the same time", "results must have length 3, not 2", `make the calls in "before"`},
		{"remade", "threads make calls at the same time", "event: create returned true instead of false", `make the calls in "before"`},
		{"backwards", "several requests may wait", "has the id 102 instead of 100", "in the order of their lines"},
		{"half", "a call returns a result", "exited with status 7", "standard error"},
		{"true", "an unknown operation is an error", "no_such_operation returned true instead of an error of the adapter", "the adapter itself"},
		{"blurred", "errors of the adapter differ from those of the broker", "for an operation that does not exist", "the type of each error"},
		{"errors", "an unknown operation is an error", "no_such_operation returned StubError", "the adapter itself"},
		{"true", "an error of the constructor is reported", "the constructor returned null instead of StubError", `"new"`},
		{"true", "after an error, the next call is made", "create returned true instead of StubError", "make the next call"},
		{"true", "null arrives for a string", "create returned true instead of StubError", "do not declare null_strings"},
		{"true", "strings arrive that are not UTF-8", "publish returned true instead of StubError", "do not declare raw_bytes"},
		{"true", "integers above 32 bits arrive for an int32", "create returned true instead of StubError", "do not declare long_integers"},
		{"true", "integers above 64 bits arrive", "publish returned true instead of StubError", "do not declare wide_integers"},
		{"text", "bytes are written as hex", "assign: encode_assignment returned", "without the feature"},
		{"true", "status describes a subscription", "pubsub: subscribe returned true instead of null", "or do not declare it"},
		{"true", "batches are single calls", "event: publish_many returned true instead of [0, 1, -1]", "or do not declare batch"},
		{"no-rules", "handlers follow their rules", "pubsub: drain returned 1 instead of 0", "make its calls"},
		{"no-options", "options reach the broker", "pubsub: subscribe returned null instead of StubError", "the map after the arguments"},
		{"nothing", "null is a result", "message: poll returned \"\" instead of null", "returns nothing"},
		{"latin", "Unicode arrives and comes back", "event: poll returned", "in every locale"},
		{"status-3", "the adapter ends with its input", "exited with status 3", "exit with status 0"},
		{"last-word", "the adapter ends with its input", "after its last answer", "write nothing"},
	} {
		t.Run(tc.stub+" "+tc.about, func(t *testing.T) {
			if found[tc.stub] == nil {
				found[tc.stub] = faults(t, tc.stub)
			}
			require.Contains(t, found[tc.stub], tc.about)
			assert.Contains(t, found[tc.stub][tc.about].Fault, tc.fault)
			assert.Contains(t, found[tc.stub][tc.about].Fix, tc.fix)
		})
	}
}
