package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// Without --all, status prints only this much, so that the problems stay on the screen.
const (
	shownProblems = 10 // the first problem of each kind is printed, too
	shownTopics   = 30 // the topic of each printed problem is printed, too
)

// A problem is an [admin.Problem] with the commands that show more or repair it.
type problem struct {
	admin.Problem
	Commands []suggestion `json:"commands"`
	members  []string     // the members of the problem's group
}

// A suggestion is a command line that a user can paste.
type suggestion struct {
	Purpose string `json:"purpose"` // scripts may select by it
	Command string `json:"command"`
}

// allowed leaves out the commands that would change a backup. Each other command has the purpose "see more".
func (h home) allowed(commands []suggestion) []suggestion {
	return slices.DeleteFunc(commands, func(s suggestion) bool { return h.isBackup && s.Purpose != "see more" })
}

func (a *app) statusCommand() *cobra.Command {
	var check, all bool
	cmd := &cobra.Command{
		Use:   "status BROKER [TOPIC] [GROUP]",
		Short: "show what is stuck and why, and all topics and groups",
		Long: `status lists the problems, the worst first, each with the commands that show more
or fix it. The paused groups, the histories that were cut short, the topics and all
groups follow; with a TOPIC, so do the members' names. The last line names the broker,
with the absolute path of a file.

  QUEUED      records that some group has not settled, or that wait for a first group
  DELAYED     records that have not entered their partition, and when the first is due
  IDS         ids that the topic remembers for its id window, and for how long
  DUPLICATES  all records so far that were dropped because their id was known
  HISTORY     settled records that the topic keeps, too; see eventbroker retain
  MEMBERS     services and loops that run the group, by default named HOST-PID-RANDOM
  LAG         records that the group has not settled, without its dead letters
  OLDEST      longest wait of a record, since it was sent or due; unknown after publish,
              and replay while the group gets records of the history
  IN FLIGHT   records that members have now, also prefetched ones, and the longest time
  RETRYING    records that have failed, and get another attempt
  DEAD        dead letters: records that were rejected, or whose last attempt has failed
  ACKED       all acknowledged records so far; FAILED: all failed attempts

LAG also counts redelivered dead letters, so it can be above QUEUED. If several groups
that are ordered by key are far behind with different records, QUEUED may be too low.

These are not problems, so they do not make --check fail:
  - a pause, unless it makes a partition full
  - the age of records that a group replays
  - the age of a record from publish or a delivery from poll, which is unknown
  - a history that a full disk or max_bytes has cut short (in JSON: history_cut)

A full or nearly full disk is a problem of every topic. So is a broker that has used
80% of its max_bytes.`,
		Example: `  eventbroker status orders.db
  eventbroker status nats://127.0.0.1:4222/shop orders billing
  eventbroker status orders.db --check --json   for a script`,
		GroupID: groupInspect,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withTarget(cmd.Context(), args, func(t *target) error {
				o, err := t.overview()
				if err != nil {
					return t.home.explain(err)
				}
				a.printStatus(t, o, all)
				if check && len(o.Problems) > 0 {
					return exit(exitProblem)
				}
				return nil
			})
		},
	}
	cmd.Flags().BoolVar(&check, "check", false, "exit with 3 if there is a problem")
	cmd.Flags().BoolVar(&all, "all", false,
		fmt.Sprintf("print all problems and topics, not only about %d and %d", shownProblems, shownTopics))
	return cmd
}

// overview returns the overview of the target. The overview of a group includes the problems of its topic.
func (t *target) overview() (admin.Overview, error) {
	if t.topic == "" {
		return admin.Look(t.Broker)
	}
	o, err := admin.LookAt(t.Broker, map[string]event.TopicStatus{t.topic: t.status})
	if err == nil && t.group != "" {
		o.Problems = slices.DeleteFunc(o.Problems, func(p admin.Problem) bool {
			return p.Group != "" && p.Group != t.group
		})
		o.Topics[0].Groups = slices.DeleteFunc(o.Topics[0].Groups, func(g admin.Group) bool {
			return g.Name != t.group
		})
	}
	return o, err
}

func (a *app) printStatus(t *target, o admin.Overview, all bool) {
	problems := []problem{}
	for _, p := range o.Problems {
		topic, g := subjectOf(o, p)
		problems = append(problems, problem{p, t.home.allowed(a.suggest(t, p, &topic)), g.Members})
	}
	if a.json {
		status := map[string]any{"broker": t.home.absolute(), "time": o.Time, "problems": problems, "topics": o.Topics}
		status["used_bytes"] = o.UsedBytes
		status["max_bytes"] = o.MaxBytes
		_ = a.printJSON(status) // execute reports it
		return
	}
	defer a.printBroker(t.home, o)
	switch {
	case len(o.Topics) == 0 && len(problems) == 0:
		fmt.Fprintln(a.out, "The broker has no topics.")
		return
	case len(problems) == 0:
		fmt.Fprintln(a.out, "No problems.")
	default:
		fmt.Fprintf(a.out, "%s:\n", figure.Count(len(problems), "problem"))
	}
	printed := 0
	troubled := map[string]bool{} // the topics of the printed problems
	for i, p := range problems {
		if all || i < shownProblems || p.Kind != problems[i-1].Kind {
			a.printProblem(p, o.Time)
			printed++
			troubled[p.Topic] = true
		}
	}
	if printed < len(problems) {
		fmt.Fprintf(a.out, "\nTo see the other %s, add --all.\n", figure.Number(len(problems)-printed))
	}
	a.printPaused(t.home, o, all)
	a.printCuts(t.home, o, all)
	var topics []admin.Topic
	for i, topic := range o.Topics {
		if all || i < shownTopics || troubled[topic.Name] {
			topics = append(topics, topic)
		}
	}
	a.printTables(topics, o.Time)
	if len(topics) < len(o.Topics) {
		fmt.Fprintf(a.out, "\nTo see all %s, add --all. To see one, add its name.\n",
			figure.Count(len(o.Topics), "topic"))
	}
	if t.topic != "" {
		a.printMembers(o.Topics[0])
	}
}

// printBroker prints the last lines of the status.
func (a *app) printBroker(h home, o admin.Overview) {
	fmt.Fprintln(a.out)
	if o.MaxBytes > 0 {
		fmt.Fprintf(a.out, "Used: %s of %s (max_bytes)\n", figure.Size(o.UsedBytes), figure.Size(o.MaxBytes))
	}
	if h.isBackup {
		fmt.Fprintln(a.out, "This is a backup, which is read-only. To change it, restore it first.")
	}
	fmt.Fprintf(a.out, "Broker: %s\n", printableLines(h.absolute()))
}

// printPaused prints the paused groups, each with the command that resumes it.
func (a *app) printPaused(h home, o admin.Overview, all bool) {
	paused := 0
	for _, t := range o.Topics {
		for _, g := range t.Groups {
			if g.PausedSince == nil {
				continue
			}
			paused++
			if all || paused <= shownProblems {
				fmt.Fprintf(a.out, "\nPAUSED: topic %s, group %s\n", t.Name, g.Name)
				a.printField("since", describeInstant(g.PausedSince.Truncate(time.Second), o.Time))
				a.printField("lag", figure.Count(g.Lag, "record"))
				if !h.isBackup {
					a.printField("resume", a.commandLine("resume", h, []string{t.Name, g.Name}))
				}
			}
		}
	}
	if !all && paused > shownProblems {
		fmt.Fprintf(a.out, "\nTo see all %s, add --all.\n", figure.Count(paused, "paused group"))
	}
}

// printCuts prints the topics whose history was cut short.
func (a *app) printCuts(h home, o admin.Overview, all bool) {
	cut := slices.DeleteFunc(slices.Clone(o.Topics), func(t admin.Topic) bool { return t.HistoryCut == nil })
	for i, t := range cut {
		if !all && i == shownProblems {
			fmt.Fprintf(a.out, "\nTo see all %d histories that were cut short, add --all.\n", len(cut))
			return
		}
		fmt.Fprintf(a.out, "\nHISTORY CUT SHORT: topic %s\n", t.Name)
		a.printWrapped(t.HistoryCut.Text)
		a.printField("last cut", describeInstant(t.HistoryCut.Time.Truncate(time.Second), o.Time))
		a.printWrapped(t.HistoryCut.Advice)
		a.printField("see more", a.commandLine("retain", h, []string{t.Name}))
	}
}

// subjectOf returns the topic and the group of a problem. Each is empty if the problem does not belong to one.
func subjectOf(o admin.Overview, p admin.Problem) (admin.Topic, admin.Group) {
	if p.Topic == "" {
		return admin.Topic{}, admin.Group{}
	}
	i, _ := slices.BinarySearchFunc(o.Topics, p.Topic, func(t admin.Topic, name string) int {
		return strings.Compare(t.Name, name)
	})
	for _, g := range o.Topics[i].Groups {
		if g.Name == p.Group {
			return o.Topics[i], g
		}
	}
	return o.Topics[i], admin.Group{}
}

// suggest returns the commands for a problem. The first one changes nothing.
func (a *app) suggest(t *target, p admin.Problem, topic *admin.Topic) []suggestion {
	names := (&target{topic: p.Topic, group: p.Group}).names()
	line := func(purpose, command string, flags ...string) suggestion {
		return suggestion{purpose, a.commandLine(command, t.home, names, flags...)}
	}
	switch p.Kind {
	case admin.Suspects, admin.Stuck, admin.Failing:
		commands := []suggestion{line("see more", "peek", "--pending")}
		if r := p.Record; r != nil {
			place := positionFlags(r.Partition, r.Offset)
			commands = append(commands, line("reject", "reject", place...))
			if r.Member == "" && p.Kind == admin.Failing {
				commands = append(commands, line("try now", "retry", place...))
			}
		}
		if p.Kind == admin.Failing && p.Records > 1 {
			commands = append(commands, line("try all", "retry"))
		}
		if p.Kind == admin.Failing {
			commands = append(commands, line("pause", "pause"))
		}
		return commands
	case admin.Full:
		commands := []suggestion{line("see more", "peek")}
		for _, g := range topic.PausedCauses() {
			resume := a.commandLine("resume", t.home, []string{p.Topic, g.Name})
			commands = append(commands, suggestion{"resume", resume})
		}
		return commands
	case admin.DiskFull, admin.DiskNearlyFull, admin.NearlyFull: // the tables of status show what takes the room
		return []suggestion{}
	case admin.Damaged:
		return []suggestion{{"see more", a.commandLine("check", t.home, nil)}}
	case admin.NoMembers:
		group := flagWords("--group", p.Group)
		return []suggestion{line("see more", "peek"), {"delete", a.commandLine("delete", t.home, names[:1], group...)}}
	case admin.DeadLetters:
		return []suggestion{
			line("see more", "dead-letters"),
			line("try again", "redeliver", "--all"),
			line("delete", "discard", "--all"),
		}
	}
	return []suggestion{line("see more", "peek")}
}

func (a *app) printProblem(p problem, now time.Time) {
	heading := strings.ToUpper(strings.ReplaceAll(string(p.Kind), "_", " "))
	if p.Topic != "" {
		heading += ": topic " + p.Topic
	}
	if p.Group != "" {
		heading += ", group " + p.Group
	}
	fmt.Fprintf(a.out, "\n%s\n", heading)
	a.printWrapped(p.Text)
	if p.Record != nil {
		a.printField("record", position(p.Record, now))
		fmt.Fprint(a.out, details(p.Record, now))
	}
	if p.Record == nil || p.Record.Reason == "" {
		a.printField("reason", p.Reason)
	}
	if p.Kind == admin.Failing && (p.Record == nil || p.Record.Member == "") { // a record in a back-off has no member
		a.printField("members", someOf(p.members, 3))
	}
	a.printWrapped(p.Advice)
	for _, s := range p.Commands {
		a.printField(s.Purpose, s.Command)
	}
}

// printWrapped prints sentences with an indent, in lines that fit a terminal.
func (a *app) printWrapped(text string) {
	const width = 80
	line := " "
	for _, word := range strings.Fields(admin.Printable(text)) {
		if line != " " && len(line)+len(word) >= width {
			fmt.Fprintln(a.out, line)
			line = " "
		}
		line += " " + word
	}
	fmt.Fprintln(a.out, line)
}

func (a *app) printMembers(t admin.Topic) {
	for _, g := range t.Groups {
		if len(g.Members) > 0 {
			fmt.Fprintf(a.out, "\nMembers of %s, which is ordered by %s:\n", g.Name, g.Order)
			a.printWrapped(strings.Join(g.Members, ", "))
		}
	}
}
