package pubsub

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A worker is a goroutine that processes the deliveries of a lane or of the
// pool.
type worker struct {
	broker *Broker
	source *engine.Worker
	call   call
	ends   bool // whether it ends without a replacement
	done   chan struct{}
}

// start starts a worker. The caller holds b.mu.
func (b *Broker) start(source *engine.Worker) {
	w := &worker{broker: b, source: source, done: make(chan struct{})}
	b.workers[w] = struct{}{}
	go w.run()
}

func (b *Broker) startAnother(source *engine.Worker) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.start(source)
}

func (b *Broker) allWorkers() []*worker {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Collect(maps.Keys(b.workers))
}

func (w *worker) run() {
	defer w.call.register()()
	defer func() {
		if !w.ends { // a handler called Goexit
			w.broker.startAnother(w.source)
		}
		w.leave()
	}()
	for !w.ends {
		w.serve()
	}
}

// serve waits for a delivery and processes it.
func (w *worker) serve() {
	d, err := w.source.Next(time.Hour, math.MaxInt)
	if d == nil {
		w.ends = err != nil
		return
	}
	if d.Spare {
		w.broker.startAnother(w.source)
	}
	defer func() {
		w.call.delivery.Store(nil)
		w.ends = !w.call.stays
	}()
	w.call.run(d, w.broker.engine.Options().HandlerTimeout)
}

func (w *worker) leave() {
	w.broker.mu.Lock()
	delete(w.broker.workers, w)
	w.broker.mu.Unlock()
	close(w.done)
}

// waitForWorkers waits until the current workers have ended, except for those
// whose call has timed out (PS-11), and reports whether there were any. Call it
// when the engine is done: then no other handlers are running.
func (b *Broker) waitForWorkers() (found bool) {
	for _, w := range b.allWorkers() {
		if d := w.call.delivery.Load(); d == nil || !d.TimedOut() {
			<-w.done
			found = true
		}
	}
	return found
}
