package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// turnTimeout is how many milliseconds the other members leave a record to the member whose turn it is.
const turnTimeout = 100

// turns decide which idle member of a group ordered by key a cluster wakes. If it woke all, each would add a call to
// the log. All replicas know the same turns, so they need not talk. Turns change no result, so they are not stored.
type turns struct {
	idle  []*member // whose last call of Next has found nothing; the last member has the turn
	since int64     // from when the group has had a record that no member has taken, or 0
}

// track follows a call of Next that has asked for records.
func (u *turns) track(m *member, took bool, now int64) {
	if took && u.since != 0 && now >= u.since+turnTimeout { // the member with the turn may have stopped waiting
		u.idle = nil
	}
	u.forget(m)
	if took {
		u.since = 0
	} else {
		u.idle = append(u.idle, m)
	}
}

func (u *turns) forget(m *member) {
	u.idle = slices.DeleteFunc(u.idle, func(other *member) bool { return other == m })
}

// postpone returns when the member should ask for a record that is available at this time.
func (u *turns) postpone(m *member, at, now int64) int64 {
	if at > now {
		u.since = 0
	} else if u.since == 0 {
		u.since = now
	}
	if at == base.Never || len(u.idle) == 0 || u.idle[len(u.idle)-1] == m {
		return at
	}
	return max(at, u.since) + turnTimeout
}
