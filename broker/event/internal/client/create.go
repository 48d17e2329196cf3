package client

import (
	"log/slog"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A conflict is a topic that has another number of partitions than a call of Create has asked for.
type conflict struct {
	topic          string
	wanted, stored int
}

// Create adds a topic, and reports whether its name was new. If the topic has another number of partitions, Create
// also returns a warning, but only once for the same numbers.
func (n *Connection) Create(topic string, partitions int) (bool, *notice.Entry, error) {
	result, err := Ask[protocol.Created](n, protocol.Create, protocol.Call{Topic: topic, Count: partitions})
	if err != nil || result.Partitions == partitions {
		return result.IsNew, nil, err
	}
	c := conflict{strings.Clone(topic), partitions, result.Partitions} // the C interface reuses a string's memory
	if _, isKnown := n.conflicts.LoadOrStore(c, nil); isKnown {
		return false, nil, nil
	}
	warning := &notice.Entry{Level: slog.LevelWarn, Message: "the topic exists with another number of partitions"}
	warning.Attributes = []slog.Attr{
		slog.String("topic", c.topic), slog.Int("partitions", c.stored), slog.Int("wanted", c.wanted),
		slog.String("advice", "to change the number, move to a new broker with `eventbroker copy --partitions`"),
	}
	return false, warning, nil
}

// Log writes the entry to the logger of the file or cluster. It does nothing if e is nil.
func (n *Connection) Log(e *notice.Entry) {
	if c, ok := n.client.(interface{ Logger() *slog.Logger }); ok {
		e.LogTo(c.Logger())
	} else {
		e.Log()
	}
}
