// Package state has what the entries of a cluster's log build: the sessions, their leases, and the brokers.
//
// The state is the same in all replicas, because only [State.Apply] and [State.Recover] change it. They read no clock,
// log nothing, and reach the servers only through the cache of [State.Reader].
package state

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	// MaxStep is the most that the clock of the leases advances from one entry to the next. A single
	// longer step is an outage or a jump of the log's time, and does not count. Several in a row are
	// a slow log.
	MaxStep = time.Second
	// ExpiryLease is the lease of a session that a replica opens to drop expired data. It is shorter than the lease of
	// any client, so the state can tell the two apart.
	ExpiryLease = 3 * MaxStep / 2
	// LeaseCheck is how often the leases are checked.
	LeaseCheck = 100 * time.Millisecond
	// Retention is how long a session is kept after its lease has ended.
	Retention = time.Hour
	// LongResults is the size in bytes of results after which a request makes no more calls.
	LongResults = 8 << 20
)

// A State is what the entries of the log have built. It is the same in every replica.
type State struct {
	Metadata
	Machines map[string]remote.Machine // by system
	Level    codec.Level               // the highest level of all entries

	PagedSize int // the bytes of the event broker's part in the snapshot of the last checkpoint

	// Reader reads the pages. Its cache differs between replicas, but affects no result.
	Reader *pages.Reader
}

// A Metadata is the state without the brokers. The names of its fields are part of the stored format.
type Metadata struct {
	Position uint64                     // the position of the last entry
	Time     time.Time                  // the time of the last entry
	Clock    time.Duration              // the clock of the leases; advances at most MaxStep for each entry
	Counted  time.Time                  // the time of the last entry that was not a probe
	Slow     bool                       // that entry came after more than MaxStep
	Settings map[string]remote.Settings // by system
	Sessions map[uint64]*Session        // by client
	Opened   remote.Session             // the last session that was opened

	Log       uint64         `level:"3"` // identifies the log: the first value of Digest
	Digest    uint64         `level:"3"` // the running digest of all entries since the first of this level
	Forgotten remote.Session `level:"3"` // the highest session that a reset or a long absence has ended since then

	Pages     *pages.Table `level:"7"` // of the last checkpoint, or nil
	Recovered uint64       `level:"7"` // the position of the last report that has counted

	FormerMaxBytes []int64 `level:"7"` // the event broker's limits before each change; only appended to
	FullAt         uint64  `level:"7"` // the position of the last SpaceChange if the servers are full, or 0
}

// New returns the state before the first entry.
func New() *State {
	return &State{
		Metadata: Metadata{Settings: map[string]remote.Settings{}, Sessions: map[uint64]*Session{}},
		Machines: map[string]remote.Machine{},
		Level:    codec.First,
		Reader:   pages.NewReader(),
	}
}

// Applied says what an entry has done.
type Applied struct {
	Answers      []*protocol.Answer // for each request; nil if the request is obsolete
	HasClient    bool               // a request has an open session that is not a replica's own
	HeldMoves    bool               // the entry's HoldsMoves has counted
	ChangedSpace bool               // the entry's Space has counted
	Checkpoint   *Snapshot          // nil unless the entry has ordered a checkpoint
}

// Apply applies the next entry, which must not be a report that counts; see [State.IsReport]. It fails if a page cannot
// be read, mostly with a [pages.ReadError]. The state is then half changed, and must be dropped.
func (s *State) Apply(e protocol.Entry) (a Applied, err error) {
	defer pages.Catch(&err)
	before := s.Clock
	s.Position = e.Position
	s.Level = max(s.Level, e.Level())
	s.setTime(e.Time)
	s.extendDigest(&e)
	if !e.IsProbe() { // a probe does not show that clients can renew their leases
		s.advanceClock()
	}
	a.Answers = make([]*protocol.Answer, len(e.Requests))
	for i := range e.Requests {
		a.Answers[i] = s.applyRequest(e.Level(), &e.Requests[i])
		s.raiseBroker()
	}
	if s.Clock/LeaseCheck != before/LeaseCheck {
		s.checkLeases()
	}
	a.HasClient = slices.ContainsFunc(e.Requests, s.isOfClient)
	if m := s.Paged(); m != nil && e.HoldsMoves {
		m.HoldMoves(s.Time)
		a.HeldMoves = true
	}
	a.ChangedSpace = s.changeSpace(e.Space)
	if e.BlockSize != 0 {
		a.Checkpoint = s.checkpoint(e.BlockSize, e.Rewrite)
	}
	return a, nil
}

// raiseBroker gives the event broker the rules of the log's level. It follows each request, because the first request
// of a new level only opens a session, and because an older client may create or import the broker afterwards.
func (s *State) raiseBroker() {
	if m := s.Paged(); m != nil {
		m.RaiseLevel(s.Time, s.Level)
	}
}

// setTime sets the log's time. If that time goes back, all waits move with it, so that none gets longer.
func (s *State) setTime(now time.Time) {
	if step := now.Sub(s.Time); step <= -time.Millisecond && s.Level >= codec.MovingWaits {
		for _, m := range s.Machines {
			m.MoveWaits(step)
		}
	}
	s.Time = now.Round(0)
}

// advanceClock advances the clock of the leases; see [MaxStep]. The brokers pause for the time that does not count.
func (s *State) advanceClock() {
	step := max(s.Time.Sub(s.Counted), 0)
	var counted time.Duration
	if step <= MaxStep || s.Slow {
		counted = min(step, MaxStep)
	}
	s.Clock += counted
	if outage := step - counted; outage > 0 {
		for _, m := range s.Machines {
			m.Pause(outage)
		}
	}
	s.Counted = s.Time
	s.Slow = step > MaxStep
}
