package progress

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A simulation is one run of a plan in a home.
type simulation struct {
	plan
	t        *testing.T
	ctx      context.Context // ends with the run
	home     home
	canCrash bool          // otherwise all processes share one broker
	operator *event.Broker // sends and repairs, and never crashes
	ledger   *ledger

	goroutines   sync.WaitGroup
	troublesLeft atomic.Int64
	members      atomic.Int64 // counts the names of members
	alive        sync.Map     // has each running *process as a key
}

// simulate runs the plan on a fake clock.
func simulate(t *testing.T, kind homeKind, p plan) (v verdict) {
	synctest.Test(t, func(t *testing.T) {
		var options eventbroker.Options
		if p.has(fullBroker) {
			options.MaxBytes = smallMaxBytes
		}
		if p.has(jam) {
			options.Capacity = smallCapacity
		}
		h := kind.open(t, options)
		operator, err := h.connect()
		require.NoError(t, err)
		ctx, end := context.WithCancel(t.Context())
		s := &simulation{plan: p, t: t, ctx: ctx, home: h, operator: operator, ledger: newLedger(p, kind.detection)}
		s.canCrash = kind.canCrash()
		s.createTopics()
		s.start()
		v = s.awaitVerdict()
		end()
		s.goroutines.Wait()
		assert.NoError(t, operator.Close())
		time.Sleep(time.Minute) // for the goroutines that the closed brokers have left
	})
	return v
}

func (s *simulation) createTopics() {
	for stage := range s.stages {
		s.check(s.operator.Create(stage.topic(), s.partitions))
		if s.startOf(stage) == 0 {
			s.check(s.operator.CreateGroup(stage.topic(), stage.group(), s.orders[stage]))
		}
		if s.retains {
			s.check(s.operator.Retain(stage.topic(), event.Retention{Duration: 30 * time.Minute}))
		}
	}
}

func (s *simulation) start() {
	all := []stage{billing, mail, audit}[:s.stages]
	for range s.processes {
		if !s.isSplit {
			s.goroutines.Go(func() { s.supervise(all...) })
			continue
		}
		for _, stage := range all {
			s.goroutines.Go(func() { s.supervise(stage) })
		}
	}
	s.goroutines.Go(s.sendTraffic)
	for _, t := range s.troubles {
		s.troublesLeft.Add(1)
		s.goroutines.Go(func() {
			defer s.troublesLeft.Add(-1)
			if sleep(s.ctx, t.at) {
				s.cause(t)
			}
		})
	}
}

// awaitVerdict returns at the end of the plan, or earlier if the troubles are over and the judge awaits no record.
func (s *simulation) awaitVerdict() verdict {
	for {
		isCalm := s.troublesLeft.Load() == 0
		time.Sleep(5*time.Minute + 333*time.Microsecond) // odd, so that no call is under way
		isOver := s.ledger.now() >= s.length
		if !isCalm && !isOver {
			continue
		}
		for stage := range s.stages {
			s.readDeadLetters(stage)
		}
		if v := judgeRun(s.ledger); isOver || v.awaited == 0 {
			return v
		}
	}
}

func (s *simulation) readDeadLetters(stage stage) []event.Failure {
	failures, err := s.operator.Failures(stage.topic(), stage.group())
	s.check(failures, err)
	s.ledger.addDeadLetters(stage, failures)
	return failures
}

// produce sends a record from outside the pipeline.
func (s *simulation) produce(r record) { s.check(nil, s.send(s.ctx, s.operator, r)) }

// send waits for room without a limit.
func (s *simulation) send(ctx context.Context, b *event.Broker, r record) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	payload := s.ledger.beginSend(r)
	o := event.SendOptions{Key: r.key, Delay: r.delay, Timeout: event.Forever}
	position, err := b.Send(ctx, r.stage.topic(), payload, o)
	s.ledger.endSend(payload, position, err)
	if err == nil && s.has(jam, fullBroker) {
		s.checkLimits(r.stage.topic())
	}
	return err
}

// checkLimits has the ninth sentence. A broker is full only after a record has passed max_bytes, and each empty
// partition then still takes a record (OP-03). A record that one group has taken counts twice until the other has it.
func (s *simulation) checkLimits(topic string) {
	status, err := s.operator.Inspect(topic)
	s.check(status, err)
	const largestRecord = importPadding + 100
	copies := 0
	if groups := status.Groups; len(groups) == 2 {
		copies = max(groups[0].InFlight, groups[1].InFlight)
	}
	hasTooManyBytes := status.UsedBytes > int64(smallMaxBytes+(s.partitions+copies)*largestRecord)
	if hasTooManyBytes || status.Retained > s.partitions*status.Capacity {
		l := s.ledger
		l.mu.Lock()
		defer l.mu.Unlock()
		l.excesses = append(l.excesses, fmt.Sprintf("%s has %d records and %d bytes at %v",
			topic, status.Retained, status.UsedBytes, rounded(l.now())))
	}
}

// check fails the test if a call has failed before the end of the run.
func (s *simulation) check(_ any, err error) {
	if s.ctx.Err() == nil {
		assert.NoError(s.t, err)
	}
}

// sleep returns false if ctx has ended.
func sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}
