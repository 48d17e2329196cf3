package cluster

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func TestLinger_ASendAndAnAckShareAnEntry(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b := must(Connect(t.Context(), distantTransport{&fakeTransport{world: w}}, 100, Options{}))
		defer func() { _ = b.Close() }()
		must(b.Create("t", 1))
		s := must(b.Serve("t", "g", succeed, event.ServeOptions{Workers: 3, Order: event.ByKey}))
		defer s.Stop(t.Context())
		send := func(count int) {
			for i := range count {
				time.Sleep(maxLinger / 2) // so that the worker always calls first
				must(b.Send(t.Context(), "t", "", event.SendOptions{Key: strconv.Itoa(i)}))
			}
		}
		send(20)
		before := w.replicas[0].Load().position()
		send(100)
		assert.EqualValues(t, 100, w.replicas[0].Load().position()-before)

		observer := must(ConnectExisting(t.Context(), &fakeTransport{world: w}, Options{}))
		defer func() { _ = observer.Close() }()
		sent := time.Now()
		require.NoError(t, observer.WaitIdle(t.Context(), "t", "g"))
		assert.Less(t, time.Since(sent), 10*roundTrip, "the last ack goes without a send")
	})
}

func TestLinger_ASenderDoesNotOutrunABusyWorker(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b := must(Connect(t.Context(), distantTransport{&fakeTransport{world: w}}, 10, Options{}))
		defer func() { _ = b.Close() }()
		must(b.Create("t", 1))
		s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error {
			time.Sleep(roundTrip / 2)
			return nil
		}, event.ServeOptions{}))
		defer s.Stop(t.Context())
		for range 100 {
			time.Sleep(maxLinger / 2)
			require.NoError(t, errorOf(b.Send(t.Context(), "t", "", event.SendOptions{})))
		}
	})
}

func callWith(direction remote.Direction, topic string) *call {
	return &call{flow: remote.Flow{Direction: direction, Topic: topic}}
}

// lingerAfter returns a linger that has seen sends to the topic t. Each dot of the pattern is a prompt send, and each
// L a late one.
func lingerAfter(pattern string) *linger {
	l := &linger{}
	for _, kind := range "L" + pattern {
		if kind == 'L' {
			time.Sleep(maxLinger)
		}
		l.answered(l.enqueue(nil, callWith(remote.In, "t")), roundTrip)
	}
	return l
}

const tightLoop = "........"

func TestLinger_WaitsOnlyForALikelySend(t *testing.T) {
	next := callWith(remote.Out, "t")
	longLoop := tightLoop + tightLoop + tightLoop + tightLoop + tightLoop
	for name, c := range map[string]struct {
		sends string
		queue []*call
		want  time.Duration
	}{
		"a tight loop":             {tightLoop, []*call{next, next}, maxLinger},
		"a loop after lone sends":  {"LLL" + tightLoop, []*call{next}, maxLinger},
		"a loop that was late":     {longLoop + "LLL", []*call{next}, maxLinger},
		"a loop that has ended":    {longLoop + "LLLL", []*call{next}, 0},
		"short bursts":             {"....L....L....", []*call{next}, 0},
		"a worker of other topics": {tightLoop, []*call{next, callWith(remote.Out, "u")}, 0},
		"another call":             {tightLoop, []*call{next, callWith(remote.NoDirection, "t")}, 0},
		"another sender":           {tightLoop, []*call{next, callWith(remote.In, "t")}, 0},
		"an abandoned call":        {tightLoop, []*call{{flow: next.flow, abandoned: true}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				next.wasPassed = false
				l := lingerAfter(c.sends)
				assert.Equal(t, c.want, l.remaining(c.queue))
				send := callWith(remote.In, "t")
				assert.Equal(t, c.want > 0, l.enqueue(c.queue, send)[0] == send, "the send goes first")
			})
		})
	}
}

func TestLinger_OnlyOneSendPassesACall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := lingerAfter(tightLoop)
		next := callWith(remote.Out, "t")
		queue := l.enqueue([]*call{next}, callWith(remote.In, "t"))
		l.answered(queue[:1], roundTrip) // the send has filled its request
		assert.Same(t, next, l.enqueue(queue[1:], callWith(remote.In, "t"))[0])
	})
}

func TestLinger_IsShorterNearTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := lingerAfter(tightLoop)
		l.answered([]*call{callWith(remote.In, "t")}, maxLinger)
		assert.Equal(t, maxLinger/2, l.remaining([]*call{callWith(remote.Out, "t")}))
	})
}
