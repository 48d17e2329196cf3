// Package grace has the clock by which services and pub-sub end the last work of a closing (SV-41, PS-22).
//
// Some of that work is *owed*, and the closing waits for it without a limit. The rest, such as retries and the records
// of a thread that goes on sending, may never end. So it gets only as much time as the owed work has taken, but at
// least a second.
package grace

import "time"

// Least is the shortest time that other work gets.
const Least = time.Second

// Silence is how long a closing waits before it logs for what, because the owed work may never end.
const Silence = 10 * time.Second

const (
	shortestPoll = 100 * time.Microsecond
	longestPoll  = time.Second
)

// A Clock measures one closing.
type Clock struct {
	began   time.Time
	owedFor time.Duration
}

// Start returns the clock of a closing that begins now.
func Start() Clock { return Clock{began: time.Now()} }

// Elapsed returns the time since the closing began.
func (c Clock) Elapsed() time.Duration { return time.Since(c.began) }

// WithOwed returns the clock after owed work that has lasted until now.
func (c Clock) WithOwed() Clock { return Clock{c.began, c.Elapsed()} }

// Left returns how long other work may go on. It is negative if that time is over.
func (c Clock) Left() time.Duration { return c.owedFor + c.length() - c.Elapsed() }

// Quiet returns how long a topic must have got nothing before its senders count as finished.
func (c Clock) Quiet() time.Duration { return c.length() / 2 }

// Poll returns how long to sleep before the next poll. A closing polls, so that a handler pays nothing for it.
func (c Clock) Poll() time.Duration { return min(max(c.Elapsed()/64, shortestPoll), longestPoll) }

func (c Clock) length() time.Duration { return max(c.owedFor, Least) }
