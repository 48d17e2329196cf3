package transfer

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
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
	damage   *Damage // nil unless the job is a salvage

	isArchive bool     // the source is a cluster or its backup
	progress  Progress // the progress of the current step
	summary   Summary  // filled while the job runs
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
	var err error
	if most := j.changes.MaxPayload; most != nil && *most == 0 { // a broker would take it for 1,024
		return Summary{}, ofTarget(broker.CheckRange("max_payload", 0, 1, broker.MaxMaxPayload))
	}
	if j.isArchive = j.from.URL != ""; !j.isArchive {
		if j.isArchive, err = isArchive(j.from.Path); err != nil {
			return Summary{}, err
		}
	}
	switch {
	case !j.isArchive:
		err = j.copyFile()
	case j.damage != nil:
		err = &broker.ArgumentError{Argument: "source", Reason: "is a cluster's backup; only a file can be salvaged"}
	default:
		err = j.copyArchive()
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
	o := &j.options
	return natscluster.WithMove(j.ctx, h.URL, h.Name,
		natscluster.Options{Timeout: o.Timeout, Security: o.Security, Logger: o.Logger}, use)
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

// copyFile copies a broker's file, or the backup of one.
func (j *job) copyFile() error {
	var exported *archive.Archive
	err := j.readFile(func(source *file.Instant) error {
		j.summary.Time = source.Time
		j.summary.Clients = source.Clients
		all, err := j.plan(map[string]*remote.ExistingBroker{archive.Event: {Settings: source.Settings}})
		if err != nil {
			return err
		}
		j.begin(Checking, source.Size)
		wanted := all[archive.Event]
		if err := j.fit(archive.Event, source.Machine, source.Settings, wanted); err != nil {
			return err
		}
		if j.to.URL == "" {
			return ofTarget(source.Write(j.to.Path, wanted, j.isBackup, j.begin(Writing, source.Size)))
		}
		j.begin(Reading, source.Size)
		exported = &archive.Archive{
			Head:      archive.Head{Time: source.Time, Settings: all},
			Snapshots: map[string]any{archive.Event: source.Machine.Export()},
		}
		return source.CheckSource()
	})
	if err != nil || exported == nil {
		return err
	}
	return ofTarget(j.write(exported))
}

// readFile calls use with the state of the source.
func (j *job) readFile(use func(*file.Instant) error) (err error) {
	if j.damage == nil {
		return file.ReadInstant(j.from.Path, j.options.forFile(), j.meterReads, use)
	}
	j.begin(Reading, sizeOf(j.from.Path))
	*j.damage, err = file.Salvage(j.from.Path, j.meterReads, use)
	return err
}

// meterReads is the meter for the reads of a file. They count in all steps but Writing.
func (j *job) meterReads(bytes int64) error {
	if j.progress.Step == Writing || j.progress.Step == "" {
		return j.ctx.Err()
	}
	return j.meter(bytes)
}

// copyArchive copies a cluster, or the backup of one.
func (j *job) copyArchive() error {
	a, err := j.readArchive()
	if err != nil {
		return err
	}
	meter := j.begin(Checking, 0) // this step includes the wait for the target
	if err := meter(0); err != nil {
		return err
	}
	stateMachines, err := importAll(a)
	if err != nil {
		return err
	}
	source := map[string]*remote.ExistingBroker{}
	for name, m := range stateMachines {
		source[name] = &remote.ExistingBroker{Settings: a.Settings[name], HasTopics: m.HasTopics()}
	}
	if a.Settings, err = j.plan(source); err != nil {
		return err
	}
	j.summary.Time = a.Time
	for _, name := range a.Names() {
		if err := j.fit(name, stateMachines[name], source[name].Settings, a.Settings[name]); err != nil {
			return err
		}
	}
	if j.summary.Repartitioned.Topics > 0 {
		a.Snapshots[archive.Event] = stateMachines[archive.Event].Export()
	}
	return ofTarget(j.write(a))
}

// importAll validates the brokers of an archive, and returns their state machines by name.
func importAll(a *archive.Archive) (map[string]remote.Machine, error) {
	stateMachines := map[string]remote.Machine{}
	for _, name := range a.Names() {
		m, _ := archive.NewMachine(name, a.Settings[name]) // the source has done the same
		if err := m.Import(a.Snapshots[name]); err != nil {
			return nil, err
		}
		stateMachines[name] = m
	}
	return stateMachines, nil
}

func (j *job) readArchive() (a *archive.Archive, err error) {
	if j.from.URL == "" {
		return j.readArchiveFile()
	}
	err = j.withCluster(j.from, func(ctx context.Context, m *cluster.Move) error {
		source, err := m.Occupants(ctx)
		if err == nil {
			_, err = j.plan(source)
		}
		if err == nil {
			a, j.summary.Clients, err = m.Export(ctx, j.begin(Reading, 0))
		}
		return err
	})
	return a, err
}

// write writes an archive that fits its settings.
func (j *job) write(a *archive.Archive) error {
	size := j.summary.Event.size() + j.summary.Message.size()
	written := j.begin(Writing, size)
	switch {
	case j.isBackup:
		return writeArchiveFile(j.to.Path, a, written)
	case j.to.URL != "":
		return j.withCluster(j.to, func(ctx context.Context, m *cluster.Move) error {
			return m.Import(ctx, a, written)
		})
	default:
		state, err := file.NewInstant(a.Settings[archive.Event], a.Snapshots[archive.Event], size)
		if err != nil {
			return err
		}
		return state.Write(j.to.Path, state.Settings, false, written)
	}
}

// size estimates the bytes that the broker takes when it is stored. c may be nil.
func (c *Contents) size() int64 {
	if c == nil {
		return 0
	}
	const storedRecordBytes = 4
	return max(c.Bytes-(broker.RecordBytes-storedRecordBytes)*(c.Records+c.Delayed), 0)
}
