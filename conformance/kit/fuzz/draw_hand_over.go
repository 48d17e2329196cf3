package fuzz

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// A hand-over needs several calls in a row on one group, which would be rare by chance (EX-20).

func isHandedOver(c model.EventCursor) bool { return c.Previous != "" }

func hasHandOver(g *model.EventGroup) bool { return slices.ContainsFunc(g.Cursors, isHandedOver) }

// canHandOver reports whether a member with rules has a delivery of next_at.
func canHandOver(g *model.EventGroup) bool {
	return slices.ContainsFunc(g.Cursors, func(c model.EventCursor) bool { return isNumbered(c) && g.HasRules(c.Holder()) })
}

// canHandOverLetter reports whether the group has a dead letter and one member with rules, so that a second member
// can begin a hand-over of the dead letter.
func canHandOverLetter(g *model.EventGroup) bool {
	return !g.ByKey() && len(g.MemberRules) == 1 && len(g.DeadLetters)+len(g.Again) > 0
}

// toHandOver aims a call at a hand-over, if the topic has one or a join can begin one.
func (d drawer) toHandOver(p *place, t *model.EventTopic, op string) {
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		group := t.Groups[name]
		switch {
		case op == "join_with" && canHandOver(group), op == "join" && hasHandOver(group):
			p.group = name
		case hasHandOver(group) && op != "create_group" && !aboutLetters(op):
			p.group = name
			p.partition = slices.IndexFunc(group.Cursors, isHandedOver)
			cursor := group.Cursors[p.partition]
			p.offset = cursor.Committed
			if op != "seek" { // a seek has no member
				p.member = pick(d, cursor.Previous, cursor.Owner)
			}
		}
	}
}
