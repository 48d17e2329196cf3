package main

import (
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A pauseResult has the state of a group after pause or resume.
type pauseResult struct {
	Paused  bool `json:"paused"`
	Changed bool `json:"changed"`
}

func (a *app) pauseCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "pause BROKER TOPIC GROUP",
		Short: "deliver nothing to a group until resume",
		Long: `pause stops the deliveries of a group in all processes, for example while its
database is down. Running handlers finish, their results count, and the workers
stay. The pause lasts until resume, also after a restart. Meanwhile the group keeps
the topic's records, so a partition may become full.`,
		Example: `  eventbroker pause orders.db orders billing`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withTarget(cmd.Context(), args, a.pause)
		},
	}
}

func (a *app) pause(t *target) error {
	changed, err := t.Pause(t.topic, t.group)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("Paused the group %s of %s.", t.group, t.topic)
	if !changed {
		text = "Nothing to do: the group is paused already."
	}
	if n := t.groupStatus.InFlight; n > 0 {
		text += fmt.Sprintf(" Its workers still finish %s.", figure.Count(n, "record"))
	}
	a.report(pauseResult{Paused: true, Changed: changed}, "%s\nTo go on: %s", text,
		a.commandLine("resume", t.home, t.names()))
	return nil
}

func (a *app) resumeCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "resume BROKER TOPIC GROUP",
		Short: "end the pause of a group",
		Long: `resume ends the pause of a group, and wakes its workers at once. A record in a
back-off still waits for its time; retry ends that.`,
		Example: `  eventbroker resume orders.db orders billing`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withTarget(cmd.Context(), args, a.resume)
		},
	}
}

func (a *app) resume(t *target) error {
	changed, err := t.Resume(t.topic, t.group)
	if err != nil {
		return err
	}
	g := t.groupStatus
	text := "Nothing to do: the group is not paused."
	if changed {
		text = fmt.Sprintf("Resumed the group %s of %s, with a lag of %s.", t.group, t.topic,
			figure.Count(g.Lag, "record"))
	}
	if t.hasBackoff() {
		text += fmt.Sprintf("\nIt is retrying %s. To end the back-offs: %s", figure.Count(g.Retrying, "record"),
			a.commandLine("retry", t.home, t.names()))
	}
	a.report(pauseResult{Changed: changed}, "%s", text)
	a.printNoMembersHint(t)
	return nil
}

// hasBackoff reports whether a record of the group waits for the end of a back-off.
func (t *target) hasBackoff() bool {
	if t.groupStatus.Retrying == 0 {
		return false
	}
	records, _ := t.outlinePending(remote.NoRecord) // an error costs only a hint
	return slices.ContainsFunc(records, func(r event.PendingRecord) bool { return r.RestsUntil.After(time.Now()) })
}

// printPauseHint tells the user if the group of a command is paused.
func (a *app) printPauseHint(t *target) {
	if since := t.groupStatus.PausedSince; !since.IsZero() {
		fmt.Fprintf(a.err, "The group has been paused for %s, so its records wait for: %s\n",
			admin.Age(time.Since(since)), a.commandLine("resume", t.home, t.names()))
	}
}

// printNoMembersHint tells the user if the group of a command has no members.
func (a *app) printNoMembersHint(t *target) {
	if len(t.groupStatus.Members) == 0 {
		fmt.Fprintln(a.err, "The group has no members, so the records wait until you start a worker.")
	}
}
