package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (a *app) seekCommand() *cobra.Command {
	var to string
	var partition int
	cmd := &cobra.Command{
		Use:   "seek BROKER TOPIC GROUP",
		Short: "skip records, or deliver them again",
		Long: `seek makes a group continue at another offset or time. It says how many records the
group will skip or get again, and asks. A skipped record does not become a dead
letter. Delayed records and redelivered dead letters are never skipped. You can go
back only to records that the topic keeps in its history, or for another group.
So seek refuses a time before all of them if earlier records are gone.
For one record that keeps failing, use reject: in a group that is ordered by key,
a seek also skips or repeats the records of other keys.

The workers may keep running, because seek moves all partitions at one instant.
--to end does not skip the records that arrive while seek asks.

In a group that is ordered by key, going back fails if it would lose an unsettled
record. Settle that record first, or skip it with the offset that the error names.
In a group that is ordered by partition, a seek to a failing record ends its back-off
and resets its attempts.

If the handler sends results with ids, a replay repeats these ids, and the results
are dropped as duplicates; status counts them. To get new results, first deploy the
handler with a new version in their ids, such as order-17/v2.

` + timeHelp,
		Example: `  eventbroker seek orders.db orders billing --to end                skip all that wait now
  eventbroker seek orders.db orders billing --partition 2 --to 18   continue at offset 18
  eventbroker seek orders.db orders billing --to oldest             repeat all that the topic has
  eventbroker seek orders.db orders billing --to 2h                 repeat the last two hours
  eventbroker seek orders.db orders billing --to '2026-03-01 14:00'`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			var only *int
			if cmd.Flags().Changed("partition") {
				only = &partition
			}
			return a.withTarget(cmd.Context(), args, func(t *target) error {
				s, err := a.readSeek(t, only, to)
				if err == nil {
					err = a.seek(cmd.Context(), t, s)
				}
				return suggestTime(err, to)
			})
		},
	}
	cmd.Flags().StringVar(&to, "to", "", "the `PLACE` of the next record: an offset, a time, end or oldest (required)")
	cmd.Flags().IntVar(&partition, "partition", 0, "move only in the partition `P` (default: in all)")
	_ = cmd.RegisterFlagCompletionFunc("to", completeStart)
	return cmd
}

// readSeek validates the flags. only is nil without --partition.
func (a *app) readSeek(t *target, only *int, to string) (s remote.Seek, err error) {
	s.Partition = only
	if only != nil {
		if err := t.checkPartition(*only); err != nil {
			return s, err
		}
	}
	const choices = "--to must be an offset, a time, end or oldest"
	to = strings.TrimSpace(to)
	offset, notOffset := cmdline.Number(to)
	_, notTime := cmdline.Instant(to, time.Now())
	isOffset := notOffset == nil && notTime != nil // 5m is five minutes
	switch {
	case to == "":
		return s, usagef(choices)
	case isOffset && only == nil && t.status.Partitions > 1:
		return s, usagef("an offset needs --partition, because %s has %d partitions", t.topic, t.status.Partitions)
	case isOffset:
		s.Offset = offset
	case isNumeric(to) && strings.Count(to, ".") != 2: // with two dots, it is meant as a date
		return s, usagef("%s; as an offset, %q %w", choices, to, notOffset)
	default:
		start, err := a.readStart("--to", to, "oldest, end, an offset")
		if err != nil {
			return s, err
		}
		s.To, s.Offset = seekTarget(start)
		return s, a.checkStart(t, "--to", start, only)
	}
	return s, nil
}

func isNumeric(text string) bool { return strings.Trim(text, "0123456789., ") == "" }

// suggestTime adds advice to the refusal of an offset that could be meant as a time.
func suggestTime(err error, to string) error {
	isRefused := errors.As(err, new(usageError)) || errors.Is(err, broker.ErrInvalidArgument)
	if !isRefused || !isNumeric(to) || len(to) < len("20260301") {
		return err
	}
	return fmt.Errorf("%w\nA number is an offset. Write a Unix time as @SECONDS, and a date as 2026-03-01", err)
}

// seekTarget returns the fields To and Offset of a seek to the start.
func seekTarget(start event.Start) (remote.SeekTarget, int64) {
	switch start {
	case event.Oldest:
		return remote.ToEarliest, 0
	case event.End:
		return remote.ToEnd, 0
	}
	return remote.ToTime, int64(start)
}

func (a *app) seek(ctx context.Context, t *target, s remote.Seek) error {
	repairer := remote.InternalsOf(t.Broker).Repairer()
	if !a.yes {
		plan, err := repairer.PlanSeek(t.topic, t.group, s)
		if err != nil {
			return a.explainSeek(t, err)
		}
		if len(plan.Steps) == 0 {
			a.reportSeek(t, s, plan)
			return nil
		}
		consequence := fmt.Sprintf("The group %s of %s will %s.", t.group, t.topic, t.seekEffect(plan.Steps))
		if err := a.confirm(ctx, consequence+notSkipped(s, plan)); err != nil {
			return err
		}
		s.Agreed = plan.Steps
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	done, err := repairer.Seek(t.topic, t.group, s)
	if err != nil {
		return a.explainSeek(t, err)
	}
	if done.Refusal != "" {
		return fmt.Errorf("nothing was changed, because the count no longer holds: %s\n%s", done.Refusal,
			"Try again, or add --yes to count and move in one step.")
	}
	a.reportSeek(t, s, done)
	return nil
}

// explainSeek rewords the broker's refusal to lose a record, which names an argument that the command does not have.
func (a *app) explainSeek(t *target, err error) error {
	if invalid, is := errors.AsType[*broker.ArgumentError](err); is && invalid.Argument == "start" {
		return fmt.Errorf("nothing was changed, because this seek %s\nTo see the record: %s", invalid.Reason,
			a.commandLine("peek", t.home, t.names()))
	}
	return err
}

func (a *app) reportSeek(t *target, s remote.Seek, done remote.SeekResult) {
	text := "Nothing to do: the group is already there."
	switch {
	case len(done.Steps) > 0:
		text = fmt.Sprintf("Moved the group %s of %s in %s. It will %s.", t.group, t.topic,
			figure.Count(len(done.Steps), "partition"), t.seekEffect(done.Steps))
	case len(s.Agreed) > 0:
		text = "Nothing to do: the workers have got there meanwhile."
	}
	result := map[string]any{"moved": append([]remote.SeekStep{}, done.Steps...)} // never null
	if s.To == remote.ToTime {
		result["time"] = time.UnixMilli(s.Offset).UTC()
	}
	if s.To == remote.ToEnd {
		result["left"] = done.Left
		if n := done.Left.Records; n > 0 {
			text += fmt.Sprintf("\nNot skipped: %s that came after the count.", figure.Count(n, "record"))
		}
	}
	a.report(result, "%s", text+notSkipped(s, done))
	if skipsRecords(done) && t.status.IDs > 0 {
		a.printResendHint(t)
	}
	a.printPauseHint(t)
}

func skipsRecords(r remote.SeekResult) bool {
	return slices.ContainsFunc(r.Steps, func(step remote.SeekStep) bool { return step.Skipped > 0 })
}

// notSkipped returns a line for each kind of record that a seek to the end, or forwards to a time, leaves to the
// group. Each line begins with a line feed.
func notSkipped(s remote.Seek, r remote.SeekResult) (text string) {
	onlyRewinds := len(r.Steps) > 0 && !skipsRecords(r)
	if s.To != remote.ToEnd && (s.To != remote.ToTime || onlyRewinds) {
		return ""
	}
	left := r.Left
	if left.Redeliveries > 0 {
		text += fmt.Sprintf("\nNot skipped: %s. A worker must settle a redelivery, and until then it counts as lag.",
			figure.Count(left.Redeliveries, "redelivered dead letter"))
	}
	if left.Delayed > 0 {
		first := "is due in " + admin.Age(time.Until(left.NextDue))
		if late := time.Since(left.NextDue); late >= 0 {
			first = "is overdue by " + admin.Age(late)
		}
		text += fmt.Sprintf("\nNot skipped: %s; the first %s. The group will still get all delayed records.",
			figure.Count(left.Delayed, "delayed record"), first)
	}
	return text
}

func (t *target) seekEffect(steps []remote.SeekStep) string {
	var skipped, repeated int64
	onlyInWindow := false
	for _, s := range steps {
		skipped += s.Skipped
		repeated += s.Repeated
		onlyInWindow = onlyInWindow || t.isOnlyInWindow(s.Partition, s.From)
	}
	var effects []string
	if skipped > 0 {
		skip := "skip " + figure.Count(skipped, "record")
		switch h := t.status.History; {
		case h.Duration == 0 && h.MaxBytes == 0:
			skip += " for good"
		case onlyInWindow:
			skip += " (those that are older than the history for good)"
		}
		effects = append(effects, skip)
	}
	if repeated > 0 {
		effects = append(effects, "get "+figure.Count(repeated, "settled record")+" again")
	}
	return cmp.Or(strings.Join(effects, ", and "), "try its failing record at once, beginning with attempt 1")
}
