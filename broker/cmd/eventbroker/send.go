package main

import (
	"cmp"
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
	idField   string

	hasEmptyKey bool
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
is the name of a file or a group.

A record whose id the topic remembers is a duplicate: send skips and counts it.
So with --id or --id-field, you can repeat the command after a failure.
With --latest, a record is never a duplicate: it replaces a delayed record with
its id, and otherwise is sent as a new record. It does not wait for room.`,
		Example: `  eventbroker send orders.db orders '{"id": 7}' --key customer-3
  eventbroker send orders.db orders --header source=import < orders.jsonl
  eventbroker send orders.db orders --id-field id < orders.jsonl
  eventbroker send orders.db reminders 'call back' --delay 2h --id call-17 --latest
  eventbroker send orders.db orders --whole < order.json`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := cmp.Or(f.check(cmd, len(args) > 2), f.checkIDs(cmd, len(args)-2)); err != nil {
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
	flags.StringVar(&f.options.ID, "id", "", "the `ID` of the one record")
	flags.StringVar(&f.idField, "id-field", "", "take each record's id from the field `NAME` of its JSON payload")
	flags.BoolVar(&f.options.Replace, "replace", false, "replace a delayed record with the same id; needs --delay")
	flags.BoolVar(&f.options.Latest, "latest", false, "let the latest record with an id count; it is never a duplicate")
	flags.IntVar(&f.partition, "partition", 0, "send to the partition `P` (default: by key, or in turn)")
	flags.DurationVar(&f.options.Timeout, "wait", 0, "wait this `TIME` for room; not with a delay or --latest")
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

// checkIDs validates the flags for ids. An empty value is perhaps a variable of the shell that is not set.
func (f *sendFlags) checkIDs(cmd *cobra.Command, payloads int) error {
	given := cmd.Flags().Changed
	switch {
	case given("id") && given("id-field"):
		return usagef("--id excludes --id-field")
	case given("id") && f.options.ID == "":
		return usagef("--id is empty; leave it out to send without an id")
	case given("id-field") && f.idField == "":
		return usagef("--id-field is empty; leave it out to send without ids")
	case given("id") && payloads != 1 && !f.whole:
		return usagef("--id names one record, so it needs one PAYLOAD or --whole; for more records, see --id-field")
	case f.options.Replace && (!f.hasIDs() || f.options.Delay == 0):
		return usagef("--replace needs --delay, and --id or --id-field")
	case f.options.Latest && !f.hasIDs():
		return usagef("--latest needs --id or --id-field")
	}
	return nil
}

func (f *sendFlags) hasIDs() bool { return f.options.ID != "" || f.idField != "" }

// sendOne sends a record with the options of the flags, and adds it to the result.
func (f *sendFlags) sendOne(ctx context.Context, t *target, payload string, result *sendResult) (err error) {
	options := f.options
	if f.idField != "" {
		if options.ID, err = idOf(payload, f.idField); err != nil {
			return err
		}
	}
	receipt, err := t.SendWithReceipt(ctx, t.topic, payload, options)
	if err == nil {
		result.add(receipt, options.ID)
	}
	return err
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
	if f.hasIDs() {
		result.Duplicates = new(0)
	}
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
			err = checkInput(payload, unit == "line" && result.accepted == 0 && f.fromLine == 1, t.Options().Binary)
		}
		if err == nil {
			err = f.sendOne(ctx, t, payload, &result)
		}
		if err != nil {
			mayWait := errors.Is(err, broker.ErrFull) && f.options.Delay == 0 && !f.options.Latest &&
				f.options.Timeout == 0
			if err = a.sendFailed(result, f, unit, n, max(n, f.fromLine), err); mayWait {
				err = fmt.Errorf("%w\nTo wait for room, add for example --wait 1m", err)
			}
			return err
		}
	}
	if n < f.fromLine-1 {
		return usagef("--from-line is %d, but the input has only %s; nothing was sent", f.fromLine,
			figure.Count(n, "line"))
	}
	a.report(result, "%s", result.describe(t.topic, f, len(args)))
	a.noteDuplicates(t, &result)
	a.warnOfDoubts(f, args, result.accepted)
	return nil
}
