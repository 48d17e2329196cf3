package fuzz

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A record is held back only after several sends with one key to one group ordered by key, which would be
// rare by chance (EX-23).

var isByKey = (*model.EventGroup).ByKey

// byKeyOp returns an operation that fills or changes a window.
func byKeyOp(d drawer, e *model.Event) string {
	switch {
	case !anyGroup(e, func(g *model.EventGroup) bool { return g.ByKey() && hasMembers(g) }):
		return "join_with"
	case anyGroup(e, func(g *model.EventGroup) bool { return g.ByKey() && hasLetters(g) }) && d.oneIn(4):
		return "redeliver"
	case d.oneIn(4):
		return pick(d, "describe", "describe", "inspect", "inspect", "inspect", "pending", "peek", "seek", "leave", "join_with", "settle_with", "wait_idle")
	}
	return pick(d, "send", "next_at")
}

// toWindow aims a call at a group ordered by key, if there is one, and often at a member that has a record in flight.
func (d drawer) toWindow(p *place, e *model.Event, op string) {
	topics := topicsWith(e, isByKey)
	if len(topics) == 0 || op == "create" || op == "create_group_at" || op == "resume" || d.oneIn(5) {
		return
	}
	p.topic = topics[0]
	topic := e.Topics[p.topic]
	p.group = pick(d, slices.DeleteFunc(slices.Sorted(maps.Keys(topic.Groups)), func(name string) bool { return !topic.Groups[name].ByKey() })...)
	p.partition = d.IntN(len(topic.Partitions))
	group, log := topic.Groups[p.group], topic.Partitions[p.partition]
	p.offset = log.Next - d.Int64N(int64(len(log.Log()))+1)
	if op == "join_with" || len(group.Members) == 0 {
		return
	}
	p.member = pick(d, group.Members...)
	for i, window := range group.Windows {
		for _, entry := range window {
			if entry.InFlight() && op != "seek" && d.oneIn(2) {
				p.member, p.partition, p.offset = entry.Holder, i, entry.Offset
			}
		}
	}
}

// drawOrder usually gives a call the order of its group. The first group of a topic is often ordered by key.
func (d drawer) drawOrder(args arguments, e *model.Event, p place) {
	byKey := d.oneIn(16)
	if topic := e.Topics[p.topic]; topic != nil && topic.Groups[p.group] != nil {
		byKey = topic.Groups[p.group].ByKey() != byKey
	} else if topic != nil && len(topic.Groups) == 0 {
		byKey = d.oneIn(2)
	}
	order := "key"
	if !byKey {
		order = pick(d, "partition", "")
	}
	if byKey || d.oneIn(8) {
		args[surface.Order], args["rules"].(map[string]any)[surface.Order] = order, order
	}
}

// timesOf returns when the back-offs in the windows of a group end, and when delayed records are due.
// It leaves out the future, after which no record would ever be delayed again.
func timesOf(topic *model.EventTopic, group *model.EventGroup) (times []int64) {
	for _, entry := range slices.Concat(group.Windows...) {
		times = append(times, entry.BackoffEnd)
	}
	for _, partition := range topic.Partitions {
		for _, record := range partition.Delayed {
			if record.Due == model.Now { // a broker's clock is earlier, so a time beside it would tell them apart
				record.Due = soon
			}
			times = append(times, record.Due)
		}
	}
	return slices.DeleteFunc(times, func(time int64) bool { return time == 0 || time >= future })
}
