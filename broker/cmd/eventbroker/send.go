package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/payloads"
)

// sendFlags are the flags of send.
type sendFlags struct {
	options   event.SendOptions
	headers   []string
	partition int
	input     sendInput
	idField   string
	keyField  string
}

func (a *app) sendCommand() *cobra.Command {
	var f sendFlags
	cmd := &cobra.Command{
		Use:   "send BROKER TOPIC [PAYLOAD]",
		Short: "send records from an argument, a file or standard input",
		Long: `send makes a record of PAYLOAD. Put -- before a PAYLOAD that follows a flag's
value, begins with -, or is the name of a file or a group.

Without a PAYLOAD, send reads --file or standard input, and makes a record of
  - each line that is not blank, with its bytes unchanged
  - each indented JSON object, without the spaces and line ends between its parts
  - each item, if the whole input is one JSON array; --from-line then counts items
It refuses malformed JSON, and a table such as CSV, which you must convert first.
With --header content-type=text/plain, each line is a record, whatever it looks like.

send checks a whole file first, and sends nothing if a record is unreadable, too
long, or without its --id-field or --key-field. From a pipe, it sends each line as
it arrives; only an array at the beginning waits for what follows. At the first
record that fails, it stops and says where to continue.

Lines that have already arrived go in batches of up to 1,024, which share a wait
for the disk. If the outcome of a batch is unknown, either all its lines were
sent or none. send names them; with --json, from stopped_at to uncertain_through.

--id-field and --key-field name a field at the top level of a JSON object. Its
value is a string or a number: 7 and "7" are the same, but 7.0 is different.

A record whose id the topic remembers is a duplicate: send skips and counts it.
So with --id or --id-field, you can repeat the command within the id window.
On a cluster, a record with an id also uses --wait to wait for a late answer.

--latest replaces a delayed record with the same id. If that record has entered
its partition, the new record is sent, too.

Text is UTF-8, or UTF-16 with a byte order mark. Lines may end with LF, CR LF or CR.
  - Other text needs --encoding, for example windows-1252 for Excel's "ANSI", or
    utf-16le. A byte order mark overrides that flag. UTF-32 is not supported.
  - The mark or --encoding states how all of the input was saved; send decodes it so.
  - --whole without --encoding sends the bytes unchanged if they come from standard
    input, or if the broker has the option binary.`,
		Example: `  eventbroker send orders.db orders '{"id": 7}' --key customer-3
  eventbroker send orders.db orders --header source=import --file orders.jsonl
  eventbroker send orders.db orders --id-field id --file orders.jsonl
  eventbroker send orders.db orders --key-field customer --file orders.jsonl
  eventbroker send orders.db reminders 'call back' --delay 2h --id call-17 --latest
  eventbroker send orders.db orders --whole --file order.json
  eventbroker send orders.db names --file names.txt --encoding windows-1252`,
		GroupID:           groupRepair,
		Args:              sendArguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 2 {
				f.input.payload = args[2]
			}
			f.input.isRedirected = a.redirected
			err := cmp.Or(f.input.checkFlags(cmd.Flags().Changed), f.check(cmd), f.checkKeysAndIDs())
			if err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				if f.input.payload != "" && cmd.ArgsLenAtDash() < 0 {
					if err := a.checkPayload(t, f.input.payload); err != nil {
						return err
					}
				}
				f.input.limits = t.Options()
				if f.input.hasFile() {
					return a.sendFile(cmd.Context(), t, &f)
				}
				if f.input.payload == "" && a.interactive {
					fmt.Fprintln(a.err, "Reading standard input; end it with "+endOfInput+".")
				}
				return a.sendStandardInput(cmd.Context(), t, &f)
			})
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.options.Key, "key", "", "the `KEY` of the records, which chooses their partition")
	flags.StringVar(&f.keyField, "key-field", "", "take each record's key from its JSON field `NAME`")
	flags.StringArrayVar(&f.headers, "header", nil, "a header as `NAME=VALUE`; may be repeated")
	flags.DurationVar(&f.options.Delay, "delay", 0, "deliver the records after this `TIME`, such as 90s or 2h")
	flags.StringVar(&f.options.ID, "id", "", "the `ID` of the one record")
	flags.StringVar(&f.idField, "id-field", "", "take each record's id from the field `NAME` of its JSON payload")
	flags.BoolVar(&f.options.Latest, "latest", false, "let the latest record with an id count; it is never a duplicate")
	flags.IntVar(&f.partition, "partition", 0, "send to the partition `P` (default: by key, or in turn)")
	flags.DurationVar(&f.options.Timeout, "wait", 0, "wait this `TIME` for room; not with a delay or --latest")
	f.input.addFlags(flags)
	return cmd
}

// headerList matches several headers in the spelling of other tools.
var headerList = regexp.MustCompile(`^[^=,]+=[^=,]*(,[\w.-]+=[^=,]*)+$`)

// check validates the flags, and completes the options.
func (f *sendFlags) check(cmd *cobra.Command) error {
	if f.options.Timeout < 0 || f.options.Timeout > event.MaxWait {
		return usagef("--wait must be from 0 through 24h")
	}
	for _, header := range f.headers {
		name, value, _ := strings.Cut(header, "=")
		switch {
		case name == "" || value == "":
			return usagef("--header %q must look like NAME=VALUE, and neither part may be empty", header)
		case len(f.headers) == 1 && headerList.MatchString(header):
			return usagef("--header %q looks like several headers; repeat --header for each\n"+
				"If the comma belongs to the value, add any second --header", header)
		}
		if strings.EqualFold(name, "content-type") && strings.HasPrefix(strings.ToLower(value), "text/plain") {
			f.input.isPlain = true
		}
		f.options.Headers = append(f.options.Headers, event.Header{Name: name, Value: value})
	}
	if cmd.Flags().Changed("partition") {
		f.options.Partition = &f.partition
	}
	readsFields := f.idField != "" || f.keyField != "" // that validates the payload, too
	if err := payloads.CheckOne(f.input.payload); err != nil && !f.input.isPlain && !readsFields {
		return usageError{err}
	}
	return nil
}

// checkKeysAndIDs validates the flags for keys and ids.
func (f *sendFlags) checkKeysAndIDs() error {
	switch {
	case f.options.Key != "" && f.keyField != "":
		return usagef("--key excludes --key-field")
	case f.options.ID != "" && f.idField != "":
		return usagef("--id excludes --id-field")
	case f.options.ID != "" && f.input.hasLines():
		return usagef("--id names one record, so it needs a PAYLOAD or --whole; for more records, see --id-field")
	case f.options.Latest && !f.hasIDs():
		return usagef("--latest needs --id or --id-field")
	}
	return nil
}

func (f *sendFlags) hasIDs() bool { return f.options.ID != "" || f.idField != "" }

// optionsFor returns the options of the record with this payload.
func (f *sendFlags) optionsFor(payload string) (options event.SendOptions, err error) {
	options = f.options
	if f.idField != "" {
		options.ID, err = fieldOf(payload, f.idField, "--id-field")
	}
	if f.keyField != "" && err == nil {
		options.Key, err = fieldOf(payload, f.keyField, "--key-field")
	}
	return options, err
}

// send sends the PAYLOAD. Without that argument, it sends the source.
func (a *app) send(ctx context.Context, t *target, f *sendFlags, source io.Reader) error {
	ctx, stopReading := context.WithCancel(ctx)
	defer stopReading()
	b := newBatcher(t, f)
	source = &readAhead{ctx: ctx, source: source, beforeWait: func() error { return b.flush(ctx) }}
	end, err := f.input.forEach(ctx, source, func(payload string, at payloads.Position) error {
		return b.add(ctx, payload, at)
	})
	// The lines before a bad line are still sent. If one of them fails, it is the first failure.
	if b.flush(ctx) == nil && err != nil {
		b.failure = &sendFailure{cause: err, at: end}
	}
	if errors.Is(err, errNoInput) {
		return err
	}
	if b.failure != nil {
		next := max(b.failure.at.Number, f.input.fromLine)
		// The refusal of a table or an array also leaves out the lines before its cause.
		if b.result.accepted == 0 && b.failure.last == 0 {
			next = f.input.fromLine
		}
		err = a.sendFailed(b.result, f, b.failure, next)
		if errors.Is(err, broker.ErrFull) && f.options.Delay == 0 && !f.options.Latest && f.options.Timeout == 0 {
			err = fmt.Errorf("%w\nTo wait for room, add for example --wait 1m", err)
		}
		return err
	}
	if end.Number < f.input.fromLine-1 {
		return usagef("--from-line is %d, but the input has only %s; nothing was sent", f.input.fromLine,
			figure.Count(end.Number, f.input.unit(end)))
	}
	result := b.result
	result.EmptyLines = end.Blank
	a.report(result, "%s", result.describe(t.topic, f))
	a.printDuplicatesHint(t, &result)
	return nil
}
