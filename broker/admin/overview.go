// Package admin has what the program eventbroker and its page share: an overview of an event broker with its
// problems, records in a form for JSON, and work on many dead letters.
package admin

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An Overview is the state of a broker. Its lists are never nil, and a missing time is nil.
type Overview struct {
	Time     time.Time `json:"time"`     // when the broker was queried
	Problems []Problem `json:"problems"` // the worst first
	Topics   []Topic   `json:"topics"`   // sorted by name
	// UsedBytes is what all topics count for the limit MaxBytes. Both are 0 if the broker has no such limit.
	UsedBytes int64 `json:"used_bytes,omitempty"`
	MaxBytes  int64 `json:"max_bytes,omitempty"`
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
	Blocked    Blocked    `json:"blocked"`
	IDs        int64      `json:"ids,omitempty"`
	// IDWindow is in milliseconds. It is nil if the topic has the default window, and no id in it.
	IDWindow *int64 `json:"id_window_ms,omitempty"`
	// Duplicates is the number of records that were ever dropped because the topic remembered their id.
	Duplicates int64 `json:"duplicates,omitempty"`
	// History is the zero value if the topic has neither a limit for its history nor records in it.
	History History `json:"history,omitzero"`
	// HistoryCut is nil unless the history lacks records that its limits would keep. [NewTopic] does not set it.
	HistoryCut *Cut `json:"history_cut,omitempty"`
	// Queued is the number of records that some group has not settled, without redelivered dead letters. Unlike
	// Retained, it counts windows and replays. If several groups have large windows, it may be too low, but it is at
	// least the number of each group. [NewTopic] sets only that minimum.
	Queued int `json:"queued"`
}

// A History is an [event.History]. A limit of 0 is none.
type History struct {
	Duration int64      `json:"duration_ms"`
	MaxBytes int64      `json:"max_bytes"`
	Records  int64      `json:"records"`
	Bytes    int64      `json:"bytes"`
	Since    *time.Time `json:"since"` // the earliest time of the partitions' first records
}

// NewHistory converts a history.
func NewHistory(h event.History) History {
	return History{h.Duration.Milliseconds(), h.MaxBytes, h.Records, h.Bytes, optional(h.Since)}
}

// Blocked is an [event.Blocked].
type Blocked struct {
	ByBytes   int `json:"by_bytes"`
	ByBatch   int `json:"by_batch"`
	ForDelays int `json:"for_delays"`
}

// Overdue returns for how long a delayed record has been due without entering its partition, and whether one has.
func (t *Topic) Overdue(now time.Time) (time.Duration, bool) {
	if t.NextDue == nil {
		return 0, false
	}
	return problem.Overdue(*t.NextDue, now)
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
	Redeliveries int         `json:"redeliveries"`
	// WaitingSince is when the longest wait began. Unlike Oldest, it counts a delayed record from when it was due, also
	// if the record has not entered its partition. It is nil during a replay, because old records have not waited.
	WaitingSince *time.Time `json:"waiting_since"`
	PausedSince  *time.Time `json:"paused_since,omitempty"`
	Replaying    bool       `json:"replaying,omitempty"` // whether the group gets records of the history
	FullWindows  int        `json:"full_windows,omitempty"`
	HeldBack     int        `json:"held_back,omitempty"`
}

// Look returns the overview of the broker. It changes nothing, and its time does not depend on the number of records.
// It fails like [event.Broker.InspectAll].
func Look(b *event.Broker) (Overview, error) {
	topics, err := b.InspectAll()
	if err != nil {
		return Overview{}, err
	}
	return newOverview(b, topics, topics)
}

// LookAt is [Look] for only these topics, which the caller has just inspected. The keys are their names.
func LookAt(b *event.Broker, topics map[string]event.TopicStatus) (Overview, error) {
	all := topics
	hasLimit := func(t event.TopicStatus) bool { return t.BrokerMaxBytes > 0 || t.Blocked.ByBytes > 0 }
	if slices.ContainsFunc(slices.Collect(maps.Values(topics)), hasLimit) { // the other topics count, too
		var err error
		if all, err = b.InspectAll(); err != nil {
			return Overview{}, err
		}
	}
	return newOverview(b, topics, all)
}

// newOverview returns the overview of the topics. all is as for [problem.Find].
func newOverview(b *event.Broker, topics, all map[string]event.TopicStatus) (Overview, error) {
	o := Overview{Problems: []Problem{}, Topics: []Topic{}}
	o.UsedBytes, o.MaxBytes = problem.Bytes(all)
	o.MaxBytes = cmp.Or(o.MaxBytes, b.Options().MaxBytes)
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		t := NewTopic(name, topics[name])
		if at := topics[name].HistoryCutAt; !at.IsZero() {
			t.HistoryCut = newCut(at, o.MaxBytes > 0, b.Home())
		}
		o.Topics = append(o.Topics, t)
	}
	if err := countQueued(b, o.Topics); err != nil {
		return Overview{}, err
	}
	o.Time = time.Now().UTC().Truncate(time.Millisecond)
	found, err := problem.Find(b, topics, all, o.Time)
	for i := range found {
		o.Problems = append(o.Problems, newProblem(&found[i]))
	}
	return o, err
}

// countQueued corrects Queued of the topics whose groups may wait for different records.
func countQueued(b *event.Broker, topics []Topic) error {
	if !slices.ContainsFunc(topics, hasSeveralLags) {
		return nil
	}
	only := ""
	if len(topics) == 1 {
		only = topics[0].Name
	}
	queued, err := remote.InternalsOf(b).Queued(only)
	for i, t := range topics {
		if hasSeveralLags(t) {
			topics[i].Queued = max(t.Queued, queued[t.Name])
		}
	}
	return err
}

func hasSeveralLags(t Topic) bool {
	hasLag := func(g Group) bool { return g.Lag > g.Redeliveries }
	first := slices.IndexFunc(t.Groups, hasLag)
	return slices.ContainsFunc(t.Groups[first+1:], hasLag)
}

// NewTopic converts the current status of a topic.
func NewTopic(name string, s event.TopicStatus) Topic {
	t := Topic{
		Name:       name,
		Partitions: s.Partitions,
		Capacity:   s.Capacity,
		Full:       s.Full,
		Retained:   s.Retained,
		Queued:     s.Retained,
		Sent:       s.Sent,
		Delayed:    s.Delayed,
		NextDue:    optional(s.NextDue),
		Groups:     []Group{},
		Blocked:    Blocked(s.Blocked),
		IDs:        s.IDs,
		Duplicates: s.Duplicates,
		History:    NewHistory(s.History),
	}
	if s.IDs > 0 || s.IDWindow != event.DefaultIDWindow {
		t.IDWindow = new(s.IDWindow.Milliseconds())
	}
	now := time.Now()
	for _, g := range s.Groups {
		t.Queued = max(t.Queued, g.Lag-g.Redeliveries)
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
			Redeliveries: g.Redeliveries,
			WaitingSince: optional(problem.WaitingSince(&s, &g, now)),
			PausedSince:  optional(g.PausedSince),
			Replaying:    g.Replaying,
			FullWindows:  g.FullWindows,
			HeldBack:     g.HeldBack,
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
