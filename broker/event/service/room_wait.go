package service

import (
	"sync"
	"time"
)

// A RoomWait names a topic in which a send waits for room.
type RoomWait struct {
	Broker FullBroker // equal to the Group.Broker of its services
	Topic  string
}

// A FullBroker is a broker in which a send waits for room.
type FullBroker interface {
	Overfillable
	// IsStalled reports whether the workers of the topic will make no room: a group that has records has no member or
	// is paused, or no group has records.
	IsStalled(topic string) bool
}

// roomWaits has the waiting sends of the process: the channel that is closed at the end of the wait => RoomWait.
var roomWaits sync.Map

var processStart = time.Now()

// isInBubble reports whether the caller has the fake clock of testing/synctest, which begins in the year 2000. Go ends
// the process if a goroutine wakes a send of another bubble, so a bubble does not use roomWaits.
func isInBubble() bool { return time.Since(processStart) < 0 }

// Add lets the stops of the process know the send, until done is closed.
func (w RoomWait) Add(done <-chan struct{}) {
	if !isInBubble() {
		go func() {
			roomWaits.Store(done, w)
			<-done
			roomWaits.Delete(done)
		}()
	}
}

func listRoomWaits() map[RoomWait]bool {
	found := map[RoomWait]bool{}
	if !isInBubble() {
		for _, w := range roomWaits.Range {
			found[w.(RoomWait)] = true
		}
	}
	return found
}
