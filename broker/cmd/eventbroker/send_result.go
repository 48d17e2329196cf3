package main

import (
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/payloads"
)

// A sendResult says how far send got.
type sendResult struct {
	Sent       int    `json:"sent"`
	Duplicates *int   `json:"duplicates,omitempty"` // nil if the records have no ids
	EmptyLines int    `json:"empty_lines"`
	Partition  *int   `json:"partition"`  // the partition of the last record; for a duplicate, of its first send
	Offset     *int64 `json:"offset"`     // the offset of that record; nil if it was delayed
	StoppedAt  *int   `json:"stopped_at"` // the number of the line or item that has failed, from 1
	Uncertain  bool   `json:"uncertain"`  // whether that line or item may have been sent
	// UncertainThrough is the last line or item of an uncertain batch. It is 0 for a single record.
	UncertainThrough int `json:"uncertain_through,omitempty"`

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
	case r.Sent == 1 && r.accepted == 1 && r.Offset == nil:
		text += fmt.Sprintf(": partition %d, behind the delayed records that are due", *r.Partition)
	case r.Sent == 1 && r.accepted == 1:
		text += fmt.Sprintf(": partition %d, offset %d", *r.Partition, *r.Offset)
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

// A sendFailure is the error of a line or payload, or of the batch that begins with it.
type sendFailure struct {
	cause error
	at    payloads.Position
	last  int // the number of the last line or payload of the call; 0 if no call has failed
}

// sendFailed returns the error for a failure. next is the first line or payload that is still to be sent.
func (a *app) sendFailed(result sendResult, f *sendFlags, failure *sendFailure, next int) error {
	unit, n := f.input.unit(failure.at), failure.at.Number
	result.EmptyLines = failure.at.Blank
	result.StoppedAt = &next
	result.Uncertain = errors.Is(failure.cause, broker.ErrUnknownOutcome)
	if result.Uncertain && failure.last > n {
		result.UncertainThrough = failure.last
	}
	if a.json {
		_ = a.printJSON(result) // the cause is more important
	}
	mayRepeat := f.hasIDs() && !f.options.Latest
	progress := "Sent " + figure.Count(result.Sent, "record")
	if result.accepted > result.Sent {
		progress += " (skipped " + figure.Count(*result.Duplicates, "duplicate") + ")"
	}
	uncertain, id, it := fmt.Sprintf("%s %d", unit, n), "its id makes", "that "+unit
	if result.UncertainThrough != 0 {
		uncertain = fmt.Sprintf("the batch of %ss %d through %d", unit, n, failure.last)
		id, it = "its ids make", "that batch"
	}
	switch {
	case result.Uncertain && mayRepeat:
		progress += fmt.Sprintf(". Whether %s was sent is unknown, but %s it safe to send again "+
			"within the id window; nothing after it was sent.", uncertain, id)
	case result.Uncertain:
		progress += fmt.Sprintf(". Whether %s was sent is unknown, so check with peek; nothing after it was sent.",
			uncertain)
	case next == 1 && (f.input.hasLines() || f.input.hasFile()):
		progress = "Nothing was sent."
	default:
		progress += fmt.Sprintf(", and nothing from %s %d on.", unit, next)
	}
	if f.input.hasLines() && next > 1 && (next > f.input.fromLine || failure.last > 0) {
		progress += fmt.Sprintf("\nTo continue with the same %ss, add --from-line %d", unit, next)
		if result.Uncertain && !mayRepeat {
			progress += fmt.Sprintf(", or %d if %s was sent", failure.last+1, it)
		}
	}
	return fmt.Errorf("%s %d: %w\n%s", unit, n, failure.cause, progress)
}
