package runner

import (
	"fmt"

	"github.com/eventbroker/eventbroker/conformance/kit/history"
)

// A Tally counts the histories of a concurrent case.
type Tally struct {
	Histories int
	Calls     int // made by threads
	Overlap   int // calls that began while another one was running
	Met       int // histories that could have shown a race; the count stops when there are enough

	unknown int
}

// Share returns the percentage of calls that overlapped.
func (t Tally) Share() float64 { return 100 * float64(t.Overlap) / float64(max(1, t.Calls)) }

// The threads must meet in these percentages of the rounds. If a broker unlocks between a check and a change, about one
// in five such histories of a long case shows that. In a short case, a right broker may get only one in a second.
const (
	WantedMeetings = 25 // until then, the case goes on
	LeastMeetings  = 2  // with fewer, it has no result
)

// A goal says in how many histories the threads must meet.
type goal struct {
	wanted, least int
	needsContest  func() bool // reports whether mere overlap is no meeting; see [history.History.Contested]
}

func goalFor(rounds int) goal {
	share := func(percent int) int { return (rounds*percent + 99) / 100 }
	return goal{wanted: share(WantedMeetings), least: share(LeastMeetings)}
}

func (t *Tally) add(h history.History, j history.Judgement, overlap *int64, g goal) {
	t.Histories++
	for _, op := range h.Ops {
		if op.Thread > 0 {
			t.Calls++
		}
	}
	if j.Verdict == history.Unknown {
		t.unknown++
	}
	overlapping := h.Overlapping()
	if overlap != nil {
		overlapping = int(min(*overlap, int64(overlapping))) // the adapter may make several calls of the library for one
	}
	t.Overlap += overlapping
	mayCount := overlapping > 0 && j.Verdict == history.Linearizable && t.Met < g.wanted
	if mayCount && (h.Contested(searchLimit) || !g.needsContest()) {
		t.Met++
	}
}

// verdict returns the verdict if no history was illegal.
func (t Tally) verdict(g goal) (Verdict, string) {
	switch {
	case t.unknown > 0:
		return Incomplete, fmt.Sprintf("%d of %d histories took longer than %v to check; are the times of the calls in nanoseconds?", t.unknown, t.Histories, searchLimit)
	case t.Met < g.least:
		return Incomplete, fmt.Sprintf("the threads met in only %d of %d histories instead of %d, so a race could not show; "+
			`use more idle cores; an adapter that makes one call at a time must declare "serial": true`, t.Met, t.Histories, g.least)
	}
	return Pass, ""
}
