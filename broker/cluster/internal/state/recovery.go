package state

import (
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// IsReport reports whether the batch has a report that counts. [State.Recover] applies such an entry.
func (s *State) IsReport(b protocol.Batch) bool {
	return b.Report != nil && s.Pages != nil && b.Report.Recovered == s.Recovered
}

// A Recovery has what a replica knows when it passes a report of a lost page. Replicas may differ in that, so all of
// them load the one result that the servers accept.
type Recovery struct {
	Entries   []protocol.Entry // those after the state, through the report
	Listed    []string         // the names of the pages that the servers have
	Page      int64            // the number of the page that the first entry lacks, unless that entry is the report
	BlockSize int64
	// Salvages is true if clients may know results of the entries. Otherwise their requests count as lost on the way.
	Salvages bool
}

// Recover decides anew which pages are lost, applies the entries, and returns a checkpoint at the report. It fails like
// [State.Apply].
func (s *State) Recover(r Recovery) (checkpoint *Snapshot, err error) {
	defer pages.Catch(&err)
	hasReturned := s.Reader.Recheck(r.Listed, r.Page, r.Entries[len(r.Entries)-1].Report.Page)
	if m := s.Paged(); m != nil {
		m.ExpectDamage()
		if hasReturned {
			m.LiftQuarantines()
		}
		if r.Salvages {
			m.OnlyAdd()
		}
	}
	for _, e := range r.Entries {
		if r.Salvages {
			err = s.salvage(e)
		} else {
			e.Batch = protocol.Batch{} // only its time and its digest count
			_, err = s.Apply(e)
		}
		if err != nil {
			return nil, err
		}
	}
	if r.Salvages { // the clients know results that this state may contradict
		s.forget(s.Opened)
		s.EndSessions()
	}
	s.Recovered = s.Position
	return s.checkpoint(r.BlockSize, remote.Rewrite{}), nil
}

// salvage applies the requests of an entry whose results clients may know, and keeps all records that they add.
//
// It leaves out HoldsMoves and Space, because they could refuse or drop records; a replica orders them again if the
// servers are still full. It also leaves out checkpoints, because the recovery ends with one. Only a checkpoint after
// the last blocks of an upload stays, because the upload's commit relies on it.
func (s *State) salvage(e protocol.Entry) error {
	kept := protocol.Batch{Requests: e.Requests}
	for i, r := range kept.Requests {
		if c := s.Sessions[r.Client]; c != nil { // its ID is higher now if a refused client was admitted
			kept.Requests[i].Session = c.ID
		}
		if r.Kind == protocol.LastBlocksRequest {
			kept.BlockSize = max(e.BlockSize, pages.MinBlock)
		}
	}
	e.Batch = kept
	before := s.Paged()
	applied, err := s.Apply(e)
	if err != nil {
		return err
	}
	if m := s.Paged(); m != nil && (applied.Checkpoint != nil || m != before) { // both end these modes
		m.ExpectDamage()
		m.OnlyAdd()
	}
	return nil
}
