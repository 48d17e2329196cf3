package admin

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A RecordStatus is an [event.RecordStatus] with its id, and with sentences for people.
type RecordStatus struct {
	ID        string              `json:"id"`
	State     event.RecordState   `json:"state"`
	Partition *int                `json:"partition"` // nil if the record is unknown
	Offset    *int64              `json:"offset"`    // nil unless the record has entered its partition
	Due       *time.Time          `json:"due"`
	Groups    []GroupRecordStatus `json:"groups"`
	Topic     string              `json:"topic"`
	Record    *Record             `json:"record"`         // nil if the record is unknown, deleted or damaged
	Text      string              `json:"text,omitempty"` // why Record is nil
}

// A GroupRecordStatus is an [event.GroupRecordStatus].
type GroupRecordStatus struct {
	Name     string            `json:"name"`
	State    event.RecordState `json:"state"`
	Attempt  int               `json:"attempt,omitempty"`
	Reason   string            `json:"reason,omitempty"`
	Delivery int64             `json:"delivery,omitempty"`
	WaitsFor event.WaitCause   `json:"waits_for,omitempty"`
	Head     *Head             `json:"head,omitempty"`
	// Offset is where the group has a record that is running or retrying. After a salvage, the log has another offset.
	Offset *int64 `json:"offset,omitempty"`
	// Text explains the state, unless that speaks for itself. It may contain the id and the reason of the head.
	Text string `json:"text,omitempty"`
}

// A Head is an [event.HeadStatus].
type Head struct {
	Offset     int64      `json:"offset"`
	ID         string     `json:"id,omitempty"`
	Attempt    int        `json:"attempt"`
	Reason     string     `json:"reason,omitempty"`
	Member     string     `json:"member,omitempty"`
	Since      *time.Time `json:"since,omitempty"`
	RestsUntil *time.Time `json:"rests_until,omitempty"`
}

// Find is [event.Broker.Find] with a result for people and for JSON. The record is whole.
func Find(b *event.Broker, topic, id string) (RecordStatus, error) {
	found, err := b.Find(topic, id)
	if err != nil {
		return RecordStatus{}, err
	}
	status, err := b.Inspect(topic)
	if err != nil {
		return RecordStatus{}, err
	}
	return NewRecordStatus(id, found, new(NewTopic(topic, status)), 0), nil
}

// Search yields the record with the id from each of these topics that knows it. limit is as for [NewRecord]. It ends
// after an error of the broker or of ctx. A text that cannot be an id has no match.
func Search(ctx context.Context, b *event.Broker, topics []Topic, id string, limit int) iter.Seq2[RecordStatus, error] {
	return func(yield func(RecordStatus, error) bool) {
		for _, t := range topics {
			if !t.mayKnowIDs() {
				continue
			}
			found, err := b.Find(t.Name, id)
			switch err = cmp.Or(ctx.Err(), err); {
			case errors.Is(err, broker.ErrInvalidArgument): // also if the topic was deleted meanwhile
			case err != nil:
				yield(RecordStatus{}, err)
				return
			case found.Partition >= 0 && !yield(NewRecordStatus(id, found, &t, limit), nil):
				return
			}
		}
	}
}

// mayKnowIDs reports whether a topic is worth a query.
func (t *Topic) mayKnowIDs() bool {
	hasRecords := func(g Group) bool { return g.Lag > 0 || g.DeadLetters > 0 }
	return t.IDs > 0 || t.Queued > 0 || t.Delayed > 0 || slices.ContainsFunc(t.Groups, hasRecords)
}

// NewRecordStatus converts what [event.Broker.Find] has found in the topic. limit is as for [NewRecord].
func NewRecordStatus(id string, found event.RecordStatus, t *Topic, limit int) RecordStatus {
	s := RecordStatus{ID: id, Topic: t.Name, State: found.State, Due: optional(found.Due)}
	s.Groups = []GroupRecordStatus{}
	if found.Partition >= 0 {
		s.Partition = &found.Partition
	}
	if found.Offset >= 0 {
		s.Offset = &found.Offset
	}
	if found.Record != nil {
		s.Record = new(NewRecord(*found.Record, limit))
		s.Record.Due = s.Due
	}
	now := time.Now()
	for _, g := range found.Groups {
		inGroup := s.newGroupStatus(&g)
		var totals Group // stays empty if the group is newer than t
		byName := func(other Group, name string) int { return cmp.Compare(other.Name, name) }
		if i, exists := slices.BinarySearchFunc(t.Groups, g.Name, byName); exists {
			totals = t.Groups[i]
		}
		inGroup.Text = s.explain(&inGroup, &totals, now)
		s.Groups = append(s.Groups, inGroup)
	}
	s.Text = s.explainAbsence(t)
	return s
}

// newGroupStatus converts the state of the record in a group, and leaves Text empty.
func (s *RecordStatus) newGroupStatus(g *event.GroupRecordStatus) GroupRecordStatus {
	made := GroupRecordStatus{
		Name: g.Name, State: g.State, Attempt: g.Attempt, Reason: g.Reason, Delivery: g.Delivery, WaitsFor: g.WaitsFor,
	}
	h := g.Head
	if h != nil {
		made.Head = &Head{h.Offset, h.ID, h.Attempt, h.Reason, h.Member, optional(h.Since), optional(h.RestsUntil)}
	}
	if g.State == event.StateRunning || g.State == event.StateRetrying {
		made.Offset = s.Offset
		if h != nil && h.ID == s.ID {
			made.Offset = &h.Offset
		}
	}
	return made
}

// IsLate reports whether the group was added too late for a settled record. Any other group that has dropped the record
// would have decided its state.
func (s *RecordStatus) IsLate(g *GroupRecordStatus) bool {
	return g.State == event.StateDropped && (s.State == event.StateHandled || s.State == event.StateUnknown)
}

// IsOutdated reports whether the group has a dead letter whose id a later record has taken.
func (g *GroupRecordStatus) IsOutdated() bool { return g.State == event.StateUnknown && g.Delivery > 0 }
