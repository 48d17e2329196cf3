package runner

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

const (
	failedEntry = "handler failed: then=retry"
	workerEntry = "new dead letter: offset=0"
	fileEntry   = "created a new file: path=a"
)

func TestLog_ComparesEntriesOfWorkersOnlyIfOneIsExpected(t *testing.T) {
	all := []any{fileEntry, workerEntry, failedEntry}
	assert.Equal(t, all[2:], comparedEntries("event", all, []any{}))
	assert.Equal(t, all[1:], comparedEntries("event", all, []any{"serving: 0"}))
}

// A case from before the feature pubsub_log may let handlers fail, and expect no entry.
func TestLog_ComparesFailuresOfPubSubOnlyIfOneIsExpected(t *testing.T) {
	all := []any{failedEntry, "records were not handled: records=1"}
	assert.Equal(t, all[1:], comparedEntries("pubsub", all, []any{"records were not handled: 1"}))
	assert.Equal(t, all, comparedEntries("pubsub", all, []any{"handler failed: retry"}))
}

func TestLog_WaitsLongerOnlyForEntriesThatItDoesNotJudge(t *testing.T) {
	step := corpus.Step{Call: corpus.Call{Op: "log", Args: []any{int64(1)}}, Returns: []any{"service ended"}}
	sent := step.Call
	assert.False(t, extendWait("event", &sent, step, []any{workerEntry, failedEntry}), "a wrong entry")
	assert.True(t, extendWait("event", &sent, step, []any{fileEntry, workerEntry}))
	assert.Equal(t, []any{int64(3)}, sent.Args)
	assert.False(t, extendWait("event", &sent, step, []any{fileEntry, workerEntry}), "the adapter has given up")
}
