package main

import (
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
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A recordName is the argument of reject.
type recordName remote.RecordName

func (n recordName) matches(r event.ConsumerRecord) bool {
	if n.ID != "" {
		return r.ID() == n.ID
	}
	return r.Partition == n.Partition && r.Offset == n.Offset
}

func (n recordName) String() string {
	if n.ID != "" {
		return fmt.Sprintf("with the id %q", n.ID)
	}
	return fmt.Sprintf("at partition %d, offset %d", n.Partition, n.Offset)
}

// A rejectResult says whether reject has made a dead letter.
type rejectResult struct {
	Rejected int           `json:"rejected"`
	Record   *admin.Record `json:"record"` // the dead letter; nil if there is none, or if it is gone already
}

func (a *app) rejectCommand() *cobra.Command {
	var name recordName
	cmd := &cobra.Command{
		Use:   "reject BROKER TOPIC GROUP",
		Short: "make one failing record a dead letter",
		Long: `reject makes a dead letter of one record that the group is retrying or running, so
that the records behind it go on. It touches no other record. It shows the record
with its reason, and asks. status and peek --pending show such records.

A running handler loses the record, but may have done its work, or may run on. A
service replaces its worker; a loop waits for its body. If the group is neither
retrying nor running the record, reject says why, and exits with 1.`,
		Example: `  eventbroker reject orders.db orders billing --id order-17
  eventbroker reject orders.db orders billing --partition 2 --offset 17`,
		GroupID: groupRepair,
	}
	flags := cmd.Flags()
	flags.StringVar(&name.ID, "id", "", "the `ID` of the record")
	flags.IntVar(&name.Partition, "partition", 0, "the partition `P` of the record")
	flags.Int64Var(&name.Offset, "offset", 0, "the `OFFSET` of the record")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		given := flags.Changed
		switch {
		case given("id") && (given("partition") || given("offset")):
			return usagef("--id excludes --partition and --offset")
		case given("id"):
			if err := checkID(name.ID); err != nil {
				return err
			}
		case !given("offset"):
			return usagef("name the record with --id or --offset; status and peek --pending show both")
		case name.Offset < 0:
			return usagef("--offset must be at least 0")
		}
		return a.withTarget(cmd.Context(), args, func(t *target) error {
			if err := t.checkPositionFlags(flags, name.Partition); err != nil {
				return err
			}
			return a.reject(cmd.Context(), t, name)
		})
	}
	return cmd
}

func (a *app) reject(ctx context.Context, t *target, name recordName) error {
	pending, err := t.outlinePending(remote.RecordName(name))
	if err != nil {
		return err
	}
	shown := "The group has too many pending records to show this one."
	if i := slices.IndexFunc(pending, func(p event.PendingRecord) bool { return name.matches(p.Record) }); i >= 0 {
		r := admin.NewPending(pending[i], shownBytes)
		shown = pendingTitle(pending[i]) + position(&r, time.Now()) + "\n" + details(&r, time.Now())
		// By the time of the answer, the id may belong to a later record.
		name = recordName{Partition: r.Partition, Offset: r.Offset}
	} else if t.hasOnly(pending) {
		return a.notPending(ctx, t, name)
	}
	err = a.confirm(ctx, fmt.Sprintf("%s\nThis makes the record %s a dead letter of the group %s.\n%s",
		strings.TrimSuffix(shown, "\n"), name, t.group,
		"A handler that has it may run on and do its work, but its result no longer counts."))
	if err != nil {
		return err
	}
	before := t.nearLastLetter()
	found, err := t.rejectRecord(name)
	switch {
	case errors.Is(err, broker.ErrUnknownOutcome):
		return fmt.Errorf("%w\nWhether the record was rejected is unknown; it is safe to run the command again", err)
	case errors.Is(err, broker.ErrFull):
		return fmt.Errorf("%w\nNothing was changed. To make room, redeliver or discard dead letters: %s", err,
			a.commandLine("dead-letters", t.home, t.names()))
	case err != nil:
		return err
	case !found:
		return a.notPending(ctx, t, name)
	}
	a.reportRejected(ctx, t, name, before)
	return nil
}

// hasOnly reports whether the list has all pending records of the group. Pending returns only one page.
func (t *target) hasOnly(pending []event.PendingRecord) bool {
	inFlight := 0
	retrying := 0
	for _, p := range pending {
		if p.Member != "" {
			inFlight++
		}
		if p.Record.Attempt > 1 {
			retrying++
		}
	}
	return inFlight >= t.groupStatus.InFlight && retrying >= t.groupStatus.Retrying
}

func (t *target) rejectRecord(name recordName) (bool, error) {
	if name.ID != "" {
		return t.RejectID(t.topic, t.group, name.ID)
	}
	return t.Reject(t.topic, t.group, name.Partition, name.Offset)
}

// nearLastLetter returns a delivery number that few of the group's dead letters exceed, but every future one does. It
// bisects, because the calls list dead letters only from the first one on, and a group may have gigabytes of them.
func (t *target) nearLastLetter() (number int64) {
	const few = 16
	if t.groupStatus.DeadLetters <= few {
		return 0
	}
	advance := func(step int64) bool {
		next, _ := t.FailuresAfter(t.topic, t.group, number+step, 1) // an error costs only time
		if len(next) > 0 {
			number = next[0].Record.Delivery
		}
		return len(next) > 0
	}
	step := int64(few)
	for advance(step) {
		step *= 2
	}
	for step /= 2; step >= few; step /= 2 {
		advance(step)
	}
	return number
}

// lastLetter returns the group's latest dead letter with this name and a number above after, or nil if it finds none.
func (t *target) lastLetter(ctx context.Context, name recordName, after int64, limit int) (last *admin.Record) {
	for letter, err := range admin.Letters(ctx, t.Broker, t.topic, t.group, "", after) {
		if err != nil { // it costs only a hint, and an earlier dead letter would be the wrong one
			return nil
		}
		if name.matches(letter.Record) {
			last = new(admin.NewLetter(letter, limit))
		}
	}
	return last
}

// reportRejected shows the new dead letter, whose number is above after.
func (a *app) reportRejected(ctx context.Context, t *target, name recordName, after int64) {
	limit := shownBytes
	if a.json {
		limit = 0
	}
	letter := t.lastLetter(ctx, name, after, limit)
	text := fmt.Sprintf("Rejected the record %s.", name)
	if letter == nil { // redeliver and discard would need its number
		text += "\n" + field("see more", a.commandLine("dead-letters", t.home, t.names()))
	} else {
		text += " It is now a dead letter.\n"
		if a.yes { // otherwise the question has shown this
			text += details(letter, time.Now())
			text += "If a handler was running it, that handler may have done its work, or may run on.\n"
		}
		text += a.letterCommands(t, letter)
	}
	a.report(rejectResult{1, letter}, "%s", text)
	a.printPauseHint(t)
}

// letterCommands returns the lines with the commands for a dead letter.
func (a *app) letterCommands(t *target, letter *admin.Record) string {
	return strings.Join(commandFields(a.suggestForLetter(t.home, t.names(), letter.Delivery)), "\n")
}

// notPending returns the error for a record that the group is neither retrying nor running.
func (a *app) notPending(ctx context.Context, t *target, name recordName) error {
	if a.json {
		_ = a.printJSON(rejectResult{}) // the error is more important
	}
	return fmt.Errorf("nothing was changed, because %s is neither retrying nor running a record %s\n%s"+
		"To see its pending records: %s", t.group, name, a.whereIs(ctx, t, name),
		a.commandLine("peek", t.home, t.names(), "--pending"))
}

// whereIs returns lines that say what has become of a record that is not pending, or nothing if a query fails.
func (a *app) whereIs(ctx context.Context, t *target, name recordName) string {
	if name.ID != "" {
		found, err := admin.Find(t.Broker, t.topic, name.ID)
		if err != nil {
			return ""
		}
		return a.describeFound(t, found) + "\n"
	}
	next, err := t.Peek(t.topic, t.group, name.Partition, name.Offset, 1)
	if err != nil {
		return ""
	}
	if len(next) == 1 && name.matches(next[0]) {
		return "That record waits for its first attempt.\n"
	}
	if letter := t.lastLetter(ctx, name, 0, shownBytes); letter != nil {
		return fmt.Sprintf("That record is a dead letter already.\n%s\n", a.letterCommands(t, letter))
	}
	return "The group has settled that record, or the record does not exist.\n"
}
