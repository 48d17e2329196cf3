package main

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// sendFlags are the flags of send.
type sendFlags struct {
	options   event.SendOptions
	headers   []string
	partition int
	fromLine  int
	whole     bool

	hasEmptyKey bool
}

// A sendResult says how far send got.
type sendResult struct {
	Sent       int    `json:"sent"`
	EmptyLines int    `json:"empty_lines"`
	Partition  *int   `json:"partition"`  // the partition of the last record
	Offset     *int64 `json:"offset"`     // the offset of the last record; nil if it is delayed
	StoppedAt  *int   `json:"stopped_at"` // the number of the line or argument that has failed, from 1
	Uncertain  bool   `json:"uncertain"`  // whether that line or argument may have been sent
}

func (a *app) sendCommand() *cobra.Command {
	var f sendFlags
	cmd := &cobra.Command{
		Use:   "send BROKER TOPIC [PAYLOAD...]",
		Short: "send records from arguments or standard input",
		Long: `send makes a record of each PAYLOAD. Without one, it makes a record of each
line of standard input, and skips blank lines. The input is UTF-8, or UTF-16 with
a byte order mark. At the first record that fails, send stops and says how many it
has sent and where to continue. Put -- before a PAYLOAD that begins with -, or that
is the name of a file or a group.`,
		Example: `  eventbroker send orders.db orders '{"id": 7}' --key customer-3
  eventbroker send orders.db orders --header source=import < orders.jsonl
  eventbroker send orders.db reminders 'call back' --delay 2h
  eventbroker send orders.db orders --whole < order.json`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.check(cmd, len(args) > 2); err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				if cmd.ArgsLenAtDash() < 0 {
					if err := a.checkPayloads(t, args[2:]); err != nil {
						return err
					}
				}
				return a.send(cmd.Context(), t, &f, args[2:])
			})
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.options.Key, "key", "", "the `KEY` of the records, which chooses their partition")
	flags.StringArrayVar(&f.headers, "header", nil, "a header as `NAME=VALUE`; may be repeated")
	flags.DurationVar(&f.options.Delay, "delay", 0, "deliver the records after this `TIME`, such as 90s or 2h")
	flags.IntVar(&f.partition, "partition", 0, "send to the partition `P` (default: by key, or in turn)")
	flags.DurationVar(&f.options.Timeout, "wait", 0, "wait this `TIME` for room in a full partition; not with --delay")
	flags.IntVar(&f.fromLine, "from-line", 1, "begin at line `N` of standard input")
	flags.BoolVar(&f.whole, "whole", false, "send all of standard input as one record, unchanged")
	return cmd
}

// check validates the flags, and completes the options.
func (f *sendFlags) check(cmd *cobra.Command, hasPayloads bool) error {
	switch {
	case f.fromLine < 1:
		return usagef("--from-line must be at least 1")
	case hasPayloads && (f.whole || f.fromLine > 1):
		return usagef("--whole and --from-line are for standard input, so they exclude a PAYLOAD")
	case f.whole && f.fromLine > 1:
		return usagef("--whole excludes --from-line")
	case f.options.Timeout < 0 || f.options.Timeout > event.MaxWait:
		return usagef("--wait must be from 0 through 24h")
	}
	for _, header := range f.headers {
		name, value, found := strings.Cut(header, "=")
		if !found || name == "" {
			return usagef("--header %q must look like NAME=VALUE", header)
		}
		f.options.Headers = append(f.options.Headers, event.Header{Name: name, Value: value})
	}
	f.hasEmptyKey = cmd.Flags().Changed("key") && f.options.Key == ""
	if cmd.Flags().Changed("partition") {
		f.options.Partition = &f.partition
	}
	return nil
}

func (a *app) send(ctx context.Context, t *target, f *sendFlags, args []string) error {
	var payloads iter.Seq2[string, error]
	unit := "payload"
	limit := t.Options().MaxPayload
	switch {
	case len(args) > 0:
		payloads = func(yield func(string, error) bool) {
			for _, payload := range args {
				if !yield(payload, nil) {
					return
				}
			}
		}
	case f.whole:
		payloads = whole(a.in, limit)
	default:
		payloads = lines(a.in, limit)
		unit = "line"
	}
	if len(args) == 0 && a.interactive {
		fmt.Fprintln(a.err, "Reading standard input; end it with "+endOfInput+".")
	}
	var result sendResult
	n := 0
	for payload, err := range interruptible(ctx, payloads) {
		n++
		if n < f.fromLine && (err == nil || errors.As(err, new(longLineError))) {
			continue
		}
		if err == nil && unit == "line" && strings.Trim(payload, " \t") == "" {
			result.EmptyLines++
			continue
		}
		if err == nil && len(args) == 0 {
			err = checkInput(payload, unit == "line" && result.Sent == 0 && f.fromLine == 1, t.Options().Binary)
		}
		var at event.Position
		if err == nil {
			at, err = t.Send(ctx, t.topic, payload, f.options)
		}
		if err != nil {
			mayWait := errors.Is(err, broker.ErrFull) && f.options.Delay == 0 && f.options.Timeout == 0
			if err = a.sendFailed(result, unit, n, max(n, f.fromLine), err); mayWait {
				err = fmt.Errorf("%w\nTo wait for room, add for example --wait 1m", err)
			}
			return err
		}
		result.Sent++
		result.Partition = &at.Partition
		if at.Offset != event.Delayed {
			result.Offset = &at.Offset
		}
	}
	if n < f.fromLine-1 {
		return usagef("--from-line is %d, but the input has only %s; nothing was sent", f.fromLine,
			figure.Count(n, "line"))
	}
	text := fmt.Sprintf("Sent %s to %s", figure.Count(result.Sent, "record"), t.topic)
	if result.Sent > 0 && f.options.Delay > 0 {
		text += fmt.Sprintf(", delayed by %s", f.options.Delay)
	} else if result.Sent == 1 {
		text += fmt.Sprintf(": partition %d, offset %d", *result.Partition, *result.Offset)
	}
	if len(args) > 1 {
		text += ", one for each argument"
	}
	if result.EmptyLines > 0 {
		text += "; skipped " + figure.Count(result.EmptyLines, "empty line")
	}
	a.report(result, "%s.", text)
	a.warnOfDoubts(f, args, result.Sent)
	return nil
}

// sendFailed returns the error for line or payload n. next is the first line or payload that is still to be sent.
func (a *app) sendFailed(result sendResult, unit string, n, next int, cause error) error {
	result.StoppedAt = &next
	result.Uncertain = errors.Is(cause, broker.ErrUnknownOutcome)
	if a.json {
		_ = a.printJSON(result) // the cause is more important
	}
	progress := fmt.Sprintf("Sent %s, and nothing from %s %d on.", figure.Count(result.Sent, "record"), unit, next)
	if result.Uncertain {
		progress = fmt.Sprintf(
			"Sent %s. Whether %s %d was sent is unknown, so check with peek; nothing after it was sent.",
			figure.Count(result.Sent, "record"), unit, n)
	}
	if unit == "line" && next > 1 {
		progress += fmt.Sprintf("\nTo continue with the same lines, add --from-line %d", next)
		if result.Uncertain {
			progress += fmt.Sprintf(", or %d if that line was sent", next+1)
		}
	}
	return fmt.Errorf("%s %d: %w\n%s", unit, n, cause, progress)
}
