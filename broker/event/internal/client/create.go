package client

import (
	"log/slog"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A conflict is a topic that has another number of partitions than a call of Create has asked for.
type conflict struct {
	topic          string
	wanted, stored int
}

// Create adds a topic, and reports whether its name was new. It may also return the warning of checkPartitions.
func (n *Connection) Create(topic string, partitions int) (bool, *notice.Entry, error) {
	result, err := Ask[protocol.Created](n, protocol.Create, protocol.Call{Topic: topic, Count: partitions})
	if err != nil {
		return false, nil, err
	}
	return result.IsNew, n.checkPartitions(topic, partitions, result.Partitions), nil
}

// CreateWith is Create, and also adds the missing groups with this order. The number of partitions may be 0.
func (n *Connection) CreateWith(
	topic string, partitions int, groups []string, order base.Order,
) (protocol.CreatedWith, *notice.Entry, error) {
	call := protocol.Call{Topic: topic, Count: partitions, Groups: groups, Order: order}
	result, err := Ask[protocol.CreatedWith](n, protocol.CreateWith, call)
	if err != nil {
		return result, nil, err
	}
	return result, n.checkPartitions(topic, partitions, result.Topic.Partitions), nil
}

// checkPartitions returns a warning if the topic has another number than the caller has asked for, but only once for
// the same numbers.
func (n *Connection) checkPartitions(topic string, wanted, stored int) *notice.Entry {
	if wanted == 0 || wanted == stored {
		return nil
	}
	c := conflict{strings.Clone(topic), wanted, stored} // the C interface reuses a string's memory
	if _, isKnown := n.conflicts.LoadOrStore(c, nil); isKnown {
		return nil
	}
	warning := &notice.Entry{Level: slog.LevelWarn, Message: "the topic exists with another number of partitions"}
	warning.Attributes = []slog.Attr{
		slog.String("topic", c.topic), slog.Int("partitions", c.stored), slog.Int("wanted", c.wanted),
		slog.String("advice", "to change the number, move to a new broker with `eventbroker copy --partitions`"),
	}
	return warning
}

// Log writes the entry to the logger of the file or cluster. It does nothing if e is nil.
func (n *Connection) Log(e *notice.Entry) {
	if c, ok := n.client.(remote.LoggingClient); ok {
		e.LogTo(c.Logger())
	} else {
		e.Log()
	}
}
