package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A seekStep moves a group in one partition.
type seekStep struct {
	Partition int   `json:"partition"`
	From      int64 `json:"from"`
	To        int64 `json:"to"`
	Skipped   int64 `json:"skipped"`  // records that the group has not settled, and never gets
	Repeated  int64 `json:"repeated"` // records that it has settled, and gets again
}

func (a *app) seekCommand() *cobra.Command {
	var to string
	var partition int
	cmd := &cobra.Command{
		Use:   "seek BROKER TOPIC GROUP",
		Short: "skip records, or deliver them again",
		Long: `seek makes a group continue at another offset. It says how many records the group
will skip or get again, and asks. A skipped record does not become a dead letter.
You can go back only to records that the topic still keeps for another group.
A seek to the offset of a failing record ends its back-off, unless the group is
ordered by key.`,
		Example: `  eventbroker seek orders.db orders billing --partition 2 --to 18   skip up to offset 17
  eventbroker seek orders.db orders billing --to end                skip all that wait now
  eventbroker seek orders.db orders billing --to earliest           repeat all that are kept`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			var only *int
			if cmd.Flags().Changed("partition") {
				only = &partition
			}
			return a.withTarget(cmd.Context(), args, func(t *target) error {
				steps, err := planSeek(cmd.Context(), t, only, to)
				if err != nil {
					return err
				}
				return a.seek(cmd.Context(), t, steps)
			})
		},
	}
	cmd.Flags().StringVar(&to, "to", "", "the `OFFSET` of the group's next record, or end, or earliest (required)")
	cmd.Flags().IntVar(&partition, "partition", 0, "move only in the partition `P` (default: in all)")
	_ = cmd.RegisterFlagCompletionFunc("to",
		cobra.FixedCompletions([]string{"end", "earliest"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// planSeek returns a step for each partition in which the seek changes something.
func planSeek(ctx context.Context, t *target, only *int, to string) ([]seekStep, error) {
	offset, err := strconv.ParseInt(to, 10, 64)
	isNumber := err == nil
	switch {
	case !isNumber && to != "end" && to != "earliest":
		return nil, usagef("--to must be an offset, end or earliest")
	case isNumber && only == nil && t.status.Partitions > 1:
		return nil, usagef("an offset needs --partition, because %s has %d partitions", t.topic, t.status.Partitions)
	case only != nil:
		if err := t.checkPartition(*only); err != nil {
			return nil, err
		}
	}
	logs, positions, err := t.describe()
	if err != nil {
		return nil, err
	}
	steps := []seekStep{}
	for p, log := range logs {
		if only != nil && p != *only {
			continue
		}
		s := seekStep{Partition: p, From: positions[p].Committed, To: offset}
		switch to {
		case "end":
			s.To = log.Next
		case "earliest":
			s.To = log.Earliest
		}
		if s.To < log.Earliest || s.To > log.Next {
			return nil, usagef("--to %d: partition %d allows %d (earliest) through %d (end)", s.To, p, log.Earliest,
				log.Next)
		}
		s.Skipped = max(s.To-s.From, 0)
		s.Repeated = max(s.From-s.To, 0)
		if t.groupStatus.Order == event.ByKey {
			if err := s.countByKey(ctx, t, log.Next); err != nil {
				return nil, err
			}
		}
		isResting := t.groupStatus.Order == event.ByPartition && positions[p].Attempts > 0 && !positions[p].InFlight
		if s.Skipped+s.Repeated > 0 || isNumber && isResting {
			steps = append(steps, s)
		}
	}
	return steps, nil
}

// countByKey counts record by record, because a group that is ordered by key settles them in any order.
func (s *seekStep) countByKey(ctx context.Context, t *target, end int64) error {
	s.Skipped = 0
	s.Repeated = end - s.To
	for record, err := range t.records(ctx, s.Partition, s.From, event.MaxPage) {
		switch {
		case err != nil, record.Offset >= end:
			return err
		case record.Offset < s.To:
			s.Skipped++
		default:
			s.Repeated--
		}
	}
	return nil
}

func (a *app) seek(ctx context.Context, t *target, steps []seekStep) error {
	if len(steps) > 0 {
		consequence := fmt.Sprintf("The group %s of %s will %s.", t.group, t.topic, seekEffect(steps))
		if err := a.confirm(ctx, consequence); err != nil {
			return err
		}
		_, positions, err := t.describe()
		if err != nil {
			return err
		}
		for _, s := range steps {
			if s.Partition >= len(positions) || positions[s.Partition].Committed < s.From {
				return errors.New("the group has moved back since the count; nothing was changed, so try again")
			}
		}
		// If the workers have passed the offset meanwhile, a skip would deliver records again.
		steps = slices.DeleteFunc(steps, func(s seekStep) bool {
			return s.From < s.To && positions[s.Partition].Committed >= s.To
		})
	}
	for i, s := range steps {
		found, err := t.Seek(t.topic, t.group, s.Partition, s.To)
		if err == nil && !found {
			err = errors.New("the group was deleted")
		}
		if err != nil {
			return fmt.Errorf("partition %d: %w\nThe group was moved in %s before that", s.Partition, err,
				figure.Count(i, "partition"))
		}
	}
	text := "Nothing to do: the group is already there."
	if len(steps) > 0 {
		text = fmt.Sprintf("Moved the group %s of %s in %s.", t.group, t.topic, figure.Count(len(steps), "partition"))
		text += fmt.Sprintf(" It will %s.", seekEffect(steps))
	}
	a.report(map[string]any{"moved": steps}, "%s", text)
	return nil
}

func seekEffect(steps []seekStep) string {
	var skipped, repeated int64
	for _, s := range steps {
		skipped += s.Skipped
		repeated += s.Repeated
	}
	var effects []string
	if skipped > 0 {
		effects = append(effects, "skip "+figure.Count(skipped, "record")+" for good")
	}
	if repeated > 0 {
		effects = append(effects, "get "+figure.Count(repeated, "settled record")+" again")
	}
	return cmp.Or(strings.Join(effects, ", and "), "try its failing record at once, beginning with attempt 1")
}
