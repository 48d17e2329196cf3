package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// An endDelayResult counts the records that have become due.
type endDelayResult struct {
	Ended      int      `json:"ended"`
	NotDelayed []string `json:"not_delayed"`
}

func (a *app) endDelayCommand() *cobra.Command {
	var all bool
	cmd := &cobra.Command{
		Use:   "end-delay BROKER TOPIC [ID...]",
		Short: "make delayed records due now",
		Long: `end-delay makes the delayed records with these IDs due now, or with --all every
delayed record of the topic, in their order. It asks first. If no record with an ID
waits for its time, end-delay changes the others, names that ID, and exits with 1.
For records in a back-off, see retry.

` + idsHelp,
		Example: `  eventbroker end-delay orders.db reminders call-17
  eventbroker end-delay orders.db reminders --all`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			ids, err := distinctIDs(args[2:])
			switch {
			case err != nil:
				return err
			case all && len(ids) > 0:
				return usagef("--all excludes an ID")
			case !all && len(ids) == 0:
				return usagef("an ID is missing; for all delayed records, add --all")
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				if all {
					return a.endAllDelays(cmd.Context(), t)
				}
				return a.endDelays(cmd.Context(), t, ids)
			})
		},
	}
	cmd.Flags().BoolVar(&all, "all", false, "take all delayed records, also those without an id")
	return cmd
}

func (a *app) endDelays(ctx context.Context, t *target, ids []string) error {
	err := a.confirm(ctx, fmt.Sprintf("This makes up to %s of %s due now, with %s.",
		figure.Count(len(ids), "delayed record"), t.topic, describeIDs(ids)))
	if err != nil {
		return err
	}
	ended, others, err := idChange{t.EndDelay, "made due", "find"}.applyTo(ctx, t.topic, ids)
	a.reportEndedDelays(endDelayResult{len(ended), others})
	if len(others) > 0 {
		err = errors.Join(err, fmt.Errorf("%s has no record that waits for its time with %s\n%s\nTo look it up: %s",
			t.topic, describeIDs(others), "Such a record is due, published or cancelled already, or was never sent.",
			a.commandLine("find", t.home, []string{t.topic, others[0]})))
	}
	return err
}

func (a *app) endAllDelays(ctx context.Context, t *target) error {
	result := endDelayResult{NotDelayed: []string{}}
	if t.status.Delayed > 0 {
		err := a.confirm(ctx, fmt.Sprintf("This makes up to %s of %s due now, and any that arrive before you answer.",
			figure.Count(t.status.Delayed, "delayed record"), t.topic))
		if err != nil {
			return err
		}
		if result.Ended, err = t.EndDelays(t.topic); err != nil { // it works in steps
			return fmt.Errorf("%w\nSome records may be due now; run the command again for the rest", err)
		}
	}
	a.reportEndedDelays(result)
	return nil
}

func (a *app) reportEndedDelays(result endDelayResult) {
	a.report(result, "Made %s due now.", figure.Count(result.Ended, "delayed record"))
}
