package progress

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

type troubleKind string

const (
	fastFailures troubleKind = "fast"       // records that fail at once
	slowFailures troubleKind = "slow"       // records that fail after 20 seconds
	hangs        troubleKind = "hang"       // records whose handlers never return
	killers      troubleKind = "killer"     // records that crash their process
	slowKillers  troubleKind = "slowkiller" // the same after two minutes, even if the handler has timed out
	storm        troubleKind = "storm"      // many killers at once
	kills        troubleKind = "kills"      // all processes are killed from outside
	longJobs     troubleKind = "long"       // healthy jobs of ten minutes, two at a time
	burst        troubleKind = "burst"      // many healthy records at once
	delays       troubleKind = "delay"      // healthy records with a delay
	fullBroker   troubleKind = "full"       // an import of three times max_bytes
	redeliveries troubleKind = "redeliver"  // 1,100 dead letters are redelivered while their key still fails
	pause        troubleKind = "pause"      // a group is paused
	replay       troubleKind = "replay"     // the group audit is created late, and begins with the history
	repairs      troubleKind = "repair"     // an operator retries, rejects and redelivers
	jam          troubleKind = "jam"        // an import of several times a small capacity
	deployments  troubleKind = "deploy"     // the processes are stopped, killed if that takes too long, and replaced
	leavers      troubleKind = "leave"      // records whose handlers leave their loop, which ends the process
	closers      troubleKind = "close"      // records whose handlers close the connection
	stallers     troubleKind = "stall"      // records whose process is stopped, and then killed
	crowd        troubleKind = "crowd"      // a job for each of 100 workers, and one of the jobs is a killer
)

var (
	sickKinds    = []troubleKind{fastFailures, slowFailures, hangs, killers, slowKillers, storm}
	quitterKinds = []troubleKind{leavers, closers, stallers}
	crashKinds   = []troubleKind{killers, slowKillers, storm, kills, crowd}
	mixedKinds   = slices.Concat(sickKinds,
		[]troubleKind{kills, longJobs, burst, delays, fullBroker, redeliveries, pause, replay, repairs})
	allKinds = slices.Concat(mixedKinds, quitterKinds, []troubleKind{jam, deployments, crowd})
)

const (
	longJob       = 10 * time.Minute
	forever       = 1000 * time.Hour
	smallMaxBytes = 600_000
	smallCapacity = 10
	importSize    = 120
	importPadding = 3 * smallMaxBytes / importSize
	crowdSize     = 100
)

type trouble struct {
	kind   troubleKind
	at     time.Duration
	stage  stage
	count  int           // of records, kills or deployments
	length time.Duration // of a pause or a crowd's job, from a stop to its kill, or between two kills or records
	place  int           // of the killer in a crowd
}

func (t trouble) String() string {
	return fmt.Sprintf("%s*%d@%v/%s", t.kind, t.count, t.at.Round(time.Second), t.stage.group())
}

// key returns a key that no other trouble has.
func (t trouble) key(i int) string { return fmt.Sprintf("%s-%.0f-%d", t.kind, t.at.Seconds(), i) }

// cause returns when the trouble needs no further calls.
func (s *simulation) cause(t trouble) {
	s.ledger.trace("%v begins", t)
	switch t.kind {
	case fastFailures:
		s.sendBurst(t, record{behavior: failing})
	case slowFailures:
		s.sendBurst(t, record{behavior: failing, takes: 20 * time.Second})
	case hangs:
		s.sendBurst(t, record{behavior: failing, takes: forever})
	case killers:
		s.sendBurst(t, record{behavior: killing, takes: 200 * time.Millisecond})
	case slowKillers:
		s.sendBurst(t, record{behavior: killing, takes: 2 * time.Minute})
	case storm:
		s.sendBurst(t, record{behavior: killing, takes: 50 * time.Millisecond})
	case burst:
		s.sendBurst(t, record{takes: s.job})
	case fullBroker:
		t.count = importSize
		s.sendImport(t, importPadding)
	case jam:
		s.sendImport(t, 0)
	case kills:
		for range t.count {
			s.killAll()
			sleep(s.ctx, t.length)
		}
	case longJobs:
		for i := range t.count {
			s.produce(record{key: t.key(i), stage: t.stage, takes: longJob})
			sleep(s.ctx, cmp.Or(t.length, longJob/2))
		}
	case delays:
		s.sendDelayed(t)
	case redeliveries:
		s.redeliverTooEarly(t)
	case pause:
		s.ledger.addPause(t.length)
		s.check(s.operator.Pause(t.stage.topic(), t.stage.group()))
		sleep(s.ctx, t.length)
		s.check(s.operator.Resume(t.stage.topic(), t.stage.group()))
	case replay:
		s.ledger.addReplay(audit)
		s.check(s.operator.CreateGroup(audit.topic(), audit.group(), event.Oldest, s.orders[audit]))
	case repairs:
		s.repair()
	case deployments:
		s.deploy(t)
	case leavers:
		s.sendBurst(t, record{behavior: leaving, takes: 200 * time.Millisecond})
	case closers:
		s.sendBurst(t, record{behavior: closing, takes: 200 * time.Millisecond})
	case stallers:
		s.sendBurst(t, record{behavior: stalling, takes: 200 * time.Millisecond})
	case crowd:
		s.sendCrowd(t)
	}
}

// sendTraffic sends the ordinary records. They come less often when the troubles have all begun, to save time.
func (s *simulation) sendTraffic() {
	for i := 0; s.ctx.Err() == nil; i++ {
		s.produce(record{key: fmt.Sprint("customer-", i*i%101), takes: s.job})
		if s.ledger.now() < 25*time.Minute {
			sleep(s.ctx, 17*time.Second)
		} else {
			sleep(s.ctx, 71*time.Second)
		}
	}
}

// sendBurst sends copies of the record with different keys.
func (s *simulation) sendBurst(t trouble, r record) {
	r.stage = t.stage
	s.ledger.addBurst(t.count, r)
	for i := range t.count {
		r.key = t.key(i)
		s.produce(r)
	}
}

// sendImport fills the pipeline. If a deployment follows, mail handles only one record a second, so that the handlers
// of billing wait for room.
func (s *simulation) sendImport(t trouble, padding int) {
	t.stage = billing
	r := record{takes: s.job, padding: padding}
	if s.has(deployments) {
		r.takesLater = s.slowMail()
		s.ledger.addBurst(t.count, record{stage: mail, takes: r.takesLater})
	}
	s.sendBurst(t, r)
}

func (s *simulation) sendCrowd(t trouble) {
	s.ledger.addBurst(t.count, record{stage: t.stage, takes: t.length})
	for i := range t.count {
		r := record{key: t.key(i), stage: t.stage, takes: t.length}
		if i == t.place {
			r.behavior = killing
			r.takes = 200 * time.Millisecond
		}
		s.produce(r)
	}
}

func (s *simulation) sendDelayed(t trouble) {
	const first = 5 * time.Minute
	r := record{stage: t.stage, takes: s.job}
	for i := range t.count {
		r.key = t.key(i)
		r.delay = first + time.Duration(i)*t.length
		s.produce(r)
	}
	if t.length == 0 && sleep(s.ctx, first) {
		s.ledger.addBurst(t.count, r)
	}
}

func (s *simulation) redeliverTooEarly(t trouble) {
	for range 1100 {
		s.produce(record{key: t.key(0), stage: mail, behavior: rejected})
	}
	s.produce(record{key: t.key(0), stage: mail, behavior: failing})
	if sleep(s.ctx, 5*time.Minute) {
		s.redeliver(mail)
	}
}

// repair ends the back-offs, rejects a failing record in each group of the pipeline, and later redelivers.
func (s *simulation) repair() {
	pipeline := []stage{billing, mail}
	for _, stage := range pipeline {
		s.check(s.operator.RetryNow(stage.topic(), stage.group()))
		if k, at := s.ledger.findFailing(stage); k != nil {
			s.reject(k, at)
		}
	}
	if !sleep(s.ctx, 10*time.Minute) {
		return
	}
	for _, stage := range pipeline {
		s.redeliver(stage)
	}
}

func (s *simulation) reject(k *task, at event.Position) {
	isRejected, err := s.operator.Reject(k.stage.topic(), k.stage.group(), at.Partition, at.Offset)
	s.check(isRejected, err)
	if isRejected {
		s.ledger.addReject(k)
	}
}

func (s *simulation) redeliver(stage stage) {
	deliveries := s.ledger.addRedeliveries(stage, s.readDeadLetters(stage))
	s.check(s.operator.Redeliver(stage.topic(), stage.group(), deliveries))
}
