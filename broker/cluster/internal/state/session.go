package state

import (
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Session is the connection of a client.
type Session struct {
	ID      remote.Session
	System  string
	Lease   time.Duration
	Renewed time.Duration // the clock at its last request
	Absent  bool

	Number  uint64 // the number of its last request
	Parts   []byte // the parts of the calls that it is sending; only appended to
	Results []byte // the results of its last request; never changed in place

	Upload Upload `level:"7"`
	IsCut  bool   `level:"7"` // Parts is a whole list, which replaces the calls that it is sending
}

func (s *State) applyRequest(level codec.Level, r *protocol.Request) *protocol.Answer {
	if mismatch := s.Mismatch(r); mismatch != "" {
		return &protocol.Answer{Mismatch: mismatch}
	}
	if r.Kind == protocol.OpenRequest && s.Sessions[r.Client] == nil {
		if err := s.open(level, r); err != nil {
			return &protocol.Answer{Error: remote.NewError(err), Position: s.Position}
		}
	}
	if c := s.Find(r); c != nil && r.Number == c.Number+1 {
		s.advance(c, level, r)
	} else if c != nil && r.Number == c.Number {
		c.Renewed = s.Clock
	}
	if s.Find(r) == nil {
		return &protocol.Answer{Forgotten: true, Position: s.Position}
	}
	return s.CachedAnswer(r)
}

// Find returns the session of the request, or nil.
func (s *State) Find(r *protocol.Request) *Session {
	if c := s.Sessions[r.Client]; c != nil && (c.ID == r.Session || r.Kind == protocol.OpenRequest) {
		return c
	}
	return nil
}

// CachedAnswer returns the stored answer to a session's latest request. It returns nil for any other request.
func (s *State) CachedAnswer(r *protocol.Request) *protocol.Answer {
	c := s.Find(r)
	if c == nil || c.Number != r.Number || r.Skip < 0 || r.Skip > len(c.Results) {
		return nil
	}
	rest := c.Results[r.Skip:]
	most := protocol.MaxPart
	if r.Skip == 0 {
		most = protocol.SmallPart
	}
	a := &protocol.Answer{Session: c.ID, Position: s.Position, More: len(rest) > most}
	a.Data = rest[:min(len(rest), most)]
	if r.Kind == protocol.OpenRequest {
		a.Welcome = &protocol.Welcome{Log: s.Log, Settings: s.Settings[c.System]}
	}
	return a
}

// NeedsRenewal reports whether a request that CachedAnswer can answer should get an entry anyway.
// Otherwise a client would lose its lease while it fetches long results.
func (s *State) NeedsRenewal(r *protocol.Request) bool {
	c := s.Find(r)
	return s.Clock-c.Renewed > c.Lease/4
}

func (s *State) open(level codec.Level, r *protocol.Request) error {
	var h protocol.Hello
	if level.Decode(r.Data, &h) != nil {
		return remote.ErrMalformed
	}
	if h.System != "" {
		if err := s.admit(h); err != nil {
			return err
		}
	}
	s.Opened++
	s.Sessions[r.Client] = &Session{ID: s.Opened, System: h.System, Lease: h.Lease, Renewed: s.Clock}
	return nil
}

// advance applies the next request of a session.
func (s *State) advance(c *Session, level codec.Level, r *protocol.Request) {
	c.Number = r.Number
	c.Renewed = s.Clock
	c.Results = nil
	if c.Absent && r.Kind != protocol.CloseRequest {
		s.setPresence(r.Client, remote.Present)
	}
	switch r.Kind {
	case protocol.PartRequest, protocol.CutPartRequest:
		c.addPart(r)
	case protocol.CallsRequest, protocol.CutCallsRequest:
		data := r.Data
		if len(c.Parts) > 0 || c.IsCut || r.IsCut() {
			c.addPart(r)
			data = c.Parts
		}
		c.Results = s.call(c, level, data)
		c.Parts = nil
		c.IsCut = false
	case protocol.ImportRequest:
		err := s.importArchive(level, append(c.Parts, r.Data...))
		c.Results = level.Append(nil, remote.NewResult(level, true, err))
		c.Parts = nil
	case protocol.BlocksRequest, protocol.LastBlocksRequest, protocol.CommitRequest:
		err := s.applyUpload(c, level, r.Kind, append(c.Parts, r.Data...))
		c.Results = level.Append(nil, remote.NewResult(level, true, err))
		c.Parts = nil
	case protocol.CloseRequest:
		s.setPresence(r.Client, remote.Gone)
	case protocol.ResetRequest:
		s.forget(s.Opened)
		clear(s.Sessions)
		clear(s.Settings)
		s.FormerMaxBytes = nil
		clear(s.Machines)
	}
}

func (c *Session) addPart(r *protocol.Request) {
	if r.IsCut() {
		c.Parts = slices.Clone(r.Data)
		c.IsCut = true
	} else if !c.IsCut {
		c.Parts = append(c.Parts, r.Data...)
	}
}

// call returns the results of a list of calls, or nil if the list is malformed. It leaves out the
// remaining calls when the results are long; otherwise one short entry could exhaust the memory of
// every replica that ever reads it.
func (s *State) call(c *Session, level codec.Level, data []byte) []byte {
	var calls [][]byte
	m := s.Machines[c.System]
	if m == nil || level.DecodeShared(data, &calls) != nil {
		return nil
	}
	results := make([]remote.Result, 0, len(calls))
	size := 0
	for i := 0; i < len(calls) && size < LongResults; i++ {
		if c.IsCut && string(calls[i]) == RefusedCall {
			results = append(results, remote.Result{Error: protocol.DiskFull()})
			continue
		}
		results = append(results, m.Apply(c.ID, s.Time, level, calls[i]))
		size += len(results[i].Value)
	}
	s.updateMaxBytes(c.System)
	return level.Append(nil, results)
}

func (s *State) checkLeases() {
	for _, client := range slices.Sorted(maps.Keys(s.Sessions)) {
		c := s.Sessions[client]
		// An import ends with its lease, because its parts may be as large as a broker.
		hasArchive := c.System == "" && len(c.Parts) > 0
		isImport := hasArchive || !c.Upload.isEmpty()
		if overdue := s.Clock - c.Renewed - c.Lease; overdue > Retention || (overdue > 0 && isImport) {
			s.forget(c.ID)
			s.setPresence(client, remote.Gone)
		} else if overdue > 0 && !c.Absent {
			s.setPresence(client, remote.Absent)
		}
	}
}

func (s *State) setPresence(client uint64, p remote.Presence) {
	c := s.Sessions[client]
	c.Absent = p != remote.Present
	if p == remote.Gone || p == remote.Dismissed {
		delete(s.Sessions, client)
	}
	if m := s.Machines[c.System]; m != nil {
		m.SetPresence(c.ID, p, s.Time, s.Level)
	}
}

// EndSessions removes all members from their groups.
func (s *State) EndSessions() {
	for _, client := range slices.Sorted(maps.Keys(s.Sessions)) {
		s.setPresence(client, remote.Dismissed)
	}
}

// Clients returns the number of sessions with a lease.
func (s *State) Clients() (n int) {
	for _, c := range s.Sessions {
		if !c.Absent {
			n++
		}
	}
	return n
}

// isOfClient reports whether the request has an open session that is not a replica's own.
func (s *State) isOfClient(r protocol.Request) bool {
	c := s.Sessions[r.Client]
	return c != nil && c.Lease != ExpiryLease
}
