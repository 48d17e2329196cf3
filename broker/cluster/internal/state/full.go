package state

// While the servers are full, a replica replaces each send by a short mark before it appends the request, so payloads
// take no space. The state fails every mark, and accepts every send that has reached the log. If the log gets a request
// in both forms, only the first counts, as for any repeated request.

import (
	"encoding/binary"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// RefusedCall is the mark. No client makes this call, because its operation is empty.
const RefusedCall = "\x00full"

// changeSpace reports whether the change counts.
func (s *State) changeSpace(c *protocol.SpaceChange) bool {
	if c == nil || c.After != s.FullAt {
		return false
	}
	s.FullAt = 0
	if c.IsFull {
		s.FullAt = s.Position
	}
	if m := s.Paged(); m != nil && c.IsFull {
		m.Shed(c.Shed, s.Time, s.Level)
	}
	return true
}

// IsImportPart reports whether the request has data of an import. It can fail without an entry, because only the last
// request of an import has an effect, and that has no data.
func (s *State) IsImportPart(r *protocol.Request) bool {
	c := s.Find(r)
	return c != nil && c.System == "" && r.Kind != protocol.OpenRequest && len(r.Data) > 0
}

// WithoutSends returns the form that a request has in the log of full servers.
func (s *State) WithoutSends(level codec.Level, r protocol.Request) protocol.Request {
	c := s.Find(&r)
	hasCalls := r.Kind == protocol.PartRequest || r.Kind == protocol.CallsRequest
	if c == nil || r.Number > c.Number+1 || !hasCalls {
		return r
	}
	if r.Number <= c.Number { // it counts if a recovery drops its first entry; the client then repeats the calls
		return cutRequest(level, r, nil)
	}
	if c.IsCut { // the state ignores the data
		r.Data = nil
		return r
	}
	head := r.Data
	if len(c.Parts) > 0 {
		head = c.Parts[:min(len(c.Parts), protocol.MaxPart)]
	}
	if calls := markSends(s.Machines[c.System], head); len(calls) > 0 {
		return cutRequest(level, r, calls)
	}
	return r
}

// cutRequest returns a request that replaces the whole list of calls.
func cutRequest(level codec.Level, r protocol.Request, calls [][]byte) protocol.Request {
	r.Data = level.Append(nil, calls)
	if r.Kind == protocol.PartRequest {
		r.Kind = protocol.CutPartRequest
	} else {
		r.Kind = protocol.CutCallsRequest
	}
	return r
}

// markSends takes the beginning of an encoded list of calls. It returns the first calls, with a mark for each send.
// The client repeats the others, because they get no result. m may be nil.
func markSends(m remote.Machine, list []byte) (calls [][]byte) {
	finder, ok := m.(remote.SendFinder)
	count, width := binary.Varint(list)
	if !ok || width <= 0 {
		return nil
	}
	for list = list[width:]; count > 0; count-- {
		call, rest, isWhole := cutString(list)
		if op, _, hasOp := cutString(call); hasOp && finder.IsSend(string(op)) {
			call = []byte(RefusedCall)
		} else if !isWhole {
			break
		}
		calls = append(calls, call)
		list = rest
	}
	return calls
}

// cutString returns as much of the first encoded string as the data has.
func cutString(data []byte) (first, rest []byte, isWhole bool) {
	length, width := binary.Varint(data)
	if width <= 0 || length < 0 {
		return nil, nil, false
	}
	data = data[width:]
	if length > int64(len(data)) {
		return data, nil, false
	}
	return data[:length], data[length:], true
}
