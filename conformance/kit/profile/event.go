package profile

import (
	"math/big"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// The event broker's specification promises that tests stay within these sizes. It demands nothing beyond them.
const (
	maxTopics  = 32
	maxGroups  = 128 // of a topic
	maxMembers = 64  // that have ever joined a group
	maxCalls   = 50_000
)

type names = map[string]bool

// event counts the names in the calls of an event broker.
type event struct {
	topics map[string]map[string]names // topic => group => members
	calls  int
}

func (e *event) try(c call, last Profile) Profile {
	p := Core
	if e.exceedsSizes(c) {
		p = Strict
	}
	if p <= last {
		e.add(c)
	}
	return p
}

func (e *event) exceedsSizes(c call) bool {
	groups := e.topics[c.text("topic")]
	members := groups[c.text("group")]
	_, isWide := c.arg("offset").(*big.Int)
	switch {
	case isWide || e.calls >= maxCalls:
		return true
	case c.Name == "publish":
		return c.arg("payload") != nil && !isPayload(c.arg("payload")) // the core refuses null
	case c.Name == "create":
		return groups == nil && len(e.topics) >= maxTopics
	case c.Name == "join":
		exceedsGroups := members == nil && len(groups) >= maxGroups
		exceedsMembers := !members[c.text("member")] && len(members) >= maxMembers
		return exceedsGroups || exceedsMembers
	}
	return false
}

func (e *event) add(c call) {
	e.calls++
	topic, group, member := c.text("topic"), c.text("group"), c.text("member")
	switch groups := e.topics[topic]; {
	case c.Name == "create" && groups == nil && model.IsIdentifier(topic):
		e.topics[topic] = map[string]names{}
	case c.Name == "join" && groups != nil && model.IsIdentifier(group) && model.IsIdentifier(member):
		if groups[group] == nil {
			groups[group] = names{}
		}
		groups[group][member] = true
	}
}
