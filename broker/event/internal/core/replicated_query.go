package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Query runs read with the time and the level of a query, so that views hide what has expired since the last call.
// It is no call, because only one copy gets it. So read must change nothing.
func (r *Replicated) Query(now time.Time, level codec.Level, read func()) {
	last := r.call
	defer func() { r.call = last }()
	r.call = Call{Time: time.UnixMilli(min(max(now.UnixMilli(), 0), 1000*base.MaxSeconds)), Level: level}
	read()
}
