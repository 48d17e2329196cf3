package remote

import "github.com/eventbroker/eventbroker/broker/internal/codec"

// A home may have thousands of idle watches, and a call concerns few of them. So each watch names the subjects on which
// its time depends, the state machine lists the subjects that its calls have changed, and a [WatchIndex] finds the
// watches of these.

// A Subject is a part of a state machine's state. It is comparable, and only that state machine knows what it means.
type Subject any

// A Condition is what a watch waits for. It reads the state machine, and changes no result of a call.
type Condition func() Status

// A Status is the state of a [Condition]. It holds until one of its subjects changes.
type Status struct {
	// Due is from when the condition holds if no more calls come, in milliseconds since 1970: 0, the end of a back-off
	// or another deadline, or [Never].
	Due int64
	// Subjects has nil in its unused places.
	Subjects [3]Subject

	// The rest is only for a file.

	// IsQueued says that the watches of the first subject wait for the same thing, and that each is followed by a call
	// which changes that subject. So a change of that subject needs to wake only the first watch.
	IsQueued bool
	// WakeUp is the wake-up whose [WakeUpTime] says that Due has changed.
	WakeUp WakeUp
	// Claimant is the session that has joined the member, if WakeUp is for records.
	Claimant Session
}

// Changes says what the calls to a state machine have changed.
type Changes struct {
	All      bool      // any subject may have changed
	Subjects []Subject // empty with All; valid until the next call
}

// A Watchable is a state machine with watches.
type Watchable interface {
	// Watch decodes a condition, which may be malformed.
	Watch(level codec.Level, condition []byte) Condition
	// TakeChanges returns the changes since its last call. Its first result has All.
	TakeChanges() Changes
}

// A WatchIndex finds watches by their subjects. The zero value is empty.
type WatchIndex[W any] struct {
	first map[Subject]*watchLink[W] // subject => its oldest watch, in a ring with the others
}

// An IndexEntry is the place of one watch in a [WatchIndex]. It must not be copied after its first use.
type IndexEntry[W any] struct {
	links    [len(Status{}.Subjects)]watchLink[W]
	isQueued bool
}

type watchLink[W any] struct {
	watch          W
	entry          *IndexEntry[W]
	subject        Subject // nil if the link is in no ring
	previous, next *watchLink[W]
}

// Put lists a watch under the subjects of its status. It keeps its place in the subjects that it has already.
func (x *WatchIndex[W]) Put(watch W, e *IndexEntry[W], status *Status) {
	e.isQueued = status.IsQueued
	for i, subject := range status.Subjects {
		if l := &e.links[i]; l.subject != subject {
			x.unlink(l)
			*l = watchLink[W]{watch: watch, entry: e, subject: subject}
			x.link(l)
		}
	}
}

// Remove removes a watch, if the index has it.
func (x *WatchIndex[W]) Remove(e *IndexEntry[W]) {
	for i := range e.links {
		x.unlink(&e.links[i])
	}
}

// AppendConcerned appends the watches that a change of the subject concerns; see [Status.IsQueued].
func (x *WatchIndex[W]) AppendConcerned(dst []W, subject Subject) []W {
	first := x.first[subject]
	for l := first; l != nil; l = l.next {
		dst = append(dst, l.watch)
		if isQueue := l.entry.isQueued && l == &l.entry.links[0]; isQueue || l.next == first {
			break
		}
	}
	return dst
}

func (x *WatchIndex[W]) link(l *watchLink[W]) {
	if l.subject == nil {
		return
	}
	if first := x.first[l.subject]; first != nil {
		l.previous, l.next = first.previous, first
		l.previous.next, first.previous = l, l
		return
	}
	if x.first == nil {
		x.first = map[Subject]*watchLink[W]{}
	}
	l.previous, l.next = l, l
	x.first[l.subject] = l
}

func (x *WatchIndex[W]) unlink(l *watchLink[W]) {
	switch {
	case l.subject == nil:
		return
	case l.next == l:
		delete(x.first, l.subject)
	case x.first[l.subject] == l:
		x.first[l.subject] = l.next
	}
	l.previous.next, l.next.previous = l.next, l.previous
	*l = watchLink[W]{}
}
