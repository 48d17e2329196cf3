package main

import (
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A sendResult says how far send got.
type sendResult struct {
	Sent       int    `json:"sent"`
	Duplicates *int   `json:"duplicates,omitempty"` // nil if the records have no ids
	EmptyLines int    `json:"empty_lines"`
	Partition  *int   `json:"partition"`  // the partition of the last record; for a duplicate, of its first send
	Offset     *int64 `json:"offset"`     // the offset of that record; nil if it was delayed
	StoppedAt  *int   `json:"stopped_at"` // the number of the line or argument that has failed, from 1
	Uncertain  bool   `json:"uncertain"`  // whether that line or argument may have been sent

	accepted    int    // the records that were sent or are duplicates
	duplicateID string // the id of the last duplicate
}

func (f *sendFlags) newResult() (r sendResult) {
	if f.hasIDs() {
		r.Duplicates = new(0)
	}
	return r
}

func (r *sendResult) add(receipt event.Receipt, id string) {
	r.accepted++
	if receipt.Duplicate {
		*r.Duplicates++
		r.duplicateID = id
	} else {
		r.Sent++
	}
	r.Partition = &receipt.Partition
	r.Offset = nil
	if receipt.Offset != event.Delayed {
		r.Offset = &receipt.Offset
	}
}

// describe returns the result of a send that has succeeded.
func (r *sendResult) describe(topic string, f *sendFlags) string {
	text := fmt.Sprintf("Sent %s to %s", figure.Count(r.Sent, "record"), topic)
	switch {
	case r.Sent > 0 && f.options.Delay > 0:
		text += fmt.Sprintf(", delayed by %s", f.options.Delay)
	case r.Sent == 1 && r.accepted == 1:
		text += fmt.Sprintf(": partition %d, offset %d", *r.Partition, *r.Offset)
	}
	if r.Sent > 1 && r.Sent == len(f.input.args) {
		text += ", one for each argument"
	}
	if r.accepted > r.Sent {
		text += "; skipped " + figure.Count(*r.Duplicates, "duplicate")
		if r.accepted == 1 && r.Offset != nil {
			text += fmt.Sprintf(" of partition %d, offset %d", *r.Partition, *r.Offset)
		}
	}
	if r.EmptyLines > 0 {
		text += "; skipped " + figure.Count(r.EmptyLines, "empty line")
	}
	return text + "."
}

// printDuplicatesHint says how to send the duplicates anyway. For a single duplicate, it also says what has become of
// the first record.
func (a *app) printDuplicatesHint(t *target, r *sendResult) {
	switch r.accepted - r.Sent {
	case 0:
		return
	case 1:
	default:
		a.printResendHint(t)
		return
	}
	first, err := admin.Find(t.Broker, t.topic, r.duplicateID)
	if err == nil { // an error costs only a hint
		fmt.Fprintln(a.err, a.describeFound(t, first))
	}
	if first.State == event.StateDelayed { // forget refuses its id
		fmt.Fprintln(a.err, "To replace it, use send --latest.")
	} else {
		a.printResendHint(t, r.duplicateID)
	}
}

// sendFailed returns the error for line or payload n. next is the first line or payload that is still to be sent.
func (a *app) sendFailed(result sendResult, f *sendFlags, n, next int, cause error) error {
	unit := f.input.unit()
	result.StoppedAt = &next
	result.Uncertain = errors.Is(cause, broker.ErrUnknownOutcome)
	if a.json {
		_ = a.printJSON(result) // the cause is more important
	}
	mayRepeat := f.hasIDs() && !f.options.Latest
	progress := "Sent " + figure.Count(result.Sent, "record")
	if result.accepted > result.Sent {
		progress += " (skipped " + figure.Count(*result.Duplicates, "duplicate") + ")"
	}
	switch {
	case result.Uncertain && mayRepeat:
		progress += fmt.Sprintf(". Whether %s %d was sent is unknown, but its id makes it safe to send again "+
			"within the id window; nothing after it was sent.", unit, n)
	case result.Uncertain:
		progress += fmt.Sprintf(". Whether %s %d was sent is unknown, so check with peek; nothing after it was sent.",
			unit, n)
	case next == 1 && f.input.hasFile():
		progress = "Nothing was sent."
	default:
		progress += fmt.Sprintf(", and nothing from %s %d on.", unit, next)
	}
	if f.input.hasLines() && next > 1 {
		progress += fmt.Sprintf("\nTo continue with the same lines, add --from-line %d", next)
		if result.Uncertain && !mayRepeat {
			progress += fmt.Sprintf(", or %d if that line was sent", next+1)
		}
	}
	return fmt.Errorf("%s %d: %w\n%s", unit, n, cause, progress)
}
