package progress

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

var errSick = errors.New("the record is sick")

// A process is a connection and its workers, from its start to its crash.
type process struct {
	*simulation
	broker  *event.Broker
	life    context.Context // ends with the crash
	die     context.CancelFunc
	crashed sync.Once
	closed  chan struct{} // closed after the broker
}

// supervise runs a process that serves these groups, and starts it again after each crash.
func (s *simulation) supervise(stages ...stage) {
	for again := true; again; again = sleep(s.ctx, s.restart) {
		b, err := s.home.connect()
		if err != nil {
			s.check(b, err)
			return
		}
		p := &process{simulation: s, broker: b, closed: make(chan struct{})}
		p.life, p.die = context.WithCancel(s.ctx)
		s.alive.Store(p, nil)
		for _, stage := range stages {
			s.goroutines.Go(func() { p.work(stage) })
		}
		<-p.life.Done()
		s.alive.Delete(p)
		s.goroutines.Go(func() {
			_ = b.Close() // always nil
			close(p.closed)
		})
	}
}

func (s *simulation) killAll() {
	for p := range s.alive.Range {
		p.(*process).crash(nil)
	}
}

// crash ends the process. The killer is nil for a kill from outside.
func (p *process) crash(killer *task) {
	time.Sleep(1 + rand.N(time.Microsecond)) // no call is under way at an instant of its own
	p.crashed.Do(func() {
		p.ledger.addCrash(p, killer)
		p.die()
		p.home.kill(p.broker)
	})
}

// work starts the workers of a group as soon as the group exists.
func (p *process) work(stage stage) {
	if !sleep(p.life, p.startOf(stage)+time.Millisecond-p.ledger.now()) {
		return
	}
	run := p.serve
	members := p.workers
	switch p.style {
	case services:
		members = 1
	case loops:
		run = p.loop
	case batches:
		run = p.loopOverBatches
	}
	for range members {
		p.goroutines.Go(func() {
			if err := run(stage); p.life.Err() == nil {
				p.ledger.addEnd(stage, err)
			}
		})
	}
}

func (p *process) serve(stage stage) error {
	handler := func(ctx context.Context, r *event.HeldRecord) error { return p.handle(ctx, stage, r) }
	o := event.ServeOptions{Workers: p.workers, HandlerTimeout: p.timeout, Prefetch: p.prefetch}
	service, err := p.broker.Serve(stage.topic(), stage.group(), handler, o)
	if err != nil {
		return err
	}
	for service.Running() && p.life.Err() == nil {
		sleep(p.life, time.Minute)
	}
	ctx, cancel := context.WithTimeout(p.life, time.Second)
	defer cancel()
	return service.Wait(ctx)
}

func (p *process) loop(stage stage) error {
	o := event.ConsumeOptions{HandlerTimeout: p.timeout}
	for r, err := range p.broker.Consume(p.ctx, stage.topic(), stage.group(), o) {
		if err != nil {
			return err
		}
		if p.handle(p.life, stage, r) != nil {
			r.Retry()
		}
	}
	return nil
}

func (p *process) loopOverBatches(stage stage) error {
	o := event.ConsumeOptions{HandlerTimeout: p.timeout}
	size := event.BatchOptions{Size: 8, Wait: 100 * time.Millisecond}
	for batch, err := range p.broker.ConsumeBatches(p.ctx, stage.topic(), stage.group(), o, size) {
		if err != nil {
			return err
		}
		if p.handle(p.life, stage, batch...) != nil {
			batch.Retry()
		}
	}
	return nil
}

// handle is the handler of a record or a batch. Like a plain function in Python, it runs on when ctx has ended.
func (p *process) handle(ctx context.Context, stage stage, records ...*event.HeldRecord) error {
	a := p.ledger.beginAttempt(p, stage, records)
	err := p.perform(a, records)
	if p.life.Err() != nil {
		<-p.closed // a dead process settles nothing
		return p.life.Err()
	}
	// The broker decides whether the handler was late, because the change of a replica extends the timeout.
	mayBeLate := p.timeout != 0 && p.ledger.now()-a.began >= p.timeout
	hasFailed := err != nil || ctx.Err() != nil || mayBeLate && records[0].Revoked()
	p.ledger.endAttempt(a, hasFailed)
	if hasFailed && err == nil && stage == billing { // it has sent its results, and so will the next attempt
		p.ledger.addBurst(len(records), record{stage: mail, takes: p.job})
	}
	return err
}

func (p *process) perform(a *attempt, records []*event.HeldRecord) (err error) {
	if !sleep(p.life, a.takes) {
		return p.life.Err()
	}
	for i, k := range a.tasks {
		switch k.behavior {
		case killing:
			p.crash(k)
			return errSick
		case failing:
			err = errSick
		case rejected:
			records[i].Reject()
		}
	}
	for _, k := range a.tasks {
		if err == nil && k.stage == billing {
			err = p.send(p.life, p.broker, record{key: k.key, stage: mail, takes: p.job, padding: k.padding})
		}
	}
	return err
}
