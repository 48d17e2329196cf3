// Package transfer backs up, restores and copies brokers between files and clusters, while they are in use. It also
// checks and salvages damaged files and clusters.
//
// A copy has the state of one instant: the records with their offsets, delayed records, histories, the progress,
// attempts, pauses and counters of the groups, and their dead letters. It has no members and no deliveries in flight,
// and no attempt has counted for them. What happens in the source later is not in the copy, so stop senders and workers
// before you move a broker.
//
// The target gets everything or nothing. A broker that has topics is never overwritten.
//
// The memory of a copy does not grow with the records, except for topics that get other partitions. With a cluster or
// its backup, a copy holds the message broker in memory, and an index of the dead letters and the delayed records.
package transfer

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Home is a file, or a cluster with the arguments of [natscluster.Connect].
type Home struct {
	Path      string
	URL, Name string // if URL is not empty, Path is ignored
}

// Options are the options of [Backup] and [Copy]. The zero value has the defaults.
type Options struct {
	// Timeout is how long one request may take, or a wait for the lock of a file. The default is 30 seconds.
	Timeout time.Duration
	// Security is for the source and the target.
	Security natscluster.Security
	// Logger gets the warnings of the connections. The default is [slog.Default].
	Logger *slog.Logger
	// Progress is called often, one call at a time, and must not block. The default is nil.
	Progress func(Progress)
	// MustBeUnused makes the work fail with [broker.ErrInUse] if the source has [Summary.Clients], or if its file
	// changes during the work, because the target would lack the later calls. The default is false.
	MustBeUnused bool
}

func (o *Options) forFile() file.Options { return file.Options{Timeout: o.Timeout, Logger: o.Logger} }

// Changes say how a copy differs from its source. The settings apply to the event broker; see [broker.Options].
// If a setting is nil, the copy has the value of the source.
type Changes struct {
	Capacity, MaxPayload *int
	Binary, KafkaLimits  *bool
	MaxBytes             *int64 // 0 means no limit

	// WithoutMessages leaves out the message broker of a cluster. Otherwise a copy to a file fails if that broker has
	// topics.
	WithoutMessages bool

	// Partitions gives topics another number of partitions. The default is nil, which changes no topic.
	Partitions *Partitions
}

// Partitions maps the names of topics to their new numbers of partitions. The empty name stands for the only topic.
//
// A record moves to the new partition of its key. A record without a key, or in another partition than its key's, moves
// to its old partition modulo the new number. Each key keeps its order, and each group gets exactly the records that it
// has not settled. The history moves likewise. Records and dead letters get new offsets, above their partition's old
// offsets.
type Partitions map[string]int

// Repartitioned says what [Partitions] has changed.
type Repartitioned = remote.Repartitioned

// A Step is a part of the work.
type Step string

// The steps, in their order.
const (
	Reading  Step = "reading"
	Checking Step = "checking"
	Writing  Step = "writing"
)

// Progress says how many bytes of a step are done. Total is an estimate, or 0 if it is unknown.
type Progress struct {
	Step        Step
	Done, Total int64
}

// A Summary says what a backup or a copy has.
type Summary struct {
	// Time is the instant. It is zero if the source is the backup of a file, which does not record it.
	Time time.Time `json:"time,omitzero"`
	// Clients is the number of connections that were using the source at that instant.
	Clients int       `json:"clients"`
	Event   *Contents `json:"event"`   // nil if there is no event broker
	Message *Contents `json:"message"` // nil if there is no message broker
	// Repartitioned is zero unless a topic has got another number of partitions.
	Repartitioned Repartitioned `json:"repartitioned,omitzero"`
}

// Contents are the numbers of one broker.
type Contents struct {
	Topics int `json:"topics"`
	Groups int `json:"groups"`
	// Records are queued, or in the window of a group ordered by key. A record that is only in windows counts once
	// for each.
	Records     int64 `json:"records"`
	Delayed     int64 `json:"delayed"`
	DeadLetters int64 `json:"dead_letters"` // including those that are being redelivered
	Bytes       int64 `json:"bytes"`        // the bytes that count for the option MaxBytes

	// History counts the settled records that the topics keep. They are not part of Records and Bytes.
	History      int64 `json:"history"`
	HistoryBytes int64 `json:"history_bytes"`
	Paused       int   `json:"paused"` // the number of paused groups
}

// A TargetError is an error of the target, or of its settings. All other errors belong to the source.
type TargetError struct{ Err error }

func (e *TargetError) Error() string { return e.Err.Error() }

// Unwrap returns Err.
func (e *TargetError) Unwrap() error { return e.Err }

// Backup writes the state of one instant to a file, and returns when that is on the disk. The backup of a file is a
// read-only file, as from Broker.Backup of package event. The backup of a cluster has both its brokers, and only [Copy]
// reads it. An earlier backup of the same kind at the path is replaced when the new one is complete. It fails like
// Copy.
func Backup(ctx context.Context, from Home, path string, o Options) (Summary, error) {
	return (&job{ctx: ctx, options: o, from: from, to: Home{Path: path}, isBackup: true}).run()
}

// IsBackup reports whether the path has the backup of a file or of a cluster.
func IsBackup(path string) bool {
	isOfCluster, _ := isArchive(path)
	return isOfCluster || file.IsBackup(path)
}

// Copy gives the target the state of the source. To restore a backup, pass its path as the source; Copy does not change
// it.
//
// Copy holds only a few blocks of records in memory, except for topics that get other partitions. With a cluster or
// its backup, it also holds the messages, and an index of dead letters and delays. It downloads a cluster into a
// temporary file beside the target, or for another cluster in [os.TempDir].
//
// Beside the errors of the connections and of ctx, it fails with
//   - [broker.ErrInvalidArgument] if the target has topics, if it has an empty broker with other settings, if the data
//     does not fit the settings, if a file would have to hold messages, or a cluster without MaxBytes a history
//     without a size, or if new partitions cannot keep the progress of every group, which a multiple of the old number
//     always can;
//   - [broker.ErrInUse] if the target is a file that is open;
//   - [broker.ErrDiskFull] if the copy exceeds the target's disk, or a quota that its NATS servers report;
//   - [broker.ErrDamaged] if the source is damaged.
//
// After an error the target is unchanged, except that after [broker.ErrUnknownOutcome] it may have everything.
func Copy(ctx context.Context, from, to Home, changes Changes, o Options) (Summary, error) {
	return (&job{ctx: ctx, options: o, from: from, to: to, changes: changes}).run()
}

// apply returns the settings of the copy of an event broker.
func (c *Changes) apply(s remote.Settings) remote.Settings {
	l := &s.Limits
	return remote.Settings{Limit: *cmp.Or(c.Capacity, &s.Limit), Limits: broker.Limits{
		MaxPayload:  *cmp.Or(c.MaxPayload, &l.MaxPayload),
		Binary:      *cmp.Or(c.Binary, &l.Binary),
		KafkaLimits: *cmp.Or(c.KafkaLimits, &l.KafkaLimits),
		MaxBytes:    *cmp.Or(c.MaxBytes, &l.MaxBytes),
	}}
}
