package service

import (
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// siblings are the services and loops of this process that are in the same group. Each call of a loop reads the list,
// so it has no lock, and a change replaces it.
type siblings struct{ list atomic.Pointer[[]*Service] }

// families has the services of the process that have joined and not left.
var families = familySet{byGroup: map[Group]*siblings{}}

type familySet struct {
	mu      sync.Mutex
	byGroup map[Group]*siblings // the key is the result of Group.family
	warned  recent[uint64]      // the HomeID of each file or cluster for which describeSecondConnection has warned
}

// add registers the service after its join, and returns its siblings.
func (set *familySet) add(s *Service) *siblings {
	set.mu.Lock()
	defer set.mu.Unlock()
	family := set.byGroup[s.group.family()]
	if family == nil {
		family = &siblings{}
		family.list.Store(new([]*Service))
		set.byGroup[s.group.family()] = family
	}
	family.list.Store(new(append([]*Service{s}, *family.list.Load()...)))
	return family
}

// remove unregisters the service. Call it once, after the leave.
func (set *familySet) remove(s *Service) {
	set.mu.Lock()
	defer set.mu.Unlock()
	list := slices.DeleteFunc(slices.Clone(*s.siblings.list.Load()), func(other *Service) bool { return other == s })
	s.siblings.list.Store(&list)
	if len(list) == 0 {
		delete(set.byGroup, s.group.family())
	}
}

// describeSecondConnection returns a warning if another connection of this process serves the same file or cluster,
// but only once for each of these (SV-38). The broker takes each connection for a process. So after a crash, a record
// that was alone in its connection seems guilty, although the record of the other connection has caused the crash.
func (set *familySet) describeSecondConnection(group Group) *notice.Entry {
	if group.HomeID == 0 || !slices.ContainsFunc(set.listOnOtherConnections(group), (*Service).Running) {
		return nil
	}
	set.mu.Lock()
	defer set.mu.Unlock()
	if set.warned[group.HomeID] {
		return nil
	}
	set.warned.add(group.HomeID)
	return group.warning("this process serves from two connections", slog.String("home", group.Address),
		slog.String("advice", "open the broker once and share it; otherwise a record that crashes the process can "+
			"make a dead letter of a healthy record of the other connection"))
}

// listOnOtherConnections returns the services and loops with the same home as the group, but another connection.
func (set *familySet) listOnOtherConnections(group Group) (others []*Service) {
	set.mu.Lock()
	defer set.mu.Unlock()
	for _, family := range set.byGroup {
		for _, other := range *family.list.Load() {
			if other.group.HomeID == group.HomeID && other.group.Broker != group.Broker {
				others = append(others, other)
			}
		}
	}
	return others
}
