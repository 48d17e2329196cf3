package model

import (
	"maps"
	"slices"
)

// EventCounters say how the deliveries of a group have ended since it was created (EX-29).
type EventCounters struct {
	Acknowledged, Failed int64
	Reason               string // of the last failed attempt that had a reason
	FailedAt             int64  // the time of that attempt
}

// count adds a settlement. The outcome is what the settlement has done under the member's rules.
func (c *EventCounters) count(outcome, reason string, now int64) {
	switch outcome {
	case "ack":
		c.Acknowledged++
	case "retry", "reject":
		c.Failed++
		if reason != "" {
			c.Reason, c.FailedAt = reason, now
		}
	}
}

// inspect sums up what describe and details return, and adds the counters (EX-29).
func (e *Event) inspect(c eventCall) any {
	topic := e.Topics[c.topic]
	var full, retained, sent int64
	for p, log := range topic.Partitions {
		retained, sent = retained+int64(len(log.Retained)), sent+log.Next
		if e.occupied(topic, p) >= e.Capacity {
			full++
		}
	}
	groups := []any{}
	for _, name := range slices.Sorted(maps.Keys(topic.Groups)) {
		groups = append(groups, topic.Groups[name].inspect(topic, name))
	}
	details := e.details(c).(map[string]any)
	return map[string]any{
		"partitions": int64(len(topic.Partitions)), "capacity": e.Capacity, "full": full, "retained": retained, "sent": sent,
		"delayed": details["delayed"], "next_due": details["next_due"], "groups": groups,
	}
}

func (g *EventGroup) inspect(topic *EventTopic, name string) map[string]any {
	var lag int64
	var times, since []int64
	for p := range g.Cursors {
		lag += g.describe(topic, p)["lag"].(int64)
		for _, entry := range g.begun(topic, p) {
			if entry.hasSince() {
				since = append(since, entry.Since)
			}
		}
		if records := g.unsettled(topic, p); len(records) > 0 && records[0].Attributes != "" {
			times = append(times, records[0].Time)
		}
	}
	details := g.details(name)
	return map[string]any{
		"name": name, "order": g.Order(), "members": names(g.Members),
		"lag": lag, "in_flight": details["in_flight"], "retrying": details["retrying"], "dead_letters": int64(len(g.DeadLetters)),
		"oldest": earliest(times), "since": earliest(since),
		"acknowledged": g.Counters.Acknowledged, "failed": g.Counters.Failed, "reason": g.Counters.Reason, "failed_at": g.Counters.FailedAt,
	}
}

// earliest returns 0, which stands for a missing time, if the list is empty.
func earliest(times []int64) int64 {
	if len(times) == 0 {
		return 0
	}
	return slices.Min(times)
}
