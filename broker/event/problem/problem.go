// Package problem is for packages event and admin; programs call event.Broker.Problems. It finds what an operator
// should look at (EX-56).
package problem

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Broker is an *event.Broker.
type Broker interface {
	Home() string
	Options() broker.Options
	Pending(topic, group string, maxRecords int) ([]base.PendingRecord, error)
	FailuresAfter(topic, group string, after int64, maxRecords int) ([]base.Failure, error)
}

// Found is a problem with what only the command and the page show.
type Found struct {
	base.Problem
	DeadLetter *base.Failure // the group's first, or nil
}

// kinds has the worst kind first.
var kinds = []base.ProblemKind{
	base.ProblemDamaged, base.ProblemDiskFull, base.ProblemSuspects, base.ProblemStuck, base.ProblemWindowFull,
	base.ProblemFailing, base.ProblemNoMembers, base.ProblemFull, base.ProblemDiskNearlyFull, base.ProblemNearlyFull,
	base.ProblemDeadLetters, base.ProblemBehind, base.ProblemNoGroups,
}

// maxReads limits the calls that one search makes for the records of its problems.
const maxReads = 100

type topic struct {
	base.TopicStatus
	name    string
	running string // the list of the groups with members
}

// A finder collects the problems of one search.
type finder struct {
	broker Broker
	now    time.Time
	ids    int64 // in the id windows of all topics
	found  []Found
	reads  int
	err    error

	usedBytes, maxBytes int64 // of the whole broker

	bytesAdvice func() string            // the same for all topics
	suspects    func() []remote.Suspects // likewise
}

// Find returns the problems of the whole broker and of the chosen topics, the worst first. all has every topic if the
// broker has max_bytes, because all topics count for it.
func Find(b Broker, chosen, all map[string]base.TopicStatus, now time.Time) ([]Found, error) {
	f := &finder{broker: b, now: now}
	f.usedBytes, f.maxBytes = Bytes(all)
	f.maxBytes = cmp.Or(f.maxBytes, b.Options().MaxBytes)
	for _, t := range all {
		f.ids += t.IDs
	}
	var topics []topic
	for _, name := range slices.Sorted(maps.Keys(chosen)) {
		topics = append(topics, topic{chosen[name], name, runningGroups(chosen[name].Groups)})
	}
	f.bytesAdvice = sync.OnceValue(func() string { return f.adviseOnBytes(all) })
	f.suspects = sync.OnceValue(func() []remote.Suspects {
		found, err := remote.InternalsOf(b).Suspects()
		f.err = cmp.Or(f.err, err)
		return found
	})
	f.checkDisk(topics, chosen)
	f.checkBytes(topics)
	for i := range topics {
		f.checkTopic(&topics[i])
		for k := range topics[i].Groups {
			f.checkGroup(&topics[i], &topics[i].Groups[k])
		}
	}
	slices.SortStableFunc(f.found, func(a, b Found) int {
		return cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind))
	})
	for i := range f.found { // last, so that the worse problems get their records first
		if p := &f.found[i]; p.Kind == base.ProblemDeadLetters {
			f.addDeadLetter(p)
		}
	}
	return f.found, f.err
}

func (f *finder) add(p base.Problem) { f.found = append(f.found, Found{Problem: p}) }

// describeDamage returns the noun for what is damaged, and the advice.
func (f *finder) describeDamage() (what, advice string) {
	if f.broker.Home() == "cluster" {
		return "cluster's storage", "The command check lists what is lost, and salvage saves the rest in a new broker."
	}
	return "file", "The command check lists what is lost, and salvage saves the rest in a new file."
}

// inMemory reports whether the command cannot reach the broker, and a restart would lose its records.
func (f *finder) inMemory() bool { return f.broker.Home() == "memory" }

// callOrCommand names a call for advice, and also its command if the broker's home has one.
func (f *finder) callOrCommand(call, command string) string {
	if f.inMemory() {
		return call
	}
	return call + " or the command " + command
}

func (f *finder) addDeadLetter(p *Found) {
	first := read(f, func() ([]base.Failure, error) {
		letters, err := f.broker.FailuresAfter(p.Topic, p.Group, 0, 1)
		if errors.Is(err, broker.ErrDamaged) {
			what, advice := f.describeDamage()
			p.Text += " Some are in a damaged part of the " + what + "."
			p.Advice = advice
		}
		return letters, err
	})
	if len(first) > 0 {
		p.Reason = first[0].Reason
		p.DeadLetter = &first[0]
	}
}

// read makes a call for records, unless the finder has made too many. A topic that was deleted meanwhile and a damaged
// record do not fail the search.
func read[Item any](f *finder, call func() ([]Item, error)) []Item {
	f.reads++
	if f.reads > maxReads || f.err != nil {
		return nil
	}
	items, err := call()
	if !errors.Is(err, broker.ErrInvalidArgument) && !errors.Is(err, broker.ErrDamaged) {
		f.err = err
	}
	return items
}

// Overdue returns for how long a topic's next delayed record has been due without entering its partition, and whether
// it has. nextDue is zero if no record is delayed.
func Overdue(nextDue, now time.Time) (time.Duration, bool) {
	if nextDue.IsZero() || nextDue.After(now) {
		return 0, false
	}
	return now.Sub(nextDue), true
}

// WaitingSince returns when the group's longest wait began. It also counts a due record that has not entered its
// partition. It is zero during a replay, because old records have not waited.
func WaitingSince(t *base.TopicStatus, g *base.GroupStatus, now time.Time) time.Time {
	if g.Replaying {
		return time.Time{}
	}
	_, isOverdue := Overdue(t.NextDue, now)
	hasWaitedLonger := g.WaitingSince.IsZero() || t.NextDue.Before(g.WaitingSince)
	// In a full partition, the record may wait only for the slowest group, whose lag shows that.
	if isOverdue && t.Full == 0 && hasWaitedLonger {
		return t.NextDue
	}
	return g.WaitingSince
}
