package blame

import (
	"slices"
	"strings"
	"unicode"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// inEvent adds the situations of a valid call, from the state before it.
func (c *call) inEvent(e *model.Event, before past) {
	for _, kind := range []string{"topic", "group", "member"} {
		if name := c.text(kind); name != "" {
			last := before.use(kind, name)
			c.is(last != "" && last != name, "EB-20", "another case of a "+kind)
			c.is(len(name) > 60, "EB-20", "a long name")
			c.is(unicode.IsDigit(rune(name[0])), "EB-20", "a digit first")
			c.is(strings.Contains(name, "-"), "EB-20", "a hyphen")
			c.is(strings.Contains(name, "_"), "EB-20", "an underscore")
		}
	}
	topic := e.Topics[c.text("topic")]
	if c.Call.Op == "create" {
		c.is(true, "EB-02", "")
		c.is(topic != nil, "EB-02", "again")
		c.is(c.number("partition_count") == 64, "EB-02", "most partitions")
		return
	}
	if topic == nil { // the case expects a result that the model does not give
		return
	}
	group := topic.Groups[c.text("group")]
	isMember := group != nil && slices.Contains(group.Members, c.text("member"))
	switch op := c.Call.Op; {
	case op == "publish":
		c.inPublish(e, topic)
	case op == "join":
		c.inJoin(topic, group, isMember)
	case !isMember:
		c.is(true, "EB-06", "no member")
		c.is(group == nil, "EB-06", "no group")
		c.is(op == "leave" && slices.ContainsFunc(cursorsOf(group), inFlight), "EB-09", "a stranger leaves beside a delivery")
	case op == "leave":
		c.is(true, "EB-06", "a member leaves")
		c.is(len(group.Members) > 2, "EB-08", "several members stay")
		c.is(len(group.Members) == 1, "EB-11", "the last member leaves")
		c.inRebalance(group, slices.DeleteFunc(slices.Clone(group.Members), func(m string) bool { return m == c.text("member") }))
	case op == "poll":
		c.inPoll(topic, group)
	default:
		c.inSettling(topic, group)
	}
}

func cursorsOf(group *model.EventGroup) []model.EventCursor {
	if group == nil {
		return nil
	}
	return group.Cursors
}

func inFlight(cursor model.EventCursor) bool  { return cursor.InFlight != model.NoDelivery }
func hasMoved(cursor model.EventCursor) bool  { return cursor.Committed > 0 }
func hasRecords(p *model.EventPartition) bool { return len(p.Retained) > 0 }
func hasRemoved(p *model.EventPartition) bool { return p.Next > int64(len(p.Retained)) }

func (c *call) inPublish(e *model.Event, topic *model.EventTopic) {
	p := c.number("partition")
	if p < 0 || p >= int64(len(topic.Partitions)) {
		return
	}
	log, isFull := topic.Partitions[p], c.Returns == model.Full
	isAcknowledged, hasEmptyGroup := false, false
	for _, group := range topic.Groups {
		isAcknowledged = isAcknowledged || group.Cursors[p].Committed > log.Next-int64(len(log.Retained))
		hasEmptyGroup = hasEmptyGroup || len(group.Members) == 0
	}
	c.is(true, "EB-05", "")
	c.is(isFull, "EB-05", "full")
	c.is(!isFull && int64(len(log.Retained)) == e.Capacity-1, "EB-05", "the last place")
	c.is(slices.ContainsFunc(topic.Partitions, func(other *model.EventPartition) bool { return other != log && other.Next > 0 }),
		"EB-05", "beside another partition")
	c.is(!isFull && log.Next >= e.Capacity, "EB-14", "room from a removal")
	c.is(isFull && isAcknowledged, "EB-14", "a slower group")
	c.is(isFull && hasEmptyGroup, "EB-14", "a group without members")
	c.is(isFull && len(topic.Groups) == 0, "EB-14", "no groups")

	payload := c.text("payload")
	c.is(payload == "", "EB-21", "empty")
	c.is(len(payload) > 200, "EB-21", "long")
	c.is(strings.ContainsFunc(payload, func(r rune) bool { return r > unicode.MaxASCII || r <= ' ' }), "EB-21", "not plain")
}

func (c *call) inJoin(topic *model.EventTopic, group *model.EventGroup, isMember bool) {
	c.is(true, "EB-08", "")
	switch {
	case group == nil:
		c.is(slices.ContainsFunc(topic.Partitions, hasRecords), "EB-07", "retained records")
		c.is(slices.ContainsFunc(topic.Partitions, hasRemoved), "EB-07", "removed records")
		for _, other := range topic.Groups {
			c.is(true, "EB-06", "a second group")
			c.is(slices.ContainsFunc(other.Cursors, hasMoved), "EB-07", "another group has moved")
		}
	case isMember:
		c.is(true, "EB-09", "")
		c.is(slices.ContainsFunc(group.Cursors, inFlight), "EB-09", "beside a delivery")
	case len(group.Members) == 0:
		c.is(true, "EB-11", "")
		c.is(slices.ContainsFunc(group.Cursors, hasMoved), "EB-11", "after progress")
		c.is(slices.ContainsFunc(topic.Partitions, hasRecords), "EB-11", "retained records")
	default:
		c.is(true, "EB-08", "several members")
		c.is(len(c.text("member")) > 60, "EB-08", "a long name")
		c.is(c.text("member") < slices.Max(group.Members), "EB-08", "out of order")
		c.inRebalance(group, append(slices.Clone(group.Members), c.text("member")))
	}
}

// inRebalance adds the situations of a group that gets these members.
func (c *call) inRebalance(group *model.EventGroup, members []string) {
	slices.Sort(members)
	for p, owner := range model.CorrectEventRules().Assign(&model.EventGroup{Members: members, Cursors: group.Cursors}) {
		cursor := group.Cursors[p]
		moves := owner != cursor.Owner
		c.is(moves && owner != "", "EB-10", "a new owner")
		c.is(inFlight(cursor), "EB-10", "a delivery")
		c.is(inFlight(cursor) && moves, "EB-10", "a delivery ends")
		c.is(inFlight(cursor) && !moves, "EB-10", "a delivery goes on")
		c.is(inFlight(cursor) && moves && c.Call.Op == "leave" && cursor.Owner != c.text("member"), "EB-10", "another member's delivery ends")
		c.is(inFlight(cursor) && owner == "", "EB-10", "a delivery loses the last member")
		c.is(hasMoved(cursor) && moves && owner != "", "EB-10", "progress moves")
	}
}

func (c *call) inPoll(topic *model.EventTopic, group *model.EventGroup) {
	records, _ := c.Returns.([]any)
	ready := model.CorrectEventRules().Reserve(topic, group, c.text("member"), int64(len(group.Cursors)))
	c.is(true, "EB-12", "")
	c.is(len(records) == 0, "EB-12", "nothing")
	c.is(len(records) > 0, "EB-12", "records")
	c.is(len(ready) > 1, "EB-12", "several partitions")
	c.is(len(ready) > len(records), "EB-12", "the limit")
	c.is(len(group.Members) > 1, "EB-12", "beside other members")
	c.is(c.number("max_records") < int64(len(group.Cursors)), "EB-12", "a low limit")
	c.is(slices.ContainsFunc(group.Cursors, func(cursor model.EventCursor) bool { return cursor.Owner == c.text("member") && inFlight(cursor) }),
		"EB-12", "beside a delivery")
}

func (c *call) inSettling(topic *model.EventTopic, group *model.EventGroup) {
	c.is(true, "EB-13", "")
	c.is(c.Returns == true, "EB-13", "true")
	c.is(c.Returns == false, "EB-13", "false")
	if p := c.number("partition"); p >= 0 && p < int64(len(group.Cursors)) {
		cursor := group.Cursors[p]
		c.is(cursor.Owner != c.text("member"), "EB-13", "another owner")
		c.is(!inFlight(cursor), "EB-13", "no delivery")
		c.is(slices.ContainsFunc(slices.Delete(slices.Clone(group.Cursors), int(p), int(p)+1), inFlight), "EB-13", "beside a delivery")
		isLast := c.Call.Op == "ack" && c.Returns == true
		for _, other := range topic.Groups {
			isLast = isLast && (other == group || other.Cursors[p].Committed > cursor.Committed)
		}
		c.is(isLast, "EB-14", "the last ack")
		c.is(isLast && len(topic.Partitions[p].Retained) > 1, "EB-14", "other records stay")
		c.is(inFlight(cursor) && cursor.InFlight != c.number("offset"), "EB-13", "another offset")
	}
}
