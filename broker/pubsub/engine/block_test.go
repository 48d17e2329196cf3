package engine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// The test replaces by nil what the search must not visit, so that a visit panics.
func TestSearchForBlockerSkipsMembersAndPassedCursors(t *testing.T) {
	e := open(t, Options{Dispatcher: Pool})
	for i, group := range []*string{nil, &groupG, &groupG, nil} {
		_, err := e.Subscribe("t", fmt.Sprint("s", i), nil, SubscribeOptions{Policy: Block, Group: group})
		require.NoError(t, err)
	}
	publish(t, e, "x")
	for _, name := range []string{"s0", "s1"} {
		_, err := e.Seek("t", name, 1)
		require.NoError(t, err)
	}
	topic := e.topics["t"]
	cursors, member := topic.currentRoster().cursors, topic.byName["s2"]
	first := cursors[0]
	cursors[0], member.cursor = nil, nil
	require.Same(t, cursors[2], topic.findBlocking(1))
	cursors[0], member.cursor = first, cursors[1]

	require.Same(t, cursors[2], topic.findBlocking(len(cursors)), "the search goes round")
}
