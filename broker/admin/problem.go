package admin

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
)

// A Problem is an [event.Problem] for JSON.
type Problem struct {
	Kind  Kind   `json:"kind"`
	Topic string `json:"topic"` // empty if the problem belongs to the whole broker
	Group string `json:"group"` // empty unless the problem belongs to a group

	// Text and Advice are sentences. They contain names, but no other text from users.
	Text   string `json:"text"`
	Advice string `json:"advice"`

	Records int     `json:"records"` // number of the records that the problem is about
	Reason  string  `json:"reason"`  // why Record has failed; may be empty
	Record  *Record `json:"record"`  // shows the problem, with texts of at most 200 bytes; may be nil
}

// A Kind is a kind of problem.
type Kind string

// The kinds, the worst first.
const (
	Damaged        Kind = "damaged"          // a damaged block holds up a group
	DiskFull       Kind = "disk_full"        // the disk of a file or cluster may refuse a record
	Suspects       Kind = "suspects"         // records wait because some may have crashed a process
	Stuck          Kind = "stuck"            // a record is 10 seconds in flight
	WindowFull     Kind = "window_full"      // failing or stuck records hold up the records of other keys
	Failing        Kind = "failing"          // a record has failed twice, or its back-off lasts 5 more seconds
	NoMembers      Kind = "no_members"       // records wait or are overdue, and the group has no members
	Full           Kind = "full"             // a partition refuses records
	DiskNearlyFull Kind = "disk_nearly_full" // a file can grow only a little
	NearlyFull     Kind = "nearly_full"      // the broker has used 80% of max_bytes
	DeadLetters    Kind = "dead_letters"     // a group has dead letters
	Behind         Kind = "behind"           // a record has waited for 5 minutes, for none of the causes above
	NoGroups       Kind = "no_groups"        // a topic has records but no group
)

// shownBytes limits the texts of a problem's record.
const shownBytes = 200

func newProblem(found *problem.Found) Problem {
	p := Problem{
		Kind:    Kind(found.Kind),
		Topic:   found.Topic,
		Group:   found.Group,
		Text:    found.Text,
		Advice:  found.Advice,
		Records: found.Records,
		Reason:  found.Reason,
	}
	switch {
	case found.Record != nil:
		p.Record = new(NewPending(*found.Record, shownBytes))
	case found.DeadLetter != nil:
		p.Record = new(NewLetter(*found.DeadLetter, shownBytes))
	}
	return p
}

// PausedCauses returns the paused groups that keep enough records to make partitions refuse records.
func (t *Topic) PausedCauses() (paused []Group) {
	s := event.TopicStatus{Capacity: t.Capacity, Full: t.Full, Blocked: event.Blocked(t.Blocked)}
	s.History.Duration = time.Duration(t.History.Duration) * time.Millisecond
	s.History.MaxBytes = t.History.MaxBytes
	for _, g := range t.Groups {
		status := event.GroupStatus{Name: g.Name, Lag: g.Lag, Replaying: g.Replaying}
		if g.PausedSince != nil {
			status.PausedSince = *g.PausedSince
		}
		s.Groups = append(s.Groups, status)
	}
	for _, cause := range problem.PausedCauses(&s) {
		i := slices.IndexFunc(t.Groups, func(g Group) bool { return g.Name == cause.Name })
		paused = append(paused, t.Groups[i])
	}
	return paused
}
