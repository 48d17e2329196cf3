package main

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

func (a *app) findCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "find BROKER TOPIC ID",
		Short: "show what has become of the record with an id",
		Long: `find shows the state of the record with this ID in each group, and the commands
that repair it. It finds a record while the topic remembers the id, and a dead
letter as long as that exists. Put -- before an ID that begins with -.

  delayed      it has not entered its partition
  waiting      it waits for a worker, or behind an earlier record
  running      it is in flight: a member has it
  retrying     it has failed, and gets another attempt
  dead_letter  it was rejected, or its last attempt has failed
  dropped      it was cancelled, discarded or skipped
  handled      the group has acknowledged it
  unknown      it was never sent, or the topic no longer knows: it has
               forgotten the id, or has lost track in a copy or a salvage

A group that was added too late for the record has it as dropped. A dead letter
is outdated if a later record has taken its id.`,
		Example: `  eventbroker find orders.db orders order-17
  eventbroker find orders.db orders order-17 --json   for a script`,
		GroupID:           groupInspect,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := checkID(args[2]); err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				found, err := admin.Find(t.Broker, t.topic, args[2])
				if err == nil {
					a.report(found, "%s", a.describeFound(t, found))
				}
				return err
			})
		},
	}
}

// describeFound returns a line about the record, and a line for each group with its commands. If the target has a
// group, it leaves out the other groups.
func (a *app) describeFound(t *target, s admin.RecordStatus) string {
	if s.Partition == nil {
		return fmt.Sprintf("The id %q is unknown: it was never sent to %s, or the topic no longer knows its record.",
			s.ID, t.topic)
	}
	place := fmt.Sprintf("was cancelled before it entered partition %d", *s.Partition)
	if s.Offset != nil {
		place = fmt.Sprintf("has partition %d, offset %d", *s.Partition, *s.Offset)
	} else if s.State == event.StateDelayed && s.Due != nil {
		place = fmt.Sprintf("is %s, in partition %d", dueTime(*s.Due, time.Now()), *s.Partition)
	}
	lines := []string{fmt.Sprintf("The record with the id %q %s.", s.ID, place)}
	lines = append(lines, commandFields(a.suggestForDelayed(t, s))...)
	if len(s.Groups) == 0 {
		lines = append(lines, "  The topic has no group.")
	}
	for _, g := range s.Groups {
		if t.group == "" || g.Name == t.group {
			lines = append(lines, "  "+describeGroupState(s, g))
			lines = append(lines, commandFields(a.suggestForRecord(t, s, g))...)
		}
	}
	return strings.Join(lines, "\n")
}

// commandFields returns a line for each command.
func commandFields(commands []suggestion) (lines []string) {
	for _, next := range commands {
		lines = append(lines, field(next.Purpose, next.Command))
	}
	return lines
}

// suggestForDelayed returns the commands for a delayed record, which change it for all groups.
func (a *app) suggestForDelayed(t *target, s admin.RecordStatus) (commands []suggestion) {
	if s.State != event.StateDelayed || !fitsCommandLine(s.ID) {
		return nil
	}
	names := []string{t.topic, s.ID}
	if s.Due != nil && s.Due.After(time.Now()) {
		commands = append(commands, suggestion{"due now", a.commandLine("end-delay", t.home, names)})
	}
	return append(commands, suggestion{"cancel", a.commandLine("cancel", t.home, names)})
}

// isLate reports whether the group was added too late for a settled record. Any other group that has dropped the record
// would have decided its state.
func isLate(s admin.RecordStatus, g admin.GroupRecordStatus) bool {
	return g.State == event.StateDropped && (s.State == event.StateHandled || s.State == event.StateUnknown)
}

func isOutdated(g admin.GroupRecordStatus) bool {
	return g.State == event.StateUnknown && g.Delivery > 0
}

func describeGroupState(s admin.RecordStatus, g admin.GroupRecordStatus) string {
	text := fmt.Sprintf("%s: %s", g.Name, g.State)
	if isLate(s, g) {
		text += ", because the group was added later"
	} else if isOutdated(g) {
		text += "; a later record took the id of this outdated dead letter"
	}
	if failed := failedAttempts(g.Attempt, g.Delivery > 0); failed > 0 {
		text += ", " + figure.Count(failed, "failed attempt")
	}
	if g.Reason != "" {
		text += ", reason: " + admin.Printable(g.Reason)
	}
	return text
}

// suggestForRecord returns the commands that repair the record in the group.
func (a *app) suggestForRecord(t *target, s admin.RecordStatus, g admin.GroupRecordStatus) []suggestion {
	names := []string{t.topic, g.Name}
	switch {
	case isOutdated(g):
		return []suggestion{{"delete", a.commandLine("discard", t.home, names, "--number", fmt.Sprint(g.Delivery))}}
	case g.State == event.StateDeadLetter:
		return a.suggestForLetter(t.home, names, g.Delivery)
	case g.State == event.StateRetrying:
		place := positionFlags(*s.Partition, *s.Offset)
		return []suggestion{
			{"reject", a.commandLine("reject", t.home, names, place...)},
			{"try now", a.commandLine("retry", t.home, names, place...)},
		}
	case g.State == event.StateDropped && !isLate(s, g):
		return []suggestion{{"forget id", a.forgetLine(t, s.ID)}}
	default:
		return nil
	}
}

// suggestForLetter returns the commands for one dead letter. names has its topic and its group.
func (a *app) suggestForLetter(h home, names []string, number int64) []suggestion {
	flags := []string{"--number", strconv.FormatInt(number, 10)}
	return []suggestion{
		{"try again", a.commandLine("redeliver", h, names, flags...)},
		{"delete", a.commandLine("discard", h, names, flags...)},
	}
}

// positionFlags returns the flags that name one record.
func positionFlags(partition int, offset int64) []string {
	return []string{"--partition", strconv.Itoa(partition), "--offset", strconv.FormatInt(offset, 10)}
}
