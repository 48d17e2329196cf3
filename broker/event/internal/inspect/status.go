// Package inspect answers the questions of operators: it sums up, chooses and pages what a [core.View] shows. It
// changes nothing. Package event explains the results.
package inspect

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Describe returns the state of the topic's partitions and groups.
func Describe(b *core.Broker, topic string) (base.TopicDescription, error) {
	return read(b, topic, core.View.Describe)
}

// Status sums up the topic and its groups (EX-29).
func Status(b *core.Broker, topic string) (base.TopicStatus, error) {
	return read(b, topic, topicStatus)
}

// History sums up the topic's history (EX-48).
func History(b *core.Broker, topic string) (base.History, error) {
	return read(b, topic, history)
}

// StatusOfAll returns [Status] of all topics, by name.
func StatusOfAll(b *core.Broker) (map[string]base.TopicStatus, error) {
	all := map[string]base.TopicStatus{}
	if err := b.EachView(func(topic string, v core.View) { all[topic] = topicStatus(v) }); err != nil {
		return nil, err
	}
	return all, nil
}

func read[Result any](b *core.Broker, topic string, from func(core.View) Result) (Result, error) {
	v, err := b.View(topic)
	if err != nil {
		var zero Result
		return zero, err
	}
	defer v.Close()
	return from(v), nil
}

func topicStatus(v core.View) base.TopicStatus {
	description := v.Describe()
	s := base.TopicStatus{
		Partitions: len(description.Partitions),
		Capacity:   v.Capacity(),
		Full:       v.Full(),
		Blocked:    v.Blocked(),
		History:    history(v),
	}
	s.Delayed, s.NextDue = v.Delays()
	s.HistoryCutAt = v.HistoryCutAt()
	s.IDs, s.IDWindow = v.IDs()
	s.Duplicates = v.Duplicates()
	s.UsedBytes, s.BrokerMaxBytes = v.Bytes()
	for _, p := range description.Partitions {
		s.Retained += p.Retained
		s.Sent += p.Next
	}
	for i := range description.Groups {
		g, _ := v.Group(description.Groups[i].Name)
		s.Groups = append(s.Groups, groupStatus(v, g, &description.Groups[i]))
	}
	return s
}

// history adds the field Since, for which it reads records, to what the view knows.
func history(v core.View) base.History {
	h := v.History()
	for i := range h.Oldest {
		h.Since = earlier(h.Since, firstArrival(v, i))
	}
	return h
}

func groupStatus(v core.View, g core.GroupView, description *base.GroupDescription) base.GroupStatus {
	counters := g.Counters()
	s := base.GroupStatus{
		Name:         description.Name,
		Order:        g.Order(),
		Members:      description.Members,
		Acknowledged: counters.Acknowledged,
		Failed:       counters.Failed,
		Reason:       counters.Reason,
	}
	s.InFlight, s.Retrying, s.HeldBack = g.Work()
	if since := g.PausedSince(); since != 0 {
		s.PausedSince = time.UnixMilli(since)
	}
	if s.Reason != "" {
		s.FailedAt = time.UnixMilli(counters.FailedAt)
	}
	for i, p := range description.Partitions {
		s.Lag += p.Lag
		s.Redeliveries += p.Lag - g.Records(i)
		s.DeadLetters += p.DeadLetters
		s.Replaying = s.Replaying || g.Replays(i, p.Committed)
		if g.HasFullWindow(i) {
			s.FullWindows++
		}
		first, isReadable := firstTime(g, i, p.Committed)
		if !isReadable || g.Quarantined()&base.Bit(i) != 0 {
			s.Damaged++
		}
		s.Oldest = earlier(s.Oldest, first)
		if due := v.NotBefore(i, p.Committed); !first.IsZero() && due > first.UnixMilli() {
			first = time.UnixMilli(due)
		}
		s.WaitingSince = earlier(s.WaitingSince, first)
		s.Since = earlier(s.Since, p.Since)
	}
	return s
}

// firstTime returns the time of the group's first record that is not settled. It does not fail if a file cannot
// read the record, because operators need the other numbers most when a file is damaged.
func firstTime(g core.GroupView, partition int, committed int64) (_ time.Time, isReadable bool) {
	defer remote.CatchBlockError(new(error))
	return g.First(partition, committed).Time(), true
}

// firstArrival is [core.View.FirstArrival]. Like firstTime, it does not fail.
func firstArrival(v core.View, partition int) time.Time {
	defer remote.CatchBlockError(new(error))
	return v.FirstArrival(partition)
}

// earlier returns the earlier of two times. It ignores a zero time.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || (!b.IsZero() && b.Before(a)) {
		return b
	}
	return a
}
