package message

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (m stateMachine) HasTopics() bool { return len(m.broker.topics) > 0 }

func (m stateMachine) Export() any { return m.Snapshot() }

// Import validates a snapshot and restores it. It keeps the deliveries in flight, because no client holds them: the
// next poll returns the same attempt.
func (m stateMachine) Import(from any) error {
	topics := *from.(*snapshot)
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		t := topics[name]
		for _, group := range slices.Sorted(maps.Keys(t.Groups)) {
			if c := t.Groups[group]; !c.isValid(int64(len(t.Payloads)), m.broker.maxAttempts) {
				return fmt.Errorf(
					"%w: the message broker is malformed: topic %.256q: group %.256q has a wrong offset or attempt",
					broker.ErrDamaged, name, group)
			}
		}
	}
	m.Restore(from)
	return nil
}

func (c *cursorSnapshot) isValid(messages int64, maxAttempts int) bool {
	last := int64(-1)
	for _, offset := range c.DeadLetters {
		if offset <= last {
			return false
		}
		last = offset
	}
	if c.InFlight {
		return last < c.Position && c.Position < messages && 1 <= c.Attempt && c.Attempt <= maxAttempts
	}
	return last < c.Position && c.Position <= messages && 0 <= c.Attempt && c.Attempt < maxAttempts
}

// Fit counts the contents, and fails if a name or a payload does not fit the wanted settings. It ignores max_attempts,
// because a copy does not change that.
func (m stateMachine) Fit(wanted remote.Settings) (c remote.Counts, err error) {
	limits := &wanted.Limits
	for _, name := range slices.Sorted(maps.Keys(m.broker.topics)) {
		t := m.broker.topics[name]
		err = cmp.Or(err, limits.CheckName("topic", name))
		for offset := range t.log.Next() {
			err = cmp.Or(err, limits.CheckPayload(*t.log.At(offset)))
		}
		for _, group := range slices.Sorted(maps.Keys(t.groups)) {
			err = cmp.Or(err, limits.CheckName("group", group))
			c.DeadLetters += int64(len(t.groups[group].deadLetters))
		}
		c.Topics++
		c.Groups += len(t.groups)
		c.Records += t.log.Next()
	}
	c.Bytes = m.broker.stored.Load()
	return c, err
}
