package file

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An idleFile is a connection with many watches. It counts how often it computes their conditions.
type idleFile struct {
	t      *testing.T
	broker *event.Broker
	client *client
	kernel fakeKernel
	taken  chan event.ConsumerRecord
	checks int // the mu of the connection guards it
}

func newIdleFile(t *testing.T) *idleFile {
	f := &idleFile{t: t, taken: make(chan event.ConsumerRecord, 100)}
	f.broker, f.client = connect(t, tempPath(t), Options{Capacity: 2}, quiet(&fakeDisk{}))
	f.client.system = fakeSystem{f.client.system, &f.kernel, f.client}
	must(f.broker.Create("t", 1))
	must(f.broker.Create("u", 1))
	return f
}

// wait begins the two watches of an idle service.
func (f *idleFile) wait(ctx context.Context, topic, group, member string, order event.Order) {
	must(f.broker.Create(topic, 1))
	must(f.broker.JoinWith(topic, group, member, event.Rules{Order: order}))
	consumer := must(must(f.broker.Topic(topic)).Consumer(group, member))
	go func() {
		taken, _ := consumer.Next(ctx, nil, 1)
		for _, record := range taken.Records {
			f.taken <- record
		}
	}()
	if order == event.ByKey {
		go func() { _, _ = consumer.NextRebalance(ctx) }()
	}
}

// awaitWatches returns when exactly this many watches sleep, and so does the listener.
func (f *idleFile) awaitWatches(count int) {
	eventually(f.t, "all watches sleep", func() bool {
		f.client.mu.Lock()
		defer f.client.mu.Unlock()
		all := f.client.watchers.all
		isAwake := func(w *watch) bool { return !w.isAnnounced || w.when == 0 }
		return len(all) == count && !slices.ContainsFunc(all, isAwake) && len(f.kernel.limitsOf(f.client)) == 1
	})
}

// countChecks returns how often the calls make the connection check one of the present watches.
func (f *idleFile) countChecks(calls func()) int {
	c := f.client
	c.mu.Lock()
	c.listener.polled = time.Now().Add(time.Hour)
	for _, w := range c.watchers.all {
		condition := w.condition
		w.condition = func() remote.Status {
			f.checks++
			return condition()
		}
	}
	c.mu.Unlock()
	calls()
	c.mu.Lock()
	defer c.mu.Unlock()
	return f.checks
}

func TestIdle_ACallChecksNoOtherWatch(t *testing.T) {
	for name, kind := range map[string]struct {
		watches int
		begin   func(f *idleFile, name string)
	}{
		"topics":   {2, func(f *idleFile, name string) { f.wait(t.Context(), name, "g", "m", event.ByKey) }},
		"groups":   {2, func(f *idleFile, name string) { f.wait(t.Context(), "u", name, "m", event.ByKey) }},
		"members":  {2, func(f *idleFile, name string) { f.wait(t.Context(), "u", "g", name, event.ByKey) }},
		"standbys": {1, func(f *idleFile, name string) { f.wait(t.Context(), "u", "g", name, event.ByPartition) }},
		"delayed records": {2, func(f *idleFile, name string) {
			f.wait(t.Context(), name, "g", "m", event.ByKey)
			must(f.broker.Send(t.Context(), name, "x", event.SendOptions{Delay: time.Hour}))
		}},
		"waiting sends": {1, func(f *idleFile, _ string) {
			for hasRoom := true; hasRoom; {
				hasRoom = must(f.broker.Publish("u", 0, "x")) >= 0
			}
			go func() { _, _ = f.broker.Send(t.Context(), "u", "x", event.SendOptions{Timeout: event.Forever}) }()
		}},
	} {
		for _, count := range []int{15, 150} {
			t.Run(fmt.Sprint(count, " ", name), func(t *testing.T) {
				f := newIdleFile(t)
				for i := range count {
					kind.begin(f, fmt.Sprint("idle-", i))
				}
				f.awaitWatches(count * kind.watches)
				assert.Zero(t, f.countChecks(func() {
					must(f.broker.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
					must(f.broker.Publish("t", 0, "x"))
					record := must(f.broker.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
					must(f.broker.SettleWith("t", "g", "m", record.Settle(event.Ack), "", time.Now()))
					must(f.broker.Leave("t", "g", "m"))
				}))
			})
		}
	}
}

func TestIdle_TheMembersOfAGroupDoNotDisturbEachOther(t *testing.T) {
	for _, count := range []int{15, 150} {
		f := newIdleFile(t)
		for i := range count {
			f.wait(t.Context(), "t", "g", fmt.Sprint("idle-", i), event.ByKey)
		}
		f.awaitWatches(2 * count)
		checks := f.countChecks(func() {
			must(f.broker.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
			must(f.broker.Leave("t", "g", "m"))
			must(f.broker.Publish("t", 0, "x"))
			receive(t, f.taken, "a member takes the record")
			f.awaitWatches(2*count - 1)
		})
		assert.LessOrEqual(t, checks, 4, "one for each call, with %d members", count)
	}
}

// Only the first watch of the group has learned when the record is due.
func TestIdle_AnAbandonedWatchHandsItsTimeOn(t *testing.T) {
	f := newIdleFile(t)
	first, cancel := context.WithCancel(t.Context())
	defer cancel()
	f.wait(first, "t", "g", "first", event.ByKey)
	f.awaitWatches(2)
	f.wait(t.Context(), "t", "g", "second", event.ByKey)
	f.awaitWatches(4)
	must(f.broker.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Hour}))
	cancel()
	f.awaitWatches(2)
	f.client.mu.Lock()
	defer f.client.mu.Unlock()
	assert.True(t, slices.ContainsFunc(f.client.watchers.all, func(w *watch) bool { return w.when != remote.Never }))
}

func TestIdle_OnlyASendHasTheWakeUpTimesOfAllGroups(t *testing.T) {
	f := newIdleFile(t)
	for i := range 50 {
		must(f.broker.JoinWith("t", fmt.Sprint("g", i), "m", event.Rules{Order: event.ByKey}))
	}
	countTimes := func(call func()) int {
		f.client.wakeUpTimes = make([]remote.WakeUpTime, 0, 100)
		call()
		return slices.Index(f.client.wakeUpTimes[:100], remote.WakeUpTime{})
	}
	assert.Equal(t, 50, countTimes(func() { must(f.broker.Publish("t", 0, "x")) }))
	assert.Equal(t, 1, countTimes(func() { must(f.broker.NextAt("t", "g0", "m", nil, 1, time.Now())) }))
}

func TestIdle_ManyGroupsMakeCheckpointsRarer(t *testing.T) {
	roomWith := func(groups int) int64 {
		f := newIdleFile(t)
		for i := range groups {
			must(f.broker.CreateGroup("u", fmt.Sprint("g", i)))
		}
		c := f.client
		require.NoError(t, c.attempt(func() error {
			return c.locked(func() error { return c.checkpointInAnyRoom(false) })
		}))
		found, _ := c.shared.position()
		return found.Room
	}
	assert.Greater(t, roomWith(2000), 9*roomWith(200))
}
