package event

import (
	"cmp"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// CreateOptions are the options of [Broker.CreateWith].
type CreateOptions struct {
	// Groups are the groups that handle the topic's records, at most [MaxBatch].
	Groups []string
	// Partitions is the number of partitions of a new topic, at most [MaxPartitions]. Only a group ordered
	// [ByPartition] needs several. The default, 0, means 1.
	Partitions int
}

// CreateWith creates the topic and the groups that are missing, at one instant, and reports whether the topic was new.
// Call it each time a program starts. The topic keeps each record until all its groups have handled it. A new group
// gets the default [Order], which is [ByKey] with eventbroker.At. A group that exists stays as it is.
//
// It fails and warns like [Broker.Create], and also warns like [Broker.CreateGroup].
func (b *Broker) CreateWith(topic string, o CreateOptions) (bool, error) {
	order := b.orderOfNewGroup("")
	if b.remote == nil {
		isNew, _, missed, err := b.local.CreateWith(topic, o.Partitions, o.Groups, order)
		missedWarning(missed).Log()
		return isNew, err
	}
	created, warning, err := b.remote.CreateWith(topic, o.Partitions, o.Groups, order)
	b.remote.Log(warning)
	b.remote.Log(missedWarning(created.Missed))
	return created.Topic.IsNew, err
}

// logTo writes the entry to the logger of the connection, or for nil to the default logger. e may be nil, too.
func logTo(n *client.Connection, e *notice.Entry) {
	if n != nil {
		n.Log(e)
	} else {
		e.Log()
	}
}

// missedWarning returns the warning of EX-57, or nil.
func missedWarning(m base.Missed) *notice.Entry {
	if m.Records == 0 {
		return nil
	}
	return &notice.Entry{Level: slog.LevelWarn, Message: "a new group misses records", Attributes: []slog.Attr{
		slog.String("topic", m.Topic), slog.String("group", m.Groups), slog.Int("records", m.Records),
		slog.String("unsettled_in", m.Other),
		slog.String("advice", "peek shows them in that group; the topic could not keep them for a new group"),
	}}
}

// A GroupOption is an option of [Broker.CreateGroup]: an [Order] such as [ByPartition], or a [Start] such as [End].
type GroupOption = base.GroupOption

// CreateGroup adds one group to a topic that exists, with its own [Order] or [Start]; at most one of each. It returns
// true, or false if the group exists, which then stays where it is. The topic keeps its records for the group from now
// on, so call it before you send. With eventbroker.At, a new group is by default ordered [ByKey].
//
// Without a start, it begins at the earliest record that some group has not settled. If the topic had no room to keep
// such records, a warning counts them. If the topic has no other group, the records before a start are given up, and a
// warning counts them, too.
//
// It fails like [Broker.DeleteGroup], and with [broker.ErrInvalidArgument] if the group has another order than the
// given one, or the start is out of range or in the future.
func (b *Broker) CreateGroup(topic, group string, options ...GroupOption) (bool, error) {
	order, start, err := readGroupOptions(options)
	if err = cmp.Or(b.checkOpen(), err); err != nil {
		return false, err
	}
	added, err := b.createGroup(topic, group, b.orderOfNewGroup(order), start)
	if order == "" && hasOtherOrder(err) {
		return false, nil
	}
	logTo(b.remote, missedWarning(added.Missed))
	b.logGivenUp("create_group", topic, group, added.GivenUp)
	return added.IsNew, err
}

// readGroupOptions validates the options. start is nil if they have none.
func readGroupOptions(options []GroupOption) (order Order, start *Start, err error) {
	var orders, starts int
	for _, option := range options {
		switch value := option.(type) {
		case Order:
			order = value
			orders++
		case Start:
			start = &value
			starts++
		default:
			return "", nil, base.Invalid("options", "%T is neither an Order nor a Start", option)
		}
	}
	err = cmp.Or(broker.CheckCount("order", orders, 1), broker.CheckCount("start", starts, 1), base.CheckOrder(order))
	if start != nil {
		err = cmp.Or(err, checkNotFuture(*start))
	}
	return order, start, err
}

func (b *Broker) createGroup(topic, group string, order Order, start *Start) (base.AddedGroup, error) {
	call := protocol.Call{Topic: topic, Group: group, Order: order}
	switch {
	case start == nil && b.remote != nil:
		return client.Ask[base.AddedGroup](b.remote, protocol.CreateGroup, call)
	case start == nil:
		return b.local.CreateGroup(topic, group, order)
	case b.remote != nil:
		call.Offset = int64(*start)
		return client.Ask[base.AddedGroup](b.remote, protocol.CreateGroupAt, call)
	}
	return b.local.CreateGroupAt(topic, group, int64(*start), order)
}
