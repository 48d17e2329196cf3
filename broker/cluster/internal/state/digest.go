package state

import (
	"encoding/binary"
	"hash/crc64"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// hasDigest reports whether the log has an ID and a running digest. The ID is part of the state, not of the stream, so
// it survives a backup and needs no permission.
func (s *State) hasDigest() bool { return s.Level >= codec.Digests }

// extendDigest adds an entry to the digest. The digest covers entries and not results, because
// versions may differ in the wording of errors.
func (s *State) extendDigest(e *protocol.Entry) {
	if !s.hasDigest() {
		return
	}
	s.Digest = crc64.Update(s.Sum(), crc64.MakeTable(crc64.ISO), e.Data)
	if s.Log == 0 {
		s.Log = s.Digest
	}
}

// Sum returns the digest of all entries. It includes the time of the last one, which also tells logs of lower levels
// apart.
func (s *State) Sum() uint64 {
	stored := binary.LittleEndian.AppendUint64(make([]byte, 0, 8), uint64(s.Time.UnixNano()))
	return crc64.Update(s.Digest, crc64.MakeTable(crc64.ISO), stored)
}

// forget records that a session has ended without its client knowing.
func (s *State) forget(id remote.Session) {
	if s.hasDigest() {
		s.Forgotten = max(s.Forgotten, id)
	}
}

// Mismatch says how the log differs from the log that the client knows, or returns "". A client
// sends a request only after the answer to the one before, so no delay explains a missing request. A late
// copy of a request also gets a mismatch if its session was closed, but then no client waits for it.
func (s *State) Mismatch(r *protocol.Request) string {
	switch c := s.Find(r); {
	case r.Log == 0 || r.Kind == protocol.CloseRequest:
		return ""
	case r.Log != s.Log:
		return "the cluster has another log than before: the old one was deleted or lost, or is on other servers"
	case c == nil && r.Session > s.Forgotten,
		c != nil && r.Number > c.Number+1,
		c != nil && r.Number > c.Number && r.Skip > 0:
		return "the cluster's log has lost its end, with calls that were answered: " +
			"a server has lost power, or a backup was restored"
	}
	return ""
}
