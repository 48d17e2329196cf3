package inspect

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
)

// Only a cluster's stored calls and clients up to level 8 reach this file. Its log and its snapshots have the results.

// TopicDetails is the result of [Details]. The fields are those of a [base.TopicStatus].
type TopicDetails struct {
	Delayed int
	NextDue time.Time
	Groups  []GroupDetails
}

// GroupDetails has some fields of a [base.GroupStatus].
type GroupDetails struct {
	Name                         string
	Order                        base.Order
	InFlight, Retrying, HeldBack int
}

// Details answers the operation details. It does not use [Status], because that reads blocks, and one replica may fail
// to read what another has in its cache.
func Details(b *core.Broker, topic string) (TopicDetails, error) {
	return read(b, topic, func(v core.View) (d TopicDetails) {
		d.Delayed, d.NextDue = v.Delays()
		for _, g := range v.Groups() {
			group := GroupDetails{Name: g.Name(), Order: g.Order()}
			group.InFlight, group.Retrying, group.HeldBack = g.Work()
			d.Groups = append(d.Groups, group)
		}
		return d
	})
}
