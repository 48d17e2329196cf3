package history_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/stretchr/testify/assert"
)

func TestScript_MayBeContested(t *testing.T) {
	on := func(op string, args ...any) corpus.Call { return corpus.Call{Op: op, Args: args} }
	s := history.Script{System: "pubsub", Before: []corpus.Call{on("create_topic", "t"), on("create_topic", "u")}}
	first := []corpus.Call{on("publish", "t", "a"), on("gate", "done")}
	for why, tc := range map[string]struct {
		second []corpus.Call
		want   bool
	}{
		"one topic":              {[]corpus.Call{on("publish", "t", "b")}, true},
		"two topics":             {[]corpus.Call{on("publish", "u", "b")}, false},
		"one topic after a wait": {[]corpus.Call{on("publish", "u", "b"), on("reached", "done", int64(1)), on("publish", "t", "c")}, false},
	} {
		s.Threads = [][]corpus.Call{first, tc.second}
		assert.Equal(t, tc.want, s.MayBeContested(), why)
	}
}
