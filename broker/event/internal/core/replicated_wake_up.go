package core

import (
	"hash/fnv"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods in this file tell a file which of its processes to wake. They are no calls, and change no result.

// WakeUpFor returns the wake-up for the member's records. In a group ordered by key, all members have the same.
func (r *Replicated) WakeUpFor(m base.Member) remote.WakeUp {
	t, g := r.Broker.topics.findGroup(m.Topic, m.Group)
	switch {
	case g == nil || g.byName[m.Name] == nil:
		return remote.AnyChange
	case g.keys != nil:
		return cachedWakeUp(&g.keys.wakeUp, t.name, g.name, "")
	}
	return cachedWakeUp(&g.byName[m.Name].wakeUp, t.name, g.name, m.Name)
}

// cachedWakeUp returns the wake-up of these names. It must stay the same, because processes of several versions share a
// file.
func cachedWakeUp(cache *remote.WakeUp, topic, group, member string) remote.WakeUp {
	if *cache == 0 {
		hash := fnv.New64a()
		hash.Write([]byte(topic + "\x00" + group + "\x00" + member))
		*cache = remote.WakeUp(hash.Sum64()>>1) + remote.ControlChange + 1
	}
	return *cache
}

// AppendWakeUpTimes appends a wake-up time for each group ordered by key, and for each other member that has a record
// to take, now or later. They belong to the topic of [Call.Topic].
func (r *Replicated) AppendWakeUpTimes(dst []remote.WakeUpTime) []remote.WakeUpTime {
	t := r.topic
	if t == nil {
		return dst
	}
	for _, g := range t.groups {
		if g.keys != nil {
			dst = append(dst, t.wakeUpTimeByKey(g))
			continue
		}
		for _, m := range g.owners {
			if due := t.recordDue(m); due != base.Never {
				dst = append(dst, remote.WakeUpTime{WakeUp: cachedWakeUp(&m.wakeUp, t.name, g.name, m.name), Due: due})
			}
		}
	}
	return dst
}

// wakeUpTimeByKey has the recordDue of all members, unless [Isolation.ConcernsAllMembers] is true.
func (t *topicState) wakeUpTimeByKey(g *group) remote.WakeUpTime {
	k := g.keys
	wakeUpTime := remote.WakeUpTime{WakeUp: cachedWakeUp(&k.wakeUp, t.name, g.name, ""), Due: base.Never}
	if g.isPaused() {
		return wakeUpTime
	}
	wakeUpTime.Due = min(g.keys.readyAt(), t.delays.nextDue(base.AllPartitions), k.suspects.due(), k.primes.due())
	return wakeUpTime
}

// Load returns a function that counts the deliveries of the members that the session has now.
func (r *Replicated) Load(session remote.Session) func() int {
	var members []*member
	for g := range r.Broker.topics.allGroups {
		for name, claim := range g.claims.Members {
			if m := g.byName[name]; m != nil && claim.Session == session {
				members = append(members, m)
			}
		}
	}
	return func() (count int) {
		for _, m := range members {
			if g := m.group; g != nil {
				count += int(m.held) + bits.OnesCount64(g.deliveries.heldBy(m)&g.inFlight)
			}
		}
		return count
	}
}
