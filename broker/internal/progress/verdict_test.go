package progress

import (
	"fmt"
	"time"
)

// A fault is the violation of a sentence of the promise.
type fault string

const (
	healthyWaits  fault = "a healthy record waits too long"
	healthyDies   fault = "a healthy record is a dead letter"
	killerGoesOn  fault = "a killer crashes too many processes"
	failingStays  fault = "a failing record stays too long"
	serviceEnds   fault = "a service ends by itself"
	stopHangs     fault = "a stop outlasts its handlers"
	attemptIsLost fault = "a healthy record has lost an attempt"
	quitterGoesOn fault = "a quitter comes back without a back-off"
	limitBreaks   fault = "a topic exceeds its limits"
)

// A verdict is the judge's result for a run so far.
type verdict struct {
	faults  map[fault]string // the first example of each
	waits   waits
	crashes int
	awaited int // records about which a longer run would tell more
}

func (v *verdict) addFault(f fault, format string, arguments ...any) {
	if v.faults == nil {
		v.faults = map[fault]string{}
	}
	if v.faults[f] == "" {
		v.faults[f] = fmt.Sprintf(format, arguments...)
	}
}

// waits sums up the waits of healthy records.
type waits struct {
	count        int
	sum, longest time.Duration
	share        float64 // the largest ratio of a wait to its bound
}

func (w *waits) add(other waits) {
	w.count += other.count
	w.sum += other.sum
	w.longest = max(w.longest, other.longest)
	w.share = max(w.share, other.share)
}

func (w waits) String() string {
	return fmt.Sprintf("%d healthy records, mean wait %.1f s, longest %.0f s, at most %.0f%% of the bound",
		w.count, w.sum.Seconds()/float64(max(w.count, 1)), w.longest.Seconds(), 100*w.share)
}

func rounded(d time.Duration) time.Duration { return d.Round(time.Second) }
