package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// setClockBack sets the clock back by a minute.
func (r *replica) setClockBack() {
	r.now -= time.Minute.Milliseconds()
	r.MoveWaits(-time.Minute)
}

// FI-11
func TestMoveWaits_AfterAFullDisk(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.now = time.Hour.Milliseconds()
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b")
	r.diskFull = true
	r.take(m, 1)
	r.setClockBack()
	assert.Equal(t, r.now+noRoomBackoff, r.RecordDue(m))

	r.restart()
	assert.Equal(t, r.now+noRoomBackoff, r.RecordDue(m), "a restart keeps the back-off (FI-06)")
}

// FI-11
func TestMoveWaits_OfAHistory(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.now = time.Hour.Milliseconds()
	r.retain("t", base.Retention{Duration: 1600 * time.Millisecond, MaxBytes: 1 << 30})
	r.pass("t", 2, 64*kib)
	r.pass("t", 1, kib)
	r.setClockBack()
	r.now += 101
	r.pass("t", 1, kib)
	assert.Equal(t, []int64{1, 2, 3, 4}, r.segmentEnds())

	r.setClockBack()
	r.now += 1500
	r.pass("t", 1, kib)
	assert.Equal(t, []int64{2}, r.kept("t"))
}

// FI-11
func TestMoveWaits_OfIDsAndOfAPause(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.now = time.Hour.Milliseconds()
	r.join(1, "g", "m", base.Rules{})
	r.call(1, func() { block.Must(r.Broker.SetPaused("t", "g", true)) })
	r.setIDWindow(time.Second)
	r.sendWith(base.SendOptions{ID: "a"})
	r.setClockBack()
	assert.Equal(t, r.now, r.Snapshot().Topics["t"].Groups["g"].PausedSince)

	r.now += 500
	r.sendWith(base.SendOptions{ID: "b"})
	r.seekTo(0, 2)
	r.expireAt(r.now + 501)
	assert.False(t, r.sendWith(base.SendOptions{ID: "a"}).Position.Duplicate)
	assert.True(t, r.sendWith(base.SendOptions{ID: "b"}).Position.Duplicate)
}

// FI-11
func TestMoveWaits_AHistoryExpiresWithoutNewRecords(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.now = time.Hour.Milliseconds()
	r.retain("t", base.Retention{Duration: time.Second, MaxBytes: 1 << 30})
	r.pass("t", 1, kib)
	r.expireAt(r.now)
	assert.Less(t, r.DataExpiresAt(), r.now+2000)
	h := block.Must(r.Broker.topics.find("t")).history
	h.CutAt = r.now
	r.setClockBack()
	assert.Equal(t, r.now, h.CutAt)
	assert.LessOrEqual(t, h.firstExpiry, r.now+1001)
	assert.True(t, r.expireAt(r.now+1001))
}
