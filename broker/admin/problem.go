package admin

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/membername"
)

// A Problem is something that an operator should look at. A pause is none, and neither is the wait that it causes.
type Problem struct {
	Kind  Kind   `json:"kind"`
	Topic string `json:"topic"` // empty if the problem belongs to the disk
	Group string `json:"group"` // empty unless the problem belongs to a group

	// Text and Advice are sentences. They contain names, but no other text from users.
	Text   string `json:"text"`
	Advice string `json:"advice"`

	Reason string  `json:"reason"` // the reason that a handler gave; may be empty
	Record *Record `json:"record"` // shows the problem, with texts of at most 200 bytes; may be nil
}

// A Kind is a kind of problem.
type Kind string

// The kinds, the worst first.
const (
	Damaged        Kind = "damaged"          // a damaged block of a file holds up a group
	DiskFull       Kind = "disk_full"        // the disk of a file may refuse a record
	Stuck          Kind = "stuck"            // a record has been in flight for 10 seconds
	WindowFull     Kind = "window_full"      // failing or stuck records hold up the records of other keys
	Failing        Kind = "failing"          // a record has failed twice, or its back-off lasts 5 more seconds
	NoMembers      Kind = "no_members"       // records wait or are overdue, and the group has no members
	Full           Kind = "full"             // a partition refuses records
	DiskNearlyFull Kind = "disk_nearly_full" // a file can grow only a little
	DeadLetters    Kind = "dead_letters"     // a group has dead letters
	Behind         Kind = "behind"           // a record has waited for 5 minutes, for none of the causes above
	NoGroups       Kind = "no_groups"        // a topic has records but no group
)

var kinds = []Kind{
	Damaged, DiskFull, Stuck, WindowFull, Failing, NoMembers, Full, DiskNearlyFull, DeadLetters, Behind, NoGroups,
}

const (
	stuckAfter   = 10 * time.Second
	failingAfter = 2 // failed attempts
	longBackoff  = 5 * time.Second
	behindAfter  = 5 * time.Minute
	shownBytes   = 200
	maxReads     = 100 // calls that one overview makes for the records of its problems

	pendingRecords = 4 // more than one, because records from poll come first and have no time
)

const damageAdvice = "The command check lists what is lost, and salvage saves the rest in a new file."

// A finder collects the problems of one overview.
type finder struct {
	broker   *event.Broker
	now      time.Time
	ids      int64 // in the id windows of all topics
	problems []Problem
	reads    int
	err      error
}

func findProblems(b *event.Broker, topics []Topic, ids int64, now time.Time) ([]Problem, error) {
	f := &finder{broker: b, now: now, ids: ids, problems: []Problem{}}
	f.checkDisk(topics)
	for i := range topics {
		f.checkTopic(&topics[i])
		for k := range topics[i].Groups {
			f.checkGroup(&topics[i], &topics[i].Groups[k])
		}
	}
	slices.SortStableFunc(f.problems, func(a, b Problem) int {
		return cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind))
	})
	for i := range f.problems { // last, so that the worse problems get their records first
		if p := &f.problems[i]; p.Kind == DeadLetters {
			f.addDeadLetter(p)
		}
	}
	return f.problems, f.err
}

func (f *finder) checkGroup(t *Topic, g *Group) {
	var found []Problem
	if g.Damaged > 0 {
		found = append(found, Problem{
			Kind:   Damaged,
			Text:   fmt.Sprintf("The file is damaged, and that holds up %s.", figure.Count(g.Damaged, "partition")),
			Advice: damageAdvice,
		})
	}
	if g.PausedSince == nil { // the records of a paused group wait on purpose
		found = append(found, f.checkPending(t, g)...)
		if p, waits := f.checkWaiting(t, g, len(found) > 0); waits {
			found = append(found, p)
		}
	}
	if g.DeadLetters > 0 {
		found = append(found, Problem{
			Kind:   DeadLetters,
			Text:   fmt.Sprintf("The group has %s.", figure.Count(g.DeadLetters, "dead letter")),
			Advice: "Mend the cause, and then redeliver them. Or discard them.",
		})
	}
	for _, p := range found {
		p.Topic = t.Name
		p.Group = g.Name
		f.problems = append(f.problems, p)
	}
}

// checkPending returns the problems of the records that the group is working on.
func (f *finder) checkPending(t *Topic, g *Group) (found []Problem) {
	stuck := g.Since != nil && f.now.Sub(*g.Since) >= stuckAfter
	var pending []event.PendingRecord
	if stuck || g.Retrying > 0 {
		pending = read(f, func() ([]event.PendingRecord, error) {
			return f.broker.Pending(t.Name, g.Name, pendingRecords)
		})
	}
	if stuck {
		found = append(found, f.stuck(g, pending))
	}
	if p, fails := f.failing(t, g, pending); fails {
		found = append(found, p)
	}
	if g.FullWindows > 0 && (stuck || g.Retrying > 0) { // otherwise a busy key has filled it, and it drains by itself
		found = append(found, windowFull(t, g))
	}
	return found
}

func windowFull(t *Topic, g *Group) Problem {
	return Problem{
		Kind: WindowFull,
		Text: fmt.Sprintf("Records of all keys wait in %s, because too many earlier records are not settled. "+
			"The group is retrying %s.", figure.Count(g.FullWindows, "partition"), figure.Count(g.Retrying, "record")),
		Reason: g.Reason,
		Advice: fmt.Sprintf("A group works on at most %s of a partition. Mend the cause; the command retry "+
			"then ends the back-offs. A shorter retry_for gives records up sooner.",
			figure.Count(t.Capacity, "record")),
	}
}

// checkWaiting returns the problem of the records that wait for the group, and whether there is one. hasCause says
// that another problem explains a long wait.
func (f *finder) checkWaiting(t *Topic, g *Group, hasCause bool) (Problem, bool) {
	late, isOverdue := t.Overdue(f.now)
	switch {
	case len(g.Members) == 0 && (g.Lag > 0 || isOverdue):
		text := fmt.Sprintf("Nobody runs this group, and it has %s waiting.", figure.Count(g.Lag, "record"))
		if g.Lag == 0 {
			text = "Nobody runs this group."
		}
		return Problem{
			Kind:   NoMembers,
			Text:   text + f.overdueSentence(t),
			Advice: "Start its worker. If nobody needs the group, delete it, because it keeps the topic's records.",
		}, true
	case hasCause || g.WaitingSince == nil || f.now.Sub(*g.WaitingSince) < behindAfter:
	case g.Lag > g.InFlight:
		return Problem{
			Kind: Behind,
			Text: fmt.Sprintf("The lag is %s, and the longest wait is %s.", figure.Count(g.Lag, "record"),
				Age(f.now.Sub(*g.WaitingSince))) + f.overdueSentence(t),
			Advice: "If the lag does not fall, check that the members take records, or add workers.",
		}, true
	case late >= behindAfter && t.Full == 0: // a full partition is another group's fault
		return Problem{
			Kind:   Behind,
			Text:   "The members take no records." + f.overdueSentence(t),
			Advice: "A delayed record enters its partition when a member asks for records. Check the workers.",
		}, true
	}
	return Problem{}, false
}

func (f *finder) stuck(g *Group, pending []event.PendingRecord) Problem {
	p := Problem{Kind: Stuck, Text: fmt.Sprintf("A record has been in flight for %s.", Age(f.now.Sub(*g.Since))),
		Advice: "Its handler hangs or is slow. Restart that worker to deliver the record again; " +
			"the option handler_timeout ends such attempts by itself."}
	if i := slices.IndexFunc(pending, func(r event.PendingRecord) bool { return r.Since.Equal(*g.Since) }); i >= 0 {
		p.Text = fmt.Sprintf("%s has had a record for %s, and has not settled it.", pending[i].Member,
			Age(f.now.Sub(*g.Since)))
		p.Record = new(NewPending(pending[i], shownBytes))
		if host, process, ok := membername.Parse(pending[i].Member); ok {
			p.Text += fmt.Sprintf(" By its name, it is process %d on the host %s.", process, host)
		}
	}
	return p
}

func (f *finder) failing(t *Topic, g *Group, pending []event.PendingRecord) (Problem, bool) {
	p := Problem{
		Kind:   Failing,
		Reason: g.Reason,
		Advice: "Mend the cause; the reason is that of the group's last failed attempt. " +
			"The record becomes a dead letter when its service's retry_for or max_attempts is used up.",
	}
	if g.DeadLetters >= t.Capacity {
		p.Advice = "The dead letters of its partition may be full, so that it cannot become one. " +
			"Redeliver or discard them."
	}
	if pending == nil { // the record is unknown, and may be harmless
		p.Text = fmt.Sprintf("The group is retrying %s.", figure.Count(g.Retrying, "record"))
		return p, g.Retrying > 0 && f.reads > maxReads
	}
	pending = slices.DeleteFunc(slices.Clone(pending), func(r event.PendingRecord) bool {
		return r.Record.Attempt <= failingAfter && (r.Record.Attempt == 1 || r.RestsUntil.Sub(f.now) < longBackoff)
	})
	if len(pending) == 0 {
		return p, false
	}
	worst := slices.MaxFunc(pending, func(a, b event.PendingRecord) int {
		return cmp.Compare(a.Record.Attempt, b.Record.Attempt)
	})
	behind := "later records of its partition"
	if g.Order == event.ByKey {
		behind = "later records of its key"
	}
	p.Text = fmt.Sprintf("A record has had %s, and %s wait for it.",
		figure.Count(worst.Record.Attempt-1, "failed attempt"), behind)
	p.Record = new(NewPending(worst, shownBytes))
	return p, true
}

func (f *finder) addDeadLetter(p *Problem) {
	first := read(f, func() ([]event.Failure, error) {
		letters, err := f.broker.FailuresAfter(p.Topic, p.Group, 0, 1)
		if errors.Is(err, broker.ErrDamaged) {
			p.Text += " Some are in a damaged part of the file."
			p.Advice = damageAdvice
		}
		return letters, err
	})
	if len(first) > 0 {
		p.Reason = first[0].Reason
		p.Record = new(NewLetter(first[0], shownBytes))
	}
}

// read makes a call for records, unless the finder has made too many. A topic that was deleted meanwhile and a damaged
// record do not fail the overview.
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
