package message

import (
	"testing"

	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
)

// The list has every struct that the machine reads, returns or stores.
func TestReleasedLayout(t *testing.T) {
	codectest.Pin(t, "message", map[string]any{
		"operations": operations, "call": call{}, "image": image{}, "poll": polled{}, "dead_letters": DeadLetter{},
	})
}
