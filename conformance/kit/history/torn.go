package history

import (
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// torn names the anomaly if calls that take effect in parts explain the results: batches item
// by item, polls or changes of members partition by partition. This is a common cause.
func (h History) torn(prefix, pending []Op, limit time.Duration) (name, cause string) {
	if h.System != "event" {
		return "", ""
	}
	limit = min(limit, detailLimit) // parts have many more orders than calls
	for _, way := range []struct {
		name, words string
		apart       []string
	}{
		{HalfDone, "a batch may handle its items at different times", []string{"publish_many", "ack_many"}},
		{DifferentInstants, "a poll may read partitions at different times", []string{"poll"}},
		{HalfRebalanced, "a join or leave may move partitions at different times", []string{"join", "leave"}},
	} {
		list := h.takeApart(prefix, pending, way.apart)
		if list != nil && porcupine.CheckOperationsTimeout(h.porcupine(), list, limit) == porcupine.Ok {
			return way.name, way.words
		}
	}
	return "", ""
}

// takeApart replaces each call of these operations with one call for each of its
// parts. It returns nil if there is no such call.
func (h History) takeApart(prefix, pending []Op, apart []string) []porcupine.Operation {
	partitions := countPartitions(h.Ops)
	var list []porcupine.Operation
	found := false
	for _, o := range operations(prefix, pending) {
		in := o.Input.(input)
		if !slices.Contains(apart, in.op.Call.Op) || !in.op.hasParts(partitions) {
			list = append(list, o)
			continue
		}
		found = true
		for _, part := range in.parts(partitions) {
			in.part = part
			o.Input = in
			list = append(list, o)
		}
	}
	if !found {
		return nil
	}
	return list
}

// hasParts reports whether every part of the result belongs to an item of the batch
// or to an existing partition. Otherwise a part of the result would be ignored.
func (o Op) hasParts(partitions int64) bool {
	if partitions == 0 || o.Error != "" {
		return false
	}
	if o.isBatch() {
		all := len(singleCalls(o.Call))
		return all > 0 && len(o.singles()) == all
	}
	if o.Call.Op == "leave" {
		return o.Value == true
	}
	all, ok := o.Value.([]any)
	return ok && !slices.ContainsFunc(all, func(v any) bool {
		p, ok := v.(int64) // join returns partitions, poll records
		if o.Call.Op == "poll" {
			p, ok = partitionOf(v)
		}
		return !ok || p < 0 || p >= partitions
	})
}

func partitionOf(record any) (partition int64, ok bool) {
	fields, _ := record.(map[string]any)
	partition, ok = fields["partition"].(int64)
	return partition, ok
}

// countPartitions returns how many partitions the topic has.
func countPartitions(ops []Op) int64 {
	for _, op := range ops {
		if op.Call.Op == "create" && op.Value == true {
			n, _ := op.Call.Args[1].(int64)
			return n
		}
	}
	return 0
}

// parts returns functions that perform one part each, and report whether the result
// agrees.
func (i input) parts(partitions int64) (parts []func(*model.Event) bool) {
	if i.op.isBatch() {
		for _, one := range i.op.singles() {
			parts = append(parts, func(m *model.Event) bool {
				value, err := m.Call(one.Call.Op, one.Call.Args)
				return i.pending || one.sameResult(Op{Value: value, Error: corpus.KindOf(err)})
			})
		}
		return parts
	}
	for p := range i.op.reach(partitions) {
		parts = append(parts, func(m *model.Event) bool { return i.performIn(m, p) || i.pending })
	}
	return parts
}

// reach returns how many partitions a call looked at. A poll that found as many
// records as it wanted stopped at the last one.
func (o Op) reach(partitions int64) int64 {
	got, _ := o.Value.([]any)
	if o.Call.Op != "poll" || len(got) == 0 || int64(len(got)) != o.Call.Args[3] {
		return partitions
	}
	last, _ := partitionOf(got[len(got)-1])
	return last + 1
}

// performIn performs the part of a poll, join or leave that is about one partition.
func (i input) performIn(m *model.Event, p int64) bool {
	name, _ := i.op.Call.Args[0].(string)
	topic := m.Topics[name]
	switch {
	case topic == nil || p >= int64(len(topic.Partitions)):
		return false
	case i.op.Call.Op == "poll":
		return i.pollPartition(m, p)
	}
	return i.rebalancePartition(m, topic, int(p))
}

func (i input) pollPartition(m *model.Event, p int64) bool {
	whole := m.Rules.Reserve
	m.Rules.Reserve = func(topic *model.EventTopic, group *model.EventGroup, member string, _ int64) []int {
		if slices.Contains(whole(topic, group, member, int64(len(topic.Partitions))), int(p)) {
			return []int{int(p)}
		}
		return nil
	}
	defer func() { m.Rules.Reserve = whole }()
	value, err := m.Call("poll", i.op.Call.Args)
	got := slices.DeleteFunc(slices.Clone(records(i.op.Value)), func(r any) bool { other, _ := partitionOf(r); return other != p })
	return err == nil && slices.EqualFunc(records(value), got, wire.Equal)
}

func (i input) rebalancePartition(m *model.Event, topic *model.EventTopic, p int) bool {
	name, _ := i.op.Call.Args[1].(string)
	member, _ := i.op.Call.Args[2].(string)
	join := i.op.Call.Op == "join"
	if join && topic.Groups[name] == nil && !makeEmptyGroup(m, topic, name, i.op) {
		return false
	}
	group := topic.Groups[name]
	if group == nil {
		return false
	}
	group.Members = slices.DeleteFunc(group.Members, func(name string) bool { return name == member })
	if join {
		group.Members = append(group.Members, member)
		m.Rules.Sort(group.Members)
	}
	owner := m.Rules.Assign(group)[p]
	group.Cursors[p] = m.Rules.HandOver(group.Cursors[p], owner, topic.Partitions[p])
	owned, _ := i.op.Value.([]any)
	return !join || slices.Contains(owned, any(int64(p))) == (owner == member)
}

// makeEmptyGroup lets the member join and removes it again.
func makeEmptyGroup(m *model.Event, topic *model.EventTopic, name string, join Op) bool {
	if _, err := m.Call("join", join.Call.Args); err != nil {
		return false
	}
	group := topic.Groups[name]
	group.Members = nil
	for p := range group.Cursors {
		group.Cursors[p].Owner = ""
	}
	return true
}
