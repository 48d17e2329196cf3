package event

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// roomGrace is how long a handler's send waits for room during a stop. The next stage of its pipeline may still finish
// its running handlers, which makes room.
const roomGrace = time.Second

// A roomWait is a sender that waits for room. If a handler has made the send, a stop of that handler ends the wait
// (SV-35). Otherwise the stop could wait for ever, because the workers that would make room have stopped, too.
type roomWait struct {
	queuedSender
	broker *Broker
	topic  string

	mu       sync.Mutex // guards the rest; held while the sender stops
	holds    []holder.Hold
	cleanUps []func()
	isOver   bool
	receipts []Receipt
	err      error
}

// watchWait returns the sender. If that waits for room, the result follows the calling thread.
func (t *Topic) watchWait(ctx context.Context, s queuedSender, timeout time.Duration) queuedSender {
	if s.Done() == nil || timeout == 0 {
		return s
	}
	// The C interface reuses the memory of the name.
	w := &roomWait{queuedSender: s, broker: t.broker, topic: strings.Clone(t.name)}
	w.follow(holder.Of(ctx), holder.In(ctx)...)
	return w
}

// follow makes a stop end the wait if the thread runs a handler, or if the send belongs to other handlers.
func (w *roomWait) follow(thread holder.Thread, others ...holder.Hold) {
	holds := holder.Find(thread)
	for _, other := range others {
		if !slices.ContainsFunc(holds, func(h holder.Hold) bool { return h.Delivery == other.Delivery }) {
			holds = append(holds, other)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(holds) == 0 || w.isOver {
		return
	}
	w.holds = append(w.holds, holds...)
	wait := &service.RoomWait{Topic: w.topic, Broker: serviceBroker{w.broker}, Done: w.Done()}
	if w.broker.remote != nil {
		wait.HomeID = w.broker.remote.HomeID()
	}
	w.cleanUps = append(w.cleanUps, wait.Begin(thread))
	for _, h := range holds {
		forget := context.AfterFunc(h.Stopping, w.cutShort)
		w.cleanUps = append(w.cleanUps, func() { forget() })
		if h.Closer != nil {
			forget := context.AfterFunc(h.Closing, func() {
				if wait.AwaitStall(h.Closer()) {
					w.stop(true, h.GiveBack)
				}
			})
			w.cleanUps = append(w.cleanUps, func() { forget() })
		}
	}
}

func (w *roomWait) cutShort() {
	select {
	case <-w.Done():
	case <-time.After(roomGrace):
		w.stop(true, nil)
	}
}

func (w *roomWait) Stop() ([]Receipt, error) {
	w.stop(false, nil)
	return w.receipts, w.err
}

// stop ends the wait once. The waiting thread gets the result only after the give-back, because its handler would
// otherwise fail first. giveBackStalled is for a handler that no stop waits for yet, or nil.
func (w *roomWait) stop(isCutShort bool, giveBackStalled func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.isOver {
		return
	}
	w.isOver = true
	defer func() { // last, because these calls to a file or a cluster belong to the wait (SV-15)
		for _, cleanUp := range w.cleanUps {
			cleanUp()
		}
	}()
	w.receipts, w.err = w.queuedSender.Stop()
	if isCutShort && w.err != nil {
		for _, h := range w.holds {
			if h.Stopping.Err() != nil { // a handler may outlast a loop that it runs
				h.GiveBack()
			}
		}
		if giveBackStalled != nil {
			giveBackStalled()
		}
		if errors.Is(w.err, broker.ErrFull) {
			w.err = fmt.Errorf("%w; a stop has ended the wait, and has given back the handler's record", w.err)
		}
	}
}

// A serviceBroker is a Broker as a [service.Broker].
type serviceBroker struct{ *Broker }

func (b serviceBroker) Slowest(topic string) (slowest service.Slowest, answers bool) {
	status, err := b.Inspect(topic)
	lag := 0
	for _, g := range status.Groups {
		if g.Lag > lag {
			lag = g.Lag
			isWorking := len(g.Members) > 0 && g.PausedSince.IsZero()
			slowest = service.Slowest{Name: g.Name, InFlight: g.InFlight, Retries: isWorking && g.Retrying > 0}
		}
	}
	return slowest, err == nil
}
