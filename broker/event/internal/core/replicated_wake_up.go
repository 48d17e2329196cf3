package core

import (
	"hash/fnv"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods in this file tell a file which of its processes to wake. They are no calls, and change no result.

// wakeUpFor returns the wake-up for the member's records. In a group ordered by key, all members have the same.
func (t *topicState) wakeUpFor(m *member) remote.WakeUp {
	if g := m.group; g.keys != nil {
		return cachedWakeUp(&g.keys.wakeUp, t.name, g.name, "")
	}
	return cachedWakeUp(&m.wakeUp, t.name, m.group.name, m.name)
}

// cachedWakeUp returns the wake-up of these names. It must stay the same within a level, because processes of several
// versions may share a file.
func cachedWakeUp(cache *remote.WakeUp, topic, group, member string) remote.WakeUp {
	if *cache == 0 {
		hash := fnv.New64a()
		hash.Write([]byte(topic + "\x00" + group + "\x00" + member))
		*cache = remote.WakeUp(hash.Sum64()>>1) + remote.ControlChange + 1
	}
	return *cache
}

// AppendWakeUpTimes appends a wake-up time for each group ordered by key, and for each other member that has a record
// to take, now or later. They belong to the topic of [Call.Topic], or to one group if the call has concerned no other.
func (r *Replicated) AppendWakeUpTimes(dst []remote.WakeUpTime) []remote.WakeUpTime {
	t := r.topic
	if t == nil {
		return dst
	}
	groups := groupList{r.scope.group}
	if r.scope.reach != ReachesGroup || r.scope.group == nil {
		groups = t.groupIndex.attended()
	}
	for _, g := range groups {
		if g.keys != nil && len(g.byName) > 0 {
			dst = append(dst, t.wakeUpTimeByKey(g))
		}
		for _, m := range g.owners {
			if due := t.recordDue(m); due != base.Never {
				claimant := remote.SetOf(m.session())
				dst = append(dst, remote.WakeUpTime{WakeUp: t.wakeUpFor(m), Due: due, Claimants: claimant})
			}
		}
	}
	return dst
}

// wakeUpTimeByKey has the recordDue of all members, unless [Isolation.ConcernsAllMembers] is true.
func (t *topicState) wakeUpTimeByKey(g *group) remote.WakeUpTime {
	k := g.keys
	if k.claimants == 0 {
		for _, claim := range g.claims.Members {
			k.claimants |= remote.SetOf(claim.Session)
		}
	}
	wakeUp := cachedWakeUp(&k.wakeUp, t.name, g.name, "")
	wakeUpTime := remote.WakeUpTime{WakeUp: wakeUp, Due: base.Never, Claimants: k.claimants}
	if g.isPaused() {
		return wakeUpTime
	}
	wakeUpTime.Due = min(g.keys.readyAt(), t.delays.nextDue(base.AllPartitions), k.suspects.due(), k.primes.due())
	return wakeUpTime
}

// holders has the members of one session that may hold a record, so that its load reads no idle member.
type holders struct {
	session remote.Session
	members []*member
}

// add lists the member if it belongs to the session. h may be nil.
func (h *holders) add(m *member) {
	if h != nil && !m.isHolder && m.session() == h.session {
		m.isHolder = true
		h.members = append(h.members, m)
	}
}

// maxLoadMembers is how many members a load counts at most, so that its cost does not follow the busy members either.
const maxLoadMembers = 16

// Load counts the deliveries of the session's members. It is quick if the last call of Load had the same session.
func (r *Replicated) Load(session remote.Session) (count int) {
	if r.holders == nil || r.holders.session != session {
		r.holders = &holders{session: session}
		for g := range r.Broker.topics.allGroups {
			for _, m := range g.byName {
				m.isHolder = false
				r.holders.add(m)
			}
		}
	}
	h := r.holders
	for i := 0; i < min(len(h.members), maxLoadMembers); {
		m := h.members[i]
		if held := m.countHeld(); held > 0 {
			count += held
			i++
			continue
		}
		m.isHolder = false
		h.members[i] = h.members[len(h.members)-1]
		popLast(&h.members)
	}
	return count
}

func (m *member) countHeld() int {
	if g := m.group; g != nil {
		return int(m.held) + bits.OnesCount64(g.deliveries.heldBy(m)&g.inFlight)
	}
	return 0
}
