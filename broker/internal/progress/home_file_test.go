package progress

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// pollInterval is the shortest limit of a sleep. The real limits would make an idle hour expensive.
const pollInterval = 5 * time.Second

// A fileHome is a real file, and its [simulated.Kernel].
type fileHome struct {
	path    string
	options eventbroker.Options
	kills   sync.Map // from a broker to the function that kills it

	mu       sync.Mutex
	sleepers map[uintptr][]chan struct{} // by the offset of their word, the oldest first
}

func openFile(t *testing.T, o eventbroker.Options) home {
	h := &fileHome{path: filepath.Join(t.TempDir(), "orders.db"), options: o, sleepers: map[uintptr][]chan struct{}{}}
	simulated.ConnectionsAreProcesses = true
	simulated.FileKernel = h
	t.Cleanup(func() { simulated.FileKernel = nil })
	return h
}

func (h *fileHome) connect() (*event.Broker, error) {
	return eventbroker.At(context.Background(), h.path, h.options)
}

func (h *fileHome) kill(b *event.Broker) {
	if kill, found := h.kills.LoadAndDelete(b); found {
		kill.(func())()
	}
}

func (h *fileHome) Opened(b any, kill func()) { h.kills.Store(b, kill) }

func (h *fileHome) Sleep(offset uintptr, word *atomic.Uint32, value uint32, limit time.Duration) {
	h.mu.Lock()
	if word.Load() != value {
		h.mu.Unlock()
		return
	}
	woken := make(chan struct{})
	h.sleepers[offset] = append(h.sleepers[offset], woken)
	h.mu.Unlock()
	select {
	case <-woken:
	case <-time.After(max(limit, pollInterval)):
		h.mu.Lock()
		defer h.mu.Unlock()
		h.sleepers[offset] = slices.DeleteFunc(h.sleepers[offset], func(c chan struct{}) bool { return c == woken })
	}
}

func (h *fileHome) Wake(offset uintptr, count int) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	sleepers := h.sleepers[offset]
	count = min(count, len(sleepers))
	for _, woken := range sleepers[:count] {
		close(woken)
	}
	h.sleepers[offset] = sleepers[count:]
	return count
}
