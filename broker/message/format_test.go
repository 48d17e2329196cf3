package message

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The list has every struct that the state machine reads, returns or stores.
func TestReleasedLayout(t *testing.T) {
	codectest.Pin(t, "message", map[string]any{
		"operations": operations, "call": call{}, "image": snapshot{}, "poll": polled{}, "dead_letters": DeadLetter{},
	})
}

// An older replica refuses the operation, so a newer replica must refuse it in the same entry.
func TestLevels_ANewOperationIsRefusedAtAnOlderLevel(t *testing.T) {
	defer func(known codec.Operations) { operations = known }(operations)
	operations = codec.Operations{2: {"create_topic"}}
	m, err := NewMachine(1, broker.Options{})
	require.NoError(t, err)
	c := call{Op: "create_topic", Topic: "t"}
	assert.NotNil(t, m.Apply(1, time.Time{}, 1, codec.Level(1).Append(nil, c)).Error)
	assert.Equal(t, remote.NewResult(2, true, nil), m.Apply(1, time.Time{}, 2, codec.Level(2).Append(nil, c)))
}
