package cluster

import (
	"fmt"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
)

// keptDigests is the number of entries for which a replica can still compare a peer that is behind.
const keptDigests = 4096

const sameLogAdvice = "check that all replicas use the same servers (in NATS: one JetStream domain), " +
	"and that no server has lost data"

// A LogDigest stands for the entries of a log through a position.
type LogDigest struct {
	Log           uint64 // identifies the log; 0 until a client of version 0.2.0 or later has connected
	Position, Sum uint64
}

// A Peer is what another replica of the cluster has announced.
type Peer struct {
	Name   string // names the replica in errors and in the log output
	Digest LogDigest
	Leads  bool // if the digests differ, this replica stops; true on one side only
}

// digests is what a replica needs to compare its log. It has its own lock, which comes after the
// replica's, so that a long entry delays no announcement.
type digests struct {
	mu     sync.Mutex
	last   LogDigest
	recent [keptDigests]LogDigest // the latest digests, indexed by position modulo keptDigests
	ahead  *Peer                  // a peer with a higher position; nil once the replica has reached it
	since  time.Time              // when ahead was set
}

// LogDigest returns the digest of the entries that the replica has applied. It does not wait.
func (r *Replica) LogDigest() LogDigest {
	r.digests.mu.Lock()
	defer r.digests.mu.Unlock()
	return r.digests.last
}

// Compare compares the log with the log of another replica. Call it several times a second for each.
// [Replica.Run] fails with [broker.ErrDamaged] if the log lacks entries that the peer has applied, or
// if a peer that leads has other entries. Other differences are logged.
func (r *Replica) Compare(p Peer) {
	d := &r.digests
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case p.Digest.Log != 0 && d.last.Log != 0 && p.Digest.Log != d.last.Log:
		// The length must not decide as well, because then both replicas would stop.
		r.differ(p, "another log")
	case p.Digest.Position <= d.last.Position:
		r.compare(p)
	case d.ahead == nil:
		d.ahead = &p
		d.since = time.Now()
	case time.Since(d.since) > attemptTime && r.healthy.Swap(false): // the probe shows where the log ends
		r.faults.outage("another replica is ahead; testing the log", nil)
		r.queued.raise()
	}
}

// keepDigest records the replica's digest, and compares a peer that it has reached. Call it whenever the position has
// changed.
func (r *Replica) keepDigest(own LogDigest) {
	d := &r.digests
	d.mu.Lock()
	defer d.mu.Unlock()
	d.last = own
	d.recent[own.Position%keptDigests] = own
	if d.ahead != nil && d.ahead.Digest.Position <= own.Position {
		r.compare(*d.ahead)
		d.ahead = nil
	}
}

// peerAhead returns a peer whose position the next appended entry must exceed, or nil.
func (r *Replica) peerAhead() *Peer {
	r.digests.mu.Lock()
	defer r.digests.mu.Unlock()
	return r.digests.ahead
}

// checkEnd stops the replica if its batch has got a position that a peer had passed before.
//
// Only this order shows that the log has lost its end. Asking a server for the end would prove nothing, because a
// server that is behind may answer.
func (r *Replica) checkEnd(ahead *Peer, position uint64) {
	if ahead != nil && position <= ahead.Digest.Position {
		r.stop(fmt.Errorf("%w: the log ends at entry %d, but another replica, %q, has reached %d, "+
			"so this is another log or it has lost its end; %s",
			broker.ErrDamaged, position, ahead.Name, ahead.Digest.Position, sameLogAdvice))
	}
}

// The caller of these methods holds r.digests.mu.

func (r *Replica) compare(p Peer) {
	own := r.digests.recent[p.Digest.Position%keptDigests]
	if own.Position != 0 && own.Position == p.Digest.Position && own.Sum != p.Digest.Sum {
		r.differ(p, fmt.Sprint("other entries through position ", own.Position))
	}
}

// differ stops the replica if the peer leads, unless clients have used only this replica's log.
func (r *Replica) differ(p Peer, what string) {
	if p.Leads && (p.Digest.Log != 0 || r.digests.last.Log == 0) {
		r.stop(fmt.Errorf("%w: another replica, %q, has %s; %s", broker.ErrDamaged, p.Name, what, sameLogAdvice))
	} else {
		r.faults.error("another replica has other entries", "replica", p.Name, "difference", what)
	}
}

func digestOf(s *state.State) LogDigest { return LogDigest{s.Log, s.Position, s.Sum()} }
