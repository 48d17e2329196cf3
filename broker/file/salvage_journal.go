package file

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// maxCorrectedFrame is the size up to which a flipped bit in a frame is corrected. In such a frame, other damage looks
// like one bit at most once in 100,000 times.
const maxCorrectedFrame = 4 << 10

// A foundJournal has the intact calls of a journal, and its gaps.
type foundJournal struct {
	entries []*entry // nil stands for lost calls
	next    *epoch   // nil unless the journal ends with a link
}

// readJournal returns the intact calls after a checkpoint, and records the faults.
func (s *salvage) readJournal(ep epoch) (found foundJournal, err error) {
	j := newJournal(s.store, ep)
	size := ep.Room
	certain := ep.Start // the position up to which the journal's space has no older frames
	if ep == s.header.Epoch {
		certain = s.header.End
	}
	if s.isLive {
		size = certain - ep.Start // a frame behind that may be half written just now, and would look like damage
	}
	data, err := s.readUpToEnd(ep.offset(ep.Start), size)
	for err == nil && (!s.isLive || j.at < certain) {
		var body []byte
		var intact bool
		body, intact, err = j.peek(data)
		switch offset := ep.offset(j.at); {
		case err != nil:
		case !intact && j.correct(data): // the next round reads the corrected frame
			s.fault("the call at byte %d is damaged, but only one bit has flipped", offset)
		case !intact || (len(body) == 0 && j.at < certain):
			// The disk has had all calls before certain, so an end marker there means lost calls, too. Only a later
			// frame can have been torn by a loss of power.
			if j.at >= certain && len(data) > 0 && ep.Start >= s.header.Epoch.Start {
				s.fault("the call at byte %d is incomplete%s", offset, afterPowerLoss)
			} else {
				s.fault("the latest calls are damaged or missing from byte %d on", offset)
			}
			found.entries = append(found.entries, nil)
			if data = j.resume(data, certain); data == nil {
				return found, nil
			}
		case len(body) == 0:
			return found, nil
		case kind(body[0]) == linkFrame:
			next, err := readLink(body)
			found.next = &next
			return found, err
		default:
			found.entries = append(found.entries, new(readEntry(body)))
			data = j.skip(data)
		}
	}
	return found, err
}

// isIntact reports whether data begins with an intact frame.
func (j *journal) isIntact(data []byte) bool {
	_, intact, _ := j.peek(data)
	return intact
}

// correct flips a bit of the frame at the beginning of data, if that makes it intact.
func (j *journal) correct(data []byte) bool {
	if len(data) < frameHead {
		return false
	}
	length := le.Uint32(data)
	for bit := range 32 {
		if le.PutUint32(data, length^1<<bit); j.isIntact(data) {
			return true
		}
	}
	le.PutUint32(data, length)
	if int64(length) > int64(len(data)-frameHead) {
		return false
	}
	frame := data[:frameHead+length]
	sum := wal.FrameSum(j.sum, frame)
	difference := sum ^ le.Uint32(frame[4:])
	if bits.OnesCount32(difference) == 1 {
		le.PutUint32(frame[4:], sum)
		return true
	}
	return len(frame) <= maxCorrectedFrame && flipBack(frame[frameHead:], difference)
}

// resume moves the cursor from a damaged frame to the first frame from which intact frames lead exactly to the certain
// position. So it takes neither an older frame nor a part of a payload for a call. It returns the data from there on,
// or nil.
func (j *journal) resume(data []byte, certain int64) []byte {
	end := min(certain-j.at, int64(len(data)))
	for skipped := int64(0); skipped+frameHead <= end; skipped++ {
		length := int64(le.Uint32(data[skipped:]))
		if skipped+frameHead+length > end || !isEntry(data[skipped+frameHead:][:length]) {
			continue
		}
		first := *j
		first.at += skipped
		rest := first.skip(data[skipped:]) // of this frame, only the checksum is needed
		last := first
		left := rest
		for last.at < certain && last.isIntact(left) {
			left = last.skip(left)
		}
		if last.at == certain && (last.at > first.at || last.isIntact(left)) {
			*j = first
			return rest
		}
		if last.at > first.at { // another damage follows
			skipped = last.at - j.at - 1
		}
	}
	return nil
}
