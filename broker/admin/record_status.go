package admin

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A RecordStatus is an [event.RecordStatus] with its id.
type RecordStatus struct {
	ID        string              `json:"id"`
	State     event.RecordState   `json:"state"`
	Partition *int                `json:"partition"` // nil if the record is unknown
	Offset    *int64              `json:"offset"`    // nil unless the record has entered its partition
	Due       *time.Time          `json:"due"`
	Groups    []GroupRecordStatus `json:"groups"`
}

// A GroupRecordStatus is an [event.GroupRecordStatus].
type GroupRecordStatus struct {
	Name     string            `json:"name"`
	State    event.RecordState `json:"state"`
	Attempt  int               `json:"attempt,omitempty"`
	Reason   string            `json:"reason,omitempty"`
	Delivery int64             `json:"delivery,omitempty"`
}

// Find is [event.Broker.Find] with a result for JSON.
func Find(b *event.Broker, topic, id string) (RecordStatus, error) {
	found, err := b.Find(topic, id)
	if err != nil {
		return RecordStatus{}, err
	}
	s := RecordStatus{ID: id, State: found.State, Due: optional(found.Due), Groups: []GroupRecordStatus{}}
	if found.Partition >= 0 {
		s.Partition = &found.Partition
	}
	if found.Offset >= 0 {
		s.Offset = &found.Offset
	}
	for _, g := range found.Groups {
		s.Groups = append(s.Groups, GroupRecordStatus(g))
	}
	return s, nil
}
