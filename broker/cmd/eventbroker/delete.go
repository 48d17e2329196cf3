package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A loss is what the deletion of a topic or a group destroys.
type loss struct {
	Topic       string `json:"topic"`
	Group       string `json:"group,omitempty"`
	Records     int    `json:"records"` // the records that the topic keeps; 0 for a group
	Delayed     int    `json:"delayed"`
	Groups      int    `json:"groups"`
	Lag         int    `json:"lag"`
	DeadLetters int    `json:"dead_letters"`
	Members     int    `json:"members"`
	sent        int64  // the topic's count of sent records, which reveals later records
}

func (a *app) deleteCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "delete BROKER TOPIC [GROUP]",
		Short: "delete a group, or a whole topic",
		Long: `delete deletes a group with its progress and its dead letters. Without a GROUP, it
deletes the topic with all records and groups. It says how much that is, and asks.
If more has arrived by the time you answer, it deletes nothing.`,
		Example: `  eventbroker delete orders.db orders old-report   a group that only holds back records
  eventbroker delete orders.db trial --yes         a topic, without a question`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withTarget(cmd.Context(), args, func(t *target) error { return a.delete(cmd.Context(), t) })
		},
	}
}

func (a *app) delete(ctx context.Context, t *target) (err error) {
	counted := lossOf(t)
	if err := a.confirm(ctx, fmt.Sprintf("This deletes %s", counted)); err != nil {
		return err
	}
	if !a.yes {
		if t, err = findTarget(t.Broker, t.home, t.names()); err != nil {
			return err
		}
		if now := lossOf(t); now.exceeds(counted) {
			return fmt.Errorf("more has arrived since the question, so nothing was deleted\nIt is now %s\n%s", now,
				"Stop the senders and try again, or add --yes to delete whatever is there.")
		}
	}
	var found bool
	if t.group == "" {
		found, err = t.DeleteTopic(t.topic)
	} else {
		found, err = t.DeleteGroup(t.topic, t.group)
	}
	if err != nil {
		return err
	}
	if !found {
		return errors.New("another program has deleted it just now")
	}
	lost := lossOf(t)
	a.report(lost, "Deleted %s", lost)
	return nil
}

func lossOf(t *target) loss {
	l := loss{Topic: t.topic, Group: t.group, sent: t.status.Sent}
	groups := []event.GroupStatus{t.groupStatus}
	if t.group == "" {
		l.Records = t.status.Retained
		l.Delayed = t.status.Delayed
		groups = t.status.Groups
	}
	for _, g := range groups {
		l.Groups++
		l.Lag += g.Lag
		l.DeadLetters += g.DeadLetters
		l.Members += len(g.Members)
	}
	return l
}

// exceeds reports whether l may have something that was not counted.
func (l loss) exceeds(counted loss) bool {
	return l.sent != counted.sent || l.Delayed > counted.Delayed || l.Groups > counted.Groups ||
		l.Lag > counted.Lag || l.DeadLetters > counted.DeadLetters || l.Members > counted.Members
}

func (l loss) String() string {
	work := fmt.Sprintf("%s, %s and %s", figure.Count(l.Lag, "waiting record"),
		figure.Count(l.DeadLetters, "dead letter"), figure.Count(l.Members, "member"))
	if l.Group != "" {
		return fmt.Sprintf("the group %s of %s, with %s.", l.Group, l.Topic, work)
	}
	text := fmt.Sprintf("the topic %s, with %s, %s and %s", l.Topic, figure.Count(l.Records, "record"),
		figure.Count(l.Delayed, "delayed record"), figure.Count(l.Groups, "group"))
	if l.Groups > 0 {
		text += "\n(in the groups: " + work + ")"
	}
	return text + "."
}
