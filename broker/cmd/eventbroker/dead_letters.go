package main

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

func (a *app) deadLettersCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "dead-letters BROKER TOPIC GROUP",
		Short: "show a group's dead letters, and their reasons",
		Long: `dead-letters shows a group's dead letters with their reason, time and member. Each
has a number, which redeliver and discard accept. It is the number of a delivery, and
does not count dead letters. With --json it prints one line for each dead letter, and
the number is called delivery.`,
		Example: `  eventbroker dead-letters orders.db orders billing
  eventbroker dead-letters orders.db orders billing --count   how many for each reason
  eventbroker dead-letters orders.db orders billing --limit 0 --json > letters.jsonl`,
		GroupID: groupInspect,
	}
	reason := cmd.Flags().String("reason", "", "only dead letters whose reason contains this `TEXT`")
	after := cmd.Flags().Int64("after", 0, "only dead letters above this `NUMBER`")
	counts := cmd.Flags().Bool("count", false, "count them by reason, the most frequent first")
	list := a.newListing(cmd, 20, "show `N` dead letters, or reasons")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if *after < 0 {
			return usagef("--after must be at least 0")
		}
		show := a.listDeadLetters
		if *counts {
			show = a.countDeadLetters
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			err := show(cmd.Context(), t, list, *reason, *after)
			if err == nil && list.printed == 0 {
				fmt.Fprintf(a.err, "Nothing to show. The group has %s.\n",
					figure.Count(t.groupStatus.DeadLetters, "dead letter"))
			}
			return err
		})
	}
	return cmd
}

func (a *app) listDeadLetters(ctx context.Context, t *target, list *listing, reason string, after int64) error {
	for deadLetter, err := range admin.Letters(ctx, t.Broker, t.topic, t.group, reason, after) {
		if err != nil {
			return err
		}
		if list.limit > 0 && list.printed == list.limit {
			flags := []string{"--after", strconv.FormatInt(after, 10)}
			if reason != "" {
				flags = append(flags, flagWords("--reason", reason)...)
			}
			fmt.Fprintf(a.err, "The group has %s. More: %s\n", figure.Count(t.groupStatus.DeadLetters, "dead letter"),
				a.commandLine("dead-letters", t.home, t.names(), flags...))
			break
		}
		after = deadLetter.Record.Delivery
		title := fmt.Sprintf("dead letter (select it with --number %d): ", after)
		if err := list.print(title, admin.NewLetter(deadLetter, list.cut())); err != nil {
			return err
		}
	}
	return nil
}

func (a *app) countDeadLetters(ctx context.Context, t *target, list *listing, reason string, after int64) error {
	reasons, err := admin.CountReasons(admin.Letters(ctx, t.Broker, t.topic, t.group, reason, after))
	for _, counted := range reasons {
		if list.limit > 0 && list.printed == list.limit {
			fmt.Fprintf(a.err, "To see all %s, add --limit 0.\n", figure.Count(len(reasons), "reason"))
			break
		}
		list.printed++
		a.report(counted, "%9s  %s", figure.Number(counted.Count),
			cmp.Or(admin.Printable(counted.Reason), "(no reason)"))
	}
	return err
}
