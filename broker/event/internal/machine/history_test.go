package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

func (f *savedFile) retain(duration time.Duration, maxBytes int64) {
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{Duration: duration, MaxBytes: maxBytes}}, nil)
}

// history follows a change, because only a change drops the records whose time is over.
func (f *savedFile) history() (h base.History) {
	f.call(protocol.Call{Op: "expire_sends"}, nil)
	f.call(protocol.Call{Op: "history"}, &h)
	return h
}

// handle sends and acknowledges records of 1,000 bytes, one each second.
func (f *savedFile) handle(count int) {
	for range count {
		f.now += 1000
		f.call(protocol.Call{Op: "send", Payload: strings.Repeat("x", 944), Send: &base.SendOptions{}}, nil)
		f.settle(f.take(), base.Ack)
	}
}

// EX-46, FI-11
func TestMoveWaits_History(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour, 0)
	f.handle(1)
	f.checkpoint()
	f.now -= 5 * time.Hour.Milliseconds()
	f.whole.MoveWaits(-5 * time.Hour)
	f.saved.MoveWaits(-5 * time.Hour)
	f.now += time.Hour.Milliseconds()
	assert.EqualValues(t, 1, f.history().Records)
	f.now++
	assert.Zero(t, f.history().Records)
}

// FI-06
func TestFileMachine_EstimatesTheHistory(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour, 0)
	f.handle(16)
	f.checkpoint()
	f.send(20, func(int) base.SendOptions { return base.SendOptions{} })
	f.retain(time.Second, 0)
	f.now += 2000
	assert.Zero(t, f.history().Records)
	f.checkpoint()

	growth := f.saved.Growth()
	f.diskFull = true
	for range 20 {
		f.settle(f.take(), base.Ack)
	}
	assert.EqualValues(t, 20, f.history().Records)
	assert.Less(t, f.saved.Growth()-growth, int64(100), "a full disk has room for only one piece")
	f.checkpoint()
}
