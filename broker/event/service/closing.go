package service

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/grace"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Closing ends services without dropping their work (SV-41). In memory, their records would be lost, so it first lets
// them handle what can run now. Then it stops them together, and waits for their handlers.
type Closing struct {
	services []*Service
	caller   Caller
}

// NewClosing returns the closing of one service. [Service.CheckWait] must have succeeded.
func NewClosing(s *Service, caller Caller) Closing { return Closing{[]*Service{s}, caller} }

// NewBrokerClosing returns the closing of the services with this Group.Broker. It leaves out the loops, whose threads
// may never come back, and the services on whose handlers a stop has given up.
func NewBrokerClosing(b any, caller Caller) Closing {
	return Closing{slices.DeleteFunc(listServices(b), func(s *Service) bool {
		life := s.state.readLife()
		return life.abandonsHandlers()
	}), caller}
}

// listServices returns the live services with this Group.Broker, without the loops.
func listServices(b any) []*Service {
	return live.list(func(s *Service) bool { return s.group.Broker == b && !s.options.Loop })
}

// IsEmpty reports whether the closing has no service.
func (c Closing) IsEmpty() bool { return len(c.services) == 0 }

// Wait does the closing. If the caller would wait for itself, it only stops the services. ctx ends the wait as in
// [Service.StopAndWait], and the services then stop. closer is the thread of the system that has begun the closing.
func (c Closing) Wait(ctx context.Context, limited bool, closer holder.Thread) {
	ctx = remote.WithWaiting(ctx)
	for _, s := range c.services {
		s.state.signalClose()
	}
	defer time.AfterFunc(grace.Silence, c.logWait).Stop()
	c.finishWork(ctx, closer)
	for _, s := range c.services {
		s.StopBy(c.caller, limited)
	}
	for _, s := range c.services {
		c.awaitStop(ctx, s, limited)
	}
}

// logWait names the services that have work, because the wait may never end: each record may cause another one, or a
// handler may wait for the closer.
func (c Closing) logWait() {
	if c.IsEmpty() {
		return
	}
	services := c.services
	finishesWork := services[0].group.Home == "" && slices.ContainsFunc(services, (*Service).Running)
	if finishesWork {
		services = c.listAll()
	}
	for _, s := range services {
		running := len(listHeld([]*Service{s}))
		hasWork := running > 0
		if finishesWork && s.Running() {
			records, _ := s.member.Runnable(0)
			hasWork = hasWork || len(records) > 0
		}
		if hasWork {
			s.state.notify(s.group.warning("close waits for a service", slog.Int("running", running)))
		}
	}
}

// listAll returns all services of the broker, except the caller's.
func (c Closing) listAll() []*Service {
	isCaller := func(s *Service) bool { return s == c.caller.Service }
	return slices.DeleteFunc(listServices(c.services[0].group.Broker), isCaller)
}

// awaitStop also returns if [Service.Close] comes meanwhile, because the workers can then finish no record.
func (c Closing) awaitStop(ctx context.Context, s *Service, limited bool) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		s.state.await(ctx, func() bool { return s.state.life.closed })
		cancel(ErrAbandoned)
	}()
	s.StopAndWait(ctx, limited, c.caller)
}

// finishWork returns when the services have handled what can run now.
func (c Closing) finishWork(ctx context.Context, closer holder.Thread) {
	if c.IsEmpty() || c.services[0].group.Home != "" {
		return
	}
	for _, s := range c.services {
		w := s.newStop(c.caller)
		if !waits.begin(w) {
			return
		}
		defer waits.end(w)
	}
	for _, s := range c.services {
		s.batches.hurry()
	}
	work := newLastWork(c, closer)
	defer closings.add(work)()
	work.await(ctx)
}
