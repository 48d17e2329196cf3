package problem

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// idBytes is what an id counts for max_bytes until the id window is over (EX-38).
const idBytes = 64

func (f *finder) checkTopic(t *topic) {
	p := base.Problem{Topic: t.name, Records: t.Retained + t.Delayed}
	causes, advice := f.describeFull(t)
	for _, g := range PausedCauses(&t.TopicStatus) {
		causes = append(causes, fmt.Sprintf("The group %s has been paused for %s, and its lag is %s.", g.Name,
			figure.Age(f.now.Sub(g.PausedSince)), figure.Count(g.Lag, "record")))
		advice = slices.Insert(advice, 0, fmt.Sprintf("Resume %s to make room.", g.Name))
	}
	if cause := f.describeIDs(t); cause != "" {
		causes = append(causes, cause)
		advice = append(advice, f.adviseOnIDs())
	}
	_, isOverdue := Overdue(t.NextDue, f.now)
	switch {
	case len(causes) > 0:
		p.Kind = base.ProblemFull
		p.Text = strings.Join(causes, " ") + f.overdueSentence(t)
		p.Advice = strings.Join(advice, " ")
	case len(t.Groups) == 0 && (t.Retained > 0 || isOverdue):
		p.Kind = base.ProblemNoGroups
		p.Text = fmt.Sprintf("The topic has %s, but no group.", figure.Count(p.Records, "record"))
		p.Text += f.overdueSentence(t)
		p.Advice = "Start a worker, and check that it uses the same topic as the sender."
	default:
		return
	}
	f.add(p)
}

// PausedCauses returns the paused groups that keep enough records to make partitions refuse records.
func PausedCauses(t *base.TopicStatus) (paused []base.GroupStatus) {
	for _, g := range t.Groups {
		fillsPartition := t.Full > 0 && g.Lag >= t.Capacity
		blocksBatch := t.Blocked.ByBatch > 0 && g.Lag > 0
		takesRoom := (fillsPartition || blocksBatch) && !isHarmlessReplay(t, g)
		takesBytes := t.Blocked.ByBytes > 0 && g.Lag > 0
		if !g.PausedSince.IsZero() && (takesRoom || takesBytes) {
			paused = append(paused, g)
		}
	}
	return paused
}

// isHarmlessReplay reports whether the group replays the history, and is not why partitions have reached their
// capacity. Its records count for the capacity only when they have used up the max_bytes of the history (EX-50). The
// status does not tell that, so another group that is far enough behind gets the blame first.
func isHarmlessReplay(t *base.TopicStatus, g base.GroupStatus) bool {
	if t.History.MaxBytes == 0 {
		return g.Replaying && t.History.Duration > 0
	}
	isBehind := func(other base.GroupStatus) bool { return !other.Replaying && other.Lag >= t.Capacity }
	return g.Replaying && slices.ContainsFunc(t.Groups, isBehind)
}

// adviseOnSlowest says what to do about the group that keeps the most records. The topic must have a group.
func adviseOnSlowest(t *topic) (advice []string) {
	isHarmless := func(g base.GroupStatus) bool { return isHarmlessReplay(&t.TopicStatus, g) }
	groups := slices.DeleteFunc(slices.Clone(t.Groups), isHarmless)
	if len(groups) == 0 {
		groups = t.Groups
	}
	slowest := slices.MaxFunc(groups, func(a, b base.GroupStatus) int { return cmp.Compare(a.Lag, b.Lag) })
	if slowest.Replaying && t.Full > 0 && t.History.MaxBytes > 0 {
		advice = append(advice, fmt.Sprintf("The records that wait for the replay of %s have used up the max_bytes of "+
			"the history. Raise it with retain.", slowest.Name))
	}
	if slowest.PausedSince.IsZero() {
		among := ""
		if len(groups) < len(t.Groups) {
			among = " of the groups that do not replay"
		}
		advice = append(advice, fmt.Sprintf("A record stays until every group has settled it, and %s has the "+
			"highest lag%s. Speed that group up, or delete it if nobody needs it.", slowest.Name, among))
	}
	return advice
}

// describeFull returns a sentence for each cause for which partitions refuse records, and what to do.
func (f *finder) describeFull(t *topic) (causes, advice []string) {
	add := func(partitions int, format string, args ...any) {
		if partitions > 0 {
			some := fmt.Sprintf("%s of %d", figure.Count(partitions, "partition"), t.Partitions)
			causes = append(causes, fmt.Sprintf(format, append([]any{some}, args...)...))
		}
	}
	add(t.Full, "%s reached the capacity of %s, so senders wait or fail.", figure.Count(t.Capacity, "record"))
	add(t.Blocked.ByBytes, "The broker has reached max_bytes, so senders to %s wait or fail.")
	add(t.Blocked.ByBatch, "A batch waits for more room, and has reserved what is free in %s, so senders wait or fail.")
	switch {
	case t.Full+t.Blocked.ByBatch == 0:
	case len(t.Groups) == 0:
		advice = append(advice, "No group reads the topic. Start a worker.")
	default:
		advice = adviseOnSlowest(t)
	}
	if t.Blocked.ByBytes > 0 {
		advice = append(advice, f.bytesAdvice())
	}
	add(t.Blocked.ForDelays, "%s reached the capacity of %s, so a send with a delay fails.",
		figure.Count(t.Capacity, "delayed record"))
	if t.Blocked.ForDelays > 0 {
		advice = append(advice, "A delayed record makes room when it is due and a worker runs. "+
			"Cancel some, or "+base.HowToRaise("capacity", f.broker.Home())+".")
	}
	return causes, advice
}

// adviseOnBytes returns the advice for a broker that has reached max_bytes, or nearly.
func (f *finder) adviseOnBytes(all map[string]base.TopicStatus) string {
	return "The unsettled records, delayed records and dead letters of all topics count for max_bytes." +
		describeLargest(all) + " Work them off, or " + base.HowToRaise("max_bytes", f.broker.Home()) + "."
}

// describeLargest returns a space and a sentence that names what keeps the most records, if there are any. It compares
// their numbers, because a status has no sizes.
func describeLargest(topics map[string]base.TopicStatus) (sentence string) {
	most := 0
	compare := func(records int, format string, names ...any) {
		if records > most {
			most = records
			sentence = fmt.Sprintf(format, names...) + ": " + figure.Number(records) + "."
		}
	}
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		t := topics[name]
		if len(t.Groups) == 0 {
			compare(t.Retained, " The topic %s has no group, and the most records", name)
		}
		compare(t.Delayed, " The topic %s has the most delayed records", name)
		for _, g := range t.Groups {
			lag := g.Lag
			if g.Replaying { // the history has the other records, and does not make the broker full
				lag = min(lag, t.Retained)
			}
			compare(lag, " The group %s of %s has the highest lag", g.Name, name)
			compare(g.DeadLetters, " The group %s of %s has the most dead letters", g.Name, name)
		}
	}
	return sentence
}

// describeIDs returns a sentence if max_bytes blocks the topic, and ids are the main cause.
func (f *finder) describeIDs(t *topic) string {
	used := f.ids * idBytes
	if t.Blocked.ByBytes == 0 || used*2 < f.maxBytes {
		return ""
	}
	return fmt.Sprintf("The broker remembers %s, %s of them for this topic, in %s. That is at least half of max_bytes.",
		figure.Count(f.ids, "id"), figure.Number(t.IDs), figure.Count(used, "byte"))
}

func (f *finder) adviseOnIDs() string {
	return "An id makes room when the id window is over. Shorten that time with " +
		f.callOrCommand("set_id_window", "create --id-window") + "."
}

// overdueSentence returns a space and a sentence if a delayed record of the topic is overdue.
func (f *finder) overdueSentence(t *topic) string {
	late, isOverdue := Overdue(t.NextDue, f.now)
	if !isOverdue {
		return ""
	}
	return fmt.Sprintf(" A delayed record has been due for %s.", figure.Age(late))
}
