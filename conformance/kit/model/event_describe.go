package model

import (
	"cmp"
	"maps"
	"slices"
)

// topics returns the names in the order of their bytes (EX-11).
func (e *Event) topics(eventCall) any { return sortedNames(e.Topics) }

func (e *Event) groups(c eventCall) any { return sortedNames(e.Topics[c.topic].Groups) }

func sortedNames[V any](named map[string]V) []any {
	return names(slices.Sorted(maps.Keys(named)))
}

func names(list []string) []any {
	values := make([]any, len(list))
	for i, name := range list {
		values[i] = name
	}
	return values
}

// describe returns the state of the topic (EX-11).
func (e *Event) describe(c eventCall) any {
	topic := e.Topics[c.topic]
	partitions, groups := []any{}, []any{}
	for _, log := range topic.Partitions {
		partitions = append(partitions, map[string]any{
			"earliest": earliestRetained(log), "next": log.Next, "retained": int64(len(log.Retained)),
		})
	}
	for _, name := range slices.Sorted(maps.Keys(topic.Groups)) {
		group := topic.Groups[name]
		cursors := []any{}
		for p := range group.Cursors {
			cursors = append(cursors, group.describe(topic, p))
		}
		groups = append(groups, map[string]any{"name": name, "members": names(group.Members), "partitions": cursors})
	}
	return map[string]any{"partitions": partitions, "groups": groups}
}

func (g *EventGroup) describe(topic *EventTopic, p int) map[string]any {
	cursor := g.Cursors[p]
	lag := topic.Partitions[p].Next - cursor.Committed + countLetters(g.Again, p) + int64(len(g.window(p)))
	if g.ByKey() {
		cursor = g.Windows[p].describe(cursor.Committed)
	}
	var owner any
	if cursor.Owner != "" {
		owner = cursor.Owner
	}
	return map[string]any{
		"owner": owner, "committed": cursor.Committed, "attempts": cursor.Attempts,
		"lag":          lag,
		"dead_letters": countLetters(g.DeadLetters, p),
		"in_flight":    cursor.InFlight != NoDelivery, "since": cursor.Since,
	}
}

// details returns what describe does not show (EX-26).
func (e *Event) details(c eventCall) any {
	topic := e.Topics[c.topic]
	var delayed, nextDue int64
	for _, partition := range topic.Partitions {
		for _, record := range partition.Delayed {
			delayed, nextDue = delayed+1, min(cmp.Or(nextDue, record.Due), record.Due)
		}
	}
	groups := []any{}
	for _, name := range slices.Sorted(maps.Keys(topic.Groups)) {
		groups = append(groups, topic.Groups[name].details(name))
	}
	return map[string]any{"delayed": delayed, "next_due": timeValue(nextDue), "groups": groups}
}

func (g *EventGroup) details(name string) map[string]any {
	var inFlight, retrying, heldBack int64
	for _, cursor := range g.Cursors {
		if cursor.InFlight != NoDelivery {
			inFlight++
		}
		if cursor.Attempts > 0 {
			retrying++
		}
	}
	for _, letter := range g.Again {
		if letter.Attempt > 1 {
			retrying++
		}
	}
	for _, window := range g.Windows {
		inFlight += window.Count(EventEntry.InFlight)
		retrying += window.Count(EventEntry.hasFailed)
		heldBack += int64(len(window) - len(window.Heads()))
	}
	return map[string]any{"name": name, "order": g.Order(), "in_flight": inFlight, "retrying": retrying, "held_back": heldBack}
}
