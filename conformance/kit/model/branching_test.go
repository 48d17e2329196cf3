package model_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// A copy is independent. Each call changes the copy but not the original, until the original
// gets the same call.
func TestBranching(t *testing.T) {
	for system, calls := range map[string][][]any{
		"event": {
			{"create", "t", int64(2)}, {"join", "t", "g", "a"}, {"publish", "t", int64(0), "x"}, {"join", "t", "h", "a"},
			{"poll", "t", "g", "a", int64(64)}, {"ack", "t", "g", "a", int64(0), int64(0)},
			{"poll", "t", "h", "a", int64(64)}, {"retry", "t", "h", "a", int64(0), int64(0)},
			{"poll", "t", "h", "a", int64(64)}, {"ack", "t", "h", "a", int64(0), int64(0)},
			{"join", "t", "g", "b"}, {"leave", "t", "g", "b"}, {"create", "u", int64(2)},
			{"join_with", "u", "g", "a", map[string]any{"order": "key"}}, {"send", "u", "x", map[string]any{"time": int64(0), "not_before": int64(1)}},
			{"next_at", "u", "g", "a", []any{}, int64(1), int64(1)}, {"next_at", "u", "g", "a", []any{[]any{int64(0), int64(1), "retry", int64(0)}}, int64(0), int64(1)},
			{"send", "t", "x", map[string]any{"time": int64(0), "id": "a"}},
			{"send", "t", "x", map[string]any{"time": int64(0), "id": "b", "not_before": int64(1)}},
			{"cancel", "t", "b"}, {"set_id_window", "t", int64(60_000)}, {"set_id_window", "t", int64(0)},
			{"pause", "t", "g"}, {"resume", "t", "g"}, {"retain", "t", int64(0), int64(1000)},
			{"seek_to", "t", "g", model.End}, {"seek_to", "t", "h", model.End},
			{"create_group_at", "t", "i", int64(0)}, {"retain", "t", int64(0), int64(0)}, {"delete_group", "t", "i"},
			{"send", "t", "x", map[string]any{"time": int64(0), "id": "c"}}, {"forget", "t", "c"},
			{"send", "t", "x", map[string]any{"time": int64(0), "id": "d", "delay": int64(1)}}, {"end_delay", "t", "d"},
			{"reject", "u", "g", int64(0), int64(0)},
		},
		"message": {
			{"create_topic", "t"}, {"poll", "t", "g"}, {"publish", "t", "x"}, {"poll", "t", "g"}, {"nack", "t", "g", int64(0), int64(1)},
			{"poll", "t", "g"}, {"nack", "t", "g", int64(0), int64(2)}, {"publish", "t", "y"}, {"poll", "t", "g"},
			{"ack", "t", "g", int64(1), int64(1)}, {"create_topic", "u"},
		},
	} {
		m, err := model.New(system, []any{int64(2)}, nil)
		require.NoError(t, err)
		branch := m.(model.Branching)
		for _, call := range calls {
			other := branch.Copy()
			assert.True(t, branch.Same(other), "%s before %v", system, call)
			state := branch.String()
			_, err := other.Call(call[0].(string), call[1:])
			require.NoError(t, err)
			assert.False(t, branch.Same(other), "%s after %v", system, call)
			assert.Equal(t, state, branch.String(), "%s: %v reached the one that was copied", system, call)
			_, _ = branch.Call(call[0].(string), call[1:])
			assert.True(t, branch.Same(other), "%s after %v twice", system, call)
		}
	}
}
