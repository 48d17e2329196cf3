package cluster

import (
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
)

// A role says whether a replica is the active one, or stands by.
//
// Replicas elect no leader. Clients prefer the same replica, so the authors of the last entries show which replica is
// active. But a standby also appends entries: probes, calls that drop expired data, and checkpoints. So each job looks
// at the entries that concern it. Two replicas may do a job at once for a moment, so each job must be safe then.
type role struct {
	// answered is true if this replica has appended and answered the last entry with requests. It may then repeat
	// answers without an entry.
	answered bool
	// hasClients is true if the last request of a client came through this replica. Unlike answered, it ignores the
	// requests that replicas make themselves, because it stands for the replica that knows the running backups.
	hasClients bool
	// ownsReserve is true if this replica has appended the last probe or entry with requests. It then keeps the reserve
	// at its wanted size. Probes count, so the reserve has an owner before the first client comes.
	ownsReserve bool
	// orderedAt is the position of the last checkpoint that this replica has ordered. While that checkpoint is the last
	// one, the replica stores it at once, even without clients.
	orderedAt uint64
}

// update follows an entry. isAuthor is true if this replica has appended the entry, and answers is true if it also has
// the entry's requests to answer. They differ for an entry that comes late, or twice.
func (r *role) update(e *protocol.Entry, applied state.Applied, isAuthor, answers bool) {
	hasRequests := len(e.Requests) > 0
	if hasRequests {
		r.answered = answers
	}
	if applied.HasClient {
		r.hasClients = isAuthor
	}
	if hasRequests || (e.IsProbe() && e.Replica != 0) { // another program's message is a probe without an author
		r.ownsReserve = isAuthor
	}
	if applied.Checkpoint != nil && isAuthor {
		r.orderedAt = e.Position
	}
}

// storesFirst reports whether the replica orders and stores checkpoints without the delay of a standby.
func (r *role) storesFirst(s *state.State) bool {
	return r.answered || (s.Pages != nil && s.Pages.Through == r.orderedAt)
}

// deletesPages reports whether deleting pages is this replica's job. A standby does not know which pages the backups of
// the active replica need, so it deletes only while no client could be making a backup.
func (r *role) deletesPages(s *state.State) bool {
	return r.hasClients || (r.storesFirst(s) && !s.MayBeExported())
}

// mayRepeatAnswers reports whether the replica may answer a repeated request without an entry. With pages, the log must
// show which replicas have answered, because a recovery drops the requests that it takes for unanswered.
func (r *role) mayRepeatAnswers(s *state.State) bool { return r.answered || s.Pages == nil }
