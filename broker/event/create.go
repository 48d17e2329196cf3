package event

import "github.com/eventbroker/eventbroker/broker/notice"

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
// gets the default [Order], and a group that exists stays as it is.
//
// It fails and warns like [Broker.Create].
func (b *Broker) CreateWith(topic string, o CreateOptions) (bool, error) {
	return b.logWarning(b.CreateWithOptionsAndWarning(topic, o))
}

// Create adds a topic with partitionCount empty partitions, from 1 through 64,
// and returns true. If the topic exists, it returns false and changes nothing. If a topic in a file or
// a cluster has another number of partitions, the Logger of the connection gets a warning, once.
//
// It fails with [broker.ErrInvalidArgument] if a name is malformed or the
// count is out of range, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Create(topic string, partitionCount int) (bool, error) {
	return b.logWarning(b.CreateWithWarning(topic, partitionCount))
}

func (b *Broker) logWarning(isNew bool, warning *notice.Entry, err error) (bool, error) {
	if warning != nil {
		b.remote.Log(warning)
	}
	return isNew, err
}

// CreateWithOptionsAndWarning is for the bindings of other languages. It is [Broker.CreateWith], but returns the
// warning, or nil, and logs nothing.
func (b *Broker) CreateWithOptionsAndWarning(topic string, o CreateOptions) (bool, *notice.Entry, error) {
	order := b.orderOfNewGroup("")
	if b.remote != nil {
		return b.remote.CreateWith(topic, o.Partitions, o.Groups, order)
	}
	isNew, _, err := b.local.CreateWith(topic, o.Partitions, o.Groups, order)
	return isNew, nil, err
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
