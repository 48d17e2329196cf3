package file

import (
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// openSimulated is [Open] for a fake clock. Checkpoints and blocks come early, periodic work is rare, and no sync
// reaches the disk.
func openSimulated(path string, o Options, kernel simulated.Kernel) (*event.Broker, error) {
	t := newTuning()
	t.room = 16 << 10
	t.block = 4 << 10
	t.delay = time.Minute
	t.janitorInterval = time.Minute
	t.wrap = func(d device) device { return unsyncedDevice{d} }
	t.kernel = kernel
	c, err := open(path, o, t)
	if err != nil {
		return nil, err
	}
	b := c.broker()
	kernel.Opened(b, func() {
		_ = c.attempt(func() error { return storageError(path, "the process was killed") })
	})
	return b, nil
}

type unsyncedDevice struct{ device }

func (unsyncedDevice) Sync() error { return nil }

// A simulatedSystem has the real locks and short waits, but sleeps in a [simulated.Kernel].
type simulatedSystem struct {
	system
	kernel simulated.Kernel
}

func (s simulatedSystem) sleep(word *atomic.Uint32, value uint32, limit time.Duration) {
	s.kernel.Sleep(offsetOf(word), word, value, limit)
}

func (s simulatedSystem) wake(word *atomic.Uint32, old uint32, count int) int {
	if woken := s.kernel.Wake(offsetOf(word), count); woken > 0 {
		return woken
	}
	return max(s.system.wake(word, old, count), 0)
}

// offsetOf returns the offset of a word in the shared page.
func offsetOf(word *atomic.Uint32) uintptr { return uintptr(unsafe.Pointer(word)) % pageSize }
