package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

func (a *app) retryCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "retry BROKER TOPIC GROUP",
		Short: "end the back-off of a group's records, or of one",
		Long: `retry ends the back-offs of a group, so that its failed records get their next
attempt now. With --offset it ends only that of one record, as peek --pending shows
it. The records keep their order and their number of attempts. For dead letters,
see redeliver.`,
		Example: `  eventbroker retry orders.db orders billing
  eventbroker retry orders.db orders billing --partition 2 --offset 17`,
		GroupID: groupRepair,
	}
	flags := cmd.Flags()
	partition := flags.Int("partition", 0, "the partition `P` of the one record")
	offset := flags.Int64("offset", 0, "the `OFFSET` of the one record (default: all records)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case flags.Changed("partition") && !flags.Changed("offset"):
			return usagef("--partition needs --offset; leave both out to retry all records")
		case *offset < 0:
			return usagef("--offset must be at least 0")
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			if !flags.Changed("offset") {
				return a.retryAll(t)
			}
			if err := t.checkPositionFlags(flags, *partition); err != nil {
				return err
			}
			return a.retryOne(t, *partition, *offset)
		})
	}
	return cmd
}

func (a *app) retryAll(t *target) error {
	ended, err := t.RetryNow(t.topic, t.group)
	if err == nil {
		a.reportRetry(t, ended, "no record of the group is in a back-off")
	}
	return err
}

func (a *app) retryOne(t *target, partition int, offset int64) error {
	found, err := t.RetryRecordNow(t.topic, t.group, partition, offset)
	if err != nil {
		return err
	}
	ended := 0
	if found {
		ended = 1
	}
	a.reportRetry(t, ended, fmt.Sprintf("the offset %d of partition %d has no record in a back-off", offset, partition))
	return nil
}

// reportRetry reports how many back-offs have ended, or why none has.
func (a *app) reportRetry(t *target, ended int, whyNone string) {
	result := map[string]int{"retried": ended}
	if ended > 0 {
		a.report(result, "Ended %s.", figure.Count(ended, "back-off"))
		a.printPauseHint(t)
		a.printNoMembersHint(t)
		return
	}
	a.report(result, "Nothing to do: %s.", whyNone)
	if n := t.groupStatus.DeadLetters; n > 0 {
		fmt.Fprintf(a.err, "The group has %s. To redeliver: %s\n", figure.Count(n, "dead letter"),
			a.commandLine("redeliver", t.home, t.names(), "--all"))
	}
}
