package problem

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/membername"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// StuckAfter is the time in flight from which a record counts as stuck.
const StuckAfter = 10 * time.Second

const (
	failingAfter = 2 // failed attempts
	longBackoff  = 5 * time.Second
	behindAfter  = 5 * time.Minute

	pendingRecords = 4 // more than one, because records from poll come first and have no time
)

func (f *finder) checkGroup(t *topic, g *base.GroupStatus) {
	var found []base.Problem
	if g.Damaged > 0 {
		what, advice := f.describeDamage()
		partitions := figure.Count(g.Damaged, "partition")
		found = append(found, base.Problem{
			Kind:    base.ProblemDamaged,
			Records: g.Lag,
			Text:    fmt.Sprintf("The %s is damaged, and that holds up %s.", what, partitions),
			Advice:  advice,
		})
	}
	if g.PausedSince.IsZero() { // the records of a paused group wait on purpose
		suspects := f.checkSuspects(t, g)
		found = slices.Concat(found, suspects, f.checkPending(t, g, len(suspects) > 0))
		if p, waits := f.checkWaiting(t, g, len(found) > 0); waits {
			found = append(found, p)
		}
	}
	if g.DeadLetters > 0 {
		found = append(found, base.Problem{
			Kind:    base.ProblemDeadLetters,
			Records: g.DeadLetters,
			Text:    fmt.Sprintf("The group has %s.", figure.Count(g.DeadLetters, "dead letter")),
			Advice:  "Fix the cause, and then redeliver them. Or discard them.",
		})
	}
	for _, p := range found {
		p.Topic = t.name
		p.Group = g.Name
		f.add(p)
	}
}

// checkPending returns the problems of the records that the group is working on.
func (f *finder) checkPending(t *topic, g *base.GroupStatus, hasSuspects bool) (found []base.Problem) {
	stuck := !g.Since.IsZero() && f.now.Sub(g.Since) >= StuckAfter
	var pending, failing []base.PendingRecord
	if stuck || g.Retrying > 0 {
		pending = read(f, func() ([]base.PendingRecord, error) {
			first, err := f.broker.Pending(t.name, g.Name, pendingRecords)
			failing = f.onlyFailing(first)
			if err == nil && len(failing) == 0 && g.Retrying > pendingRecords {
				// The list is not sorted by back-off, so a later record may have a long one.
				failing, err = f.searchFailing(t, g)
			}
			return first, err
		})
	}
	if stuck {
		found = append(found, f.stuck(g, pending, !f.inMemory() && !hasSuspects))
	}
	if p, fails := f.failing(t, g, failing); fails {
		found = append(found, p)
	}
	if g.FullWindows > 0 && (stuck || g.Retrying > 0) { // otherwise a busy key has filled it, and it drains by itself
		found = append(found, f.windowFull(t, g))
	}
	return found
}

// searchFailing returns [finder.onlyFailing] of the longest list of pending records. Only the first record, which the
// problem shows, surely has its content. It returns nil if that record is settled meanwhile.
func (f *finder) searchFailing(t *topic, g *base.GroupStatus) ([]base.PendingRecord, error) {
	outline, err := remote.InternalsOf(f.broker).OutlinePending(t.name, g.Name, remote.NoRecord)
	if err != nil {
		return nil, err
	}
	failing := f.onlyFailing(outline.([]base.PendingRecord))
	if len(failing) == 0 {
		return nil, nil
	}
	worst := &failing[0].Record
	found, err := f.pendingAt(t, g, remote.RecordName{Partition: worst.Partition, Offset: worst.Offset})
	if len(found) == 0 {
		return nil, err
	}
	worst.Payload = found[0].Record.Payload
	worst.Attributes = found[0].Record.Attributes
	return failing, nil
}

// pendingAt returns the pending records at this position, with their content.
func (f *finder) pendingAt(t *topic, g *base.GroupStatus, at remote.RecordName) ([]base.PendingRecord, error) {
	outline, err := remote.InternalsOf(f.broker).OutlinePending(t.name, g.Name, at)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(outline.([]base.PendingRecord)), func(r base.PendingRecord) bool {
		return r.Record.Partition != at.Partition || r.Record.Offset != at.Offset
	}), nil
}

// onlyFailing returns the failing records, those with the most failed attempts first.
func (f *finder) onlyFailing(pending []base.PendingRecord) []base.PendingRecord {
	failing := slices.DeleteFunc(slices.Clone(pending), func(r base.PendingRecord) bool { return !f.isFailing(r) })
	slices.SortStableFunc(failing, func(a, b base.PendingRecord) int { return cmp.Compare(failures(b), failures(a)) })
	return failing
}

func (f *finder) windowFull(t *topic, g *base.GroupStatus) base.Problem {
	limit := fmt.Sprintf("A group works on at most %s of a partition.", figure.Count(t.Capacity, "record"))
	// A window at its capacity keeps a further record out, so the lag is then above the capacity.
	if g.Lag-g.Redeliveries <= t.Capacity || min(g.InFlight, t.Capacity) >= base.MaxEntries {
		limit = fmt.Sprintf("A group has at most %s of a partition in flight.",
			figure.Count(base.MaxEntries, "record"))
	}
	return base.Problem{
		Kind:    base.ProblemWindowFull,
		Records: g.Retrying,
		Text: fmt.Sprintf("Records of all keys wait in %s, because too many earlier records are not settled. "+
			"The group is retrying %s.", figure.Count(g.FullWindows, "partition"), figure.Count(g.Retrying, "record")),
		Reason: g.Reason,
		Advice: limit + " Fix the cause; " + f.callOrCommand("retry_now", "retry") +
			" then ends the back-offs. A shorter retry_for makes records dead letters sooner.",
	}
}

// checkWaiting returns the problem of the records that wait for the group, and whether there is one. hasCause says
// that another problem explains a long wait.
func (f *finder) checkWaiting(t *topic, g *base.GroupStatus, hasCause bool) (base.Problem, bool) {
	late, isOverdue := Overdue(t.NextDue, f.now)
	since := WaitingSince(&t.TopicStatus, g, f.now)
	switch {
	case len(g.Members) == 0 && (g.Lag > 0 || isOverdue):
		text := fmt.Sprintf("Nobody runs this group, and its lag is %s.", figure.Count(g.Lag, "record"))
		if g.Lag == 0 {
			text = "Nobody runs this group."
		}
		return base.Problem{
			Kind:    base.ProblemNoMembers,
			Records: g.Lag,
			Text:    text + f.overdueSentence(t),
			Advice:  noMembersAdvice(t, g),
		}, true
	case hasCause || since.IsZero() || f.now.Sub(since) < behindAfter:
	case g.Lag > g.InFlight:
		return base.Problem{
			Kind:    base.ProblemBehind,
			Records: g.Lag,
			Text: fmt.Sprintf("The lag is %s, and the longest wait is %s.", figure.Count(g.Lag, "record"),
				figure.Age(f.now.Sub(since))) + f.overdueSentence(t),
			Advice: "If the lag does not fall, check that the members take records, or add workers.",
		}, true
	case late >= behindAfter && t.Full == 0: // a full partition is another group's fault
		return base.Problem{
			Kind:    base.ProblemBehind,
			Records: g.Lag,
			Text:    "The members take no records." + f.overdueSentence(t),
			Advice:  "A delayed record enters its partition when a member asks for records. Check the workers.",
		}, true
	}
	return base.Problem{}, false
}

// noMembersAdvice names the groups that run, because a worker creates its group even if the name is misspelled.
func noMembersAdvice(t *topic, g *base.GroupStatus) string {
	const deletion = "If nobody needs the group, delete it, because it keeps the topic's records."
	if t.running == "" {
		return "Start its worker. " + deletion
	}
	return fmt.Sprintf("Start its worker, or check which group that worker names. Workers run only: %s. "+
		"If such a name should be %s, correct the worker, and keep this group. %s", t.running, g.Name, deletion)
}

// runningGroups lists the groups that have members.
func runningGroups(groups []base.GroupStatus) string {
	var names []string
	for i := range groups {
		if len(groups[i].Members) > 0 {
			names = append(names, groups[i].Name)
		}
	}
	return namelist.Near("", slices.Values(names))
}

func (f *finder) stuck(g *base.GroupStatus, pending []base.PendingRecord, mayRestart bool) base.Problem {
	p := base.Problem{
		Kind:    base.ProblemStuck,
		Records: 1,
		Text:    fmt.Sprintf("A record has been in flight for %s.", figure.Age(f.now.Sub(g.Since))),
		Advice: "Its handler hangs or is slow. Restart that worker to deliver the record again, or make it a dead " +
			"letter with reject. The option handler_timeout ends such attempts by itself.",
	}
	if !mayRestart {
		p.Advice = "Its handler hangs or is slow. Make the record a dead letter with reject, and then redeliver it. " +
			"The option handler_timeout ends such attempts by itself."
	}
	if i := slices.IndexFunc(pending, func(r base.PendingRecord) bool { return r.Since.Equal(g.Since) }); i >= 0 {
		p.Text = fmt.Sprintf("%s has had a record for %s, and has not settled it.", pending[i].Member,
			figure.Age(f.now.Sub(g.Since)))
		p.Record = &pending[i]
		p.Reason = pending[i].Reason
		if host, process, ok := membername.Parse(pending[i].Member); ok {
			p.Text += fmt.Sprintf(" By its name, it is process %d on the host %s.", process, host)
		}
	}
	return p
}

// failing returns the problem of the first failing record, and whether there is a problem.
func (f *finder) failing(t *topic, g *base.GroupStatus, failing []base.PendingRecord) (base.Problem, bool) {
	p := base.Problem{
		Kind:    base.ProblemFailing,
		Records: g.Retrying,
		Text:    fmt.Sprintf("The group is retrying %s.", figure.Count(g.Retrying, "record")),
		Advice:  failingAdvice(t, g, failing),
	}
	if len(failing) == 0 { // the records are harmless, unless the finder could not see them all
		return p, g.Retrying > base.MaxPage || (g.Retrying > 0 && f.reads > maxReads)
	}
	worst := &failing[0]
	p.Record = worst
	p.Reason = worst.Reason
	behind := ""
	if g.Lag > 1 && f.holdsUp(t, g, &worst.Record) {
		behind = fmt.Sprintf(", and later records of its %s wait for it", g.Order)
	}
	p.Text = fmt.Sprintf("A record has had %s%s.", figure.Count(failures(*worst), "failed attempt"), behind)
	p.Text += f.explainWait(g, worst)
	if g.Retrying > 1 {
		p.Text += fmt.Sprintf(" The group is retrying %s in all.", figure.Count(g.Retrying, "record"))
	}
	return p, true
}

// holdsUp reports whether other records wait for the record. A group that was deleted meanwhile is no error.
func (f *finder) holdsUp(t *topic, g *base.GroupStatus, r *base.ConsumerRecord) bool {
	holds, err := remote.InternalsOf(f.broker).HoldsUp(t.name, g.Name, r.Partition, r.Offset)
	if !errors.Is(err, broker.ErrInvalidArgument) {
		f.err = cmp.Or(f.err, err)
	}
	return holds
}

// explainWait returns a space and a sentence if a failing record waits for more than its back-off.
func (f *finder) explainWait(g *base.GroupStatus, r *base.PendingRecord) string {
	switch late := f.now.Sub(r.RestsUntil); {
	case r.Member != "" || len(g.Members) == 0:
	case r.RestsUntil.IsZero() && g.Redeliveries > 0:
		return " Redeliveries may go before it."
	case !r.RestsUntil.IsZero() && late >= StuckAfter:
		return fmt.Sprintf(" Its retry has waited %s for a worker. After slow failures, other records go first.",
			figure.Age(late))
	}
	return ""
}

func (f *finder) isFailing(r base.PendingRecord) bool {
	return failures(r) >= failingAfter || (failures(r) > 0 && r.RestsUntil.Sub(f.now) >= longBackoff)
}

// failingAdvice returns the advice for failing records, of which the first has failed most often.
func failingAdvice(t *topic, g *base.GroupStatus, failing []base.PendingRecord) string {
	switch {
	case g.DeadLetters >= t.Capacity:
		return "The dead letters of its partition may be full, so that it cannot become one. Redeliver or discard them."
	case len(failing) > 0 && strings.HasSuffix(failing[0].Reason, "of its handlers still run"): // SV-29
		return "Its service skips most of its attempts while three handlers hang. Fix the cause, and then reject " +
			"and redeliver the record."
	// A poison record soon stands out, but in an outage the first record is as healthy as the others. Their reasons
	// cannot tell the two apart, because a reason may name its record, or be the same for every failure.
	case len(failing) > 1 && 2*failures(failing[1]) > failures(failing[0]):
		return "This record may be healthy, because others fail about as often. Look for a common cause, such as an " +
			"outage, and retry the group when it is fixed. Use reject only for a record that is itself at fault, " +
			"because later records then overtake it."
	}
	return "Fix the cause. If the record itself is at fault, reject makes it a dead letter. " +
		"Otherwise that happens when its service's retry_for or max_attempts is used up."
}

// failures returns the number of the record's failed attempts.
func failures(r base.PendingRecord) int { return r.Record.Attempt - 1 }
