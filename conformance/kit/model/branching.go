package model

import (
	"maps"
	"slices"
)

// A Branching system can be copied and compared, which the search for an order of calls
// needs.
type Branching interface {
	System
	Copy() Branching
	// Same reports whether a copy is in the same state.
	Same(Branching) bool
}

// Copy returns a copy of the broker.
func (e *Event) Copy() Branching {
	to := *e
	to.Topics = make(map[string]*EventTopic, len(e.Topics))
	for name, topic := range e.Topics {
		to.Topics[name] = topic.copy()
	}
	return &to
}

func (t *EventTopic) copy() *EventTopic {
	to := &EventTopic{
		Partitions: make([]*EventPartition, len(t.Partitions)), Groups: make(map[string]*EventGroup, len(t.Groups)),
		Turn: t.Turn, IDWindow: t.IDWindow, RecentIDs: maps.Clone(t.RecentIDs), Sequence: t.Sequence,
		Retention: t.Retention, Entered: slices.Clone(t.Entered), IsCut: t.IsCut, Duplicates: t.Duplicates,
		HasQueued: t.HasQueued,
	}
	for p, partition := range t.Partitions {
		to.Partitions[p] = &EventPartition{
			slices.Clone(partition.History), partition.Unsettled, slices.Clone(partition.Retained), partition.Next,
			slices.Clone(partition.Delayed), partition.Overdue, slices.Clone(partition.Arrivals),
		}
	}
	for name, group := range t.Groups {
		to.Groups[name] = &EventGroup{slices.Clone(group.Members), slices.Clone(group.Cursors), maps.Clone(group.First),
			slices.Clone(group.DeadLetters), slices.Clone(group.Again), maps.Clone(group.MemberRules),
			slices.Clone(group.Windows), group.Counters, group.Paused, maps.Clone(group.Handled),
			slices.Clone(group.Starts)}
		for p, window := range group.Windows {
			to.Groups[name].Windows[p] = slices.Clone(window)
		}
	}
	return to
}

// Same compares the topics.
func (e *Event) Same(other Branching) bool {
	return e.Deliveries == other.(*Event).Deliveries && maps.EqualFunc(e.Topics, other.(*Event).Topics, func(a, b *EventTopic) bool {
		return a.Turn == b.Turn && a.IDWindow == b.IDWindow && a.Sequence == b.Sequence && a.Duplicates == b.Duplicates &&
			a.Retention == b.Retention && slices.Equal(a.Entered, b.Entered) && a.IsCut == b.IsCut &&
			a.HasQueued == b.HasQueued &&
			maps.Equal(a.RecentIDs, b.RecentIDs) && slices.EqualFunc(a.Partitions, b.Partitions, samePartition) &&
			maps.EqualFunc(a.Groups, b.Groups, sameEventGroup)
	})
}

func samePartition(a, b *EventPartition) bool {
	return a.Next == b.Next && slices.Equal(a.History, b.History) && a.Unsettled == b.Unsettled &&
		slices.Equal(a.Retained, b.Retained) && slices.Equal(a.Delayed, b.Delayed) && a.Overdue == b.Overdue &&
		slices.Equal(a.Arrivals, b.Arrivals)
}

func sameEventGroup(a, b *EventGroup) bool {
	return slices.Equal(a.Members, b.Members) && slices.Equal(a.Cursors, b.Cursors) && maps.Equal(a.First, b.First) &&
		slices.Equal(a.DeadLetters, b.DeadLetters) && slices.Equal(a.Again, b.Again) && maps.Equal(a.MemberRules, b.MemberRules) &&
		slices.EqualFunc(a.Windows, b.Windows, slices.Equal) && a.Counters == b.Counters && a.Paused == b.Paused &&
		maps.Equal(a.Handled, b.Handled) && slices.Equal(a.Starts, b.Starts)
}

// Copy returns a copy of the broker.
func (m *Message) Copy() Branching {
	to := *m
	to.Topics = make(map[string]*MessageTopic, len(m.Topics))
	for name, topic := range m.Topics {
		groups := make(map[string]*MessageGroup, len(topic.Groups))
		for name, group := range topic.Groups {
			group := *group
			group.DeadLetters = slices.Clone(group.DeadLetters)
			groups[name] = &group
		}
		to.Topics[name] = &MessageTopic{slices.Clone(topic.Log), groups}
	}
	return &to
}

// Same compares the topics.
func (m *Message) Same(other Branching) bool {
	return maps.EqualFunc(m.Topics, other.(*Message).Topics, func(a, b *MessageTopic) bool {
		return slices.Equal(a.Log, b.Log) && maps.EqualFunc(a.Groups, b.Groups, sameMessageGroup)
	})
}

func sameMessageGroup(a, b *MessageGroup) bool {
	return a.Offset == b.Offset && a.Attempts == b.Attempts && a.InFlight == b.InFlight &&
		slices.Equal(a.DeadLetters, b.DeadLetters)
}

// Copy returns a copy of a broker without rules, filters and groups.
func (p *PubSub) Copy() Branching {
	to := *p
	to.Self, to.Topics = &to, nil
	for _, t := range p.Topics {
		topic := &PubSubTopic{Name: t.Name, Log: slices.Clone(t.Log), Calls: map[string][]any{}}
		for _, s := range t.Subscriptions {
			cursor := &PubSubCursor{Policy: s.Cursor.Policy, Next: s.Cursor.Next}
			cursor.Members = []*PubSubSubscription{{Name: s.Name, Cursor: cursor}}
			topic.Subscriptions = append(topic.Subscriptions, cursor.Members[0])
		}
		to.Topics = append(to.Topics, topic)
	}
	return &to
}

// Same compares what the results of a history depend on: the names, and the ends of the logs.
func (p *PubSub) Same(other Branching) bool {
	sameName := func(a, b *PubSubSubscription) bool { return a.Name == b.Name }
	return slices.EqualFunc(p.Topics, other.(*PubSub).Topics, func(a, b *PubSubTopic) bool {
		return a.Name == b.Name && a.End() == b.End() && slices.EqualFunc(a.Subscriptions, b.Subscriptions, sameName)
	})
}
