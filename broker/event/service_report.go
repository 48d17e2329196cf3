package event

import (
	"context"
	"log/slog"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// These methods give a service what it logs about its group.

var lossTexts = map[base.Loss]string{
	base.LostAlone:      "the process had only this record",
	base.LostWithOthers: "the process had other records, too",
	base.LostInStop:     "the process was stopping, so no attempt counts",
	base.LostInReturn:   "the process was stopping or has closed the broker" + remote.NoFreeReturn,
}

// JoinWarning returns the entry for a group that Join has created beside other groups, or nil (SV-30).
func (m *serviceMember) JoinWarning(ctx context.Context) *notice.Entry {
	if !m.added.IsNewGroup {
		return nil
	}
	others := m.OtherGroups(ctx)
	e := missedWarning(m.added.Missed)
	if others == "" {
		return e
	}
	existing := slog.String("existing", others)
	if e != nil {
		e.Attributes = append(e.Attributes, existing)
		return e
	}
	return &notice.Entry{Level: slog.LevelWarn, Message: "created a group beside others", Attributes: []slog.Attr{
		slog.String("topic", m.topic), slog.String("group", m.group), existing,
		slog.String("advice", "each group gets every record; check the name, or declare the group in create"),
	}}
}

// OtherGroups names the topic's other groups. It returns "" after an error, which the service's next call reports.
func (m *serviceMember) OtherGroups(ctx context.Context) string {
	var groups []string
	if n := m.broker.remote; n != nil {
		groups, _ = client.AskUntil[[]string](ctx, n, protocol.Groups, protocol.Call{Topic: m.topic})
	} else {
		groups, _ = m.broker.local.Groups(m.topic)
	}
	groups = slices.DeleteFunc(groups, func(name string) bool { return name == m.group })
	return namelist.Near(m.group, slices.Values(groups))
}

func (m *serviceMember) HasUnlogged() bool {
	if c := m.consumer.remote; c != nil {
		return c.HasUnlogged()
	}
	return m.consumer.local.HasUnlogged()
}

func (m *serviceMember) TakeUnlogged(ctx context.Context, logged int) (_ service.Unlogged, err error) {
	var taken base.Unlogged
	if c := m.consumer.remote; c != nil {
		taken, err = c.TakeUnlogged(ctx, logged)
	} else {
		taken, err = m.consumer.local.TakeUnlogged(logged)
	}
	list := service.Unlogged{Taken: len(taken.Deliveries), LeftOut: taken.LeftOut}
	for _, delivery := range taken.Deliveries {
		found, err := m.broker.FailuresAfter(m.topic, m.group, delivery-1, 1)
		switch {
		case remote.IsOutage(err):
			return service.Unlogged{}, err
		case err != nil: // a damaged block must not hold up the list
			list.LeftOut++
		case len(found) == 1 && found[0].Record.Delivery == delivery:
			d := service.DeadLetter{Reason: found[0].Reason, Time: found[0].Time}
			copyRecord(&d.Record, &found[0].Record)
			list.DeadLetters = append(list.DeadLetters, d)
		}
	}
	return list, err
}
