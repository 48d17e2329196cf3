package progress

import (
	"time"
)

// The numbers of the promise.
const (
	baseWait     = 10 * time.Second
	wearOff      = 4 // a delay lasts this many times its length
	handlerLimit = 15 * time.Minute
	maxCrashes   = 4
	retryFor     = time.Hour
	retrySlack   = 2 * time.Minute
	stopSlack    = time.Second
	roomGrace    = time.Second
	roomSlack    = 100 * time.Millisecond
	freeReturns  = 3
	maxBackoff   = time.Minute // jitter takes up to half of it
)

// A judge compares a ledger with the promise in the package's comment.
type judge struct {
	*ledger
	verdict verdict

	longestFailure time.Duration           // A
	longestHandler time.Duration           // H
	suspects       int                     // records of at least two crashes, or five returns
	worked         map[*task]time.Duration // the time that is a record's own work, and so no wait
	blamed         map[*task]int           // the crashes for which a record accounts
	caused         map[*task]int           // the blamed crashes that the record itself has caused
	busy           [maxStages][]span       // when a record may have found no worker
}

func judgeRun(l *ledger) verdict {
	l.mu.Lock()
	defer l.mu.Unlock()
	j := &judge{ledger: l, worked: map[*task]time.Duration{}, blamed: map[*task]int{}, caused: map[*task]int{}}
	j.measure()
	free := freeTimes(l)
	for _, k := range l.tasks {
		from, isFree := free[k]
		switch {
		case k.due == never:
			j.checkSend(k)
		case k.behavior == healthy && k.dead != never:
			j.checkDeadLetter(k)
		case k.behavior == healthy && isFree:
			j.checkWait(k, from)
		case k.behavior != healthy:
			j.checkCrashes(k)
			if isFree && l.attemptTime(k.takes) != forever {
				j.checkRetries(k, from)
			}
		}
	}
	for _, end := range l.ends { // no plan has enough hanging records to excuse that
		j.verdict.addFault(serviceEnds, "%s", end)
	}
	j.checkStops()
	j.checkAttempts()
	j.checkQuitters()
	for _, example := range l.excesses {
		j.verdict.addFault(limitBreaks, "%s", example)
	}
	j.verdict.crashes = len(l.crashes)
	return j.verdict
}

func (j *judge) measure() {
	for _, a := range j.attempts {
		took := min(a.ended, j.now()) - a.began
		j.longestHandler = max(j.longestHandler, min(j.attemptTime(max(took, a.takes)), handlerLimit))
		for _, k := range a.tasks {
			j.worked[k] += min(took, k.takes)
			if takes := j.attemptTime(k.takes); k.behavior != healthy && takes != forever {
				j.longestFailure = max(j.longestFailure, takes)
			}
		}
	}
	for _, k := range j.tasks {
		if len(k.losses) >= 2 || k.isIsolatedByReturns() {
			j.suspects++
		}
	}
	for _, c := range j.crashes {
		j.blamed[c.culprit()]++
		if c.culprit() == c.killer {
			j.caused[c.killer]++
		}
	}
	for stage := range j.stages {
		j.busy[stage] = busySpans(j.ledger, stage)
	}
}

// delay returns what the events add to the bound of a record that waits between these times.
func (j *judge) delay(k *task, from, to time.Duration) (sum time.Duration) {
	var worn time.Duration // until when the sum has worn off
	for _, e := range j.events {
		if e.at > to {
			break
		}
		until := min(e.at, from)
		sum = max(sum-(until-worn)/wearOff, 0) + e.standstill + 2*e.work
		worn = until
		if e.isThirdCrash {
			sum += 2 * j.longestHandler
		}
	}
	sum = max(sum-(from-worn)/wearOff, 0)
	if k.behavior == healthy {
		sum += time.Duration(k.failedReturns(to)) * maxBackoff
	}
	singly := time.Duration(j.suspects-1) * j.longestHandler
	if k.isIsolatedByReturns() {
		sum += singly
	} else if len(k.losses) >= 2 {
		together := 2 * singly / time.Duration(j.workersFor(k.stage))
		sum += min(singly, min(max(k.cleared()-from, 0), singly)+together)
	}
	return sum
}

func (j *judge) waitBound(k *task, from, to time.Duration) time.Duration {
	return baseWait + 2*j.longestFailure + 2*j.job + j.delay(k, from, to)
}

// checkWait has the first sentence.
func (j *judge) checkWait(k *task, from time.Duration) {
	to := min(k.handled, j.now())
	wait := max(to-from-j.worked[k], 0)
	bound := j.waitBound(k, from, to)
	if wait > bound {
		j.verdict.addFault(healthyWaits, "%v has waited %v from %v on, with %d crashes, %d failures; the bound is %v",
			k, rounded(wait), rounded(from), len(k.losses), k.failures, rounded(bound))
	}
	if k.handled == never && (wait > 0 || k.takes > j.job || k.delay > 0) {
		j.verdict.awaited++
	}
	j.verdict.waits.add(waits{count: 1, sum: wait, longest: wait, share: float64(wait) / float64(bound)})
}

// checkSend has the first sentence for a record that still waits for room.
func (j *judge) checkSend(k *task) {
	if k.offered == never {
		return
	}
	j.verdict.awaited++
	if j.now()-k.offered > j.waitBound(k, k.offered, j.now()) {
		j.verdict.addFault(healthyWaits, "%v has found no room since %v", k, rounded(k.offered))
	}
}

// checkDeadLetter has the second sentence.
func (j *judge) checkDeadLetter(k *task) {
	isUnlucky := k.lossesAt(k.dead, k.dead) >= 3 && k.losses[len(k.losses)-1].killer == nil
	if !isUnlucky && k.lostAfter < handlerLimit {
		j.verdict.addFault(healthyDies, "%v at %v, after %d crashes: %s", k, rounded(k.dead), len(k.losses), k.reason)
	}
}

// checkCrashes has the third sentence.
func (j *judge) checkCrashes(k *task) {
	bound := maxCrashes
	blameBound := maxCrashes
	if j.timeout != 0 && k.takes > j.timeout {
		bound += j.processes - 1
		// Each timeout clears it, so other killers can cost it six attempts and three overdue handlers.
		blameBound = max(bound, 6+3)
	}
	switch {
	case k.behavior != killing:
	case j.caused[k] > bound:
		j.verdict.addFault(killerGoesOn, "%v has crashed %d processes; the bound is %d", k, j.caused[k], bound)
	case j.blamed[k] > blameBound:
		j.verdict.addFault(killerGoesOn, "%v accounts for %d crashes; the bound is %d", k, j.blamed[k], blameBound)
	}
}

// checkRetries has the fourth sentence.
func (j *judge) checkRetries(k *task, from time.Duration) {
	to := min(k.dead, j.now())
	if k.dead == never && (k.behavior == killing || from < j.length-retryFor) {
		j.verdict.awaited++
	}
	bound := retryFor + retrySlack + 2*j.longestFailure
	if to-from <= bound {
		return
	}
	bound += j.delay(k, from, to)
	for _, busy := range j.busy[k.stage] {
		bound += max(min(busy.to, to)-max(busy.from, from), 0)
	}
	if to-from > bound {
		j.verdict.addFault(failingStays, "%v was retried for %v from %v on; the bound is %v",
			k, rounded(to-from), rounded(from), rounded(bound))
	}
}

// checkStops has the sixth sentence.
func (j *judge) checkStops() {
	for p, stop := range j.stops {
		due := stop.from
		var roomDue time.Duration // when the last wait for room has ended
		for _, a := range j.attempts {
			if a.process == p && a.began <= stop.from && a.ended >= stop.from {
				due = max(due, a.began+a.takes)
				roomDue = max(roomDue, max(stop.from, a.began+a.takes)+time.Duration(len(a.tasks))*roomGrace)
			}
		}
		if to := min(stop.to, j.now()); to > max(due+stopSlack, roomDue+roomSlack) {
			j.verdict.addFault(stopHangs, "the stop at %v has lasted %v; its handlers needed %v",
				rounded(stop.from), rounded(to-stop.from), rounded(due-stop.from))
		}
	}
}

// takenAfter returns a time before the records of the attempt were taken. A later conviction cannot change their
// numbers.
func (j *judge) takenAfter(a *attempt) time.Duration {
	switch {
	case j.prefetch > 0:
		return a.process.began
	case j.style == batches:
		return a.began - batchWait - time.Millisecond
	}
	return a.began - time.Millisecond
}

// checkAttempts has the seventh sentence.
func (j *judge) checkAttempts() {
	failures := map[*task]int{}
	wasLate := map[*task]bool{} // the broker may then count attempts that no handler sees
	for _, a := range j.attempts {
		for i, k := range a.tasks {
			bound := 1 + failures[k] + k.lossesAt(a.began, j.takenAfter(a)) + k.failedReturns(a.began)
			if k.behavior == healthy && !wasLate[k] && a.numbers[i] > bound {
				j.verdict.addFault(attemptIsLost, "%v has attempt %d at %v; the bound is %d",
					k, a.numbers[i], rounded(a.began), bound)
			}
			if a.hasFailed {
				failures[k]++
			}
			if j.timeout != 0 && a.ended-a.began >= j.timeout {
				wasLate[k] = true
			}
		}
	}
}

// checkQuitters has the first half of the eighth sentence; checkRetries has the second.
func (j *judge) checkQuitters() {
	if j.has(repairs) { // RetryNow ends the back-off
		return
	}
	returns := map[*task]int{}
	backoffEnd := map[*task]time.Duration{}
	for _, a := range j.attempts {
		hasTimedOut := j.timeout != 0 && a.ended-a.began >= j.timeout
		for _, k := range a.tasks {
			if a.began < backoffEnd[k] {
				j.verdict.addFault(quitterGoesOn, "%v is back at %v, after %d returns", k, rounded(a.began), returns[k])
			}
			if !k.behavior.quits() || !a.isReturn || hasTimedOut {
				continue
			}
			if returns[k]++; returns[k] > freeReturns {
				backoffEnd[k] = a.ended + maxBackoff/2 - time.Second
			}
		}
	}
}
