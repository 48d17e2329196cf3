package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A target is the open broker of a command, with the topic and the group that the arguments name.
type target struct {
	*event.Broker
	home         home
	topic, group string // empty if they are not given
	status       event.TopicStatus
	groupStatus  event.GroupStatus
}

// withTarget opens the broker for the arguments BROKER [TOPIC] [GROUP], and calls use if they all exist.
func (a *app) withTarget(ctx context.Context, args []string, use func(*target) error) error {
	return a.withBroker(ctx, args[0], func(b *event.Broker, h home) error {
		t, err := findTarget(b, h, args[1:])
		if err != nil {
			return err
		}
		return use(t)
	})
}

func findTarget(b *event.Broker, h home, names []string) (*target, error) {
	t := &target{Broker: b, home: h}
	if len(names) == 0 {
		return t, nil
	}
	t.topic = names[0]
	if err := t.inspect(); err != nil {
		return nil, err
	}
	if len(names) > 1 {
		t.group = names[1]
		groups := groupNames(t.status)
		i := slices.Index(groups, t.group)
		if i < 0 {
			return nil, &nameError{"the topic " + t.topic, "group", t.group, groups}
		}
		t.groupStatus = t.status.Groups[i]
	}
	return t, nil
}

// inspect sets the status of the topic. It queries the other topics only to name them in a [nameError].
func (t *target) inspect() (err error) {
	if t.status, err = t.Inspect(t.topic); !errors.Is(err, broker.ErrInvalidArgument) {
		return t.home.explain(err)
	}
	topics, err := t.InspectAll()
	if err != nil {
		return t.home.explain(err)
	}
	var exists bool // if another program has created it just now
	t.status, exists = topics[t.topic]
	if !exists {
		return &nameError{t.home.String(), "topic", t.topic, topicNames(topics)}
	}
	return nil
}

// names returns the arguments TOPIC [GROUP].
func (t *target) names() []string {
	if t.group == "" {
		return []string{t.topic}
	}
	return []string{t.topic, t.group}
}

func (t *target) checkPartition(partition int) error {
	if partition < 0 || partition >= t.status.Partitions {
		return usagef("%s has no partition %d, only 0 through %d", t.topic, partition, t.status.Partitions-1)
	}
	return nil
}

// records returns all that [event.Broker.Peek] finds from the offset on. It reads pages of the given size.
func (t *target) records(
	ctx context.Context, partition int, offset int64, size int,
) iter.Seq2[event.ConsumerRecord, error] {
	return func(yield func(event.ConsumerRecord, error) bool) {
		for {
			page, err := t.Peek(t.topic, t.group, partition, offset, size)
			if err = cmp.Or(err, ctx.Err()); err != nil {
				yield(event.ConsumerRecord{}, err)
				return
			}
			if len(page) == 0 {
				return
			}
			for _, record := range page {
				offset = record.Offset + 1
				if !yield(record, nil) {
					return
				}
			}
		}
	}
}

// outlinePending returns the group's pending records. Only the shown record surely has its payload and attributes.
func (t *target) outlinePending(shown remote.RecordName) ([]event.PendingRecord, error) {
	outline, err := remote.InternalsOf(t.Broker).OutlinePending(t.topic, t.group, shown)
	return outline.([]event.PendingRecord), err
}

func topicNames(topics map[string]event.TopicStatus) []string {
	return slices.Sorted(maps.Keys(topics))
}

func groupNames(topic event.TopicStatus) (names []string) {
	for _, g := range topic.Groups {
		names = append(names, g.Name)
	}
	return names
}

// A nameError means that a topic or a group does not exist. It lists the names that do.
type nameError struct {
	owner, noun, name string
	existing          []string
}

func (e *nameError) Unwrap() error { return broker.ErrInvalidArgument }

func (e *nameError) Error() string {
	text := fmt.Sprintf("%s has no %s %q", e.owner, e.noun, e.name)
	if len(e.existing) == 0 {
		return text + "; it has no " + e.noun + "s at all"
	}
	return fmt.Sprintf("%s; its %ss are: %s", text, e.noun, namelist.Near(e.name, slices.Values(e.existing)))
}

// isOnlyInWindow reports whether the topic no longer has a record that a group has not settled.
func (t *target) isOnlyInWindow(partition int, offset int64) bool {
	oldest := t.status.History.Oldest // may be too short if the topic has been created again since
	return partition < len(oldest) && offset < oldest[partition]
}

// checkPositionFlags validates --partition and --offset, with which a command names one record.
func (t *target) checkPositionFlags(flags *pflag.FlagSet, partition int) error {
	if flags.Changed("offset") && !flags.Changed("partition") && t.status.Partitions > 1 {
		return usagef("--offset needs --partition, because %s has %d partitions", t.topic, t.status.Partitions)
	}
	return t.checkPartition(partition)
}
