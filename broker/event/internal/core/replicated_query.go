package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Query calls the function read at the given time and level, so that views hide what has expired since the last call.
// Only one replica gets a query, so read must change nothing.
func (r *Replicated) Query(now time.Time, level codec.Level, read func()) {
	last, lastTime := r.call, r.now
	defer func() { r.call, r.now = last, lastTime }()
	r.setCall(&Call{Time: now, Level: level})
	read()
}
