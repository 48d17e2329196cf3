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

	"github.com/ThreeDotsLabs/watermill/message"

	"github.com/eventbroker/eventbroker/broker/event"
)

// The UUID is not the record's ID, because Watermill may publish a UUID again, for example to requeue a message.
const uuidHeader = "_watermill_message_uuid"

func toRecord(m *message.Message) event.ProducerRecord {
	headers := []event.Header{{Name: uuidHeader, Value: m.UUID}}
	for _, name := range slices.Sorted(maps.Keys(m.Metadata)) {
		headers = append(headers, event.Header{Name: name, Value: m.Metadata[name]})
	}
	return event.ProducerRecord{Payload: string(m.Payload), Headers: headers}
}

// toMessage gives the record of another sender a UUID that is the same in each attempt.
func toMessage(r *event.HeldRecord) *message.Message {
	m := message.NewMessage("", []byte(r.Payload))
	hasUUID := false
	for name, value := range r.Headers() {
		if name == uuidHeader && !hasUUID {
			m.UUID = value
			hasUUID = true
		} else {
			m.Metadata.Set(name, value)
		}
	}
	if !hasUUID {
		m.UUID = cmp.Or(r.ID(), fmt.Sprintf("%s/%d/%d", r.Topic, r.Partition, r.Offset))
	}
	return m
}
