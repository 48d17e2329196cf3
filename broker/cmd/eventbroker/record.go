package main

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// shownBytes is how much of a payload, a key or the headers is printed without --full or --json.
const shownBytes = 200

// A listing prints the records of one command.
type listing struct {
	app     *app
	limit   int // 0 for all
	full    bool
	printed int
}

// newListing adds the flags --limit and --full to the command.
func (a *app) newListing(cmd *cobra.Command, limit int, limitHelp string) *listing {
	l := &listing{app: a}
	cmd.Flags().IntVarP(&l.limit, "limit", "n", limit, limitHelp+"; 0 for all")
	cmd.Flags().BoolVar(&l.full, "full", false,
		fmt.Sprintf("do not cut texts after %d bytes (--json never does)", shownBytes))
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if l.limit < 0 {
			return usagef("--limit must be at least 0")
		}
		return nil
	}
	return l
}

// pageSize returns how many records to read in one call.
func (l *listing) pageSize() int {
	if l.limit > 0 && l.limit < event.MaxPage {
		return l.limit + 1 // the extra record shows that there are more
	}
	return event.MaxPage
}

// cut returns the limit for [admin.NewRecord].
func (l *listing) cut() int {
	if l.full || l.app.json {
		return 0
	}
	return shownBytes
}

// print prints a record after the title. It returns the error of the output, so that a closed pipe ends a long list.
func (l *listing) print(title string, r admin.Record) error {
	a := l.app
	now := time.Now()
	l.printed++
	if a.json {
		return a.printJSON(r)
	}
	fmt.Fprintln(a.out, title+position(&r, now))
	a.printDetails(&r, now)
	_, err := fmt.Fprintln(a.out)
	return err
}

// position returns where a record is, and its age.
func position(r *admin.Record, now time.Time) string {
	age := "age unknown"
	if r.Time != nil {
		age = "sent " + admin.Age(now.Sub(*r.Time)) + " ago"
	}
	if r.Due != nil {
		return fmt.Sprintf("%s, partition %d, %s", dueTime(*r.Due, now), r.Partition, age)
	}
	return fmt.Sprintf("partition %d, offset %d, %s", r.Partition, r.Offset, age)
}

// dueTime says when a delayed record is due.
func dueTime(due, now time.Time) string {
	distance := "in " + admin.Age(due.Sub(now))
	if !due.After(now) {
		distance = "overdue by " + admin.Age(now.Sub(due))
	}
	return fmt.Sprintf("due at %s (%s)", due.Format(time.RFC3339), distance)
}

// printDetails prints what a record has, apart from its position.
func (a *app) printDetails(r *admin.Record, now time.Time) {
	a.printField("attempt", attempt(r, now))
	a.printField("member", r.Member)
	a.printField("reason", r.Reason)
	a.printField("id", r.ID)
	a.printField("key", r.Key)
	for _, h := range r.Headers {
		a.printField("header", h.Name+"="+h.Value)
	}
	a.printField("payload", r.Payload)
	if r.Encoding == "base64" {
		a.printField("encoding", "the key, the values of headers and the payload are in base64")
	}
	if r.Cut {
		commands := "peek and dead-letters show"
		if r.Due != nil {
			commands = "delayed shows"
		}
		a.printField("cut", "the whole payload has "+figure.Count(r.Size, "byte")+
			"; "+commands+" all with --full")
	}
}

// attempt describes the attempt of a pending record or a dead letter. It is empty for other records.
func attempt(r *admin.Record, now time.Time) string {
	switch {
	case r.Attempt == 0:
		return ""
	case r.FailedAt != nil:
		return fmt.Sprintf("%d, failed %s ago, at %s", r.Attempt, admin.Age(now.Sub(*r.FailedAt)),
			r.FailedAt.Format(time.RFC3339))
	case r.Since != nil:
		return fmt.Sprintf("%d, in flight for %s", r.Attempt, admin.Age(now.Sub(*r.Since)))
	case r.RestsUntil != nil && r.RestsUntil.Sub(now) >= time.Second:
		return fmt.Sprintf("%d, begins in %s", r.Attempt, admin.Age(r.RestsUntil.Sub(now)))
	}
	return figure.Number(r.Attempt)
}

// printField prints a label and any text on one line, unless the text is empty.
func (a *app) printField(label, text string) {
	if text != "" {
		fmt.Fprintf(a.out, "    %-11s%s\n", label+":", admin.Printable(text))
	}
}
