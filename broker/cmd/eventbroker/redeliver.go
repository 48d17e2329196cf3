package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

func (a *app) redeliverCommand() *cobra.Command {
	return a.withLetters(&cobra.Command{
		Use:   "redeliver BROKER TOPIC GROUP [NUMBER...]",
		Short: "deliver dead letters again",
		Long: `redeliver gives dead letters back to the workers of their group, before other
records and with fresh attempts. Mend the cause first. It takes all dead letters,
those with --reason, or those with the NUMBERs that dead-letters shows.`,
		Example: `  eventbroker redeliver orders.db orders billing
  eventbroker redeliver orders.db orders billing --reason 'timed out'
  eventbroker redeliver orders.db orders billing 17 23`,
	}, func(ctx context.Context, t *target, numbers []int64, _ string) error {
		done, err := admin.Redeliver(ctx, t.Broker, t.topic, t.group, numbers)
		if done > 0 && len(t.groupStatus.Members) == 0 {
			defer fmt.Fprintln(a.err, "The group has no members, so the records wait until you start a worker.")
		}
		return a.reportLetters("redelivered", done, len(numbers), err)
	})
}

func (a *app) discardCommand() *cobra.Command {
	return a.withLetters(&cobra.Command{
		Use:   "discard BROKER TOPIC GROUP [NUMBER...]",
		Short: "delete dead letters",
		Long: `discard deletes all dead letters of a group, those with --reason, or those with the
NUMBERs that dead-letters shows. It counts them, and asks. Dead letters that
arrive after the count stay.`,
		Example: `  eventbroker discard orders.db orders billing --reason 'no such customer'
  eventbroker discard orders.db orders billing 17 --yes`,
	}, func(ctx context.Context, t *target, numbers []int64, which string) error {
		if len(numbers) > 0 {
			err := a.confirm(ctx, fmt.Sprintf("This deletes %s of the group %s of %s%s.", figure.Count(len(numbers), "dead letter"), t.group, t.topic, which))
			if err != nil {
				return err
			}
		}
		done, err := admin.Discard(ctx, t.Broker, t.topic, t.group, numbers)
		return a.reportLetters("discarded", done, len(numbers), err)
	})
}

// withLetters completes a command that acts on the chosen dead letters. The argument which describes the choice.
func (a *app) withLetters(cmd *cobra.Command, act func(ctx context.Context, t *target, numbers []int64, which string) error) *cobra.Command {
	reason := cmd.Flags().String("reason", "", "only dead letters whose reason contains this `TEXT`")
	cmd.GroupID, cmd.Args, cmd.ValidArgsFunction = groupMend, arguments, a.complete
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		which := ""
		if *reason != "" {
			which = ", whose reason contains " + strconv.Quote(*reason)
		} else if cmd.Flags().Changed("reason") { // perhaps a variable of the shell that is not set
			return usagef("--reason is empty; leave it out to take all dead letters")
		}
		return a.withTarget(cmd.Context(), args[:3], func(t *target) error {
			numbers, err := admin.Numbers(cmd.Context(), t.Broker, t.topic, t.group, *reason)
			if err == nil && len(args) > 3 {
				numbers, err = chooseNumbers(numbers, args[3:], which)
			}
			if err != nil {
				return err
			}
			if len(numbers) == 0 && t.groupStatus.DeadLetters > 0 && *reason != "" {
				fmt.Fprintf(a.err, "The group has %s, but no reason contains %q.\n", figure.Count(t.groupStatus.DeadLetters, "dead letter"), *reason)
			}
			return act(cmd.Context(), t, numbers, which)
		})
	}
	return cmd
}

// chooseNumbers returns the numbers in args, each once. All must be among the existing ones, which are sorted.
func chooseNumbers(existing []int64, args []string, which string) (chosen []int64, err error) {
	for _, arg := range args {
		n, err := strconv.ParseInt(arg, 10, 64)
		if _, found := slices.BinarySearch(existing, n); err != nil || !found {
			return nil, usagef("the group has no dead letter with the number %q%s; nothing was changed", arg, which)
		}
		chosen = append(chosen, n)
	}
	slices.Sort(chosen)
	return slices.Compact(chosen), nil
}

func (a *app) reportLetters(verb string, done, counted int, err error) error {
	if err != nil {
		return fmt.Errorf("%w\nAt least %s of %s were %s; run the command again for the rest", err, figure.Number(done), figure.Count(counted, "dead letter"), verb)
	}
	text := fmt.Sprintf("%s %s.", figure.Count(done, "dead letter"), verb)
	if done < counted {
		text += fmt.Sprintf(" Another program has taken the other %s.", figure.Number(counted-done))
	}
	a.report(map[string]int{verb: done}, "%s", text)
	return nil
}
