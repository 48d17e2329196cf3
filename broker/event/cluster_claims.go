package event

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// claims say what the clients of a cluster hold in a group.
type claims struct {
	Members    map[string]memberClaim // by name; includes the members of absent clients
	Partitions []partitionClaim
	Changed    int64 // stamp of the last call that revoked deliveries, or set or dropped a member's claim
}

type memberClaim struct {
	Session remote.Session // that joined last
	Joined  int64          // stamp; earlier members with this name had other stamps
	Rules   *Rules         `level:"2"` // kept here, so that the member has them when its client comes back
}

type partitionClaim struct {
	Session remote.Session // that took the last record
	Taken   int64          // stamp of that call
	Owner   int64          // Joined of the owner, or 0
	Moved   int64          // stamp of the last change of the owner
	Paused  int64          `level:"3"` // milliseconds of outages since the last record was taken
}

// addClaims prepares a new group for a [machine].
func (g *group) addClaims(to changes) {
	g.claims = &claims{Members: map[string]memberClaim{}, Partitions: make([]partitionClaim, len(g.committed))}
	g.changes = to
	g.worker() // so every group of a machine has its work
}

func (c *claims) set(member string, claim memberClaim, stamp int64) {
	c.Members[member], c.Changed = claim, stamp
}

func (c *claims) drop(member string, stamp int64) {
	delete(c.Members, member)
	c.Changed = stamp
}

// stamp moves the changes into the claims of their groups, where the clients that wait see them.
func (c changes) stamp(stamp int64) {
	for g, moved := range c {
		g.claims.Changed = stamp
		for i := range g.claims.Partitions {
			if moved&bit(i) == 0 {
				continue
			}
			p := &g.claims.Partitions[i]
			p.Owner, p.Moved = 0, stamp
			if owner := g.owner(i); owner != nil {
				p.Owner = g.claims.Members[owner.name].Joined
			}
		}
	}
	clear(c)
}

// giveBack ends the chosen deliveries without counting an attempt. It is only for deliveries that
// no worker handles, because their call was abandoned or their client is away.
func (g *group) giveBack(chosen func(session remote.Session, taken int64) bool) {
	g.keyed.release(func(s *slot) bool { return chosen(s.Claim.Session, s.Claim.Taken) })
	for i, p := range g.claims.Partitions {
		if chosen(p.Session, p.Taken) {
			g.endDeliveries(bit(i))
		}
	}
}
