// Package admin has what the program eventbroker and its page share: an overview of an event broker with its
// problems, records in a form for JSON, and work on many dead letters. It uses only the public calls of the broker.
package admin

import (
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// An Overview is the state of a broker. Its lists are never nil, and a missing time is nil.
type Overview struct {
	Time     time.Time `json:"time"`     // when the broker was queried
	Problems []Problem `json:"problems"` // the worst first
	Topics   []Topic   `json:"topics"`   // sorted by name
}

// A Topic is an [event.TopicStatus] with its name.
type Topic struct {
	Name       string     `json:"name"`
	Partitions int        `json:"partitions"`
	Capacity   int        `json:"capacity"`
	Full       int        `json:"full"`
	Retained   int        `json:"retained"`
	Sent       int64      `json:"sent"`
	Delayed    int        `json:"delayed"`
	NextDue    *time.Time `json:"next_due"`
	Groups     []Group    `json:"groups"`
}

// A Group is an [event.GroupStatus].
type Group struct {
	Name         string      `json:"name"`
	Order        event.Order `json:"order"`
	Members      []string    `json:"members"`
	Lag          int         `json:"lag"`
	InFlight     int         `json:"in_flight"`
	Retrying     int         `json:"retrying"`
	DeadLetters  int         `json:"dead_letters"`
	Oldest       *time.Time  `json:"oldest"`
	Since        *time.Time  `json:"since"`
	Acknowledged int64       `json:"acknowledged"`
	Failed       int64       `json:"failed"`
	Reason       string      `json:"reason"`
	FailedAt     *time.Time  `json:"failed_at"`
	Damaged      int         `json:"damaged"`
}

// Look returns the overview of the broker. It changes nothing, and its time does not depend on the number of records.
// It fails like [event.Broker.InspectAll].
func Look(b *event.Broker) (Overview, error) {
	topics, err := b.InspectAll()
	if err != nil {
		return Overview{}, err
	}
	return LookAt(b, topics)
}

// LookAt is [Look] for only these topics, which the caller has just inspected. The keys are their names.
func LookAt(b *event.Broker, topics map[string]event.TopicStatus) (o Overview, err error) {
	o = Overview{Time: time.Now().UTC().Truncate(time.Millisecond), Topics: []Topic{}}
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		o.Topics = append(o.Topics, NewTopic(name, topics[name]))
	}
	o.Problems, err = findProblems(b, o.Topics, o.Time)
	return o, err
}

// NewTopic converts the status of a topic.
func NewTopic(name string, s event.TopicStatus) Topic {
	t := Topic{name, s.Partitions, s.Capacity, s.Full, s.Retained, s.Sent, s.Delayed, optional(s.NextDue), []Group{}}
	for _, g := range s.Groups {
		t.Groups = append(t.Groups, Group{
			Name:         g.Name,
			Order:        g.Order,
			Members:      append([]string{}, g.Members...),
			Lag:          g.Lag,
			InFlight:     g.InFlight,
			Retrying:     g.Retrying,
			DeadLetters:  g.DeadLetters,
			Oldest:       optional(g.Oldest),
			Since:        optional(g.Since),
			Acknowledged: g.Acknowledged,
			Failed:       g.Failed,
			Reason:       g.Reason,
			FailedAt:     optional(g.FailedAt),
			Damaged:      g.Damaged,
		})
	}
	return t
}

// optional returns nil for a missing time, and for one that JSON cannot hold.
func optional(t time.Time) *time.Time {
	const lastYear = 9999
	t = t.UTC()
	if t.IsZero() || t.Year() > lastYear {
		return nil
	}
	return &t
}
