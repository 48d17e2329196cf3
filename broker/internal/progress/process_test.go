package progress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

const batchWait = 100 * time.Millisecond

var (
	errSick   = errors.New("the record is sick")
	errLeaves = errors.New("the handler leaves its loop")
)

// A process is a connection and its workers, from its start to its crash or exit.
type process struct {
	*simulation
	began      time.Duration
	broker     *event.Broker
	life       context.Context // ends with the crash or the exit
	die        context.CancelFunc
	serving    context.Context // ends with a stop, or after the broker is closed
	stop       context.CancelFunc
	isEnding   atomic.Bool                // a crash or an exit has begun
	killing    sync.WaitGroup             // counts a crash until it has cut the connection
	closed     chan struct{}              // closed after the broker
	names      sync.Map                   // has the name of each member as a key
	services   sync.Map                   // has each *event.Service as a key
	deployment atomic.Pointer[deployment] // that replaces the process, or nil
}

// supervise runs a process that serves these groups, and starts it again whenever it has ended.
func (s *simulation) supervise(stages ...stage) {
	for again := true; again; again = sleep(s.ctx, s.restart) {
		b, err := s.home.connect()
		if err != nil {
			s.check(b, err)
			return
		}
		p := &process{simulation: s, began: s.ledger.now(), broker: b, closed: make(chan struct{})}
		p.life, p.die = context.WithCancel(s.ctx)
		p.serving, p.stop = context.WithCancel(s.ctx)
		s.alive.Store(p, nil)
		s.goroutines.Go(func() { p.run(stages) })
		<-p.life.Done()
		s.alive.Delete(p)
		s.goroutines.Go(func() {
			p.killing.Wait() // otherwise the broker could see a close, which counts no crash
			if s.canCrash || s.ctx.Err() != nil {
				_ = private.CloseNow(b) // it waits for no handler; a file reports a simulated kill
			}
			p.stop()
			if !s.canCrash {
				for service := range p.services.Range {
					service.(*event.Service).Stop(p.life) // gives up on the handlers
				}
			}
			close(p.closed)
		})
		if d := p.deployment.Load(); d != nil {
			<-d.stopped
		}
	}
}

func (s *simulation) killAll() {
	for p := range s.alive.Range {
		p.(*process).crash(nil)
	}
}

// crash ends the process at once. The killer is nil for a kill from outside.
func (p *process) crash(killer *task) {
	if !p.beginEnd() {
		return
	}
	if p.serving.Err() != nil {
		p.ledger.addExit(p, p.held())
	} else {
		p.ledger.addCrash(p, killer, p.held())
	}
	p.killing.Add(1)
	defer p.killing.Done()
	p.die()
	p.home.kill(p.broker)
}

// exit closes the connection, even if handlers run.
func (p *process) exit() {
	if p.beginEnd() {
		p.ledger.addExit(p, p.held())
		p.die()
	}
}

// beginEnd reports whether the caller must end the process. Otherwise the process has ended.
func (p *process) beginEnd() bool {
	time.Sleep(1 + rand.N(time.Microsecond)) // no call is under way at an instant of its own
	if p.isEnding.Swap(true) {
		<-p.life.Done()
	}
	return p.life.Err() == nil
}

// held returns the payloads of the records in flight, if the process takes records before it calls their handler.
func (p *process) held() (payloads [maxStages][]string) {
	for stage := range p.stages {
		if (p.prefetch == 0 && p.style != batches) || p.ledger.now() <= p.startOf(stage) {
			continue
		}
		pending, err := p.operator.Pending(stage.topic(), stage.group(), event.MaxPage)
		p.check(pending, err)
		for _, r := range pending {
			if _, isOwn := p.names.Load(r.Member); isOwn {
				payloads[stage] = append(payloads[stage], r.Record.Payload)
			}
		}
	}
	return payloads
}

// run serves the groups, and exits when a stop has ended all members.
func (p *process) run(stages []stage) {
	var groups sync.WaitGroup
	for _, stage := range stages {
		groups.Go(func() { p.work(stage) })
	}
	groups.Wait()
	if p.serving.Err() != nil {
		p.exit()
	}
}

// work runs the members of a group as soon as the group exists.
func (p *process) work(stage stage) {
	if !sleep(p.serving, p.startOf(stage)+time.Millisecond-p.ledger.now()) {
		return
	}
	run := p.serve
	count := p.workers
	switch p.style {
	case services:
		count = 1
	case loops:
		run = p.loop
	case batches:
		run = p.loopOverBatches
	}
	var members sync.WaitGroup
	for range count {
		name := fmt.Sprint("member-", p.members.Add(1))
		p.names.Store(name, nil)
		members.Go(func() {
			hasLeft := true // unless run returns
			defer func() {
				if hasLeft {
					p.exit()
				}
			}()
			err := run(stage, name)
			hasLeft = false
			if p.life.Err() == nil && (p.serving.Err() == nil || err != nil) {
				p.ledger.addEnd(stage, err)
			}
		})
	}
	members.Wait()
}

func (p *process) serve(stage stage, name string) error {
	handler := func(ctx context.Context, r *event.HeldRecord) error { return p.handle(ctx, stage, r) }
	o := event.ServeOptions{Member: name, Workers: p.workers, HandlerTimeout: p.timeout, Prefetch: p.prefetch}
	service, err := p.broker.Serve(stage.topic(), stage.group(), handler, o)
	if err != nil {
		return err
	}
	p.services.Store(service, nil)
	for service.Running() {
		if !sleep(p.serving, time.Minute) {
			return event.Run(p.serving, service) // not earlier, because it hides a failure while handlers hang
		}
	}
	ctx, cancel := context.WithTimeout(p.life, time.Second)
	defer cancel()
	return service.Wait(ctx)
}

func (p *process) loop(stage stage, name string) error {
	o := event.ConsumeOptions{Member: name, HandlerTimeout: p.timeout}
	handler := func(_ context.Context, r *event.HeldRecord) error {
		if p.failsInLoop(stage, r) {
			r.RetryBecause("")
		}
		return nil
	}
	return p.broker.Consume(p.serving, stage.topic(), stage.group(), handler, o)
}

func (p *process) loopOverBatches(stage stage, name string) error {
	o := event.ConsumeOptions{Member: name, HandlerTimeout: p.timeout}
	size := event.BatchOptions{Size: 8, Wait: batchWait}
	handler := func(_ context.Context, batch event.Batch) error {
		if p.failsInLoop(stage, batch...) {
			batch.RetryBecause("")
		}
		return nil
	}
	return p.broker.ConsumeBatches(p.serving, stage.topic(), stage.group(), handler, o, size)
}

// failsInLoop handles the records, and reports whether that has failed. It ends the goroutine in place of the break of
// other languages, which gives the records back.
func (p *process) failsInLoop(stage stage, records ...*event.HeldRecord) bool {
	err := p.handle(p.life, stage, records...)
	if errors.Is(err, errLeaves) || p.life.Err() != nil {
		runtime.Goexit()
	}
	return err != nil
}

// handle is the handler of a record or a batch. Like a plain function in Python, it runs on when ctx has ended.
func (p *process) handle(ctx context.Context, stage stage, records ...*event.HeldRecord) error {
	a := p.ledger.beginAttempt(p, stage, records)
	err := p.perform(a, records)
	if p.life.Err() != nil {
		<-p.closed // a dead process settles nothing
		return p.life.Err()
	}
	if errors.Is(err, errLeaves) { // the exit ends the attempt
		return err
	}
	if errors.Is(err, broker.ErrFull) { // only a stop ends a wait for room, and that must cost no attempt
		p.ledger.giveBack(a)
		return err
	}
	// The broker decides whether the handler was late, because the change of a replica extends the timeout.
	mayBeLate := p.timeout != 0 && p.ledger.now()-a.began >= p.timeout
	hasError := err != nil || ctx.Err() != nil
	hasFailed := hasError || (mayBeLate && records[0].Revoked())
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
		case leaving, closing, stalling:
			return p.quit(a, k)
		case failing:
			err = errSick
		case rejected:
			records[i].RejectBecause("")
		}
	}
	for _, k := range a.tasks {
		if err == nil {
			err = p.sendOn(k)
		}
	}
	return err
}

// sendOn sends the result of a task to the next stage, if there is one.
func (p *process) sendOn(k *task) error {
	switch {
	case k.stage == billing:
		r := record{key: k.key, stage: mail, takes: cmp.Or(k.takesLater, p.job), padding: k.padding}
		return p.send(p.life, p.broker, r)
	case k.stage == mail && k.behavior == healthy && p.hasCycle && p.deployment.Load() != nil:
		r := record{key: k.key, stage: billing, takes: p.job}
		p.ledger.addBurst(1, r)
		return p.send(p.life, p.broker, r)
	}
	return nil
}
