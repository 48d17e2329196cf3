package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

const day = 24 * time.Hour

// retentionFlags are the two flags for the limits of a history. retain and create have other names for them.
type retentionFlags struct {
	limits             event.Retention
	duration, maxBytes *pflag.Flag
}

// A retainResult has the history of a topic after retain.
type retainResult struct {
	Changed bool          `json:"changed"`
	History admin.History `json:"history"`
}

func (a *app) retainCommand() *cobra.Command {
	var f retentionFlags
	var off bool
	cmd := &cobra.Command{
		Use:   "retain BROKER TOPIC",
		Short: "keep settled records, so that a group can replay them",
		Long: `retain gives a topic a history: it keeps the records that all groups have settled,
for a time, up to a size, or both. seek and create --start reach into the history.
It never makes a partition full, because it gives way when room or disk is short.
On a cluster it needs --max-bytes, unless the broker itself has a limit of bytes,
because it could otherwise fill the servers.

A limit that you do not name stays as it is, and 0 removes it. retain asks before a
change that may drop records at once. Without flags, it shows the history.`,
		Example: `  eventbroker retain orders.db orders --for 7d --max-bytes 10GB
  eventbroker retain orders.db orders --for 0   keep only the limit of the size
  eventbroker retain orders.db orders --off`,
		GroupID: groupMove,
		RunE: func(cmd *cobra.Command, args []string) error {
			if off && f.isGiven() {
				return usagef("--off excludes --for and --max-bytes")
			}
			if err := f.check(); err != nil {
				return err
			}
			a.inspects = !off && !f.isGiven()
			return a.withTarget(cmd.Context(), args, func(t *target) error {
				if a.inspects {
					a.reportHistory(t, false)
					return nil
				}
				return a.retain(cmd.Context(), t, &f)
			})
		},
	}
	f.add(cmd.Flags(), "for", "max-bytes")
	cmd.Flags().BoolVar(&off, "off", false, "drop the history, and keep none")
	return cmd
}

// retain sets the limits of the flags. Without any, it turns the history off.
func (a *app) retain(ctx context.Context, t *target, f *retentionFlags) (err error) {
	var limits event.Retention
	if f.isGiven() {
		if limits, err = f.apply(t.home, t.Options(), t.status.History); err != nil {
			return err
		}
	}
	if loss := describeDrop(t.topic, t.status, limits); loss != "" {
		if err := a.confirm(ctx, loss); err != nil {
			return err
		}
	}
	changed, err := t.Retain(t.topic, limits)
	if err != nil {
		return err
	}
	if err := t.inspect(); err != nil {
		return fmt.Errorf("the limits are set, but the history cannot be read: %w", err)
	}
	a.reportHistory(t, changed)
	return nil
}

func (a *app) reportHistory(t *target, changed bool) {
	h := t.status.History
	text := fmt.Sprintf("The topic %s %s.", t.topic, describeRetention(event.Retention{
		Duration: h.Duration, MaxBytes: h.MaxBytes,
	}))
	if h.Records > 0 {
		text += "\nIts history has " + describeSize(h)
		if !h.Since.IsZero() {
			text += ", since " + describeInstant(h.Since.Truncate(time.Second), time.Now())
		}
		text += "." + describeReplays(t.status)
	}
	a.report(retainResult{changed, admin.NewHistory(h)}, "%s", text)
}

func (f *retentionFlags) add(flags *pflag.FlagSet, duration, maxBytes string) {
	flags.DurationVar(&f.limits.Duration, duration, 0, "keep settled records for this `TIME`, such as 7d")
	flags.Int64Var(&f.limits.MaxBytes, maxBytes, 0, "keep at most `BYTES` of settled records, such as 10GB")
	f.duration = flags.Lookup(duration)
	f.maxBytes = flags.Lookup(maxBytes)
}

func (f *retentionFlags) isGiven() bool { return f.duration.Changed || f.maxBytes.Changed }

// check validates the ranges, so that a command fails before it asks or changes anything.
func (f *retentionFlags) check() error {
	if err := checkLongDuration(f.duration.Name, f.limits.Duration); err != nil {
		return err
	}
	if f.limits.MaxBytes < 0 {
		return usagef("--%s must be at least 0", f.maxBytes.Name)
	}
	return nil
}

// checkLongDuration validates a flag for the duration of a history or for an id window.
func checkLongDuration(flag string, d time.Duration) error {
	if d < 0 || d > event.MaxDelay || d%time.Millisecond != 0 {
		return usagef("--%s must be whole milliseconds from 0 through %dd", flag, event.MaxDelay/day)
	}
	return nil
}

// apply returns the new limits of the history. A limit without a flag keeps its current value.
func (f *retentionFlags) apply(h home, limits broker.Options, current event.History) (event.Retention, error) {
	r := f.limits
	if !f.duration.Changed {
		r.Duration = current.Duration
	}
	if !f.maxBytes.Changed {
		r.MaxBytes = current.MaxBytes
	}
	switch {
	case r == event.Retention{}:
		return r, usagef("a history needs --%s or --%s above 0; to keep none, use eventbroker retain --off",
			f.duration.Name, f.maxBytes.Name)
	case r.MaxBytes == 0 && h.isCluster() && limits.MaxBytes == 0:
		return r, usagef("a history on a cluster needs --%s, because it could fill the servers", f.maxBytes.Name)
	}
	return r, nil
}

// describeDrop returns a sentence if the new limits may drop records of the history at once. Every shorter duration
// may, because it counts from when a record has entered the history, and the status does not have that time.
func describeDrop(topic string, s event.TopicStatus, next event.Retention) string {
	h := s.History
	var dropped []string
	if next.Duration > 0 && (h.Duration == 0 || next.Duration < h.Duration) {
		dropped = append(dropped, "the records that were settled more than "+describeDuration(next.Duration)+" ago")
	}
	if next.MaxBytes > 0 && next.MaxBytes < h.Bytes && next.MaxBytes != h.MaxBytes {
		dropped = append(dropped, "the oldest records, down to "+figure.Count(next.MaxBytes, "byte"))
	}
	if next == (event.Retention{}) {
		dropped = append(dropped, "all of them")
	}
	if h.Records == 0 || len(dropped) == 0 {
		return ""
	}
	return fmt.Sprintf("The history of %s has %s.\nThis drops %s.%s", topic, describeSize(h),
		strings.Join(dropped, ", and "), describeReplays(s))
}

// describeReplays returns a line for each group that keeps records in the history, whatever its limits are. Each line
// begins with a line feed.
func describeReplays(s event.TopicStatus) (text string) {
	for _, g := range s.Groups {
		if g.Replaying {
			text += "\nThe group " + g.Name + " replays the history, so the records that it has yet to read stay."
		}
	}
	return text
}

func describeSize(h event.History) string {
	return figure.Count(h.Records, "record") + " in " + figure.Count(h.Bytes, "byte")
}

// describeRetention completes a sentence about a topic.
func describeRetention(r event.Retention) string {
	if r == (event.Retention{}) {
		return "keeps no history"
	}
	return "keeps settled records " + describeLimits(r.Duration, r.MaxBytes)
}

// describeLimits returns for example "for 7d, up to 1,000 bytes". It is empty without limits.
func describeLimits(duration time.Duration, maxBytes int64) string {
	var limits []string
	if duration > 0 {
		limits = append(limits, "for "+describeDuration(duration))
	}
	if maxBytes > 0 {
		limits = append(limits, "up to "+figure.Count(maxBytes, "byte"))
	}
	return strings.Join(limits, ", ")
}

// describeDuration writes a duration exactly, and as a flag takes it, for example "1d 12h".
func describeDuration(d time.Duration) string {
	var terms []string
	add := func(unit time.Duration, name string) {
		if d >= unit {
			terms = append(terms, fmt.Sprintf("%d%s", d/unit, name))
			d %= unit
		}
	}
	add(day, "d")
	add(time.Hour, "h")
	add(time.Minute, "min")
	add(time.Second, "s")
	add(time.Millisecond, "ms")
	return strings.Join(terms, " ")
}
