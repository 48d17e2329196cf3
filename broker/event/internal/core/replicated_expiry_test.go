package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// waitWith starts a sender that finds no room: a batch, or a single record if records is 1.
func (r *replica) waitWith(session remote.Session, records int, timeout time.Duration) (sent base.Sent) {
	r.call(session, func() {
		if records == 1 {
			sent = block.Must(r.Send("t", "", base.SendOptions{}, true))
		} else {
			sent = block.Must(r.SendMany("t", make([]base.ProducerRecord, records), true))
		}
		r.LimitWait(timeout)
	})
	return sent
}

func (r *replica) expireAt(now int64) (hasExpired bool) {
	r.now = now
	r.call(1, func() { hasExpired = r.Expire() })
	return hasExpired
}

func (r *replica) stopError(sent base.Sent) (err error) {
	r.call(1, func() { _, _, err = r.StopSend(sent.Waiting) })
	return err
}

func TestExpiry_TellsWaitingClientsWhenToCall(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.send(0, "a", "b")
	assert.Equal(t, never, r.ExpiryDue())
	assert.False(t, r.waitWith(1, 1, 0).NeedsExpiry)
	stopped := r.waitWith(1, 2, time.Second)
	assert.False(t, stopped.NeedsExpiry)
	assert.True(t, r.waitWith(1, 2, 3*time.Second).NeedsExpiry)
	assert.True(t, r.waitWith(1, 1, 2*time.Second).NeedsExpiry)
	r.waitWith(1, 1, time.Nanosecond)
	assert.True(t, r.expireAt(1002))
	r.restart()
	assert.EqualValues(t, 2001+stopTime, r.ExpiryDue())

	assert.ErrorContains(t, r.stopError(stopped), "room for 0 of 2")
	assert.False(t, r.expireAt(2001))
	assert.EqualValues(t, 3001+stopTime, r.ExpiryDue())
	assert.True(t, r.expireAt(4001))
	assert.Equal(t, never, r.ExpiryDue())
}

func TestExpiry_SaysWhyThereWasNoRoom(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.call(1, func() { block.Must(r.Broker.CreateGroup("t", "g", base.ByPartition)) })
	r.send(0, "a", "b")
	var sent [3]base.Sent
	for i := range sent {
		sent[i] = r.waitWith(1, 2, time.Second)
	}
	r.expireAt(2001)
	r.restart()
	assert.ErrorContains(t, r.stopError(sent[0]), `group "g" has not acknowledged`)
	r.seekTo(0, 2)
	assert.ErrorContains(t, r.stopError(sent[1]), "had no room before the timeout")
	r.call(1, func() { block.Must(r.Broker.DeleteTopic("t")) })
	r.restart()
	assert.ErrorContains(t, r.stopError(sent[2]), "does not exist")
}

func TestExpiry_OnlyAClientWithALeaseReservesRoom(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.send(0, "a")
	r.waitWith(1, 4, base.Forever)
	r.restart()
	r.setPresence(1, remote.Absent)
	r.restart()
	r.send(0, "b")
	r.setPresence(1, remote.Present)
	late := r.waitWith(2, 1, time.Second)
	assert.Equal(t, never, r.SenderDue(late.Waiting))

	r.now = 2001
	r.setPresence(1, remote.Absent)
	assert.Len(t, r.Snapshot().Topics["t"].Partitions[0].Records, 2, "the record was too late for the room")
}

func TestExpiry_GoesOnAfterASenderThatHasGotRoom(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.send(0, "a")
	r.waitWith(1, 2, time.Second)
	lucky := r.waitWith(1, 1, 2*time.Second)
	late := r.waitWith(1, 1, 3*time.Second)
	r.expireAt(5000)
	assert.Zero(t, r.SenderDue(late.Waiting))
	assert.NoError(t, r.stopError(lucky))
}
