package core

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// An idleGroup is a group ordered by key in memory, whose members wait for one record each.
type idleGroup struct {
	broker    Broker
	topic     Topic
	consumers []*Consumer
	cancels   []context.CancelFunc
	polls     atomic.Int64 // a waiting call asks its context in each round
	taken     atomic.Int64
}

type countingContext struct {
	context.Context //nolint:containedctx // it is a context
	count           *atomic.Int64
}

func (c countingContext) Err() error {
	c.count.Add(1)
	return c.Context.Err()
}

func inIdleGroup(t *testing.T, members int, test func(*testing.T, *idleGroup)) {
	synctest.Test(t, func(t *testing.T) {
		g := &idleGroup{}
		require.NoError(t, g.broker.Init(100, broker.Options{}))
		block.Must(g.broker.Create("t", 1))
		g.topic = block.Must(g.broker.Topic("t"))
		for i := range members {
			c := new(block.Must(g.broker.Consumer("t", "g", fmt.Sprint("m", i))))
			block.Must(c.JoinNew(&base.Rules{Order: base.ByKey}))
			ctx, cancel := context.WithCancel(t.Context())
			g.consumers, g.cancels = append(g.consumers, c), append(g.cancels, cancel)
			go func() {
				o := &base.NextOptions{Timeout: base.Forever}
				taken, _ := c.Next(countingContext{ctx, &g.polls}, base.Taken{}, nil, 1, o, &base.Batch{})
				g.taken.Add(int64(len(taken.Records)))
			}()
			synctest.Wait()
		}
		g.polls.Store(0)
		test(t, g)
	})
}

func TestKeyWatchers_ARecordOrALeaveWakesFewMembers(t *testing.T) {
	for _, members := range []int{10, 100} {
		inIdleGroup(t, members, func(t *testing.T, g *idleGroup) {
			changed := g.consumers[1].WatchDeliveries()
			block.Must(g.topic.PublishMany(nil, make([]base.Message, 3)))
			synctest.Wait()
			assert.EqualValues(t, 3, g.taken.Load())
			block.Must(g.consumers[0].Leave())
			synctest.Wait()
			assert.EqualValues(t, 5, g.polls.Load(), "the takers, the member that has left, and one for its records")
			assert.Equal(t, changed, g.consumers[1].WatchDeliveries())
		})
	}
}

func TestKeyWatchers_AWaitMakesOnlyOneRecordWakeAllMembers(t *testing.T) {
	inIdleGroup(t, 10, func(t *testing.T, g *idleGroup) {
		c := new(block.Must(g.broker.Consumer("t", "g", "waits")))
		block.Must(c.JoinNew(&base.Rules{Order: base.ByKey}))
		ctx, cancel := context.WithCancel(t.Context())
		go func() { _ = c.Wait(ctx) }()
		synctest.Wait()
		cancel()
		for range 2 {
			synctest.Wait()
			g.polls.Store(0)
			block.Must(g.topic.Publish(0, "x"))
		}
		synctest.Wait()
		assert.EqualValues(t, 2, g.taken.Load())
		assert.EqualValues(t, 1, g.polls.Load(), "the second record wakes only its taker")
	})
}

// Only the member that has slept last sets a timer.
func TestKeyWatchers_TheTimerOfADelayedRecordIsHandedOn(t *testing.T) {
	for name, end := range map[string]func(*idleGroup, int){
		"cancel": func(g *idleGroup, i int) { g.cancels[i]() },
		"leave":  func(g *idleGroup, i int) { block.Must(g.consumers[i].Leave()) },
	} {
		inIdleGroup(t, 4, func(t *testing.T, g *idleGroup) {
			for _, delay := range []time.Duration{time.Hour, 2 * time.Hour} {
				_, _, err := g.topic.StartSend("x", &base.SendOptions{Delay: delay})
				require.NoError(t, err)
			}
			for _, i := range []int{3, 2} {
				synctest.Wait()
				end(g, i)
			}
			time.Sleep(3 * time.Hour)
			assert.EqualValues(t, 2, g.taken.Load(), name)
		})
	}
}

func TestKeyWatchers_ALeaveHandsOnTheDeadLettersToLog(t *testing.T) {
	inIdleGroup(t, 2, func(t *testing.T, g *idleGroup) {
		block.Must(g.topic.Publish(0, "x"))
		synctest.Wait()
		require.True(t, block.Must(g.broker.Reject("t", "g", 0, 0)))
		leaver, other := g.consumers[0], g.consumers[1]
		require.Len(t, block.Must(leaver.TakeUnlogged(0)).Deliveries, 1)
		changed := other.WatchDeliveries()
		require.Empty(t, block.Must(other.TakeUnlogged(0)).Deliveries)
		block.Must(leaver.Leave())
		select {
		case <-changed:
		default:
			t.Error("the other service does not hear of the list")
		}
	})
}
