package service

import (
	"log/slog"
	"slices"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// homesWithTwoConnections has the HomeID of each file or cluster for which the process has warned. The lock of families
// guards it.
var homesWithTwoConnections recent[uint64]

// describeSecondConnection returns a warning if another connection of this process serves the same file or cluster,
// but only once for each of these (SV-38). The broker takes each connection for a process. So after a crash, a record
// that was alone in its connection seems guilty, although the record of the other connection has caused the crash.
func (s *Service) describeSecondConnection() *notice.Entry {
	if s.group.HomeID == 0 || !slices.ContainsFunc(s.listOnOtherConnections(), (*Service).Running) {
		return nil
	}
	families.Lock()
	defer families.Unlock()
	if homesWithTwoConnections[s.group.HomeID] {
		return nil
	}
	homesWithTwoConnections.add(s.group.HomeID)
	return s.warning("this process serves from two connections", slog.String("home", s.group.Address),
		slog.String("advice", "open the broker once and share it; otherwise a record that crashes the process can "+
			"make a dead letter of a healthy record of the other connection"))
}

// listOnOtherConnections returns this process's services and loops with the same home but another connection.
func (s *Service) listOnOtherConnections() (others []*Service) {
	families.Lock()
	defer families.Unlock()
	for group, siblings := range families.byGroup {
		if group.HomeID != s.group.HomeID {
			continue
		}
		for _, other := range *siblings.list.Load() {
			if other.group.Broker != s.group.Broker {
				others = append(others, other)
			}
		}
	}
	return others
}
