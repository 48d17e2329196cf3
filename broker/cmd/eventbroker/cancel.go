package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A cancelResult says what has happened to each id.
type cancelResult struct {
	Cancelled  []string `json:"cancelled"`
	NotDelayed []string `json:"not_delayed"`
}

func (a *app) cancelCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "cancel BROKER TOPIC ID...",
		Short: "delete delayed records by their ids",
		Long: `cancel deletes the delayed records with these IDs, and asks first. The topic then
forgets these ids. If no delayed record has an ID, for example because the record
has entered its partition, cancel deletes the others, names that ID, and exits
with 1. Put -- before an ID that begins with -.`,
		Example: `  eventbroker cancel orders.db reminders call-17
  eventbroker cancel orders.db reminders call-17 call-23 --yes`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			ids, err := distinctIDs(args[2:])
			if err != nil {
				return err
			}
			return a.withTarget(cmd.Context(), args[:2], func(t *target) error {
				return a.cancel(cmd.Context(), t, ids)
			})
		},
	}
}

// distinctIDs returns each id once. It validates all, so that a wrong id does not end the work in the middle.
func distinctIDs(args []string) (ids []string, err error) {
	seen := map[string]bool{}
	for _, id := range args {
		switch {
		case id == "": // perhaps a variable of the shell that is not set
			return nil, usagef("an ID is empty; nothing was changed")
		case len(id) > event.MaxID || !utf8.ValidString(id):
			return nil, usagef("%.40q is no ID, because an id is UTF-8 of at most %d bytes; nothing was changed", id,
				event.MaxID)
		case !seen[id]:
			seen[id] = true
			ids = append(ids, id)
		}
	}
	return ids, nil
}

func (a *app) cancel(ctx context.Context, t *target, ids []string) error {
	err := a.confirm(ctx, fmt.Sprintf("This deletes up to %s of %s, with %s.",
		figure.Count(len(ids), "delayed record"), t.topic, describeIDs(ids)))
	if err != nil {
		return err
	}
	result, err := t.cancelEach(ctx, ids)
	a.report(result, "Cancelled %s.", figure.Count(len(result.Cancelled), "delayed record"))
	if len(result.NotDelayed) > 0 {
		err = errors.Join(err, fmt.Errorf("%s has no delayed record with %s\n%s", t.topic,
			describeIDs(result.NotDelayed), "Such a record is published or cancelled already, or was never sent."))
	}
	return err
}

// cancelEach stops at the first error, and returns what it has done until then.
func (t *target) cancelEach(ctx context.Context, ids []string) (cancelResult, error) {
	result := cancelResult{Cancelled: []string{}, NotDelayed: []string{}}
	for _, id := range ids {
		found := false
		err := ctx.Err()
		if err == nil {
			found, err = t.Cancel(t.topic, id)
		}
		switch {
		case errors.Is(err, broker.ErrUnknownOutcome):
			return result, fmt.Errorf("%w\nWhether %q was cancelled is unknown, so check with delayed; "+
				"nothing after it was cancelled", err, id)
		case err != nil:
			return result, fmt.Errorf("%w\nNothing was cancelled from %q on", err, id)
		case found:
			result.Cancelled = append(result.Cancelled, id)
		default:
			result.NotDelayed = append(result.NotDelayed, id)
		}
	}
	return result, nil
}

// describeIDs names the first ids in quotes, and counts the others.
func describeIDs(ids []string) string {
	var quoted []string
	for _, id := range ids {
		quoted = append(quoted, strconv.Quote(id))
	}
	if len(ids) == 1 {
		return "the id " + quoted[0]
	}
	return "the ids " + someOf(quoted, 20)
}
