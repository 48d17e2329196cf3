package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A forgetResult says what has happened to each id.
type forgetResult struct {
	Forgotten     []string `json:"forgotten"`
	NotRemembered []string `json:"not_remembered"`
}

func (a *app) forgetCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "forget BROKER TOPIC ID...",
		Short: "forget ids, so that records can be sent with them again",
		Long: `forget makes the topic stop remembering these IDs, and asks first. The next send
with such an id is no duplicate, so every group gets its record. The earlier record
stays as it is. An unknown ID is no error. For the id of a delayed record, use cancel.

` + idsHelp,
		Example: `  eventbroker forget orders.db exports export-17`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			ids, err := distinctIDs(args[2:])
			if err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				return a.forget(cmd.Context(), t, ids)
			})
		},
	}
}

func (a *app) forget(ctx context.Context, t *target, ids []string) error {
	err := a.confirm(ctx, fmt.Sprintf("This makes %s forget %s, so a repeated send reaches every group again.",
		t.topic, describeIDs(ids)))
	if err != nil {
		return err
	}
	forgotten, others, err := idChange{t.Forget, "forgotten", "find"}.applyTo(ctx, t.topic, ids)
	text := fmt.Sprintf("Forgot %s.", figure.Count(len(forgotten), "id"))
	if len(others) > 0 {
		text += fmt.Sprintf(" The topic did not remember %s.", describeIDs(others))
	}
	a.report(forgetResult{forgotten, others}, "%s", text)
	return err
}

// forgetLine returns the command that forgets the ids. It has a placeholder if they are missing or too many.
func (a *app) forgetLine(t *target, ids ...string) string {
	const shownIDs = 20
	if len(ids) == 0 || len(ids) > shownIDs || !fitsCommandLine(strings.Join(ids, "")) {
		ids = []string{"ID"}
	}
	return a.commandLine("forget", t.home, append([]string{t.topic}, ids...))
}

// printResendHint tells the user how to send records again although the topic remembers their ids.
func (a *app) printResendHint(t *target, ids ...string) {
	fmt.Fprintf(a.err, "While the topic remembers an id, a send with it is a duplicate.\n"+
		"To send a record again, to every group, use send --latest, or first: %s\n", a.forgetLine(t, ids...))
}
