package event

import (
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// maxCheckedGroups bounds the memory and the log of a program that makes up names.
const maxCheckedGroups = 10_000

// checkedGroups has the groups for which a broker has returned an empty list.
type checkedGroups struct {
	mu    sync.Mutex         // guards names
	names map[[2]string]bool // set of topic and group
}

// add reports whether it has added the group.
func (c *checkedGroups) add(topic, group string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.names[[2]string{topic, group}] || len(c.names) == maxCheckedGroups {
		return false
	}
	if c.names == nil {
		c.names = map[[2]string]bool{}
	}
	c.names[[2]string{strings.Clone(topic), strings.Clone(group)}] = true // the C interface reuses a string's memory
	return true
}

// listOfGroup returns the result of read, and warns if that is empty because the group does not exist.
func listOfGroup[Item any](b *Broker, topic, group string, read func() ([]Item, error)) ([]Item, error) {
	items, err := read()
	if err == nil && len(items) == 0 {
		b.warnIfUnknown(topic, group)
	}
	return items, err
}

// warnIfUnknown checks each group only once, so a program that polls makes no further calls.
func (b *Broker) warnIfUnknown(topic, group string) {
	if group != "" && b.checked.add(topic, group) {
		logTo(b.remote, b.unknownGroupWarning(strings.Clone(topic), strings.Clone(group)))
	}
}

// unknownGroupWarning returns nil if the group exists, or if the broker does not answer. It avoids [Broker.Groups],
// which adds an entry to a cluster's log.
func (b *Broker) unknownGroupWarning(topic, group string) *notice.Entry {
	if _, err := b.IsPaused(topic, group); !errors.Is(err, broker.ErrInvalidArgument) { // the cheapest query
		return nil
	}
	status, err := b.Inspect(topic)
	var names []string
	for _, g := range status.Groups {
		names = append(names, g.Name)
	}
	if err != nil || slices.Contains(names, group) {
		return nil
	}
	return &notice.Entry{Level: slog.LevelWarn, Message: "the group does not exist", Attributes: []slog.Attr{
		slog.String("topic", topic), slog.String("group", group),
		slog.String("existing", namelist.Near(group, slices.Values(names))),
		slog.String("advice", "check the spelling, because the lists of an unknown group are always empty"),
	}}
}
