package transfer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

type (
	// Damage says what is wrong with a broker, and what a salvage cannot keep. It has no Faults if all is sound.
	Damage = remote.Damage
	// A Loss is a number of records of one partition. A record that several groups lose is in a Loss of each.
	Loss = remote.Loss
	// A LossKind says what a [Loss] is about.
	LossKind = remote.LossKind
	// A Period includes both its ends. An end is zero if it is unknown.
	Period = remote.Period
	// A Range of offsets includes both its ends.
	Range = remote.Range
	// A Renumbering says that the records of a partition begin at another offset, in the same order.
	Renumbering = remote.Renumbering
	// A ServerCopy says what [Check] has found in the data of one NATS server.
	ServerCopy = cluster.Copy
)

// The kinds of losses.
const (
	LostRecords     = remote.LostRecords     // exactly those with the Offsets
	LostHistory     = remote.LostHistory     // likewise, but all groups had read them
	LostHeldBack    = remote.LostHeldBack    // records of one key that are among the Offsets
	LostIDs         = remote.LostIDs         // at most this many; a record with such an id is no duplicate
	LostDelayed     = remote.LostDelayed     // records that are due within a period
	LostDeadLetters = remote.LostDeadLetters // including those that were being redelivered
)

// A Report is the result of [Check] or [Salvage].
type Report struct {
	Damage
	// Event and Message count the intact contents. Both are nil if nothing can be salvaged.
	Event   *Contents `json:"event"`
	Message *Contents `json:"message"`
	// Clients counts the connections that were using the cluster of a salvage. The target lacks their later calls.
	Clients int `json:"clients,omitempty"`
	// Copies has the result of Check for each NATS server, if the cluster has several copies. Their faults are among
	// Faults, too.
	Copies []ServerCopy `json:"copies,omitempty"`
	// Server is the one from which the replicas read. The losses are those of its copy.
	Server string `json:"server,omitempty"`
	// Unread lists the parts of a cluster that could not be read, each with the reason.
	Unread []string `json:"unread,omitempty"`
}

// Check reads the whole file of a broker, or a backup, and changes nothing. The file may be in use; otherwise Check
// needs no right to write. Damage is no error, but is in the report. So is a file of another program, because a
// wholly overwritten file looks the same.
//
// The path may also be the address of a running cluster, as in nats://HOST/NAME. Check then reads all its pages through
// a replica, which stores a lost page again if its cache has a copy. It also reads the newest snapshot and the log, and
// the copy of each server. If it finds no damage but cannot read all of these, it returns the report and an error.
func Check(ctx context.Context, path string, o Options) (Report, error) {
	j := &job{ctx: ctx, options: o, from: homeAt(path), damage: &Damage{}}
	isArchive, err := isArchive(j.from.Path)
	switch {
	case j.from.URL != "":
		err = j.readIntact(j.checkAll)
	case err != nil:
	case isArchive:
		err = j.readArchiveFile(j.checkAll)
	default:
		j.begin(Reading, sizeOf(path))
		*j.damage, err = file.Check(path, o.forFile(), j.meterReads, func(source *file.Instant) error {
			j.begin(Checking, source.Size)
			return j.countAll(archive.Event, source.Machine, source.Settings)
		})
	}
	switch {
	case ctx.Err() != nil && err != nil:
		return Report{}, ctx.Err()
	case errors.Is(err, broker.ErrDamaged):
		return Report{Damage: Damage{Faults: []string{err.Error()}}}, nil
	case err != nil:
		return Report{}, err
	}
	r := Report{Damage: *j.damage, Event: j.summary.Event, Message: j.summary.Message, Unread: j.unread}
	if j.from.URL != "" {
		err = j.checkCopies(&r)
	}
	return r, err
}

func (j *job) checkAll(s *source) error {
	j.begin(Checking, s.size)
	for _, name := range slices.Sorted(maps.Keys(s.machines)) {
		if err := j.countAll(name, s.machines[name], s.settings[name]); err != nil {
			return err
		}
	}
	return nil
}

// countAll adds a broker to the summary. A record that its own settings forbid is damage.
func (j *job) countAll(name string, m remote.Copyable, s remote.Settings) error {
	counts, err := m.Fit(s)
	if err != nil {
		return fmt.Errorf("%w: %q: %s", broker.ErrDamaged, cmp.Or(j.from.Path, j.from.Name), err.Error())
	}
	return j.count(name, counts, s, s)
}

// Salvage is [Copy] for a file that may be damaged. The target gets all that can be trusted, and the report says what
// is lost. If it is unsure whether a group has settled a record, the group gets the record again, in its order. Salvage
// only reads the file. As for [Check], the path may be the address of a cluster.
//
// It fails like Copy, but with [broker.ErrInUse] if a process has the file open, and with [broker.ErrDamaged] only if
// nothing can be salvaged. The report has the source's partitions and offsets, also with [Changes.Partitions].
func Salvage(ctx context.Context, path string, to Home, changes Changes, o Options) (Report, error) {
	j := &job{ctx: ctx, options: o, from: homeAt(path), to: to, changes: changes, damage: &Damage{}}
	s, err := j.run()
	if err != nil {
		return Report{}, err
	}
	return Report{Damage: *j.damage, Event: s.Event, Message: s.Message, Clients: s.Clients, Unread: j.unread}, nil
}

// sizeOf returns the size of a file, or 0 if that is unknown.
func sizeOf(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return 0
	}
	return info.Size()
}
