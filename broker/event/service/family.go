package service

import (
	"slices"
	"sync"
	"sync/atomic"
)

// siblings are the services and loops of this process that are in the same group. Each call of a loop reads the list,
// so it has no lock, and a change replaces it.
type siblings struct{ list atomic.Pointer[[]*Service] }

// families has the services of the process that have joined and not left.
var families = familySet{byGroup: map[Group]*siblings{}}

type familySet struct {
	mu      sync.Mutex
	byGroup map[Group]*siblings // the key is the result of Group.family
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
