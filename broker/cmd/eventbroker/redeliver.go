package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

const choiceHelp = `Choose the dead letters with --number, --reason or --all. --reason also finds a text
with escapes, as dead-letters shows it.`

func (a *app) redeliverCommand() *cobra.Command {
	return a.withDeadLetters(&cobra.Command{
		Use:   "redeliver BROKER TOPIC GROUP",
		Short: "deliver dead letters again",
		Long: `redeliver delivers dead letters to their group again, before other records and with
fresh attempts. Fix the cause first. Later records of their keys may be handled
already. Dead letters that arrive meanwhile stay. After an interruption, run it again
for the rest.

` + choiceHelp,
		Example: `  eventbroker redeliver orders.db orders billing --all
  eventbroker redeliver orders.db orders billing --reason 'timed out'
  eventbroker redeliver orders.db orders billing --number 17 --number 23`,
	}, func(ctx context.Context, t *target, numbers []int64, _ string) error {
		done, err := admin.Redeliver(ctx, t.Broker, t.topic, t.group, numbers)
		if done > 0 {
			defer a.printNoMembersHint(t)
			defer a.printPauseHint(t)
		}
		return a.reportDeadLetters("redelivered", done, len(numbers), err)
	})
}

func (a *app) discardCommand() *cobra.Command {
	return a.withDeadLetters(&cobra.Command{
		Use:   "discard BROKER TOPIC GROUP",
		Short: "delete dead letters",
		Long: `discard deletes dead letters of a group. It counts them, and asks. Dead letters that
arrive after the count stay. After an interruption, run it again for the rest.

` + choiceHelp,
		Example: `  eventbroker discard orders.db orders billing --reason 'no such customer'
  eventbroker discard orders.db orders billing --number 17 --yes
  eventbroker discard orders.db orders billing --all`,
	}, func(ctx context.Context, t *target, numbers []int64, which string) error {
		if len(numbers) > 0 {
			err := a.confirm(ctx, fmt.Sprintf("This deletes %s of the group %s of %s%s.",
				figure.Count(len(numbers), "dead letter"), t.group, t.topic, which))
			if err != nil {
				return err
			}
		}
		ids, mayHaveIDs := t.idsOfLetters(numbers)
		done, err := admin.Discard(ctx, t.Broker, t.topic, t.group, numbers)
		if done > 0 && mayHaveIDs {
			defer a.printResendHint(t, ids...)
		}
		return a.reportDeadLetters("discarded", done, len(numbers), err)
	})
}

// idsOfLetters reports whether the topic may remember an id of these dead letters. For a single dead letter, it also
// returns that id.
func (t *target) idsOfLetters(numbers []int64) (ids []string, mayHaveIDs bool) {
	if t.status.IDs == 0 || len(numbers) != 1 {
		return nil, t.status.IDs > 0
	}
	page, err := t.FailuresAfter(t.topic, t.group, numbers[0]-1, 1)
	if err != nil || len(page) == 0 || page[0].Record.Delivery != numbers[0] {
		return nil, true
	}
	id := page[0].Record.ID()
	return []string{id}, id != ""
}

// withDeadLetters completes a command that acts on the chosen dead letters. act gets their numbers and, as which, words
// that describe the choice.
func (a *app) withDeadLetters(
	cmd *cobra.Command, act func(ctx context.Context, t *target, numbers []int64, which string) error,
) *cobra.Command {
	flags := cmd.Flags()
	all := flags.Bool("all", false, "take all dead letters of the group")
	named := flags.StringArray("number", nil, "take the dead letter `N`, as dead-letters shows it; may be repeated")
	reason := flags.String("reason", "", "only dead letters whose reason contains this `TEXT`")
	cmd.GroupID = groupRepair
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch takesAll := len(*named) == 0 && *reason == ""; {
		case *all && !takesAll:
			return usagef("--all excludes --number and --reason")
		case !*all && takesAll:
			return usagef("choose the dead letters with --number N, --reason TEXT or --all")
		}
		which := ""
		if *reason != "" {
			which = ", whose reason contains " + strconv.Quote(*reason)
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			numbers, err := t.chooseNumbers(cmd.Context(), *named, *reason, which)
			if err != nil {
				return err
			}
			if len(numbers) == 0 && t.groupStatus.DeadLetters > 0 && *reason != "" {
				fmt.Fprintf(a.err, "The group has %s, but no reason contains %q.\n",
					figure.Count(t.groupStatus.DeadLetters, "dead letter"), *reason)
			}
			return act(cmd.Context(), t, numbers, which)
		})
	}
	return cmd
}

// chooseNumbers returns the numbers in args, sorted and each once. Each must belong to a dead letter whose reason
// contains the text. Without args, it returns the numbers of all such dead letters.
func (t *target) chooseNumbers(ctx context.Context, args []string, reason, which string) (chosen []int64, err error) {
	if len(args) == 0 {
		return admin.Numbers(ctx, t.Broker, t.topic, t.group, reason)
	}
	for _, arg := range args {
		n, err := cmdline.Number(arg)
		if err != nil || strings.Contains(arg, ",") { // "101,102" is probably a list
			return nil, usagef("%q is not the number of a dead letter; give each number with its own "+
				"--number, or a reason with --reason", arg)
		}
		chosen = append(chosen, n)
	}
	slices.Sort(chosen)
	chosen = slices.Compact(chosen)
	var page []event.Failure // may also have the dead letters of the next numbers
	for i, n := range chosen {
		for len(page) > 0 && page[0].Record.Delivery < n {
			page = page[1:]
		}
		if len(page) == 0 {
			page, err = t.FailuresAfter(t.topic, t.group, max(n, 1)-1, min(len(chosen)-i, event.MaxPage))
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return nil, err
			}
		}
		if len(page) == 0 || page[0].Record.Delivery != n || !admin.HasReason(page[0], reason) {
			return nil, usagef(`the group has no dead letter with the number "%d"%s; nothing was changed`, n, which)
		}
	}
	return chosen, nil
}

func (a *app) reportDeadLetters(verb string, done, counted int, err error) error {
	if err != nil {
		return fmt.Errorf("%w\nAt least %s of %s were %s; run the command again for the rest", err, figure.Number(done),
			figure.Count(counted, "dead letter"), verb)
	}
	text := fmt.Sprintf("%s %s.", figure.Count(done, "dead letter"), verb)
	if done < counted {
		text += fmt.Sprintf(" Another program has taken the other %s.", figure.Number(counted-done))
	}
	a.report(map[string]int{verb: done}, "%s", text)
	return nil
}
