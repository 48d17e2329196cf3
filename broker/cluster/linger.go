package cluster

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A client has one request under way. So a thread that sends in a loop would take turns with the workers of the same
// connection, and each record would need two entries of the log:
//
//	[send 1] [take 1] [send 2] [ack 1, take 2] [send 3] …
//
// Instead, the workers' calls linger in the queue until the next send comes, and that send goes before them:
//
//	[send 1, take 1] [send 2, ack 1, take 2] [send 3, ack 2, take 3] …
//
// These rules bound what lingering can cost:
//
//   - Only workers of the send's topic linger, and only while their member has an idle worker. Otherwise a backlog
//     would shrink more slowly, and the sender could outrun them. Any other call ends the wait.
//   - They wait until half a round trip after the last send's answer, but at most maxLinger. A send within that time
//     is prompt. A wait in vain can still last a millisecond, because an idle Go process rounds shorter timers up.
//   - Prompt sends earn the credit for a wait in vain. So a lone record and a short burst never wait.
//   - Only one send passes a call. Otherwise long sends, which fill a request each, could starve it.
//
// A replica does not linger, because a worker would then wait for a whole round trip of another connection.

const (
	maxLinger    = time.Millisecond // enough for a tight loop in every language
	lateSendCost = 8                // in prompt sends
	maxCredit    = 4 * lateSendCost // so that a busy sender may be late a few times
)

// A linger decides whether a client's queue waits for a send. The client's lock guards it.
type linger struct {
	topic  string    // of the last send that was answered
	until  time.Time // a send before this time is prompt; zero once the next send has come
	credit int
}

// answered takes the calls of a request that has just been answered.
func (l *linger) answered(calls []*call, roundTrip time.Duration) {
	for _, made := range calls {
		if made.flow.Direction == remote.In {
			l.topic = made.flow.Topic
			l.until = time.Now().Add(min(roundTrip/2, maxLinger))
		}
	}
}

// remaining returns how long the queue should still wait, or 0.
func (l *linger) remaining(queue []*call) time.Duration {
	if l.credit < lateSendCost || slices.ContainsFunc(queue, l.isUrgent) {
		return 0
	}
	return max(time.Until(l.until), 0)
}

// isUrgent reports whether a call must neither linger nor be passed. The caller of an abandoned call has returned, so
// that call must take effect before all later calls. The other queued calls are concurrent, and any order is right.
func (l *linger) isUrgent(made *call) bool {
	return made.abandoned || made.wasPassed || made.flow != remote.Flow{Direction: remote.Out, Topic: l.topic}
}

// enqueue adds a new call to the queue.
func (l *linger) enqueue(queue []*call, made *call) []*call {
	if made.flow.Direction != remote.In || l.until.IsZero() {
		return append(queue, made)
	}
	isAwaited := l.remaining(queue) > 0
	if time.Now().Before(l.until) {
		l.credit = min(l.credit+1, maxCredit)
	} else {
		l.credit = max(l.credit-lateSendCost, 0)
	}
	l.until = time.Time{}
	if !isAwaited {
		return append(queue, made)
	}
	for _, passed := range queue {
		passed.wasPassed = true
	}
	return slices.Insert(queue, 0, made)
}
