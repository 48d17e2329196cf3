package transfer

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// homeAt returns the cluster with this address. Any other text is the path of a file.
func homeAt(path string) Home {
	if a, err := address.Parse(path, "path"); err == nil && a.Servers != "" {
		return Home{URL: a.Servers, Name: a.Name}
	}
	return Home{Path: path}
}

// readIntact sets j.damage, and calls use with the intact part of the cluster. It may repeat that if use fails.
func (j *job) readIntact(use func(*source) error) error {
	begin := func(size int64) remote.Meter {
		j.begin(Reading, size)
		return j.meterReads
	}
	return j.withCluster(j.from, func(ctx context.Context, m *cluster.Move) error {
		if j.to != (Home{}) {
			if err := j.planFor(ctx, m); err != nil {
				return err
			}
		}
		return m.Check(ctx, begin, func(i *cluster.Intact) error {
			if i.Unread != nil { // no failure, because that would hide the damage of the pages
				log := cmp.Or(j.options.Logger, slog.Default())
				log.Warn("the snapshot and the log were not checked", "error", i.Unread,
					"advice", "the replica must read both within the timeout, and needs one more consumer for that")
			}
			*j.damage = i.Damage
			j.server = i.Server
			j.summary = Summary{Clients: i.Clients}
			s := &source{time: i.Time, settings: i.Settings, machines: map[string]remote.Copyable{}}
			if i.Event != nil {
				s.size = i.Event.Stored()
				s.event = file.InstantOf(i.Settings[archive.Event], i.Event, i.Blocks, s.size)
				s.machines[archive.Event] = i.Event
			}
			if i.Message != nil {
				s.machines[archive.Message] = i.Message
			}
			return use(s)
		})
	})
}

// planFor returns an error if the target cannot take the brokers of the cluster.
func (j *job) planFor(ctx context.Context, m *cluster.Move) error {
	brokers, err := m.Occupants(ctx)
	if err == nil {
		_, err = j.plan(brokers)
	}
	return err
}
