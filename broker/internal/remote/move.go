package remote

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// Settings are the arguments of the constructor of a broker.
type Settings struct {
	Limit  int // the capacity of a partition, or max_attempts
	Limits broker.Limits
}

// A Census counts what a broker stores.
type Census struct {
	Topics, Groups                int
	Records, Delayed, DeadLetters int64
	Bytes                         int64 // that count for the option MaxBytes
}

// A Mover is a machine whose topics can move to another home.
type Mover interface {
	// HasTopics reports whether the machine has a topic.
	HasTopics() bool
	// Export is [Machine.Image]. It also has everything that is in the blocks of a file.
	Export() any
	// Import gives a machine without topics the topics of an image. It first removes from the image what clients
	// hold: members, deliveries in flight, and senders. If the image is malformed, Import fails with
	// [broker.ErrDamaged], and the machine is unchanged.
	Import(image any) error
	// Fit reads all records, and fails with [broker.ErrInvalidArgument] unless a broker with these settings can hold
	// them. It leaves MaxBytes to the caller, because a broker may exceed that limit. A [FileMachine] then saves its
	// state for these settings, and must get no further call.
	Fit(Settings) (Census, error)
}

// An Occupant is a broker that the target of a move has already.
type Occupant struct {
	Settings  Settings
	HasTopics bool
}

// Admit returns an error unless a broker with these settings may take the place of o. If o is nil, the place is
// free. system is "event" or "message".
func (o *Occupant) Admit(system string, wanted Settings) error {
	switch {
	case o == nil:
	case o.HasTopics:
		return &broker.ArgumentError{Argument: "target", Reason: "already has topics in its " + system + " broker, and is never overwritten; choose a new path or name"}
	case wanted != o.Settings:
		has, needs := o.Settings.list(system), wanted.list(system)
		differences := slices.DeleteFunc(slices.Clone(has), func(s string) bool { return slices.Contains(needs, s) })
		needs = slices.DeleteFunc(needs, func(s string) bool { return slices.Contains(has, s) })
		return &broker.ArgumentError{Argument: "target", Reason: fmt.Sprintf("has an empty %s broker with %s, but the copy has %s; "+
			"give the copy the same settings, or choose a new path or name", system, strings.Join(differences, ", "), strings.Join(needs, ", "))}
	}
	return nil
}

func (s *Settings) list(system string) []string {
	limit, l := "capacity_per_partition", &s.Limits
	if system == "message" {
		limit = "max_attempts"
	}
	return []string{fmt.Sprint(limit, " ", s.Limit), fmt.Sprint("max_payload ", l.MaxPayload), fmt.Sprint("binary ", l.Binary),
		fmt.Sprint("kafka_limits ", l.KafkaLimits), fmt.Sprint("max_bytes ", l.MaxBytes)}
}

// A Meter gets the number of bytes of each step of a move. An error ends the move.
type Meter func(bytes int64) error

// Writer returns a writer that tells the meter before each write to w.
func (m Meter) Writer(w io.Writer) io.Writer { return meteredWriter{m, w} }

type meteredWriter struct {
	meter Meter
	to    io.Writer
}

func (w meteredWriter) Write(p []byte) (int, error) {
	if err := w.meter(int64(len(p))); err != nil {
		return 0, err
	}
	return w.to.Write(p)
}
