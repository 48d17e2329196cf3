package main

import (
	"context"
	"fmt"
	"slices"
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
		Use:   "find BROKER [TOPIC] ID",
		Short: "show the record with an id, and what it waits for",
		Long: `find shows the whole record with this ID. For each group, it shows the record's
state, what the record waits for, and the commands that help. It finds a record
while the topic remembers the id, and a dead letter as long as that exists.
Without a TOPIC, it searches all topics, and --json prints a line for each match.
Put -- before an ID that begins with -.

  delayed      it has not entered its partition
  waiting      it has had no attempt
  running      it is in flight: a member has it
  retrying     it has failed, and gets another attempt
  dead_letter  it was rejected, or its last attempt has failed
  dropped      it was cancelled, discarded or skipped
  handled      the group has acknowledged it
  unknown      it was never sent, or the topic no longer knows: it has
               forgotten the id, or has lost track in a copy or a salvage

A group that was added too late for the record has it as dropped. A dead letter
is outdated if a later record has taken its id. Control characters appear as
escapes, and a record that is not UTF-8 in base64.`,
		Example: `  eventbroker find orders.db order-17
  eventbroker find orders.db orders order-17 --json   for a script`,
		GroupID: groupInspect,
		RunE: func(cmd *cobra.Command, args []string) error {
			id := args[len(args)-1]
			if err := checkID(id); err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:len(args)-1], func(t *target) error {
				if t.topic == "" {
					return a.findInAllTopics(cmd.Context(), t, id)
				}
				found, err := t.Find(t.topic, id)
				if err == nil {
					s := admin.NewRecordStatus(id, found, new(admin.NewTopic(t.topic, t.status)), 0)
					a.report(s, "%s", a.describeWhole(t, &s))
				}
				return err
			})
		},
	}
}

func (a *app) findInAllTopics(ctx context.Context, t *target, id string) error {
	statuses, err := t.InspectAll()
	if err != nil {
		return err
	}
	if _, isTopic := statuses[id]; isTopic {
		return usagef("%s is a topic, so ID is missing in: eventbroker find BROKER [TOPIC] ID", id)
	}
	var topics []admin.Topic
	for _, name := range topicNames(statuses) {
		topics = append(topics, admin.NewTopic(name, statuses[name]))
	}
	for found, err := range admin.Search(ctx, t.Broker, topics, id, 0) {
		if err != nil {
			return err
		}
		t.topic = found.Topic
		a.report(found, "Topic %s:\n%s", t.topic, a.describeWhole(t, &found))
	}
	if t.topic == "" {
		fmt.Fprintf(a.err, "No topic knows the id %q: it was never sent, or its record is settled and its id window "+
			"is over. To see a topic's id window, name the topic before the id.\n", id)
	}
	return nil
}

// describeWhole returns the record, and then its state in each group, so that a long payload hides no state.
func (a *app) describeWhole(t *target, s *admin.RecordStatus) string {
	lines := []string{describePlace(s)}
	switch {
	case s.Record != nil:
		now := time.Now()
		if sent := s.Record.Time; sent != nil {
			lines = append(lines, field("sent", admin.Age(now.Sub(*sent))+" ago, at "+sent.Format(time.RFC3339)))
		}
		content := *s.Record
		content.ID = "" // the first line has it
		for line := range strings.Lines(details(&content, now)) {
			lines = append(lines, strings.TrimSuffix(line, "\n"))
		}
	case s.Partition != nil:
		lines = append(lines, "    "+s.Text)
	case t.status.History.Records > 0:
		lines = append(lines, field("history", a.commandLine("peek", t.home, t.names(), "--limit", "0", "--full")))
	}
	return strings.Join(append(lines, a.describeStates(t, s)...), "\n")
}

// describeFound is describeWhole without the content of the record.
func (a *app) describeFound(t *target, s admin.RecordStatus) string {
	return strings.Join(append([]string{describePlace(&s)}, a.describeStates(t, &s)...), "\n")
}

func describePlace(s *admin.RecordStatus) string {
	if s.Partition == nil {
		return fmt.Sprintf("The id %q is unknown. %s", s.ID, s.Text)
	}
	place := fmt.Sprintf("was cancelled before it entered partition %d", *s.Partition)
	if s.Offset != nil {
		place = fmt.Sprintf("has partition %d, offset %d", *s.Partition, *s.Offset)
	} else if s.State == event.StateDelayed && s.Due != nil {
		place = fmt.Sprintf("is %s, in partition %d", dueTime(*s.Due, time.Now()), *s.Partition)
	}
	return fmt.Sprintf("The record with the id %q %s.", s.ID, place)
}

// describeStates returns the lines for each group, with its commands. If the target has a group, it leaves out the
// other groups.
func (a *app) describeStates(t *target, s *admin.RecordStatus) []string {
	if s.Partition == nil {
		return nil
	}
	lines := commandFields(t.home.allowed(a.suggestForDelayed(t, s)))
	if len(s.Groups) == 0 {
		lines = append(lines, "  The topic has no group.")
	}
	for _, g := range s.Groups {
		if t.group != "" && g.Name != t.group {
			continue
		}
		lines = append(lines, "  "+describeGroupState(&g))
		if g.Text != "" {
			lines = append(lines, "    "+admin.Printable(g.Text))
		}
		commands := slices.Concat(a.suggestForWait(t, s, &g), a.suggestForRecord(t, s, &g))
		lines = append(lines, commandFields(t.home.allowed(commands))...)
	}
	return lines
}

// commandFields returns a line for each command.
func commandFields(commands []suggestion) (lines []string) {
	for _, next := range commands {
		lines = append(lines, field(next.Purpose, next.Command))
	}
	return lines
}

// suggestForDelayed returns the commands for a delayed record, which change it for all groups.
func (a *app) suggestForDelayed(t *target, s *admin.RecordStatus) (commands []suggestion) {
	if s.State != event.StateDelayed || !fitsCommandLine(s.ID) {
		return nil
	}
	names := []string{t.topic, s.ID}
	if s.Due != nil && s.Due.After(time.Now()) {
		commands = append(commands, suggestion{"due now", a.commandLine("end-delay", t.home, names)})
	}
	return append(commands, suggestion{"cancel", a.commandLine("cancel", t.home, names)})
}

func describeGroupState(g *admin.GroupRecordStatus) string {
	text := fmt.Sprintf("%s: %s", g.Name, g.State)
	if failed := failedAttempts(g.Attempt, g.Delivery > 0); failed > 0 {
		text += ", " + figure.Count(failed, "failed attempt")
	}
	if g.Reason != "" {
		text += ", reason: " + admin.Printable(g.Reason)
	}
	return text
}

// suggestForWait returns the commands that show or end what the record waits for in the group.
func (a *app) suggestForWait(t *target, s *admin.RecordStatus, g *admin.GroupRecordStatus) []suggestion {
	names := []string{t.topic, g.Name}
	switch g.WaitsFor {
	case event.WaitPause:
		return []suggestion{{"resume", a.commandLine("resume", t.home, names)}}
	case event.WaitSalvage:
		return []suggestion{{"see more", a.commandLine("check", t.home, nil)}}
	case event.WaitKey, event.WaitPartition:
		if id := g.Head.ID; id != "" && id != s.ID && fitsCommandLine(id) {
			return []suggestion{{"see more", a.commandLine("find", t.home, []string{t.topic, id})}}
		}
		fallthrough
	case event.WaitWindow, event.WaitTurn:
		return []suggestion{{"see more", a.commandLine("peek", t.home, names, "--pending")}}
	case event.WaitHandler, event.WaitRoom, event.WaitIsolation:
		return []suggestion{{"see more", a.commandLine("status", t.home, nil)}}
	default:
		return nil
	}
}

// suggestForRecord returns the commands that repair the record in the group.
func (a *app) suggestForRecord(t *target, s *admin.RecordStatus, g *admin.GroupRecordStatus) []suggestion {
	names := []string{t.topic, g.Name}
	switch {
	case g.IsOutdated():
		return []suggestion{{"delete", a.commandLine("discard", t.home, names, "--number", fmt.Sprint(g.Delivery))}}
	case g.State == event.StateDeadLetter:
		return a.suggestForLetter(t.home, names, g.Delivery)
	case g.State == event.StateRetrying:
		place := positionFlags(*s.Partition, *g.Offset)
		return []suggestion{
			{"try now", a.commandLine("retry", t.home, names, place...)},
			{"reject", a.commandLine("reject", t.home, names, place...)},
		}
	case g.State == event.StateDropped && !s.IsLate(g):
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
