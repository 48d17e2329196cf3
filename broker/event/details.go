package event

import (
	"maps"
	"math/bits"
	"slices"
	"time"
)

// TopicDetails are the facts about a topic that a [TopicDescription] does not have.
type TopicDetails struct {
	Delayed int            // number of delayed records
	NextDue time.Time      // when the earliest one is due; zero if no record is delayed
	Groups  []GroupDetails // sorted by name
}

// GroupDetails count the records that a group is working on.
type GroupDetails struct {
	Name     string
	Order    Order
	InFlight int
	Retrying int // not settled, and with a failed attempt
	HeldBack int // behind an earlier record of their key; 0 in order of partitions
}

// Details returns the delayed records of the topic and the orders of its groups, at one instant. It fails like
// [Broker.Groups].
func (b *Broker) Details(topic string) (TopicDetails, error) {
	if b.remote != nil {
		return ask[TopicDetails](b.remote, call{Op: "details", Topic: topic})
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return TopicDetails{}, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	d := TopicDetails{Delayed: t.delays.len(), NextDue: t.delays.firstDue()}
	for _, name := range slices.Sorted(maps.Keys(t.groups)) {
		d.Groups = append(d.Groups, t.groups[name].details())
	}
	return d, nil
}

func (g *group) details() GroupDetails {
	d := GroupDetails{Name: g.name, Order: g.order(), InFlight: bits.OnesCount64(g.inFlight)}
	if g.keyed != nil {
		d.InFlight = len(g.keyed.flights)
		for i := range g.keyed.windows {
			w := &g.keyed.windows[i]
			d.HeldBack += w.records + w.letters - len(w.byKey)
			for _, s := range w.slots {
				if d.Retrying += min(s.Failures, 1); s.Key == 0 {
					d.HeldBack--
				}
			}
		}
	} else if g.work != nil {
		for _, p := range g.work.places {
			if d.Retrying += min(p.failures, 1); len(p.offered) > 0 {
				d.Retrying += min(p.offered[0].Attempt, 1)
			}
		}
	}
	return d
}
