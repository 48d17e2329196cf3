package model

import (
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
