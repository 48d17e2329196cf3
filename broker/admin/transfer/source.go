package transfer

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A source has the brokers of one instant. The logs of its event broker stay in a file.
type source struct {
	time     time.Time
	size     int64                      // about the bytes that a pass over its records reads
	settings map[string]remote.Settings // by name
	machines map[string]remote.Copyable // by name
	event    *file.Instant              // nil if there is no event broker
}

func (s *source) brokers() map[string]*remote.ExistingBroker {
	brokers := map[string]*remote.ExistingBroker{}
	for name, m := range s.machines {
		brokers[name] = &remote.ExistingBroker{Settings: s.settings[name], HasTopics: m.HasTopics()}
	}
	return brokers
}

// readFile calls use with the state of a broker's file, or of the backup of one.
func (j *job) readFile(use func(*source) error) (err error) {
	useInstant := func(i *file.Instant) error {
		j.summary.Clients = i.Clients
		i.MustStayCurrent = j.options.MustBeUnused
		return use(&source{
			time:     i.Time,
			size:     i.Size,
			settings: map[string]remote.Settings{archive.Event: i.Settings},
			machines: map[string]remote.Copyable{archive.Event: i.Machine},
			event:    i,
		})
	}
	if j.damage == nil {
		return file.ReadInstant(j.from.Path, j.options.forFile(), j.meterReads, useInstant)
	}
	j.begin(Reading, sizeOf(j.from.Path))
	*j.damage, err = file.Salvage(j.from.Path, j.meterReads, useInstant)
	return err
}

// meterReads is the meter for the reads of a file. They count in all steps but Writing.
func (j *job) meterReads(bytes int64) error {
	if j.progress.Step == Writing || j.progress.Step == "" {
		return j.ctx.Err()
	}
	return j.meter(bytes)
}

// readArchiveFile calls use with the state of a cluster's backup.
func (j *job) readArchiveFile(use func(*source) error) error {
	f, err := osfile.OpenFile(j.from.Path, os.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // it was only read
	size := sizeOf(j.from.Path)
	a, err := j.openArchive(f, size)
	if err != nil {
		return fmt.Errorf("%q: %w", j.from.Path, err)
	}
	return useArchive(a, size, use)
}

func (j *job) openArchive(from io.ReaderAt, size int64) (*archive.Archive, error) {
	j.begin(Reading, 2*size) // Open reads it twice
	return archive.Open(meteredReader{from, j.meterReads}, codec.Latest)
}

// useArchive validates the brokers of an archive of this size, and calls use with them.
func useArchive(a *archive.Archive, size int64, use func(*source) error) (err error) {
	defer remote.CatchBlockError(&err)
	s := &source{time: a.Time, size: size, settings: a.Settings, machines: map[string]remote.Copyable{}}
	if snapshot, found := a.Snapshots[archive.Event]; found {
		if s.event, err = file.NewInstant(a.Settings[archive.Event], snapshot, 0); err != nil {
			return err
		}
		s.machines[archive.Event] = s.event.Machine
	}
	if snapshot, found := a.Snapshots[archive.Message]; found {
		m, _ := archive.NewMachine(archive.Message, a.Settings[archive.Message]) // Open has done the same
		if err := m.Import(snapshot); err != nil {
			return err
		}
		s.machines[archive.Message] = m
	}
	return use(s)
}

// readCluster downloads the cluster's backup, and calls use with its state. If the job is a backup, the download then
// becomes the target.
func (j *job) readCluster(use func(*source) error) error {
	var d *download
	defer func() { d.discard() }()
	err := j.withCluster(j.from, func(ctx context.Context, m *cluster.Move) error {
		err := j.planFor(ctx, m)
		if err == nil {
			d, err = newDownload(j.to, j.isBackup)
		}
		if err == nil {
			j.summary.Clients, err = m.Download(ctx, func() (io.Writer, error) {
				return j.begin(Reading, 0).Writer(d), d.reset()
			})
		}
		return err
	})
	if err != nil {
		return err
	}
	a, err := j.openArchive(d, d.size)
	if err == nil {
		err = useArchive(a, d.size, use)
	}
	if err != nil || !j.isBackup {
		return err
	}
	return ofTarget(d.file.finish())
}

// A meteredReader tells a meter how much it reads.
type meteredReader struct {
	from  io.ReaderAt
	meter remote.Meter
}

func (r meteredReader) ReadAt(p []byte, offset int64) (int, error) {
	if err := r.meter(int64(len(p))); err != nil {
		return 0, err
	}
	return r.from.ReadAt(p, offset)
}
