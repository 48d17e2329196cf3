package remote

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Settings are the arguments of the constructor of a broker.
type Settings struct {
	Limit  int // the capacity of a partition, or max_attempts
	Limits broker.Limits
}

// Counts says how much a broker stores.
type Counts struct {
	Topics, Groups                int
	Records, Delayed, DeadLetters int64
	Bytes                         int64 // that count for the option MaxBytes

	History, HistoryBytes int64 // are not in Records and Bytes
	Paused                int   // the part of Groups that is paused
}

// A Copyable is a state machine whose topics can be copied to another home.
type Copyable interface {
	// HasTopics reports whether the state machine has a topic.
	HasTopics() bool
	// Export is [Machine.Snapshot]. A [FileMachine] exports and imports a [Streamed] instead.
	Export() any
	// Import adds the topics of a snapshot to a state machine without topics. It first removes from the snapshot what
	// clients hold: members, deliveries in flight, and senders. If the snapshot is malformed, Import fails with
	// [broker.ErrDamaged], and the state machine is unchanged.
	Import(snapshot any) error
	// Fit reads all records, and fails with [broker.ErrInvalidArgument] unless a broker with these settings can hold
	// them. It leaves MaxBytes to the caller, because a broker may exceed that limit. It fails like Import if a history
	// contradicts its records. A [FileMachine] then saves its state for these settings, and must get no further call.
	Fit(Settings) (Counts, error)
}

// A Streamed is a snapshot of an event broker whose records stay in a file. It is valid while that file is open.
type Streamed interface {
	// BlockReader reads the blocks of the records, dead letters and ids.
	BlockReader
	Uploadable
	// Encode writes what [codec.Level.Write] would write for the result of [Machine.Snapshot].
	Encode(level codec.Level, w io.Writer) error
}

// A Scanner is the [Machine] of an event broker.
type Scanner interface {
	// Scan is [codec.Level.Read] for a snapshot, but it leaves the records, dead letters and ids in the file.
	Scan(level codec.Level, in Input) (Streamed, error)
}

// An Input reads a file in order, and also at any offset.
type Input interface {
	codec.Reader
	io.ReaderAt
	// Position returns the offset of the next byte.
	Position() int64
}

// CatchBlockError must be deferred. It turns a panic with a [BlockError] into an error.
func CatchBlockError(err *error) {
	switch p := recover().(type) {
	case nil:
	case BlockError:
		*err = p.Err
	default:
		panic(p)
	}
}

// A ClusterFitter is a [FileMachine] that is being copied.
type ClusterFitter interface {
	// FitCluster fails with [broker.ErrInvalidArgument] if the state has a history that a cluster with these
	// settings would not bound.
	FitCluster(Settings) error
}

// A Repartitioner is a [FileMachine] that is being copied.
type Repartitioner interface {
	// Repartition gives topics these numbers of partitions. The empty name stands for the only topic. It fails with
	// [broker.ErrInvalidArgument] if the records would not fit the capacity, or if a group would skip or repeat a
	// record. The state machine must have no members. Call Fit next, with the same settings.
	Repartition(partitions map[string]int, wanted Settings) (Repartitioned, error)
}

// Repartitioned says what a [Repartitioner] has changed.
type Repartitioned struct {
	// Topics is the number of topics that have another number of partitions now.
	Topics int `json:"topics"`
	// Pinned records have a key, but their sender has chosen another partition. They have not followed their key.
	Pinned int64 `json:"pinned"`
	// Restarted records had failed attempts, and are now behind another record. Their attempts count from 1 again.
	Restarted int64 `json:"restarted"`
}

// An ExistingBroker is a broker that the target of a copy has already.
type ExistingBroker struct {
	Settings  Settings
	HasTopics bool
}

// CheckReplace returns an error unless a broker with these settings may replace o. If o is nil, the target is
// empty. system is "event" or "message".
func (o *ExistingBroker) CheckReplace(system string, wanted Settings) error {
	switch {
	case o == nil:
	case o.HasTopics:
		return &broker.ArgumentError{Argument: "target", Reason: "already has topics in its " + system +
			" broker, and is never overwritten; choose a new path or name"}
	case wanted != o.Settings:
		has := o.Settings.list(system)
		needs := wanted.list(system)
		differences := slices.DeleteFunc(slices.Clone(has), func(s string) bool { return slices.Contains(needs, s) })
		needs = slices.DeleteFunc(needs, func(s string) bool { return slices.Contains(has, s) })
		reason := fmt.Sprintf("has an empty %s broker with %s, but the copy has %s; "+
			"give the copy the same settings, or choose a new path or name",
			system, strings.Join(differences, ", "), strings.Join(needs, ", "))
		return &broker.ArgumentError{Argument: "target", Reason: reason}
	}
	return nil
}

func (s *Settings) list(system string) []string {
	limit := "capacity_per_partition"
	if system == "message" {
		limit = "max_attempts"
	}
	return []string{
		fmt.Sprint(limit, " ", s.Limit),
		fmt.Sprint("max_payload ", s.Limits.MaxPayload),
		fmt.Sprint("binary ", s.Limits.Binary),
		fmt.Sprint("kafka_limits ", s.Limits.KafkaLimits),
		fmt.Sprint("max_bytes ", s.Limits.MaxBytes),
	}
}

// A Meter gets the number of bytes of each step of a copy. An error ends the copy.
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
