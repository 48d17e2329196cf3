package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// FI-11
func TestMoveWaits_AfterAFullDisk(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.now = time.Hour.Milliseconds()
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b")
	r.diskFull = true
	r.take(m, 1)
	r.MoveWaits(-time.Minute)
	assert.Equal(t, r.now-time.Minute.Milliseconds()+noRoomBackoff, r.RecordDue(m))
}
