package event

import (
	"testing"

	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
)

// The list has every struct that the machine reads, returns or stores.
func TestReleasedLayout(t *testing.T) {
	codectest.Pin(t, "event", map[string]any{
		"operations": operations, "call": call{}, "image": image{},
		"describe": TopicDescription{}, "dead_letters": ConsumerRecord{}, "join": sized[int]{}, "poll": sized[Record]{},
		"next": Taken{}, "ownership": ownership{}, "send": sent{}, "stop_send": Position{},
	})
}
