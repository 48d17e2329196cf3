package file

import (
	"context"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

// A crowd has workers whose connections never check the file by themselves. It sends a few records in each round, and
// then waits until they are handled. So no later record makes up for a lost wake-up.
type crowd struct {
	t       *testing.T
	order   event.Order
	random  *rand.Rand // only for the goroutine of the test
	handled chan struct{}
	round   atomic.Pointer[context.Context] // ends with the round
	cancels []*atomic.Pointer[context.CancelFunc]
	workers sync.WaitGroup
}

func TestWakeUps_NoneIsLost(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		for _, test := range []struct {
			freeSlots int
			portable  bool
		}{{100, false}, {3, false}, {0, false}, {3, true}} {
			t.Run(fmt.Sprintf("by %v, %+v", order, test), func(t *testing.T) {
				t.Parallel()
				tuned := manual(&fakeDisk{})
				tuned.room = 8 << 10
				tuned.maxRoom = 8 << 10
				tuned.portable = tuned.portable || test.portable
				random := rand.New(rand.NewPCG(uint64(seedAt(t, 0)), uint64(test.freeSlots)))
				c := &crowd{t: t, order: order, random: random, handled: make(chan struct{}, 100)}
				c.run(tuned, test.freeSlots)
			})
		}
	}
}

func (c *crowd) run(tuned tuning, freeSlots int) {
	const connections, partitions = 4, 6
	path := tempPath(c.t)
	open := func() (*event.Broker, *client) {
		b, client := connect(c.t, path, Options{}, tuned)
		client.system = noTimeoutSystem{client.system, checkInterval}
		return b, client
	}
	sender, client := open()
	must(sender.Create("t", partitions))
	for range len(client.shared.slots) - freeSlots {
		client.shared.takeSlot(client.session)
	}
	over, end := context.WithCancel(c.t.Context())
	end()
	c.round.Store(&over)
	senders := []*event.Broker{sender}
	for i := range connections {
		b, _ := open()
		senders = append(senders, b)
		for _, group := range groups {
			for j := range 1 + i%2 {
				c.startWorker(b, group, fmt.Sprintf("m%d-%d", i, j), i == 0)
			}
		}
	}
	c.t.Cleanup(c.workers.Wait)
	plays := 25 * rounds()
	if runtime.GOOS == "windows" { // each call is slow under Wine
		plays = 5 * rounds()
	}
	for range plays {
		c.play(senders[c.random.IntN(len(senders))])
	}
}

// play cancels some waits while it sends the records of a round.
func (c *crowd) play(sender *event.Broker) {
	round, end := context.WithCancel(c.t.Context())
	defer end()
	c.round.Store(&round)
	for _, cancel := range c.cancels {
		if c.random.IntN(4) == 0 {
			time.AfterFunc(time.Duration(c.random.IntN(300))*time.Microsecond, func() { (*cancel.Load())() })
		}
	}
	records := 1 + c.random.IntN(3)
	for range records {
		o := event.SendOptions{Key: fmt.Sprint(c.random.IntN(8))}
		if c.random.IntN(5) == 0 {
			o.Delay = time.Duration(1+c.random.IntN(3)) * time.Millisecond
		}
		must(sender.Send(round, "t", "x", o))
	}
	for range records * len(groups) {
		receive(c.t, c.handled, "a worker is woken")
	}
}

// startWorker starts a member that waits in all ways. By key, a worker whose wait has ended without a record leaves the
// rest of the round to the others, unless stays is true.
func (c *crowd) startWorker(b *event.Broker, group, name string, stays bool) {
	must(b.JoinWith("t", group, name, event.Rules{Order: c.order}))
	consumer := must(must(b.Topic("t")).Consumer(group, name))
	current := &atomic.Pointer[context.CancelFunc]{}
	current.Store(new(context.CancelFunc(func() {})))
	c.cancels = append(c.cancels, current)
	random := rand.New(rand.NewPCG(c.random.Uint64(), 0))
	c.workers.Go(func() {
		for c.t.Context().Err() == nil {
			ctx, cancel := context.WithCancel(c.t.Context())
			current.Store(&cancel)
			o := private.NextOptions{Timeout: event.Forever, BlockThread: random.IntN(2) == 0}
			if random.IntN(3) == 0 {
				o.Timeout = time.Millisecond
			}
			taken, err := private.Next(ctx, consumer, event.Taken{}, nil, 1, &o)
			cancel()
			for _, r := range taken.Records {
				_, err = consumer.Next(context.Background(), []event.Settlement{r.Settle(event.Ack)}, 0)
				c.handled <- struct{}{}
			}
			if !assert.NoError(c.t, err) {
				return
			}
			if len(taken.Records) == 0 && c.order == event.ByKey && !stays {
				<-(*c.round.Load()).Done()
			}
		}
	})
}
