package pubsub

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// subscribers has the numbers of subscribers that the benchmarks compare.
var subscribers = []int{1, 10, 100, 1000}

// batch is how many messages are published before waiting for their deliveries.
const batch = 100

// A delivery must cost the same with any number of idle subscribers on other
// topics.
func BenchmarkDeliveryBesideIdleSubscribers(b *testing.B) {
	for _, n := range subscribers {
		b.Run(fmt.Sprintf("subscribers=%d", n), func(b *testing.B) {
			s := newBenchBroker(b, Options{Dispatcher: Pool, Workers: 2})
			for i := range n {
				s.subscribe(fmt.Sprint("t", i), "a")
			}
			s.deliver("t0")
		})
	}
}

// A publish and the wait for its delivery must cost the same with any number of idle topics.
func BenchmarkWaitBesideIdleTopics(b *testing.B) {
	for name, o := range dispatchers {
		for _, n := range []int{1, 300, 3000} {
			b.Run(fmt.Sprintf("%s/topics=%d", name, n), func(b *testing.B) {
				s := newBenchBroker(b, o)
				for i := range n {
					s.subscribe(fmt.Sprint("t", i), "a")
					s.publish(fmt.Sprint("t", i), 1)
				}
				for b.Loop() {
					s.publish("t0", 1)
					if s.drains {
						s.drain()
					} else if err := s.broker.WaitIdle(b.Context()); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}

// A delivery must cost the same with any number of members in the group.
func BenchmarkDeliveryBesideIdleMembers(b *testing.B) {
	for _, n := range subscribers {
		b.Run(fmt.Sprintf("members=%d", n), func(b *testing.B) {
			s := newBenchBroker(b, Options{Dispatcher: Pool, Workers: 2})
			for i := range n {
				s.subscribe("t", fmt.Sprint("s", i), InGroup("g"))
			}
			s.deliver("t")
		})
	}
}

// A delivery must cost the same with any number of dead letters.
func BenchmarkDeliveryBesideDeadLetters(b *testing.B) {
	for _, n := range []int{0, 1000, 30000} {
		b.Run(fmt.Sprintf("letters=%d", n), func(b *testing.B) {
			s := newBenchBroker(b, Options{MaxAttempts: 1})
			s.subscribe("t", "a")
			s.addDeadLetters("t", n)
			s.deliver("t")
		})
	}
}

// A publish to a file must cost the same after many dead letters were redelivered.
func BenchmarkPublishToFile(b *testing.B) {
	for _, n := range []int{0, 30000} {
		b.Run(fmt.Sprintf("redelivered=%d", n), func(b *testing.B) {
			journal, err := disk.Open(filepath.Join(b.TempDir(), "journal"), disk.Options{NoSync: true})
			if err != nil {
				b.Fatal(err)
			}
			s := newBenchBroker(b, Options{MaxAttempts: 1, Journal: journal})
			s.subscribe("t", "a")
			for range 1000 { // then the topic has as many messages in both cases
				s.publish("t", 1)
			}
			s.drain()
			s.addDeadLetters("t", n)
			if _, err := s.broker.Redeliver("t", "a"); err != nil {
				b.Fatal(err)
			}
			s.owed.Add(n)
			s.drain()
			if _, err := s.broker.CreateTopic("u", Retain(1000)); err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				s.publish("u", 0)
			}
		})
	}
}

// An Unsubscribe must cost the same with any number of subscribers, also in a group.
func BenchmarkUnsubscribe(b *testing.B) {
	for kind, options := range map[string][]SubscribeOption{"alone": nil, "group": {InGroup("g")}} {
		for _, n := range []int{10_000, 100_000} {
			b.Run(fmt.Sprintf("%s/subscribers=%d", kind, n), func(b *testing.B) {
				s := newBenchBroker(b, Options{})
				for i := 0; b.Loop(); i = (i + 1) % n {
					if i == 0 {
						b.StopTimer()
						for k := range n {
							s.subscribe("t", strconv.Itoa(k), options...)
						}
						b.StartTimer()
					}
					if _, err := s.broker.Unsubscribe("t", strconv.Itoa(i)); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}

// A benchBroker is a broker whose handlers count deliveries.
type benchBroker struct {
	*testing.B
	broker *Broker
	drains bool           // whether the dispatcher is Synchronous
	fails  bool           // whether handlers fail
	owed   sync.WaitGroup // deliveries that have not happened yet
}

func newBenchBroker(b *testing.B, o Options) *benchBroker {
	broker, err := New(o)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = broker.Close() })
	return &benchBroker{B: b, broker: broker, drains: o.Dispatcher == Synchronous}
}

func (s *benchBroker) subscribe(topic, name string, options ...SubscribeOption) {
	_, err := s.broker.CreateTopic(topic, Retain(1000))
	if err != nil {
		s.Fatal(err)
	}
	err = s.broker.Subscribe(topic, name, func(context.Context, Message) error {
		s.owed.Done()
		if s.fails {
			return errors.New("refused")
		}
		return nil
	}, options...)
	if err != nil {
		s.Fatal(err)
	}
}

// addDeadLetters adds n dead letters to the only subscription of the topic.
func (s *benchBroker) addDeadLetters(topic string, n int) {
	s.fails = true
	for range n {
		s.publish(topic, 1)
		s.drain()
	}
	s.fails = false
}

// deliver makes b.N deliveries, in batches. Each message of the topic must cause one
// delivery.
func (s *benchBroker) deliver(topic string) {
	s.ResetTimer()
	for left := s.N; left > 0; left -= batch {
		for range min(batch, left) {
			s.publish(topic, 1)
		}
		if s.drains {
			s.drain()
		}
		s.owed.Wait()
	}
}

func (s *benchBroker) publish(topic string, each int) {
	s.owed.Add(each)
	if _, err := s.broker.Publish(topic, "x"); err != nil {
		s.Fatal(err)
	}
}

func (s *benchBroker) drain() {
	if _, err := s.broker.Drain(); err != nil {
		s.Fatal(err)
	}
}
