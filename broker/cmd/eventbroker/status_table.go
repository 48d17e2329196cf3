package main

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// printTables prints each table that has a row below its heading.
func (a *app) printTables(shown []admin.Topic, now time.Time) {
	for _, rows := range [][]string{topicTable(shown, now), historyTable(shown, now), groupTable(shown, now)} {
		if len(rows) > 1 {
			table := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
			fmt.Fprintf(table, "\n%s\n", strings.Join(rows, "\n"))
			_ = table.Flush() // execute reports it
		}
	}
}

func topicTable(shown []admin.Topic, now time.Time) []string {
	rows := []string{"TOPIC\tPARTITIONS\tQUEUED\tDELAYED\tSENT"}
	showsIDs := slices.ContainsFunc(shown, func(t admin.Topic) bool { return t.IDWindow != nil })
	if showsIDs {
		rows[0] += "\tIDS"
	}
	showsDuplicates := slices.ContainsFunc(shown, func(t admin.Topic) bool { return t.Duplicates > 0 })
	if showsDuplicates {
		rows[0] += "\tDUPLICATES"
	}
	for _, t := range shown {
		delayed := figure.Number(t.Delayed)
		if t.NextDue != nil {
			delayed += " (" + describeDue(&t, now) + ")"
		}
		row := []string{t.Name, strconv.Itoa(t.Partitions), figure.Number(t.Queued), delayed, figure.Number(t.Sent)}
		if showsIDs {
			row = append(row, describeWindow(&t))
		}
		if showsDuplicates {
			row = append(row, figure.Number(t.Duplicates))
		}
		rows = append(rows, strings.Join(row, "\t"))
	}
	return rows
}

func historyTable(shown []admin.Topic, now time.Time) []string {
	rows := []string{"TOPIC\tHISTORY\tBYTES\tSINCE\tLIMITS"}
	for _, t := range shown {
		h := t.History
		if h == (admin.History{}) {
			continue
		}
		since := "-"
		if h.Since != nil {
			since = describeInstant(h.Since.Truncate(time.Second), now)
		} else if h.Records > 0 {
			since = "unknown"
		}
		limits := cmp.Or(describeLimits(time.Duration(h.Duration)*time.Millisecond, h.MaxBytes), "off")
		row := []string{t.Name, figure.Number(h.Records), figure.Number(h.Bytes), since, limits}
		rows = append(rows, strings.Join(row, "\t"))
	}
	return rows
}

func groupTable(shown []admin.Topic, now time.Time) []string {
	rows := []string{"TOPIC\tGROUP\tMEMBERS\tLAG\tOLDEST\tIN FLIGHT\tRETRYING\tDEAD\tACKED\tFAILED"}
	for _, t := range shown {
		for _, g := range t.Groups {
			inFlight := figure.Number(g.InFlight)
			if g.Since != nil {
				inFlight += " (" + admin.Age(now.Sub(*g.Since)) + ")"
			}
			row := []string{
				t.Name, g.Name, figure.Number(len(g.Members)), figure.Number(g.Lag), describeWait(&g, now), inFlight,
				figure.Number(g.Retrying), figure.Number(g.DeadLetters),
				figure.Number(g.Acknowledged), figure.Number(g.Failed),
			}
			if g.PausedSince != nil {
				row = append(row, "paused for "+admin.Age(now.Sub(*g.PausedSince)))
			}
			rows = append(rows, strings.Join(row, "\t"))
		}
	}
	return rows
}

// describeWait returns the longest wait of a record for the group.
func describeWait(g *admin.Group, now time.Time) string {
	switch {
	case g.Replaying:
		return "replay"
	case g.WaitingSince != nil:
		return admin.Age(now.Sub(*g.WaitingSince))
	case g.Lag > 0:
		return "unknown"
	}
	return "-"
}

// describeDue says when the first delayed record is due. The topic must have a NextDue.
func describeDue(t *admin.Topic, now time.Time) string {
	if late, isOverdue := t.Overdue(now); isOverdue {
		return "first overdue by " + admin.Age(late)
	}
	return "next in " + admin.Age(t.NextDue.Sub(now))
}

// describeWindow counts the ids in the topic's id window, and names the window if it matters.
func describeWindow(t *admin.Topic) string {
	if t.IDWindow == nil {
		return "0"
	}
	return fmt.Sprintf("%s (for %s)", figure.Number(t.IDs), time.Duration(*t.IDWindow)*time.Millisecond)
}
