package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A loss is what the deletion of a topic or a group destroys.
type loss struct {
	Topic string `json:"topic"`
	Group string `json:"group,omitempty"`
	remote.Deletion
}

func (a *app) deleteCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delete BROKER TOPIC",
		Short: "delete a group, or a whole topic",
		Long: `delete --group deletes a group with its progress and its dead letters. --whole-topic
deletes the topic with all records, its history and its groups. delete says how much
that is, and asks. If more has arrived by the time you answer, it deletes nothing.`,
		Example: `  eventbroker delete orders.db orders --group old-report
  eventbroker delete orders.db trial --whole-topic --yes`,
		GroupID: groupRepair,
	}
	flags := cmd.Flags()
	group := flags.String("group", "", "delete only this `GROUP`")
	wholeTopic := flags.Bool("whole-topic", false, "delete the topic with all its groups")
	_ = cmd.RegisterFlagCompletionFunc("group", a.completeName)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch hasGroup := flags.Changed("group"); {
		case hasGroup && *wholeTopic:
			return usagef("--whole-topic excludes --group")
		case hasGroup:
			args = append(args, *group)
		case !*wholeTopic:
			return usagef("say what to delete, with --group GROUP or --whole-topic")
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error { return a.delete(cmd.Context(), t) })
	}
	return cmd
}

func (a *app) delete(ctx context.Context, t *target) error {
	repairer := remote.InternalsOf(t.Broker).Repairer()
	var agreed *remote.Deletion
	if !a.yes {
		counted, err := repairer.PlanDelete(t.topic, t.group)
		if err != nil {
			return err
		}
		if err := a.confirm(ctx, fmt.Sprintf("This deletes %s", loss{t.topic, t.group, counted})); err != nil {
			return err
		}
		agreed = &counted
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	done, err := repairer.Delete(t.topic, t.group, agreed)
	if err != nil {
		return err
	}
	lost := loss{t.topic, t.group, done.Loss}
	if !done.Deleted {
		return fmt.Errorf("more has arrived since the question, so nothing was deleted\nIt is now %s\n%s", lost,
			"Stop the senders and try again, or add --yes to delete whatever is there.")
	}
	a.report(lost, "Deleted %s", lost)
	if t.group != "" && lost.Lag+lost.DeadLetters > 0 && t.status.IDs > 0 {
		a.printResendHint(t)
	}
	return nil
}

func (l loss) String() string {
	work := fmt.Sprintf("%s, %s and %s", figure.Count(l.Lag, "unsettled record"),
		figure.Count(l.DeadLetters, "dead letter"), figure.Count(l.Members, "member"))
	if l.Group != "" {
		text := fmt.Sprintf("the group %s of %s, with %s.", l.Group, l.Topic, work)
		if l.Delayed > 0 {
			text += fmt.Sprintf("\nThe group also misses %s of the topic.",
				figure.Count(l.Delayed, "delayed record"))
		}
		return text
	}
	text := fmt.Sprintf("the topic %s, with %s, %s and %s", l.Topic, figure.Count(l.Records, "record"),
		figure.Count(l.Delayed, "delayed record"), figure.Count(l.Groups, "group"))
	if l.Groups > 0 {
		text += "\n(in the groups: " + work + ")"
	}
	if l.History > 0 {
		text += ",\nand its history of " + figure.Count(l.History, "record")
	}
	return text + "."
}
