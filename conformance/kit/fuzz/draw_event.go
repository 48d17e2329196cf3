package fuzz

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

var eventVocabulary = vocabulary{
	system: systemNamed("event"),
	new: func(d drawer) arguments {
		args := arguments{"capacity_per_partition": pick[int64](d, 1, 1, 2, 2, 3, 4, 8, 1000)}
		d.drawLimits(args)
		d.drawMaxBytes(args)
		if args[surface.KafkaLimits] == true && d.oneIn(8) {
			args["capacity_per_partition"] = pick[int64](d, 1001, math.MaxInt32)
		}
		return args
	},
	op:    func(d drawer, m model.System, op string) string { return eventOp(d, m.(*model.Event), op) },
	args:  func(d drawer, m model.System, op string) arguments { return drawEvent(d, m.(*model.Event), op) },
	known: func(m model.System, args arguments) known { return knownOfEvent(m.(*model.Event), args) },
}

// These names have another order in bytes than by number or letter.
var (
	topicNames  = []string{"t", "t", "t", "T", "u", longest}
	groupNames  = []string{"g", "g", "h", "G", longest}
	memberNames = []string{"a", "A", "B", "m9", "m10", "_", "-", "9", longest, longest[1:] + "y"}
)

// eventOp returns the operation, or often another one that prepares it: without a topic, a
// member, a record in flight or a dead letter, many operations do nothing.
func eventOp(d drawer, e *model.Event, op string) string {
	switch {
	case d.oneIn(8):
		return op
	case len(e.Topics) == 0 && op != "topics":
		return "create"
	case anyGroup(e, isPaused) && d.oneIn(4):
		return pick(d, "resume", "resume", "next_at", "poll", "is_paused")
	case anyGroup(e, hasBackoffs) && d.oneIn(12):
		return pick(d, "retry_now", "retry_record_now", "retry_record_now")
	case len(crowdedPlaces(e)) > 0 && d.oneIn(4):
		return "reject_id"
	case usesHistory(e) && d.oneIn(2):
		return historyOp(d, e)
	case usesIDs(e) && d.oneIn(3):
		return idOp(d, e)
	case d.oneIn(2) && anyTopic(e, hasPublishedIDs):
		return followingOp(d, e)
	case d.oneIn(32) && len(pendingPlaces(e)) > 0:
		return "reject"
	case anyGroup(e, hasFailed) && d.oneIn(10):
		return pick(d, "inspect", "pending", "pending", "peek", "failures_after")
	case anyGroup(e, isByKey) && !d.oneIn(4):
		return byKeyOp(d, e)
	case anyGroup(e, canHandOverLetter) && d.oneIn(2):
		return pick(d, "redeliver", "next_at", "join_with")
	case anyGroup(e, hasHandOver) && d.oneIn(2):
		return pick(d, "next_at", "next_at", "next_at", "settle_with", "ack", "retry", "poll", "join", "join", "join",
			"join_with", "leave", "leave", "seek", "describe", "pending")
	case anyGroup(e, canHandOver) && d.oneIn(3):
		return pick(d, "join_with", "join_with", "next_at")
	case anyGroup(e, hasRetries) && d.oneIn(2):
		return "next_at"
	case e.Capacity == 1 && anyGroup(e, hasLetters) && d.oneIn(2): // the next dead letter may find no room
		return pick(d, "publish", "next_at", "next_at", "settle_with")
	case aboutDelivery(op) && !anyGroup(e, hasDelivery):
		return "poll"
	case aboutLetters(op) && !anyGroup(e, hasLetters), op == "settle_with" && !anyGroup(e, hasNumbered), strings.HasPrefix(op, "delete_") && d.oneIn(2):
		op = "next_at"
	}
	switch {
	case op != "next_at":
		return op
	case !anyGroup(e, hasMembers):
		return pick(d, "join", "join_with")
	case !anyGroup(e, hasDelivery) && d.oneIn(2):
		return "publish" // next_at would often find nothing
	}
	return op
}

func aboutDelivery(op string) bool {
	operation, _ := systemNamed("event").Find(op)
	return operation.Takes("offset", "positions") && op != "seek" && op != "peek" && op != "retry_record_now"
}

func aboutLetters(op string) bool {
	operation, _ := systemNamed("event").Find(op)
	return operation.Takes("deliveries") || op == "failures" || op == "failures_after"
}

func anyGroup(e *model.Event, has func(*model.EventGroup) bool) bool {
	return anyTopic(e, func(t *model.EventTopic) bool { return hasGroup(t, has) })
}

func anyTopic(e *model.Event, has func(*model.EventTopic) bool) bool {
	for _, topic := range e.Topics {
		if has(topic) {
			return true
		}
	}
	return false
}

func hasGroup(t *model.EventTopic, has func(*model.EventGroup) bool) bool {
	for _, group := range t.Groups {
		if has(group) {
			return true
		}
	}
	return false
}

// topicsWith returns the topics that have such a group, sorted.
func topicsWith(e *model.Event, has func(*model.EventGroup) bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(e.Topics)), func(name string) bool {
		return !hasGroup(e.Topics[name], has)
	})
}

func hasRecord(c model.EventCursor) bool  { return c.InFlight != model.NoDelivery }
func isNumbered(c model.EventCursor) bool { return c.Delivery > 0 } // in flight because of next_at

func hasDelivery(g *model.EventGroup) bool { return slices.ContainsFunc(g.Cursors, hasRecord) }

func hasNumbered(g *model.EventGroup) bool { return slices.ContainsFunc(g.Cursors, isNumbered) }

func hasMembers(g *model.EventGroup) bool { return len(g.Members) > 0 }

func hasLetters(g *model.EventGroup) bool { return len(g.DeadLetters) > 0 }

func hasFailed(g *model.EventGroup) bool { return g.Counters.Failed > 0 }

// drawPage gives the calls for watching limits that often cut their lists, and sometimes lets peek read the log.
func (d drawer) drawPage(args arguments, e *model.Event, op string) {
	if !slices.Contains(surface.Watching, op) {
		return
	}
	args["max_records"], args["after"] = pick[int64](d, 1, 1, 2, 1000), pick(d, 0, d.Int64N(e.Deliveries+1))
	if d.oneIn(2) {
		args["offset"] = d.Int64N(3)
	}
	if op == "peek" && d.oneIn(3) {
		args["group"] = ""
	}
}

// knownOfEvent returns existing topics and groups, and other members of the group.
func knownOfEvent(e *model.Event, args arguments) known {
	k := known{e.MaxPayload, map[string][]string{"topic": slices.Sorted(maps.Keys(e.Topics))}}
	if topic := e.Topics[args["topic"].(string)]; topic != nil {
		k.names["group"] = slices.Sorted(maps.Keys(topic.Groups))
		if group := topic.Groups[args["group"].(string)]; group != nil {
			k.names["member"] = group.Members
		}
	}
	return k
}

// A place is what a call refers to.
type place struct {
	topic, group, member string
	partition            int
	offset               int64
}

func drawEvent(d drawer, e *model.Event, op string) arguments {
	p := d.eventPlace(e, op)
	partitions := 1
	if topic := e.Topics[p.topic]; topic != nil {
		partitions = len(topic.Partitions)
	}
	args := arguments{
		"topic": p.topic, "group": p.group, "member": p.member,
		"partition": int64(p.partition), "offset": p.offset,
		"partition_count": pick[int64](d, 1, 1, 2, 3, 4, 7, 64),
		"max_records":     pick[int64](d, 1, 1, 2, int64(partitions), 64),
		"payload":         d.payload(e.Limits),
		"options":         d.sendOptions(e, int64(partitions)),
		"messages":        d.messages(e, int64(partitions)),
		"positions":       d.positions(e, p),
		"settlements":     d.settlements(e, p),
		"settlement":      d.settlement(e, p),
		"reason":          d.reason(),
		"now":             d.now(e, p),
		"deliveries":      d.deliveries(e, p),
		"rules":           d.memberRules(),
	}
	if op == "send_many" {
		args["records"], args["options"] = d.records(e, int64(partitions)), d.sendManyOptions()
	}
	d.drawOrder(args, e, p)
	d.drawPage(args, e, op)
	d.drawIDArguments(args, e.Topics[p.topic], op)
	d.drawHistoryArguments(args, e, e.Topics[p.topic])
	d.drawRejectArguments(args, e, op)
	return args
}

// eventPlace prefers what exists: a record in flight for ack and retry, a member for
// poll and leave.
func (d drawer) eventPlace(e *model.Event, op string) place {
	p := place{topic: d.name(e.Limits, topicNames), group: d.name(e.Limits, groupNames), member: d.name(e.Limits, memberNames)}
	topics := slices.Sorted(maps.Keys(e.Topics))
	if op == "create" || len(topics) == 0 {
		return p
	}
	if with := topicsWith(e, hasMembers); op == "next_at" && len(with) > 0 {
		topics = with
	}
	p.topic = topics[0] // usually the same topic, so that calls affect each other
	if d.oneIn(4) {
		p.topic = pick(d, topics...)
	}
	topic := e.Topics[p.topic]
	p.partition = d.IntN(len(topic.Partitions))
	switch {
	case op == "settle_with":
		d.toDelivery(&p, topic, isNumbered)
	case aboutDelivery(op):
		d.toDelivery(&p, topic, hasRecord)
	case op == "next_at" && !d.oneIn(4):
		d.toDelivery(&p, topic, isNumbered)
	case op == "next_at":
		d.toGroup(&p, topic, hasMembers)
	case aboutLetters(op):
		d.toGroup(&p, topic, hasLetters)
	case op == "pending":
		d.toGroup(&p, topic, hasDelivery)
	case op == "seek" || op == "peek":
		d.toOffset(&p, topic)
	case op == "resume":
		d.toGroup(&p, topic, isPaused)
	case !strings.HasPrefix(op, "join") && !strings.HasPrefix(op, "create_group"): // these may add a group or a member
		d.toMember(&p, topic)
	}
	if !d.oneIn(4) {
		d.toHandOver(&p, topic, op)
	}
	d.toWindow(&p, e, op)
	if strings.HasPrefix(op, "retry_") && !d.oneIn(4) {
		d.toBackoff(&p, e)
	}
	if op == "publish" {
		d.toReplay(&p, e)
	}
	return p
}

func (d drawer) toMember(p *place, t *model.EventTopic) {
	groups := slices.Sorted(maps.Keys(t.Groups))
	if len(groups) == 0 {
		return
	}
	p.group = pick(d, groups...)
	if members := t.Groups[p.group].Members; len(members) > 0 {
		p.member = pick(d, members...)
	}
}

// toDelivery chooses a record in flight, or a committed offset if there is none.
func (d drawer) toDelivery(p *place, t *model.EventTopic, is func(model.EventCursor) bool) {
	var places []place
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		for i, cursor := range t.Groups[name].Cursors {
			if is(cursor) {
				places = append(places, place{p.topic, name, cursor.Holder(), i, cursor.Committed})
			}
		}
	}
	if len(places) > 0 {
		*p = pick(d, places...)
		return
	}
	d.toMember(p, t)
	if group := t.Groups[p.group]; group != nil {
		p.offset = group.Cursors[p.partition].Committed
	}
}

// toGroup chooses a group for which has returns true, and one of its members.
func (d drawer) toGroup(p *place, t *model.EventTopic, has func(*model.EventGroup) bool) {
	d.toMember(p, t)
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		if group := t.Groups[name]; has(group) && !has(t.Groups[p.group]) {
			p.group = name
			if len(group.Members) > 0 {
				p.member = pick(d, group.Members...)
			}
		}
	}
}

// toOffset chooses an offset that a group can seek.
func (d drawer) toOffset(p *place, t *model.EventTopic) {
	d.toMember(p, t)
	log := t.Partitions[p.partition]
	p.offset = log.Next - d.Int64N(int64(len(log.Log()))+1)
}
