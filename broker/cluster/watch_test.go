package cluster

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// countChecks returns the number of the replicas' watches, and how often the calls make a replica check one of them.
func (w *world) countChecks(calls func()) (watches, checks int) {
	var counts [len(w.replicas)]int
	for i := range w.replicas {
		r := w.replicas[i].Load()
		r.mu.Lock()
		for each := range r.watches.all {
			watches++
			status := each.status
			each.status = func() remote.Status {
				counts[i]++
				return status()
			}
		}
		r.mu.Unlock()
	}
	calls()
	synctest.Wait()
	return watches, counts[0] + counts[1]
}

func TestWatch_AnEntryChecksNoIdleWatch(t *testing.T) {
	wait := func(t *testing.T, b *event.Broker, topic, group, member string) {
		must(b.Create(topic, 1))
		must(b.JoinWith(topic, group, member, event.Rules{Order: event.ByKey}))
		consumer := must(must(b.Topic(topic)).Consumer(group, member))
		go func() { _, _ = consumer.Next(t.Context(), nil, 1) }()
	}
	for kind, begin := range map[string]func(t *testing.T, b *event.Broker, name string){
		"topics":  func(t *testing.T, b *event.Broker, name string) { wait(t, b, name, "g", "m") },
		"groups":  func(t *testing.T, b *event.Broker, name string) { wait(t, b, "u", name, "m") },
		"members": func(t *testing.T, b *event.Broker, name string) { wait(t, b, "u", "g", name) },
		"delayed records": func(t *testing.T, b *event.Broker, name string) {
			wait(t, b, name, "g", "m")
			must(b.Send(t.Context(), name, "x", event.SendOptions{Delay: time.Hour}))
		},
		"waiting sends": func(t *testing.T, b *event.Broker, _ string) {
			must(b.Create("u", 1))
			for hasRoom := true; hasRoom; {
				hasRoom = must(b.Publish("u", 0, "x")) >= 0
			}
			go func() { _, _ = b.Send(t.Context(), "u", "x", event.SendOptions{Timeout: event.Forever}) }()
		},
	} {
		for _, count := range []int{5, 50} {
			t.Run(fmt.Sprint(count, " ", kind), func(t *testing.T) {
				inYoungWorld(t, func(t *testing.T, w *world) {
					b, _ := w.connect(Options{})
					consumer := join(b, "m")
					for i := range count {
						begin(t, b, fmt.Sprint("idle-", i))
						synctest.Wait()
					}
					watches, checks := w.countChecks(func() {
						must(b.Publish("t", 0, "x"))
						record := must(consumer.Next(t.Context(), nil, 1)).Records[0]
						must(consumer.Next(t.Context(), []event.Settlement{record.Settle(event.Ack)}, 0))
					})
					assert.GreaterOrEqual(t, watches, count)
					assert.Zero(t, checks)
				})
			})
		}
	}
}
