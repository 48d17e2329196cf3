package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A cancelResult says what has happened to each id.
type cancelResult struct {
	Cancelled  []string `json:"cancelled"`
	NotDelayed []string `json:"not_delayed"`
}

func (a *app) cancelCommand() *cobra.Command {
	var keepID bool
	cmd := &cobra.Command{
		Use:   "cancel BROKER TOPIC ID...",
		Short: "delete delayed records by their ids",
		Long: `cancel deletes the delayed records with these IDs, and asks first. The topic then
forgets these ids, unless you add --keep-id. If no delayed record has an ID, for
example because the record has entered its partition, cancel deletes the others,
names that ID, and exits with 1.

` + idsHelp,
		Example: `  eventbroker cancel orders.db reminders call-17
  eventbroker cancel orders.db reminders --keep-id --yes -- call-17 call-23`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			ids, err := distinctIDs(args[2:])
			if err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				return a.cancel(cmd.Context(), t, ids, keepID)
			})
		},
	}
	cmd.Flags().BoolVar(&keepID, "keep-id", false,
		"remember the ids for the id window, so that a repeated send is a duplicate")
	return cmd
}

func (a *app) cancel(ctx context.Context, t *target, ids []string, keepID bool) error {
	if keepID && t.status.IDWindow == 0 {
		return usagef("the id window of %s is 0s, so it keeps no id; leave out --keep-id, or see create --id-window",
			t.topic)
	}
	err := a.confirm(ctx, fmt.Sprintf("This deletes up to %s of %s, with %s.",
		figure.Count(len(ids), "delayed record"), t.topic, describeIDs(ids)))
	if err != nil {
		return err
	}
	change := idChange{t.Cancel, "cancelled", "delayed"}
	if keepID {
		change.call = t.CancelKeepingID
	}
	cancelled, others, err := change.applyTo(ctx, t.topic, ids)
	a.report(cancelResult{cancelled, others}, "Cancelled %s.", figure.Count(len(cancelled), "delayed record"))
	if keepID && len(cancelled) > 0 {
		a.printResendHint(t, cancelled...)
	}
	if len(others) > 0 {
		err = errors.Join(err, fmt.Errorf("%s has no delayed record with %s\n%s\nTo look it up: %s", t.topic,
			describeIDs(others), "Such a record is published or cancelled already, or was never sent.",
			a.commandLine("find", t.home, []string{t.topic, others[0]})))
	}
	return err
}
