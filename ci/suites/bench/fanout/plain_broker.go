package main

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// A plainBroker has publish and drain in the textbook design: a log for each topic, and an offset for each subscription.
type plainBroker struct {
	mu     sync.Mutex // guards topics
	topics map[string]*plainTopic
}

type plainTopic struct {
	name          string
	subscriptions []*plainSubscription
	mu            sync.Mutex // guards log and end
	log           [retain]plainMessage
	end           int // the offset of the next message
}

type plainMessage struct {
	offset  int
	payload string
}

type plainSubscription struct {
	handler func(topic string, m plainMessage) bool
	active  atomic.Bool
	mu      sync.Mutex // guards next, and keeps the deliveries in order
	next    int
}

func (b *plainBroker) publish(topic, payload string) int {
	b.mu.Lock()
	t := b.topics[topic]
	b.mu.Unlock()
	if t == nil {
		return -1
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.log[t.end%retain] = plainMessage{t.end, payload}
	t.end++
	return t.end - 1
}

func (b *plainBroker) drain() {
	b.mu.Lock()
	topics := slices.Collect(maps.Values(b.topics))
	b.mu.Unlock()
	for _, t := range topics {
		for _, s := range t.subscriptions {
			s.mu.Lock()
			for s.active.Load() && s.next < t.size() && s.offer(t.name, t.read(s.next)) {
				s.next++
			}
			s.mu.Unlock()
		}
	}
}

func (t *plainTopic) size() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.end
}

func (t *plainTopic) read(offset int) plainMessage {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.log[offset%retain]
}

// offer reports whether the handler confirms the message. A panic counts as a failure.
func (s *plainSubscription) offer(topic string, m plainMessage) bool {
	defer func() { _ = recover() }()
	return s.handler(topic, m)
}
