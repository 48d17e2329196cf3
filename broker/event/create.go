package event

import (
	"log/slog"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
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
	return b.logWarning(b.CreateWithOptionsAndWarning(topic, o))
}

func (b *Broker) logWarning(isNew bool, warning *notice.Entry, err error) (bool, error) {
	logTo(b.remote, warning)
	return isNew, err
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
		slog.String("advice", "peek shows them in that group; create all groups before you send, or call retain"),
	}}
}

// CreateWithOptionsAndWarning is for the bindings of other languages. It is [Broker.CreateWith], but returns the
// warning, or nil. Of two warnings, it logs the first.
func (b *Broker) CreateWithOptionsAndWarning(topic string, o CreateOptions) (bool, *notice.Entry, error) {
	order := b.orderOfNewGroup("")
	if b.remote == nil {
		isNew, _, missed, err := b.local.CreateWith(topic, o.Partitions, o.Groups, order)
		return isNew, missedWarning(missed), err
	}
	created, warning, err := b.remote.CreateWith(topic, o.Partitions, o.Groups, order)
	if missed := missedWarning(created.Missed); missed != nil {
		b.remote.Log(warning)
		warning = missed
	}
	return created.Topic.IsNew, warning, err
}

// CreateWithWarning is for the bindings of other languages. It is [Broker.Create], but returns the warning, or nil,
// and logs nothing.
func (b *Broker) CreateWithWarning(topic string, partitionCount int) (bool, *notice.Entry, error) {
	if b.remote != nil {
		return b.remote.Create(topic, partitionCount)
	}
	isNew, err := b.local.Create(topic, partitionCount)
	return isNew, nil, err
}
