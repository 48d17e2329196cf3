package transfer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A job is one backup or copy. It refuses as early as it can: it plans with the settings of the source, then reads and
// checks all records, and only then writes.
type job struct {
	ctx      context.Context
	options  Options
	from, to Home
	changes  Changes
	isBackup bool
	damage   *Damage // nil unless the job is a check or a salvage

	isArchive bool     // the source is a cluster or its backup
	progress  Progress // the progress of the current step
	summary   Summary  // filled while the job runs
	unread    []string // see Report
}

func (j *job) run() (Summary, error) {
	if j.from.URL == "" && j.to.URL == "" && isSameFile(j.from.Path, j.to.Path) {
		return Summary{}, ofTarget(&broker.ArgumentError{
			Argument: "path",
			Reason:   fmt.Sprintf("%q is the source; choose a new path", j.to.Path),
		})
	}
	if source, isLockFile := strings.CutSuffix(j.to.Path, "-lock"); isLockFile && isSameFile(j.from.Path, source) {
		return Summary{}, ofTarget(osfile.InvalidPath(j.to.Path, "is the lock file of the source; choose a new path"))
	}
	if most := j.changes.MaxPayload; most != nil && *most == 0 { // a broker would take it for 1,024
		return Summary{}, ofTarget(broker.CheckRange("max_payload", 0, 1, broker.MaxMaxPayload))
	}
	var err error
	if j.isArchive = j.from.URL != ""; !j.isArchive {
		if j.isArchive, err = isArchive(j.from.Path); err != nil {
			return Summary{}, err
		}
	}
	switch {
	case !j.isArchive:
		err = j.readFile(j.copy)
	case j.damage != nil && j.from.URL != "":
		err = j.readIntact(j.copy)
	case j.damage != nil:
		err = &broker.ArgumentError{Argument: "source", Reason: "is a cluster's backup, which cannot be salvaged"}
	case j.from.URL == "":
		err = j.readArchiveFile(j.copy)
	default:
		err = j.readCluster(j.copy)
	}
	switch {
	case err == nil:
		j.summary.Time = j.summary.Time.UTC()
		return j.summary, nil
	case j.ctx.Err() != nil && !errors.Is(err, broker.ErrUnknownOutcome):
		return Summary{}, fmt.Errorf("%w; the target is unchanged", j.ctx.Err())
	}
	return Summary{}, err
}

func isSameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// begin begins a step, and returns its meter.
func (j *job) begin(step Step, total int64) remote.Meter {
	j.progress = Progress{Step: step, Total: total}
	return j.meter
}

func (j *job) meter(bytes int64) error {
	p := &j.progress
	p.Done += bytes
	if p.Total != 0 {
		p.Done = min(p.Done, p.Total)
	}
	if j.options.Progress != nil {
		j.options.Progress(*p)
	}
	return j.ctx.Err()
}

func (j *job) withCluster(h Home, use func(context.Context, *cluster.Move) error) error {
	o := natscluster.Options{Timeout: j.options.Timeout, Security: j.options.Security, Logger: j.options.Logger}
	return natscluster.WithMove(j.ctx, h.URL, h.Name, o, use)
}

// ofTarget wraps the error in a [TargetError]. It returns nil and [broker.ErrDamaged] unchanged, because damage always
// belongs to the source, also while the target is written.
func ofTarget(err error) error {
	if err == nil || errors.Is(err, broker.ErrDamaged) {
		return err
	}
	return &TargetError{err}
}

// plan returns the settings of the target's brokers, or the reason why the target cannot take the source's.
func (j *job) plan(source map[string]*remote.ExistingBroker) (map[string]remote.Settings, error) {
	wanted := map[string]remote.Settings{}
	if found := source[archive.Event]; found != nil {
		wanted[archive.Event] = j.changes.apply(found.Settings)
		if _, err := archive.NewMachine(archive.Event, wanted[archive.Event]); err != nil {
			return nil, ofTarget(err)
		}
	} else if j.changes.Partitions != nil {
		return nil, &broker.ArgumentError{Argument: "source", Reason: "has no event broker, and so no partitions"}
	}
	found := source[archive.Message]
	switch {
	case found == nil || j.changes.WithoutMessages:
	case j.isBackup || j.to.URL != "":
		wanted[archive.Message] = found.Settings
	case found.HasTopics && j.damage != nil:
		return nil, ofTarget(&broker.ArgumentError{
			Argument: "target",
			Reason:   "is a file, which cannot hold the message broker of the source; salvage to a cluster",
		})
	case found.HasTopics:
		return nil, ofTarget(&broker.ArgumentError{
			Argument: "target",
			Reason: "is a file, which cannot hold the message broker of the source; " +
				"copy to a cluster, or choose without_messages",
		})
	}
	if len(wanted) == 0 {
		return nil, &broker.ArgumentError{Argument: "source", Reason: "has no broker that could be copied"}
	}
	return wanted, ofTarget(j.checkTarget(wanted))
}

// checkTarget returns an error if the target would refuse the brokers. It only saves work, because each target checks
// again at the instant at which it gets the data.
func (j *job) checkTarget(wanted map[string]remote.Settings) error {
	switch {
	case j.isBackup && j.isArchive:
		return checkArchivePath(j.to.Path)
	case j.to.URL == "":
		return file.CheckTarget(j.to.Path, wanted[archive.Event], j.isBackup)
	}
	return j.withCluster(j.to, func(ctx context.Context, m *cluster.Move) error {
		found, err := m.Occupants(ctx)
		for _, name := range (&archive.Head{Settings: wanted}).Names() {
			if err == nil {
				err = found[name].CheckReplace(name, wanted[name])
			}
		}
		return err
	})
}

// fit gives a broker its new partitions, checks that it fits the wanted settings, and adds it to the summary.
func (j *job) fit(name string, m remote.Copyable, had, wanted remote.Settings) (err error) {
	if f, ok := m.(remote.ClusterFitter); ok && j.to.URL != "" {
		if err := f.FitCluster(wanted); err != nil {
			return ofTarget(err)
		}
	}
	if r, ok := m.(remote.Repartitioner); ok && j.changes.Partitions != nil {
		if j.summary.Repartitioned, err = r.Repartition(*j.changes.Partitions, wanted); err != nil {
			return ofTarget(err)
		}
	}
	counts, err := m.Fit(wanted)
	if err != nil {
		return ofTarget(err)
	}
	return j.count(name, counts, had, wanted)
}

// count adds a broker to the summary. It fails if a new limit of bytes is too low. It accepts the old limit, because
// the source may exceed that limit, too.
func (j *job) count(name string, c remote.Counts, had, wanted remote.Settings) error {
	if most := wanted.Limits.MaxBytes; most != 0 && most != had.Limits.MaxBytes && c.Bytes > most {
		return ofTarget(&broker.ArgumentError{
			Argument: "max_bytes",
			Reason:   fmt.Sprintf("is %d, but the source stores %d bytes", most, c.Bytes),
		})
	}
	if name == archive.Event {
		j.summary.Event = new(Contents(c))
	} else {
		j.summary.Message = new(Contents(c))
	}
	return nil
}

// copy checks the brokers of the source, and writes them to the target.
func (j *job) copy(s *source) error {
	if n := j.summary.Clients; n > 0 && j.options.MustBeUnused {
		return fmt.Errorf("%w: the source has %s, and the target would lack the later calls; stop its senders and "+
			"workers, and for a cluster also `eventbroker web` or `metrics`", broker.ErrInUse,
			figure.Count(n, "connection"))
	}
	j.summary.Time = s.time
	wanted, err := j.plan(s.brokers())
	if err != nil {
		return err
	}
	head := archive.Head{Time: s.time, Settings: wanted}
	if err := j.begin(Checking, s.size)(0); err != nil {
		return err
	}
	for _, name := range head.Names() {
		if err := j.fit(name, s.machines[name], s.settings[name], wanted[name]); err != nil {
			return err
		}
	}
	switch {
	case j.isBackup && j.from.URL != "": // the download is the backup
		return nil
	case j.to.URL != "", j.isBackup && j.isArchive:
		return ofTarget(j.writeArchive(s, head))
	case j.isArchive:
		s.event.Size = j.summary.Event.size()
	}
	return ofTarget(s.event.Write(j.to.Path, wanted[archive.Event], j.isBackup, j.begin(Writing, s.event.Size)))
}

// writeArchive writes the brokers that the head names to a cluster, or to its backup.
func (j *job) writeArchive(s *source, head archive.Head) error {
	a := &archive.Archive{Head: head, Snapshots: map[string]any{}}
	for _, name := range head.Names() {
		a.Snapshots[name] = s.machines[name].Export()
	}
	if streamed, found := a.Snapshots[archive.Event].(remote.Streamed); found {
		a.Snapshots[archive.Event] = checkedStream{streamed, s.event}
	}
	a.MessageSize = j.summary.Message.size()
	a.Size = j.summary.Event.size() + a.MessageSize
	if j.isBackup {
		return writeArchiveFile(j.to.Path, a, j.begin(Writing, a.Size))
	}
	return j.withCluster(j.to, func(ctx context.Context, m *cluster.Move) error {
		return m.Import(ctx, a, j.begin(Writing, a.Size))
	})
}

// A checkedStream fails after its last byte if the source cannot be trusted any more.
type checkedStream struct {
	remote.Streamed
	source *file.Instant
}

var _ remote.Streamed = checkedStream{}

func (s checkedStream) Encode(level codec.Level, w io.Writer) error {
	if err := s.Streamed.Encode(level, w); err != nil {
		return err
	}
	return s.source.CheckSource()
}

func (s checkedStream) Upload(level codec.Level, blockSize int64, put func([]byte) error) ([]byte, error) {
	state, err := s.Streamed.Upload(level, blockSize, put)
	if err != nil {
		return nil, err
	}
	return state, s.source.CheckSource()
}

// size estimates the bytes that the broker takes when it is stored. c may be nil.
func (c *Contents) size() int64 {
	if c == nil {
		return 0
	}
	const storedRecordBytes = 4
	return max(c.Bytes+c.HistoryBytes-(broker.RecordBytes-storedRecordBytes)*(c.Records+c.Delayed+c.History), 0)
}
