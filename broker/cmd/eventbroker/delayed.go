package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

func (a *app) delayedCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delayed BROKER TOPIC",
		Short: "show the records that wait for their time",
		Long: `delayed shows the records that have not entered their partition, the first that is
due first. A record that is due stays here until a worker asks for records and its
partition has room. With --json it prints one line for each record.`,
		Example: `  eventbroker delayed orders.db reminders
  eventbroker delayed orders.db reminders --limit 0 --json > reminders.jsonl`,
		GroupID: groupInspect,
	}
	after := cmd.Flags().String("after", "", "continue at the `CURSOR` that an earlier run has printed")
	list := a.newListing(cmd, 20, "show `N` records")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		cursor, err := admin.ParseCursor(*after)
		if err != nil {
			return usagef("--after: %q %w", *after, err)
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			return a.listDelayed(cmd.Context(), t, list, cursor)
		})
	}
	return cmd
}

func (a *app) listDelayed(ctx context.Context, t *target, list *listing, after admin.Cursor) error {
	total := figure.Count(t.status.Delayed, "delayed record")
	for record, err := range admin.DelayedRecords(ctx, t.Broker, t.topic, after, list.pageSize()) {
		if err != nil {
			return err
		}
		if list.limit > 0 && list.printed == list.limit {
			fmt.Fprintf(a.err, "The topic has %s. More: %s\n", total,
				a.commandLine("delayed", t.home, t.names(), "--after", after.String()))
			break
		}
		after = admin.CursorAfter(record)
		if err := list.print("", admin.NewDelayed(record, list.cut())); err != nil {
			return err
		}
	}
	if list.printed == 0 {
		fmt.Fprintf(a.err, "Nothing to show. The topic has %s.\n", total)
	}
	return nil
}
