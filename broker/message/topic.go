package message

import (
	"strings"
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/offsetlog"
)

// A topic has a log, the cursors of its groups, and the lock that guards them.
type topic struct {
	name string

	mu     sync.Mutex // guards everything below
	log    offsetlog.Log[string]
	groups map[string]*cursor
}

func newTopic(name string) *topic {
	return &topic{name: strings.Clone(name), groups: map[string]*cursor{}}
}

// poll returns the group's next message, and begins its delivery if the payload
// fits into room. It creates the group if necessary (MB-04).
func (t *topic) poll(group string, room int) (d Delivery, waits bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.groups[group]
	if c == nil {
		c = &cursor{}
		t.groups[strings.Clone(group)] = c
	}
	if !t.log.Has(c.position) {
		return Delivery{}, false
	}
	payload := *t.log.At(c.position)
	if len(payload) <= room {
		c.deliver()
	}
	return Delivery{t.name, c.position, payload, c.attempt}, true
}

// settle reports whether this delivery is in flight. If so, it first calls the
// function end, which acknowledges or rejects the delivery.
func (t *topic) settle(group string, offset int64, attempt int, end func(*cursor)) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.groups[group]
	if c == nil || !c.holds(offset, attempt) {
		return false
	}
	end(c)
	return true
}

func (t *topic) deadLetters(group string) []DeadLetter {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.groups[group]
	if c == nil {
		return nil
	}
	deadLetters := make([]DeadLetter, len(c.deadLetters))
	for i, p := range c.deadLetters {
		deadLetters[i] = DeadLetter{t.name, p.offset, *t.log.At(p.offset), p.attempts}
	}
	return deadLetters
}
