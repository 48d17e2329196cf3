package progress

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// drawPlan returns the plan of a seed. If kinds is empty, the seed also chooses the kinds of trouble.
func drawPlan(seed uint64, kinds []troubleKind, canCrash bool) plan {
	r := rand.New(rand.NewPCG(seed, 0))
	p := plan{
		stages:     pick[stage](r, 2, 2, 3),
		processes:  pick(r, 1, 1, 2, 3),
		isSplit:    r.IntN(6) == 0,
		workers:    pick(r, 1, 3, 10),
		style:      pick(r, services, services, services, loops, batches),
		partitions: pick(r, 1, 1, 4),
		prefetch:   pick(r, 0, 0, 0, 64),
		timeout:    pick(r, 0, 30*time.Second),
		retains:    r.IntN(4) == 0,
		job:        pick(r, 100*time.Millisecond, 100*time.Millisecond, time.Second, 4*time.Second),
		restart:    pick(r, time.Second, 5*time.Second, 15*time.Second),
	}
	if r.IntN(3) == 0 {
		p.partitions = pick(r, 4, 16)
		for s := range p.orders {
			p.orders[s] = pick(r, event.ByPartition, event.ByPartition, "")
		}
	}
	if len(kinds) == 0 {
		kinds = drawKinds(r, seed, canCrash)
	}
	for _, kind := range kinds {
		p.troubles = append(p.troubles, trouble{kind: kind})
	}
	if p.has(deployments) {
		p.isRolling = r.IntN(3) == 0
		p.hasCycle = r.IntN(2) == 0
	}
	p.fitToPromise()
	for i, kind := range kinds {
		p.troubles[i] = drawTrouble(r, p, kind)
	}
	p.deployDuringImport(r)
	return p.withDefaults()
}

// drawKinds returns the kinds of trouble of a seed. Its last digit decides on deployments, quitters and crowds, so that
// any ten seeds in a row have them all.
func drawKinds(r *rand.Rand, seed uint64, canCrash bool) []troubleKind {
	kinds := drawMixture(r, canCrash)
	switch digit := seed % 10; {
	case digit == 6:
		kinds = append(kinds, deployments)
	case digit == 7:
		kinds = append(kinds, deployments, fullBroker)
	case digit == 8 && canCrash: // other sick records would fill the small windows
		kinds = []troubleKind{burst, deployments, jam, pick(r, burst, pause, kills, killers)}
	case digit == 8:
		kinds = []troubleKind{burst, deployments, jam, pick(r, burst, pause)}
	case digit == 9:
		kinds = append(kinds, pick(r, quitterKinds...))
	case digit == 0 && canCrash:
		kinds = []troubleKind{burst, crowd, pick(r, burst, fastFailures, kills, killers, deployments)}
	}
	if !canCrash && slices.Contains(kinds, deployments) { // only a kill would end the stop
		kinds = slices.DeleteFunc(kinds, func(kind troubleKind) bool { return kind == hangs })
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// drawMixture returns a burst, one kind of sick records, and up to four other kinds.
func drawMixture(r *rand.Rand, canCrash bool) []troubleKind {
	kinds := []troubleKind{burst}
	from := sickKinds
	for count := 3 + r.IntN(4); len(kinds) < count; {
		kind := pick(r, from...)
		if canCrash || !slices.Contains(crashKinds, kind) {
			kinds = append(kinds, kind)
			from = mixedKinds
		}
	}
	return kinds
}

// fitToPromise changes the deployment so that the promise covers its troubles.
func (p *plan) fitToPromise() {
	if p.has(fullBroker) { // the records behind a failing one would fill max_bytes
		clear(p.orders[:])
	}
	if p.has(jam) { // a window must have a record for each worker, and billing must be faster than mail
		p.workers = min(p.workers, 3)
		p.partitions = min(p.partitions, 4)
		p.job = 100 * time.Millisecond
	}
	if p.has(leavers) && p.style == services {
		p.style = loops
	}
	if p.has(crowd) {
		p.style = services
		p.workers = crowdSize
		p.processes = min(p.processes, 2)
		clear(p.orders[:])
	}
	if p.has(replay) {
		p.stages = maxStages
		p.retains = true
	}
	hasOwners := slices.Contains(p.orders[:], event.ByPartition)
	slowJobHoldsUpOthers := p.has(longJobs, hangs) && (p.style == batches || hasOwners)
	hangTimesOut := p.has(hangs) && p.timeout != 0
	if slowJobHoldsUpOthers || hangTimesOut {
		p.style = services
	}
	if p.style != services {
		p.workers = min(p.workers, 3) // each loop is a member, and costs processor time
		p.prefetch = 0
	}
	if p.has(longJobs) || (p.has(hangs) && p.timeout == 0) { // they keep some workers, so there must be others
		p.workers = 10
	}
	if p.has(longJobs) && p.timeout != 0 {
		p.timeout = longJob + time.Minute
	}
	if p.has(deployments) && p.has(fullBroker, jam) && p.timeout != 0 { // a healthy job is shorter than that
		p.timeout = max(p.timeout, p.slowMail()+time.Second)
	}
}

func drawTrouble(r *rand.Rand, p plan, kind troubleKind) trouble {
	t := trouble{
		kind:  kind,
		at:    time.Minute + time.Duration(r.IntN(600_000))*time.Millisecond,
		stage: stage(r.IntN(int(p.stages))),
		count: 1,
	}
	isSickWhileFull := p.has(fullBroker) && slices.Contains(sickKinds, kind)
	hitsReplayingStage := p.has(replay) && t.stage == audit
	if isSickWhileFull || hitsReplayingStage {
		t.stage = mail // it exists from the start, and can hold up billing
	}
	switch kind {
	case fastFailures:
		t.count = pick(r, 1, 1, 12)
	case slowFailures:
		t.count = min(pick(r, 1, 6)*p.workersFor(t.stage), 60)
		if p.has(repairs) { // RetryNow puts them all before the healthy records
			t.count = min(t.count, p.workersFor(t.stage))
		}
	case hangs:
		t.count = pick(r, 1, 2)
	case killers:
		t.count = pick(r, 1, 1, 3)
	case storm:
		t.count = 12
	case kills:
		t.at += 5 * time.Minute
		t.count = pick(r, 2, 2, 3)
		t.length = pick(r, 25*time.Second, 2*time.Minute)
	case longJobs:
		t.at /= 10
		t.count = 8
	case burst:
		t.at += pick(r, 0, 30*time.Minute, 30*time.Minute)
		t.count = 50
	case delays:
		t.count = 20
		t.length = pick(r, 0, 97*time.Second)
	case pause:
		t.length = pick(r, time.Minute, 10*time.Minute)
	case fullBroker:
		t.at += 8 * time.Minute
		t.count = importSize
	case replay, repairs:
		t.at += 8 * time.Minute
	case jam:
		t.count = 30 + 30*p.partitions
	case deployments:
		t.at += pick(r, 0, 5*time.Minute)
		t.count = pick(r, 1, 2, 4)
		t.length = pick(r, 2*time.Second, 30*time.Second, 2*time.Minute)
	case leavers, closers, stallers:
		t.count = pick(r, 1, 1, 2)
	case crowd:
		t.count = crowdSize
		t.place = r.IntN(crowdSize)
		t.length = pick(r, time.Second, 5*time.Second, 20*time.Second)
	}
	return t
}

// deployDuringImport moves the first deployment to a time at which an import fills the pipeline.
func (p *plan) deployDuringImport(r *rand.Rand) {
	deployment := slices.IndexFunc(p.troubles, func(t trouble) bool { return t.kind == deployments })
	for _, t := range p.troubles {
		if deployment >= 0 && (t.kind == fullBroker || t.kind == jam) {
			offset := time.Duration(r.IntN(t.count*500)) * time.Millisecond
			p.troubles[deployment].at = t.at + offset - cycleLead
		}
	}
}
