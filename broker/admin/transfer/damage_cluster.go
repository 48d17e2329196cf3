package transfer

import (
	"context"
	"errors"
	"fmt"
	"strings"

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
			j.unread = nil
			if i.Unread != nil { // no failure yet, because that would hide the damage of the pages
				j.unread = []string{"the snapshot and the log: " + i.Unread.Error() +
					"; the replica must read both within the timeout, and needs one more consumer for that"}
			}
			*j.damage = i.Damage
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

// checkCopies adds the copy of each server to the report of a cluster. It fails if no damage is found, but a part is
// unread.
func (j *job) checkCopies(r *Report) error {
	err := j.withCluster(j.from, func(ctx context.Context, m *cluster.Move) (err error) {
		r.Copies, err = m.CheckCopies(ctx, j.begin(Reading, 0))
		return err
	})
	if err != nil && j.ctx.Err() != nil {
		return j.ctx.Err()
	} else if err != nil {
		r.Unread = append(r.Unread, "the copy of each server: "+err.Error())
	}
	var sound string
	for _, c := range r.Copies {
		if c.Leads {
			r.Server = c.Server
		}
		for _, fault := range c.Faults {
			r.Faults = append(r.Faults, fmt.Sprintf("the copy on server %s: %s", c.Server, fault))
		}
		if c.Unread != "" {
			r.Unread = append(r.Unread, fmt.Sprintf("the copy on server %s: %s", c.Server, c.Unread))
		} else {
			sound += fmt.Sprintf("\nThe copy on server %s is sound.", c.Server)
		}
	}
	if len(r.Faults) == 0 && len(r.Unread) > 0 {
		return errors.New("the check is incomplete, because it could not read " +
			strings.Join(r.Unread, "\nNor could it read ") + sound)
	}
	return nil
}

// planFor returns an error if the target cannot take the brokers of the cluster.
func (j *job) planFor(ctx context.Context, m *cluster.Move) error {
	brokers, err := m.Occupants(ctx)
	if err == nil {
		_, err = j.plan(brokers)
	}
	return err
}
