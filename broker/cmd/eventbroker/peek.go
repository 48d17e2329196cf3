package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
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
		Long: `peek shows the first records of each partition: the history and then the other
records, or with a GROUP those that the group has not settled. With --pending
it shows the group's records in flight, the longest first, and then those that wait
for another attempt, each with the reason of its own last failure. With --json it
prints one line for each record.

With --until, peek reports on a period: it shows only the records that were sent
from --since on and before --until, in whatever order their times are. A delayed
record then counts from when it was sent. peek reads up to the end that each partition
had at the start, so it ends although records arrive. It warns if the topic no longer
has the start of the period. Records from publish have no time, and are only counted.

Control characters appear as escapes. A record that is not UTF-8 appears in base64,
except for its id. Delayed records and redelivered dead letters are only counted.

` + timeHelp,
		Example: `  eventbroker peek orders.db orders billing             what the group gets next
  eventbroker peek orders.db orders billing --pending   which member has which record
  eventbroker peek orders.db orders --since 2h          what was sent from then on
  eventbroker peek orders.db orders --since yesterday --until today --limit 0 --json
  eventbroker peek orders.db orders --partition 2 --offset 17 --limit 1 --full`,
		GroupID: groupInspect,
	}
	flags := cmd.Flags()
	pending := flags.Bool("pending", false, "show the group's records that are in flight or have failed")
	partition := flags.Int("partition", 0, "show only the partition `P`")
	offset := flags.Int64("offset", 0, "begin at this `OFFSET`")
	flags.String("since", "", "begin at the first record that was sent or due at this `TIME` or later")
	flags.String("until", "", "show only records that were sent before this `TIME`, and not before --since")
	_ = cmd.RegisterFlagCompletionFunc("since", cobra.NoFileCompletions)
	_ = cmd.RegisterFlagCompletionFunc("until", cobra.NoFileCompletions)
	list := a.newListing(cmd, 5, "show `N` records of each partition, or of each kind with --pending")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *pending && len(args) < 3:
			return usagef("--pending needs a GROUP")
		case *pending && (flags.Changed("partition") || flags.Changed("offset")):
			return usagef("--pending excludes --partition and --offset")
		case flags.Changed("since") && (*pending || flags.Changed("offset")):
			return usagef("--since excludes --pending and --offset")
		case flags.Changed("until") && (*pending || flags.Changed("offset")):
			return usagef("--until excludes --pending and --offset")
		case *offset < 0:
			return usagef("--offset must be at least 0")
		}
		period, err := a.readPeriod(flags)
		if err != nil {
			return err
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
			err := cmp.Or(t.checkPartition(first), period.readEndOffsets(t))
			for p := first; p <= last && err == nil; p++ {
				err = a.peekPartition(cmd.Context(), t, list, p, *offset, period)
			}
			if err != nil {
				return err
			}
			a.printUnlisted(t, list, period)
			return cmp.Or(a.printWindowOnly(t), a.warnOfLostPast(t, period))
		})
	}
	return cmd
}

// printUnlisted tells of the records that peek cannot list, because they have no time or wait outside the partitions.
func (a *app) printUnlisted(t *target, list *listing, p *period) {
	if list.printed == 0 {
		fmt.Fprintln(a.err, "No records.")
	}
	if p.untimed > 0 {
		fmt.Fprintf(a.err, "Not listed: %s without a time, from publish.\n", figure.Count(p.untimed, "record"))
	}
	if n := t.groupStatus.Redeliveries; n > 0 {
		fmt.Fprintf(a.err, "Not listed: %s that the group gets again.\n", figure.Count(n, "dead letter"))
	}
	if topic := admin.NewTopic(t.topic, t.status); topic.NextDue != nil {
		fmt.Fprintf(a.err, "Not listed: %s (%s). See: %s\n", figure.Count(topic.Delayed, "delayed record"),
			describeDue(&topic, time.Now()), a.commandLine("delayed", t.home, []string{t.topic}))
	}
}

// printWindowOnly names the groups that have yet to settle records which the topic has given up.
func (a *app) printWindowOnly(t *target) error {
	if t.group != "" {
		return nil
	}
	described, err := t.Describe(t.topic) // after the status, so a record that is settled meanwhile does not count
	for _, g := range described.Groups {
		for i, oldest := range t.status.History.Oldest {
			if i < len(g.Partitions) && g.Partitions[i].Committed < oldest {
				fmt.Fprintf(a.err, "Not listed: records that only the window of %s has. See: %s\n",
					g.Name, a.commandLine("peek", t.home, []string{t.topic, g.Name}))
				break
			}
		}
	}
	return err
}

// peekPartition prints the records from the offset on, or those of the period.
func (a *app) peekPartition(
	ctx context.Context, t *target, list *listing, partition int, offset int64, p *period,
) (err error) {
	if !p.since.IsZero() {
		if offset, err = t.offsetAt(partition, p.since); err != nil {
			return err
		}
	}
	records := t.records(ctx, partition, offset, list.pageSize())
	if p.hasEnd() { // it may leave out most records, so small pages would be slow
		records = p.filter(t.records(ctx, partition, offset, event.MaxPage))
	}
	n := 0
	for record, err := range records {
		if err != nil {
			return err
		}
		n++
		if list.limit > 0 && n > list.limit {
			more := positionFlags(partition, record.Offset)
			if p.hasEnd() {
				more = append(p.flags(), "--partition", strconv.Itoa(partition), "--limit", "0")
			}
			fmt.Fprintf(a.err, "More: %s\n\n", a.commandLine("peek", t.home, t.names(), more...))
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
	return remote.InternalsOf(t.Broker).Repairer().FindStart(t.topic, t.group, partition, int64(start))
}

func (a *app) peekPending(t *target, list *listing) error {
	records, err := t.Pending(t.topic, t.group, min(cmp.Or(list.limit, event.MaxPage), event.MaxPage))
	if err != nil {
		return err
	}
	for _, p := range records {
		if err := list.print(pendingTitle(p), admin.NewPending(p, list.cut())); err != nil {
			return err
		}
	}
	g := t.groupStatus
	fmt.Fprintf(a.err, "The group has %s in flight, and is retrying %s.\n", figure.Count(g.InFlight, "record"),
		figure.Number(g.Retrying))
	hasReason := func(p event.PendingRecord) bool { return p.Reason != "" }
	if g.Retrying > 0 && g.Reason != "" && !slices.ContainsFunc(records, hasReason) { // an earlier release stored none
		fmt.Fprintf(a.err, "The group's last reason, perhaps of another record: %s\n", admin.Printable(g.Reason))
	}
	return nil
}

func pendingTitle(p event.PendingRecord) string {
	if p.Member != "" {
		return "in flight: "
	}
	return "waits for another attempt: "
}
