// Package ebwatermill has a Publisher and a Subscriber for Watermill that need no server. They use a broker from
// eventbroker.At: in memory, in a file or on a cluster.
//
// A message is a record with the same payload. Its UUID and its metadata are headers.
package ebwatermill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ThreeDotsLabs/watermill/components/delay"
	"github.com/ThreeDotsLabs/watermill/message"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// The UUID is not the record's ID, because Watermill may publish a UUID again, for example to requeue a message.
const uuidHeader = "_watermill_message_uuid"

func toRecord(m *message.Message) (event.ProducerRecord, error) {
	due, err := dueTime(m.Metadata)
	if err != nil {
		return event.ProducerRecord{}, fmt.Errorf("%w: delay of message %q: %w", broker.ErrInvalidArgument, m.UUID, err)
	}
	headers := []event.Header{{Name: uuidHeader, Value: m.UUID}}
	for _, name := range slices.Sorted(maps.Keys(m.Metadata)) {
		headers = append(headers, event.Header{Name: name, Value: m.Metadata[name]})
	}
	return event.ProducerRecord{Payload: string(m.Payload), Headers: headers, NotBefore: due}, nil
}

// dueTime returns the end of a message's delay, or zero if it has none left.
func dueTime(metadata message.Metadata) (time.Time, error) {
	until, length := metadata[delay.DelayedUntilKey], metadata[delay.DelayedForKey]
	if until == "" && length == "" {
		return time.Time{}, nil
	}
	duration, err := time.ParseDuration(cmp.Or(length, "0"))
	if err != nil {
		return time.Time{}, err
	}
	now := time.Now()
	due := now.Add(duration)
	if until != "" {
		second, err := time.Parse(time.RFC3339, until)
		if err != nil {
			return time.Time{}, err
		}
		// Watermill cuts the time to whole seconds. The duration gives the fraction, so that no message comes early.
		due = second.Add(min(max(due.Sub(second), 0), time.Second))
	}
	if !due.After(now) {
		return time.Time{}, nil
	}
	return due, nil
}

// toMessage gives the record of another sender a UUID that is the same in each attempt.
// It also returns the names of the headers that have lost a value, because metadata has one value for a name.
func toMessage(r *event.HeldRecord) (m *message.Message, repeated []string) {
	m = message.NewMessage("", []byte(r.Payload))
	hasUUID := false
	for name, value := range r.Headers() {
		if name == uuidHeader && !hasUUID {
			m.UUID = value
			hasUUID = true
			continue
		}
		if earlier, ok := m.Metadata[name]; ok && earlier != value {
			repeated = append(repeated, name)
		}
		m.Metadata.Set(name, value)
	}
	if !hasUUID {
		m.UUID = cmp.Or(r.ID(), fmt.Sprintf("%s/%d/%d", r.Topic, r.Partition, r.Offset))
	}
	return m, repeated
}
