package model

import (
	"cmp"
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

// inspect sums up what describe returns, and adds the counters (EX-29).
func (e *Event) inspect(c eventCall) any {
	topic := e.Topics[c.topic]
	var full, retained, sent, delayed, nextDue int64
	for p, log := range topic.Partitions {
		retained, sent = retained+int64(len(log.Retained)), sent+log.Next
		if e.occupied(topic, p) >= e.Capacity {
			full++
		}
		for _, record := range log.Delayed {
			delayed, nextDue = delayed+1, min(cmp.Or(nextDue, record.Due), record.Due)
		}
	}
	groups := []any{}
	for _, name := range slices.Sorted(maps.Keys(topic.Groups)) {
		group := topic.Groups[name].inspect(topic, name)
		maps.Copy(group, e.causesOfLag(topic, topic.Groups[name]))
		groups = append(groups, group)
	}
	return map[string]any{
		"partitions": int64(len(topic.Partitions)), "capacity": e.Capacity, "full": full, "retained": retained, "sent": sent,
		"delayed": delayed, "next_due": timeValue(nextDue), "groups": groups,
		"blocked": e.blocked(topic), "ids": int64(len(topic.RecentIDs)), "id_window": topic.IDWindow,
		"history": e.history(c), "history_cut_at": nowIf(topic.IsCut),
		"used_bytes": e.usedBytes(topic), "broker_max_bytes": e.MaxBytes, "duplicates": topic.Duplicates,
	}
}

// blocked counts the partitions that refuse records for another cause than their capacity (EX-29). No batch waits in
// the model.
func (e *Event) blocked(topic *EventTopic) map[string]any {
	var byBytes, forDelays int64
	for p, log := range topic.Partitions {
		if !atCapacity(e, topic, p) && !e.HasRoom(topic, p) {
			byBytes++
		}
		if int64(len(log.Delayed)) >= e.Capacity {
			forDelays++
		}
	}
	return map[string]any{"by_bytes": byBytes, "by_batch": int64(0), "for_delays": forDelays}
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
	inFlight, retrying, heldBack := g.work()
	return map[string]any{
		"name": name, "order": g.Order(), "members": names(g.Members),
		"lag": lag, "in_flight": inFlight, "retrying": retrying, "dead_letters": int64(len(g.DeadLetters)),
		"held_back": heldBack, "oldest": timeValue(earliest(times)), "since": earliest(since),
		"acknowledged": g.Counters.Acknowledged, "failed": g.Counters.Failed, "reason": g.Counters.Reason, "failed_at": g.Counters.FailedAt,
	}
}

// work counts the records that are in flight, that have a failed attempt, and that wait behind their key.
func (g *EventGroup) work() (inFlight, retrying, heldBack int64) {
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
	return inFlight, retrying, heldBack
}

// causesOfLag returns the fields that EX-29 adds to a group. The model has no file, so no block is damaged.
func (e *Event) causesOfLag(topic *EventTopic, g *EventGroup) map[string]any {
	redeliveries := int64(len(g.Again))
	var fullWindows int64
	var waits []int64
	var isReplaying, isUncertain bool
	for p, log := range topic.Partitions {
		redeliveries += g.window(p).Count(EventEntry.isLetter)
		if e.hasFullWindow(log, g, p) {
			fullWindows++
		}
		isReplaying = isReplaying || g.isInHistory(topic, p)
		if records := g.unsettled(topic, p); len(records) > 0 && records[0].Attributes != "" {
			since, isCertain := log.waitingSince(records[0])
			waits = append(waits, since)
			isUncertain = isUncertain || !isCertain
		}
	}
	fields := map[string]any{
		"damaged": int64(0), "redeliveries": redeliveries, "paused_since": nowIf(g.Paused), "replaying": isReplaying,
		"full_windows": fullWindows,
	}
	if !isUncertain { // the kit compares a field only if the expected result has it
		fields["waiting_since"] = timeValue(earliest(waits))
	}
	return fields
}

// hasFullWindow reports whether a record of the log waits only because the group's window has no room.
func (e *Event) hasFullWindow(log *EventPartition, g *EventGroup, p int) bool {
	w := g.window(p)
	isFree := func(head int) bool { return !w[head].InFlight() && !w[head].HasBackoff() }
	if !g.ByKey() || g.Cursors[p].Committed == log.Next || slices.ContainsFunc(w.Heads(), isFree) {
		return false
	}
	isCrowded := e.Rules.Heads(w) >= maxHeads && w.Count(EventEntry.HasBackoff) > 0
	return int64(len(w))-w.Count(EventEntry.isLetter) >= e.Capacity || isCrowded
}

// isInHistory reports whether the first record that the group has not settled comes from the history. The
// unsettled records of a history without limits do not count (EX-62).
func (g *EventGroup) isInHistory(topic *EventTopic, p int) bool {
	log := topic.Partitions[p]
	if !topic.Retention.IsOn() && g.window(p).describe(g.Cursors[p].Committed).Committed >= log.firstUnsettled() {
		return false
	}
	isReplayed := func(entry EventEntry) bool { return entry.Replayed }
	return g.Cursors[p].Committed < earliestRetained(log) || slices.ContainsFunc(g.window(p), isReplayed)
}

// An EventArrival is the offset that a delayed record has got, and the time at which it was due.
type EventArrival struct{ Offset, Due int64 }

// waitingSince returns from when a record has waited, and whether the contract allows only this time. A partition with
// several arrivals may leave out any of them.
func (p *EventPartition) waitingSince(record EventRecord) (since int64, isCertain bool) {
	since = record.Time
	for _, arrival := range p.Arrivals {
		if arrival.Offset <= record.Offset {
			since = max(since, arrival.Due)
		}
	}
	return since, since == record.Time || len(p.Arrivals) == 1
}

// earliest returns 0, which stands for a missing time, if the list is empty.
func earliest(times []int64) int64 {
	if len(times) == 0 {
		return 0
	}
	return slices.Min(times)
}
