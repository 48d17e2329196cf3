package natscluster

import (
	"strconv"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// An origin tells a log from the earlier logs with the same name. It is the sequence number before the first entry, and
// a part of all subjects that the two streams store.
//
// NATS addresses a stream only by its name, and a request may come late, from a frozen replica or a stalled network.
// Meanwhile an operator may have deleted the streams, and restored another broker. The late request is then harmless:
//
//   - An entry, page, chunk or index has a subject that no stream stores any more.
//   - A purge of pages, chunks or indexes has a subject that matches no message.
//   - A purge of the log ends below the first sequence number of the new log.
//
// The streams of version 0.6.0 and earlier have the origin 0.
type origin uint64

// newOrigin is above all sequence numbers of earlier logs, because no log takes an entry in each microsecond. That
// needs a clock that is not behind the creation of these logs, and it matters only for a late purge of the log.
func newOrigin() origin { return origin(time.Now().UnixMicro()) }

func originOf(log jetstream.StreamConfig) origin { return origin(max(log.FirstSeq, 1) - 1) }

func (o origin) sequence(position uint64) uint64 { return uint64(o) + position }

// position returns 0 for a sequence number before the first entry.
func (o origin) position(sequence uint64) uint64 { return max(sequence, uint64(o)) - uint64(o) }

// subject returns logSubject or snapshotSubject for the log with this name and origin.
func (o origin) subject(s subject, name string) string {
	if o == 0 {
		return s.of(name)
	}
	return s.of(name) + "." + strconv.FormatUint(uint64(o), 36)
}
