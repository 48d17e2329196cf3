package engine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// A copyList is a ReadAhead that has the messages as text.
type copyList struct {
	room, taken int
	copies      []string
}

func (l *copyList) Add(d *Delivery, offset int64, payload string, attempt int) bool {
	if len(l.copies) == l.room {
		return false
	}
	l.copies = append(l.copies, fmt.Sprintln(d.Tag, offset, payload, attempt))
	return true
}

func (l *copyList) End() (taken int) {
	taken, l.taken, l.copies = l.taken, 0, nil
	return taken
}

// A drainer makes one drain after the other, as a binding does. Its methods return their results as text.
type drainer struct {
	engine *Engine
	walk   *Walk
	held   *Delivery
	ahead  copyList
	calls  int // of ConfirmAndRead
}

func (h *drainer) hold(d *Delivery, err error) string {
	if h.held = d; d == nil {
		return fmt.Sprint(err)
	}
	return fmt.Sprintln(d.Tag, d.Offset, d.Payload, d.Attempt)
}

// goOn confirms the message that the drainer holds, if there is any, and takes the next one.
func (h *drainer) goOn() string {
	if l := &h.ahead; l.taken < len(l.copies) {
		l.taken++
		return l.copies[l.taken-1]
	}
	var err error
	if h.held != nil {
		h.calls++
		next, _, err := h.held.ConfirmAndRead(100, &h.ahead)
		return h.hold(next, err)
	}
	if h.walk == nil {
		if h.walk, err = h.engine.Drain(); err != nil {
			return err.Error()
		}
	}
	d, err := h.walk.Next(100)
	if d == nil {
		h.walk = nil
	}
	return h.hold(d, err)
}

// interfere makes a call that a handler or another thread may make in the middle of a drain.
func (h *drainer) interfere(call, name string, n int) string {
	e := h.engine
	switch {
	case call == "publish":
		return fmt.Sprint(e.TryPublish("t", fmt.Sprint("p", n)))
	case call == "subscribe":
		options := SubscribeOptions{Policy: Policy(n % 3)}
		if n%4 == 0 {
			options.Group = &groupG
		}
		return fmt.Sprint(e.Subscribe("t", name, name, options))
	case call == "unsubscribe":
		return fmt.Sprint(e.Unsubscribe("t", name))
	case call == "seek":
		return fmt.Sprint(e.Seek("t", name, int64(n)))
	case call == "redeliver":
		return fmt.Sprint(e.Redeliver("t", name))
	case call == "status":
		return fmt.Sprint(e.Status("t", name))
	case call == "idle":
		return fmt.Sprint(e.WaitIdle(ended))
	case call == "close" && n == 0:
		e.Close()
		return fmt.Sprint(e.ReportUnhandled())
	case call == "end" && h.walk != nil:
		h.walk.End()
	case call == "settle" && h.held != nil:
		_, _, err := h.held.SettleWithWarning(Outcome(n%4), "refused")
		return h.hold(nil, err)
	}
	return ""
}

func TestReadAheadChangesNoResult(t *testing.T) {
	calls := rapid.SampledFrom([]string{
		"publish", "subscribe", "unsubscribe", "seek", "redeliver", "status", "idle", "close", "end", "settle",
	})
	rapid.Check(t, func(t *rapid.T) {
		retain := rapid.IntRange(0, 9).Draw(t, "retain")
		// Two drainers share each engine. Those of the first engine have no room for copies.
		var drainers [2][2]drainer
		for i, room := range []int{0, rapid.IntRange(1, 5).Draw(t, "room")} {
			e, err := New(Options{MaxAttempts: 2})
			must(t, err)
			defer e.Close()
			_, err = e.CreateTopic("t", TopicOptions{Retain: retain})
			must(t, err)
			drainers[i][0] = drainer{engine: e, ahead: copyList{room: room}}
			drainers[i][1] = drainers[i][0]
		}
		interfere := func(which int, call string) {
			name, n := names.Draw(t, "name"), rapid.IntRange(0, 20).Draw(t, "number")
			same(t, drainers[0][which].interfere(call, name, n), drainers[1][which].interfere(call, name, n))
		}
		for range 30 {
			which := rapid.IntRange(0, 1).Draw(t, "drainer")
			interfere(which, "subscribe")
			for range rapid.IntRange(0, 6).Draw(t, "messages") {
				interfere(which, "publish")
			}
			for range rapid.IntRange(0, 8).Draw(t, "steps") {
				same(t, drainers[0][which].goOn(), drainers[1][which].goOn())
			}
			interfere(which, calls.Draw(t, "call"))
		}
	})
}

func TestReadAheadSavesCalls(t *testing.T) {
	for _, messages := range []int{10, 100} {
		h := drainer{engine: open(t, Options{}), ahead: copyList{room: 100}}
		subscribe(t, h.engine, "a")
		for range messages {
			publish(t, h.engine, "x")
		}
		for range messages + 1 {
			h.goOn()
		}
		require.Equal(t, 2, h.calls)
		require.NoError(t, h.engine.WaitIdle(ended))
	}
}

func TestEachConfirmationIsACallWithAJournalOrWorkers(t *testing.T) {
	for _, o := range []Options{{Journal: &memoryJournal{}}, {Dispatcher: Lanes}} {
		e := open(t, o)
		lane := subscribe(t, e, "a")
		for range 3 {
			publish(t, e, "x")
		}
		h := drainer{engine: e, ahead: copyList{room: 100}}
		if lane != nil {
			h.hold(lane.Next(0, 100))
		} else {
			h.goOn()
		}
		require.Equal(t, "a 1 x 1\n", h.goOn())
		require.Empty(t, h.ahead.copies)
	}
}
