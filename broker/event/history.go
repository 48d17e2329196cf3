package event

import (
	"cmp"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Start is an integer that says where a group reads on: in each partition, at the first record whose time is at least
// this many milliseconds after 1970 began. A delayed record counts from when it was due. A record from [Broker.Publish]
// has no time, so it counts from when it was settled, or else from now.
//
// A start that is more than a second in the future is an invalid argument. To skip the whole backlog, use [End].
type Start = base.Start

// The starts that need no time.
const (
	Oldest Start = 0        // the first record, also of the history
	End    Start = base.End // the next record that will be published
)

// StartAt returns the start at this time, which must be in the years 1970 through 9999.
func StartAt(t time.Time) Start {
	switch seconds := t.Unix(); { // UnixMilli may overflow
	case seconds < math.MinInt64/1000:
		return math.MinInt64
	case seconds > base.MaxSeconds:
		return End + 1
	}
	return Start(t.UnixMilli())
}

// checkNotFuture leaves the range of the start to the core.
func checkNotFuture(s Start) error {
	if s < Oldest || s >= End {
		return nil
	}
	return remote.CheckStartTime(time.UnixMilli(int64(s)))
}

// Retain gives the topic a history: it keeps the records that all groups have settled, so that a group can read them
// again. It reports whether it has changed a limit. A lower limit drops records at once, and the zero Retention drops
// all. But a history never takes a record from a group that has not settled it, and never makes a partition full.
//
// Retain fails with [broker.ErrInvalidArgument] if the topic does not exist, a limit is out of range, or a Duration
// comes without MaxBytes in a broker that is neither in a file nor has MaxBytes itself. It fails with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Retain(topic string, r Retention) (changed bool, err error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.Retain, protocol.Call{Topic: topic, Retention: new(r)})
	}
	return b.local.Retain(topic, r)
}

// History sums up the topic's history. It reads and fails like [Broker.Inspect].
func (b *Broker) History(topic string) (History, error) {
	if b.remote != nil {
		return client.Ask[History](b.remote, protocol.History, protocol.Call{Topic: topic})
	}
	return inspect.History(&b.local, topic)
}

// SeekTo is [Broker.Seek] to the start, in all partitions at one instant. It returns the number of records that the
// group then has not settled.
//
// It fails like [Broker.Pause], and with [broker.ErrInvalidArgument] if start is out of range or in the future. It
// also fails so if a group ordered by key would go back, and lose a record that it has not settled and that the topic
// no longer has.
func (b *Broker) SeekTo(topic, group string, start Start) (lag int64, err error) {
	if err := cmp.Or(b.checkOpen(), checkNotFuture(start)); err != nil {
		return 0, err
	}
	var moved base.Moved
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Offset: int64(start)}
		moved, err = client.Ask[base.Moved](b.remote, protocol.SeekTo, call)
	} else {
		moved, err = b.local.SeekTo(topic, group, int64(start))
	}
	b.logGivenUp("seek_to", topic, group, moved.GivenUp)
	return moved.Lag, err
}
