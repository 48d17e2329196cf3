package main

import (
	"fmt"
	"strings"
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
	_, err := fmt.Fprintln(a.out, details(&r, now))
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

// details returns lines with what a record has, apart from its position.
func details(r *admin.Record, now time.Time) string {
	var lines strings.Builder
	add := func(label, text string) {
		if text != "" {
			fmt.Fprintln(&lines, field(label, text))
		}
	}
	add("attempts", attempts(r, now))
	add("member", r.Member)
	add("reason", r.Reason)
	add("id", r.ID)
	add("key", r.Key)
	for _, h := range r.Headers {
		add("header", h.Name+"="+h.Value)
	}
	add("payload", r.Payload)
	if r.Encoding == "base64" {
		add("encoding", "the key, the values of headers and the payload are in base64")
	}
	if r.Cut {
		commands := "peek and dead-letters show"
		if r.Due != nil {
			commands = "delayed shows"
		}
		add("cut", "the whole payload has "+figure.Count(r.Size, "byte")+"; "+commands+" all with --full")
	}
	return lines.String()
}

// attempts counts the failed attempts of a pending record or a dead letter. It is empty for other records.
func attempts(r *admin.Record, now time.Time) string {
	if r.Attempt == 0 {
		return ""
	}
	text := figure.Number(failedAttempts(r.Attempt, r.Delivery > 0 && r.Since == nil)) + " failed"
	switch {
	case r.FailedAt != nil:
		text += fmt.Sprintf("; given up %s ago, at %s", admin.Age(now.Sub(*r.FailedAt)),
			r.FailedAt.Format(time.RFC3339))
	case r.Since != nil:
		text += "; one is in flight for " + admin.Age(now.Sub(*r.Since))
	case r.RestsUntil != nil && r.RestsUntil.Sub(now) >= time.Second:
		text += "; the next begins in " + admin.Age(r.RestsUntil.Sub(now))
	}
	return text
}

// failedAttempts converts the last attempt of a dead letter, or the current or next attempt of a pending record.
func failedAttempts(attempt int, isDead bool) int {
	if isDead {
		return attempt
	}
	return attempt - 1
}

// field returns a label and any text as one line, without a line feed.
func field(label, text string) string {
	return fmt.Sprintf("    %-11s%s", label+":", admin.Printable(text))
}

// printField prints a [field], unless its text is empty.
func (a *app) printField(label, text string) {
	if text != "" {
		fmt.Fprintln(a.out, field(label, text))
	}
}
