package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Query calls the function read at the given time and level, so that views hide what has expired since the last call.
// Only one replica gets a query, so read must change nothing.
func (r *Replicated) Query(now time.Time, level codec.Level, read func()) {
	last := r.call
	defer func() { r.call = last }()
	r.call = Call{Time: clampTime(now), Level: level}
	read()
}
