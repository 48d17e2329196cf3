package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const timeHelp = `A time is 90min or 2h (ago), yesterday, 14:00, '2026-03-01 14:00', @SECONDS of Unix
time, RFC 3339, or the output of date. It is local, unless a zone such as UTC, +01:00
or Europe/Berlin follows. In each partition, it means the first record that was sent
then or later. A delayed record counts from when it was due.`

var completeStart = cobra.FixedCompletions([]string{"end", "oldest", "today", "yesterday"},
	cobra.ShellCompDirectiveNoFileComp)

// namedStart reads the words for the oldest record and the end.
func namedStart(text string) (_ event.Start, isNamed bool) {
	start, isNamed := map[string]event.Start{"oldest": event.Oldest, "end": event.End}[strings.ToLower(text)]
	return start, isNamed
}

// readStart reads the value of a flag as a word for the oldest record or the end, or else like [app.readInstant].
// others names what the flag takes besides a time.
func (a *app) readStart(flag, text, others string) (event.Start, error) {
	if start, isNamed := namedStart(strings.TrimSpace(text)); isNamed {
		return start, nil
	}
	t, err := a.readInstant(flag, text)
	switch {
	case errors.Is(err, cmdline.ErrInstant):
		return 0, usagef("%s %q must be %s, or %s", flag, text, others, cmdline.InstantExamples)
	case err != nil:
		return 0, usagef("%s %w", flag, err)
	}
	if future, isFuture := errors.AsType[*broker.ArgumentError](remote.CheckStartTime(t)); isFuture {
		return 0, usagef("%s %s", flag, future.Reason)
	}
	return event.StartAt(t), nil
}

// readInstant reads the value of a flag as a time, and tells the user which instant that is.
func (a *app) readInstant(flag, text string) (time.Time, error) {
	now := time.Now()
	t, err := cmdline.Instant(text, now)
	if err != nil {
		return t, fmt.Errorf("%q %w", text, err)
	}
	fmt.Fprintf(a.err, "%s %s is %s.\n", flag, admin.Printable(text), describeInstant(t, now))
	return t, nil
}

// describeInstant returns the local time with its zone, and its distance from now.
func describeInstant(t, now time.Time) string {
	distance := admin.Age(now.Sub(t)) + " ago"
	if t.After(now.AddDate(100, 0, 0)) { // a Duration ends at 292 years
		distance = "in more than 100 years"
	} else if t.After(now) {
		distance = "in " + admin.Age(t.Sub(now))
	}
	return fmt.Sprintf("%s (%s)", t.Local().Format(cmdline.InstantLayout), distance)
}

// describeGap returns a clause if the topic may have deleted records that were sent at the start or later.
func (t *target) describeGap(start event.Start) string {
	h := t.status.History
	switch {
	case start == event.Oldest, start > event.StartAt(time.Now()):
	case !slices.ContainsFunc(h.Oldest, func(offset int64) bool { return offset > 0 }):
	case h.Records == 0:
		return t.topic + " has no history (see eventbroker retain), so records that all groups have settled are gone"
	case time.UnixMilli(int64(start)).Before(h.Since):
		return fmt.Sprintf("the history of %s begins at %s, and earlier records are gone", t.topic,
			describeInstant(h.Since.Truncate(time.Second), time.Now()))
	}
	return ""
}

// checkStart refuses a time before all records that the topic has, if it has deleted others. The user then expects
// records that may be gone, and "oldest" gives the rest. only is the one partition that counts, or nil.
func (a *app) checkStart(t *target, flag string, start event.Start, only *int) error {
	gap := t.describeGap(start)
	if gap == "" {
		return nil
	}
	var hasEarlier, mayLackLater bool
	for partition, oldest := range t.status.History.Oldest {
		if only != nil && partition != *only {
			continue
		}
		first, err := remote.InternalsOf(t.Broker).Repairer().FindStart(t.topic, "", partition, int64(start))
		if err != nil {
			return err
		}
		unsettled, err := t.offsetAt(partition, time.Time{}) // the group's window may have more than the topic
		if err != nil {
			return err
		}
		hasEarlier = hasEarlier || first > oldest || unsettled < oldest
		mayLackLater = mayLackLater || (first == oldest && oldest > 0)
	}
	switch {
	case mayLackLater && hasEarlier: // a refusal would leave no way to skip a backlog while one partition has none
		a.warn("%s", gap)
	case mayLackLater:
		return usagef("nothing was changed, because %s\nTo get all records that are left, write %s oldest", gap, flag)
	}
	return nil
}
