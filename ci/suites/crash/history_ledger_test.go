//go:build linux || darwin || windows

package crash

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event"
)

// The situations that a test of the history must reach.
const (
	heldByPause   = "calls held by a pause"
	endedBackoffs = "ended back-offs"
	droppedBySize = "drops by size"
	droppedByTime = "drops by time"
	withinLimit   = "checks of the limit"
	replayed      = "records replayed by " // and the order
)

// A historyLedger has its own copy of the topic's log, and checks each delivery and each sample against it. A task
// reports a change before and after its call, because a killed call may have had its effect.
type historyLedger struct {
	*ledger
	log    map[event.Position]entry
	groups map[string]*groupState
	starts []replayStart
	seen   map[string]int // situation => how often

	limits     []event.Retention // the possible limits
	lastSample sample
	sameLimits bool    // since the last sample
	noReplays  bool    // no group has been in the history since the operator began its sample
	noSeeks    bool    // no seek has been under way since then
	dropped    []int64 // no call may show the records below these offsets again

	inFile     bool
	maxSegment map[event.Position]int64 // record => the most bytes of a segment of several records that ends with it
}

// An entry is the nth record of a key.
type entry struct {
	event.Position
	Key  string
	N    int
	Time int64
}

// size returns the bytes of the record as in OP-03.
func (e entry) size() int64 { return int64(32 + len(payload(e.Key, e.N)) + 24 + (len(e.Key)+7)/8*8) }

type groupState struct {
	paused    []bool // the possible states
	held      bool   // the group has been paused since its reader began the current call
	inHistory bool   // the group may be in the history
	seeking   bool   // a call that moves or creates the group may be under way

	// The other fields begin anew with each replay.
	start   []int64
	reached []int64                 // the ledger has checked the records below these offsets
	handled map[event.Position]bool // the reader has begun to acknowledge them
	latest  map[string]attempt      // by key
}

// A delivery is reported before its settlement, and again after an acknowledgement that has counted.
type delivery struct {
	Group string
	entry
	Acks bool
}

type attempt struct {
	delivery
	acked bool
}

type pauseCall struct {
	Group           string
	Paused, Changed bool
}

type progress struct {
	Group               string
	Committed, Earliest []int64
}

type replayStart struct {
	Group       string
	Time        int64
	Offsets     []int64 // where the group has begun
	NextBefore  []int64 // the ends of the partitions before the call
	OldestAfter []int64
}

// A sample has the history of one instant, and the earliest retained offsets before and after that instant.
type sample struct {
	event.History
	Removed       int64 // records that were sent, and are not retained
	Left          int64 // the lag of all groups; the history leaves out at most this many records as exempt
	Before, After []int64
	Next          []int64 // the ends of the partitions after that instant
}

func newHistoryLedger(base *ledger, inFile bool) *historyLedger {
	l := &historyLedger{
		ledger: base,
		log:    map[event.Position]entry{},
		groups: map[string]*groupState{},
		seen:   map[string]int{},
		limits: []event.Retention{{}},

		inFile:     inFile,
		maxSegment: map[event.Position]int64{},
	}
	zeros := make([]int64, partitions)
	l.lastSample.Oldest, l.lastSample.Before, l.lastSample.After = zeros, zeros, zeros
	l.dropped = zeros
	for _, group := range slices.Concat(liveGroups, replayGroups) {
		l.groups[group] = &groupState{paused: []bool{false}}
		l.groups[group].begin(zeros)
	}
	l.verbs = map[string]func([]string){
		"saw":      withJSON(l, l.saw),
		"asks":     withJSON(l, l.asks),
		"idles":    withJSON(l, l.idles),
		"takes":    withJSON(l, l.takes),
		"acked":    withJSON(l, l.acked),
		"reached":  withJSON(l, l.reached),
		"seeks":    withJSON(l, l.seeks),
		"starts":   withJSON(l, l.started),
		"pauses":   withJSON(l, l.pauses),
		"paused":   withJSON(l, l.paused),
		"retried":  withJSON(l, func(backoffs int) { l.seen[endedBackoffs] += backoffs }),
		"retains":  withJSON(l, func(r event.Retention) { l.limits, l.sameLimits = append(l.limits, r), false }),
		"retained": withJSON(l, func(r event.Retention) { l.limits = []event.Retention{r} }),
		"samples":  withJSON(l, l.samples),
		"found":    withJSON(l, l.found),
		"peeked":   withJSON(l, l.peeked),
	}
	return l
}

func withJSON[T any](l *historyLedger, enter func(T)) func([]string) {
	return func(words []string) {
		var value T
		if err := json.Unmarshal([]byte(words[0]), &value); err != nil {
			l.complain("%q: %v", words, err)
			return
		}
		enter(value)
	}
}

func (g *groupState) begin(start []int64) {
	g.start, g.reached = start, slices.Clone(start)
	g.handled, g.latest = map[event.Position]bool{}, map[string]attempt{}
}

// saw enters a record that was sent, taken or peeked at.
func (l *historyLedger) saw(e entry) {
	if known, found := l.log[e.Position]; found && known != e {
		l.complain("lost or changed: %+v is now %+v", known, e)
	}
	l.log[e.Position] = e
}

func (l *historyLedger) peeked(e entry) {
	l.saw(e)
	if e.Offset < l.dropped[e.Partition] {
		l.complain("peek has a record from before %v: %+v", l.dropped, e)
	}
}

func (l *historyLedger) pauses(call pauseCall) {
	g := l.groups[call.Group]
	g.paused = append(g.paused, call.Paused)
	g.held = g.held && call.Paused
}

func (l *historyLedger) paused(call pauseCall) {
	g := l.groups[call.Group]
	if before := g.paused[:len(g.paused)-1]; !slices.Contains(before, call.Paused != call.Changed) {
		l.complain("the answer %+v does not fit the states %v", call, before)
	}
	g.paused = []bool{call.Paused}
}

func (l *historyLedger) asks(group string) {
	g := l.groups[group]
	g.held = !slices.Contains(g.paused, false)
}

func (l *historyLedger) idles(group string) {
	if l.groups[group].held {
		l.seen[heldByPause]++
	}
}

func (l *historyLedger) takes(d delivery) {
	l.saw(d.entry)
	g := l.groups[d.Group]
	switch last, found := g.latest[d.Key]; {
	case g.held:
		l.complain("taken during a pause: %+v", d)
	case d.Offset < g.start[d.Partition]:
		l.complain("taken from before the start %v: %+v", g.start, d)
	case found && d.entry == last.entry && last.acked:
		l.complain("repeated after its acknowledgement: %+v", d)
	case found && d.entry != last.entry && (d.N != last.N+1 || !last.Acks):
		l.complain("out of order: %+v after %+v", d, last)
	}
	g.latest[d.Key] = attempt{delivery: d}
	if d.Acks {
		g.handled[d.Position] = true
	}
	if g.inHistory && d.Offset < l.lastSample.After[d.Partition] {
		l.seen[fmt.Sprint(replayed, orderOf(d.Group))]++
	}
}

func (l *historyLedger) acked(d delivery) { l.groups[d.Group].latest[d.Key] = attempt{d, true} }

// reached checks that the group has handled each record from its start up to its committed offsets.
func (l *historyLedger) reached(p progress) {
	g := l.groups[p.Group]
	g.inHistory = anyBelow(p.Committed, p.Earliest)
	for i, committed := range p.Committed {
		for ; g.reached[i] < committed; g.reached[i]++ {
			if position := (event.Position{Partition: i, Offset: g.reached[i]}); !g.handled[position] {
				l.complain("lost: group %s has skipped %+v after its start %v", p.Group, position, g.start)
			}
		}
	}
}

// seeks and started set the progress with which the rig starts the next replayer: 1 if the start is known.
func (l *historyLedger) seeks(group string) {
	l.sent[group] = 0
	l.groups[group].inHistory, l.noReplays = true, false
	l.groups[group].seeking, l.noSeeks = true, false
}

func (l *historyLedger) started(s replayStart) {
	l.sent[s.Group] = 1
	l.groups[s.Group].seeking = false
	l.groups[s.Group].begin(s.Offsets)
	l.starts = append(l.starts, s)
}

func (l *historyLedger) samples(any) {
	l.noReplays = !slices.ContainsFunc(replayGroups, func(group string) bool { return l.groups[group].inHistory })
	l.noSeeks = !slices.ContainsFunc(replayGroups, func(group string) bool { return l.groups[group].seeking })
}

// found checks that the history has exactly the records from its oldest offsets up to the retained records.
func (l *historyLedger) found(now sample) {
	limits := event.Retention{Duration: now.Duration, MaxBytes: now.MaxBytes}
	if !slices.Contains(l.limits, limits) {
		l.complain("the limits are %+v, not one of %+v", limits, l.limits)
	}
	l.limits = []event.Retention{limits}
	var dropped int64
	for _, oldest := range now.Oldest {
		dropped += oldest
	}
	exempt := now.Removed - dropped - now.Records // in windows (EX-49)
	least := l.bytes(now.Oldest, now.Before) - exempt*l.largest(now.Oldest, now.After)
	most := l.bytes(now.Oldest, now.After)
	// A history without limits does not count its surplus either (EX-62).
	leavesOutTooMany := exempt > now.Left && limits != (event.Retention{})
	if exempt < 0 || leavesOutTooMany || now.Bytes < least || now.Bytes > most {
		l.complain("the history has a gap, or does not count %d to %d bytes: %+v", least, most, now)
	}
	l.boundSegments(l.lastSample, now)
	// Only a group that is in the history, or a partly settled segment, may keep the history above its size.
	if l.noReplays && (now.MaxBytes > 0 || now.Duration == 0) {
		l.seen[withinLimit]++
		if now.Bytes > now.MaxBytes && (now.MaxBytes == 0 || !l.countsOnlyPartlySettledSegments(now, exempt)) {
			l.complain("the history is above its limit: %+v", now)
		}
	}
	if anyBelow(l.lastSample.Oldest, now.Oldest) {
		l.explainDrop(l.lastSample, now)
	}
	if anyBelow(now.Oldest, l.dropped) {
		l.complain("records from before %v have come back: %+v after %+v", l.dropped, now, l.lastSample)
	}
	if l.noSeeks || now.Duration == 0 { // otherwise the seek may keep records that the sample took for expired (EX-46)
		l.dropped = now.Oldest
	}
	l.lastSample, l.sameLimits = now, true
}

// anyBelow reports whether the offset of any partition is below its bound.
func anyBelow(offsets, bounds []int64) bool {
	for i, offset := range offsets {
		if offset < bounds[i] {
			return true
		}
	}
	return false
}

// boundSegments records how large the segments can be in which records have entered the history between two samples
// (EX-46).
func (l *historyLedger) boundSegments(last, now sample) {
	history := l.bytes(l.dropped, now.After) // at most
	if history <= 16384 {
		return
	}
	for i, first := range last.Before {
		var block int64 // the records of a block enter at one instant
		for at := (event.Position{Partition: i, Offset: first}); at.Offset < now.After[i]; at.Offset++ {
			if l.inFile {
				block += l.log[at].size()
			}
			l.maxSegment[at] = max(l.maxSegment[at], history/16, block)
		}
	}
}

// countsOnlyPartlySettledSegments reports whether the sample fits a history that can drop nothing for its size, because
// the first segment of each partition ends with an exempt record (EX-45, EX-46). No call shows the segments, so it
// tries each possible end.
func (l *historyLedger) countsOnlyPartlySettledSegments(now sample, exempt int64) bool {
	sums := map[int64]int64{0: 0} // the bytes of some partitions' first segments => the most settled records in them
	var nonEmpty int64
	for i, oldest := range now.Oldest {
		if oldest < now.Before[i] {
			nonEmpty++
		}
		earlier := maps.Clone(sums)
		var segment int64
		for last := (event.Position{Partition: i, Offset: oldest}); last.Offset < now.After[i]; last.Offset++ {
			segment += l.log[last].size()
			if last.Offset == oldest || segment > l.maxSegment[last] {
				continue
			}
			for bytes, settled := range earlier {
				if sum := bytes + segment; sum <= now.Bytes {
					sums[sum] = max(sums[sum], settled+last.Offset-oldest)
				}
			}
		}
	}
	return exempt >= max(nonEmpty, 1) && 0 < now.Records && now.Records <= sums[now.Bytes]
}

// explainDrop finds the limit for which the history has dropped records between two samples.
func (l *historyLedger) explainDrop(last, now sample) {
	switch {
	case now.MaxBytes > 0 && l.bytes(last.Oldest, now.After) > now.MaxBytes:
		l.seen[droppedBySize]++
	case !l.sameLimits:
	case mayHaveGivenWay(last, now):
	case now.Duration > 0:
		l.seen[droppedByTime]++
	case now.MaxBytes > 0:
		l.complain("the history has dropped records within its limit: %+v after %+v", now, last)
	}
}

// mayHaveGivenWay reports whether a partition can have exceeded its capacity between two samples. The history then
// drops records to make room for the replay (EX-50).
func mayHaveGivenWay(last, now sample) bool {
	for i, earliest := range last.Before {
		if now.Next[i]-earliest > taskCapacity {
			return true
		}
	}
	return false
}

// bytes adds up records that are no longer retained, so a reader has reported them.
func (l *historyLedger) bytes(from, to []int64) (sum int64) {
	for i := range from {
		for offset := from[i]; offset < to[i]; offset++ {
			sum += l.log[event.Position{Partition: i, Offset: offset}].size()
		}
	}
	return sum
}

// largest returns the size of the largest record that bytes would add up.
func (l *historyLedger) largest(from, to []int64) (size int64) {
	for i := range from {
		for offset := from[i]; offset < to[i]; offset++ {
			size = max(size, l.log[event.Position{Partition: i, Offset: offset}].size())
		}
	}
	return size
}

// missing names a situation that the test has not reached.
func (l *historyLedger) missing() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, situation := range []string{
		heldByPause, endedBackoffs, droppedBySize, droppedByTime, withinLimit,
		fmt.Sprint(replayed, event.ByPartition), fmt.Sprint(replayed, event.ByKey),
	} {
		if l.seen[situation] == 0 {
			return fmt.Errorf("there were no %s", situation)
		}
	}
	return nil
}

// balance checks the whole log when the live groups have reached the ends of the partitions.
func (l *historyLedger) balance(ends []int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for position, e := range l.log {
		if position.Offset >= ends[position.Partition] {
			l.complain("lost: %+v", e)
		}
	}
	for _, group := range liveGroups {
		l.reached(progress{group, ends, ends})
	}
	for _, s := range l.starts {
		for i := range partitions {
			l.checkStart(s, i)
		}
	}
}

// checkStart checks that a replay has begun at the first record with its time, or else at the end (EX-47).
func (l *historyLedger) checkStart(s replayStart, partition int) {
	timeAt := func(offset int64) int64 { return l.log[event.Position{Partition: partition, Offset: offset}].Time }
	first, oldest := s.Offsets[partition], s.OldestAfter[partition]
	if first < oldest || (first < s.NextBefore[partition] && timeAt(first) < s.Time) {
		l.complain("a replay has begun too early in partition %d: %+v", partition, s)
	}
	for offset := oldest; offset < first; offset++ {
		if timeAt(offset) >= s.Time {
			l.complain("a replay has begun after offset %d of partition %d: %+v", offset, partition, s)
			return
		}
	}
}
