package main

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (a *app) peekCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "peek BROKER TOPIC [GROUP]",
		Short: "show records without taking them, also those in flight",
		Long: `peek shows the first records of each partition: those that the topic keeps, beginning
with its history, or with a GROUP those that the group has not settled. With --pending
it shows the group's records in flight, the longest first, and then those that wait
for another attempt. With --json it prints one line for each record.

` + timeHelp,
		Example: `  eventbroker peek orders.db orders billing             what the group gets next
  eventbroker peek orders.db orders billing --pending   which member has which record
  eventbroker peek orders.db orders --since 2h          what was sent from then on
  eventbroker peek orders.db orders --partition 2 --offset 17 --limit 1 --full`,
		GroupID:           groupInspect,
		Args:              arguments,
		ValidArgsFunction: a.complete,
	}
	flags := cmd.Flags()
	pending := flags.Bool("pending", false, "show the group's records that are in flight or have failed")
	partition := flags.Int("partition", 0, "show only the partition `P`")
	offset := flags.Int64("offset", 0, "begin at this `OFFSET`")
	since := flags.String("since", "", "begin at the first record that was sent or due at this `TIME` or later")
	_ = cmd.RegisterFlagCompletionFunc("since", cobra.NoFileCompletions)
	list := a.newListing(cmd, 5, "show `N` records of each partition, or of each kind with --pending")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *pending && len(args) < 3:
			return usagef("--pending needs a GROUP")
		case *pending && (flags.Changed("partition") || flags.Changed("offset")):
			return usagef("--pending excludes --partition and --offset")
		case flags.Changed("since") && (*pending || flags.Changed("offset")):
			return usagef("--since excludes --pending and --offset")
		case *offset < 0:
			return usagef("--offset must be at least 0")
		}
		var from time.Time
		if flags.Changed("since") {
			var err error
			if from, err = a.readInstant("--since", *since); err != nil {
				return usagef("--since: %w", err)
			}
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			if *pending {
				return a.peekPending(t, list)
			}
			first := 0
			last := t.status.Partitions - 1
			if flags.Changed("partition") {
				first = *partition
				last = *partition
			}
			if !from.IsZero() && t.group == "" {
				a.warnOfGap(t, event.StartAt(from))
			}
			err := t.checkPartition(first)
			for p := first; p <= last && err == nil; p++ {
				err = a.peekPartition(cmd.Context(), t, list, p, *offset, from)
			}
			if err == nil {
				a.printUnlisted(t, list)
			}
			return err
		})
	}
	return cmd
}

// printUnlisted tells of the records that wait outside the partitions, which peek cannot list.
func (a *app) printUnlisted(t *target, list *listing) {
	if list.printed == 0 {
		fmt.Fprintln(a.err, "No records.")
	}
	if n := t.groupStatus.Redeliveries; n > 0 {
		fmt.Fprintf(a.err, "Not listed: %s that the group gets again.\n", figure.Count(n, "dead letter"))
	}
	if topic := admin.NewTopic(t.topic, t.status); topic.NextDue != nil {
		fmt.Fprintf(a.err, "Not listed: %s (%s). See: %s\n", figure.Count(topic.Delayed, "delayed record"),
			describeDue(&topic, time.Now()), a.commandLine("delayed", t.home, []string{t.topic}))
	}
}

// peekPartition prints the records from the offset on, or from the time on unless that is zero.
func (a *app) peekPartition(
	ctx context.Context, t *target, list *listing, partition int, offset int64, from time.Time,
) (err error) {
	if !from.IsZero() {
		if offset, err = t.offsetAt(partition, from); err != nil {
			return err
		}
	}
	n := 0
	for record, err := range t.records(ctx, partition, offset, list.pageSize()) {
		if err != nil {
			return err
		}
		n++
		if list.limit > 0 && n > list.limit {
			fmt.Fprintf(a.err, "More: %s\n\n", a.commandLine("peek", t.home, t.names(),
				"--partition", strconv.Itoa(partition), "--offset", strconv.FormatInt(record.Offset, 10)))
			break
		}
		if err := list.print("", admin.NewRecord(record, list.cut())); err != nil {
			return err
		}
	}
	return nil
}

// offsetAt returns the offset of the target's first record from this time on, or an offset after all records.
func (t *target) offsetAt(partition int, from time.Time) (int64, error) {
	start := min(max(event.StartAt(from), event.Oldest), event.End)
	return remote.RepairerOf(t.Broker).FindStart(t.topic, t.group, partition, int64(start))
}

func (a *app) peekPending(t *target, list *listing) error {
	records, err := t.Pending(t.topic, t.group, min(cmp.Or(list.limit, event.MaxPage), event.MaxPage))
	if err != nil {
		return err
	}
	for _, p := range records {
		title := "waits for another attempt: "
		if p.Member != "" {
			title = "in flight: "
		}
		if err := list.print(title, admin.NewPending(p, list.cut())); err != nil {
			return err
		}
	}
	g := t.groupStatus
	fmt.Fprintf(a.err, "The group has %s in flight, and is retrying %s.\n", figure.Count(g.InFlight, "record"),
		figure.Number(g.Retrying))
	if g.Retrying > 0 && g.Reason != "" {
		fmt.Fprintf(a.err, "The reason of its last failed attempt: %s\n", admin.Printable(g.Reason))
	}
	return nil
}
