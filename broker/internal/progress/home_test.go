package progress

import (
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A home holds the broker of one run. Any number of goroutines may use it.
type home interface {
	// connect returns the broker for a new process.
	connect() (*event.Broker, error)
	// kill ends a connection as the death of its process would.
	kill(b *event.Broker)
}

// A homeKind makes homes that last until the end of a test.
type homeKind struct {
	name      string
	open      func(*testing.T, eventbroker.Options) home
	detection time.Duration // until the broker has noticed a crash; 0 if no process can crash
}

func (k homeKind) canCrash() bool { return k.detection != 0 }

var homeKinds = []homeKind{
	{"memory", openMemory, 0},
	{"file", openFile, pollInterval},
	{"cluster", openCluster, 11 * time.Second}, // the default lease, and a tick
}

// A memoryHome gives all processes the same broker.
type memoryHome struct {
	broker *event.Broker
	err    error
}

func openMemory(t *testing.T, o eventbroker.Options) home {
	b, err := eventbroker.At(t.Context(), "memory:", o)
	return memoryHome{b, err}
}

func (h memoryHome) connect() (*event.Broker, error) { return h.broker, h.err }

func (memoryHome) kill(*event.Broker) {}
