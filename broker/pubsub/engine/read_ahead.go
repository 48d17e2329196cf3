package engine

import (
	"math"
	"sync"
)

// A ReadAhead is for bindings, because a call from C into Go costs more than a delivery. It holds copies of the
// messages that a walk's next confirmations would return. The host takes one in place of each such call.
//
// The copies are right only while the topic stays as it is, and the topic is right only when it has these
// confirmations. So locking the topic ends the read-ahead, and applies them. For example, a handler whose message is a
// copy asks for its offset. It gets the offset of that message, and its confirmation is a call of the engine again.
//
// The methods are called under the topic's lock, so they must neither wait nor call the engine.
type ReadAhead interface {
	// Add copies a message that follows the delivery, for the same subscription. It returns false if it has no room.
	Add(d *Delivery, offset int64, payload string, attempt int) bool

	// End withdraws the remaining copies, and returns how many the host has taken. Both happen at one instant.
	End() (taken int)
}

// A topicMutex ends the topic's read-ahead when it is locked, so no code can see the topic without those confirmations.
type topicMutex struct {
	sync.Mutex
	ahead    ReadAhead // nil unless the host has copies
	delivery *Delivery // the delivery that the copies follow
}

func (m *topicMutex) Lock() {
	m.Mutex.Lock()
	if m.ahead != nil {
		m.catchUp()
	}
}

func (m *topicMutex) catchUp() {
	for range m.ahead.End() {
		m.delivery.stepForward(math.MaxInt) // it cannot fail, because nothing has changed since readAhead
	}
	m.ahead, m.delivery = nil, nil
}

// readAhead follows a successful stepForward, which would then also succeed for the rest of the log.
func (d *Delivery) readAhead(ahead ReadAhead) {
	t := d.topic
	for offset := d.Offset + 1; offset < t.log.Next() && ahead.Add(d, offset, *t.log.At(offset), 1); offset++ {
		if t.mu.ahead == nil {
			t.mu.ahead, t.mu.delivery = ahead, d
		}
	}
}
