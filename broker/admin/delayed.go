package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A Cursor is a position in the list of a topic's delayed records. The zero value is before the first record.
type Cursor struct {
	due      int64 // milliseconds since 1970
	sequence int64
}

// CursorAfter returns the position after the record.
func CursorAfter(d event.DelayedRecord) Cursor { return Cursor{max(d.Due.UnixMilli(), 0), d.Sequence} }

// String returns the cursor as DUE-SEQUENCE.
func (c Cursor) String() string { return fmt.Sprintf("%d-%d", c.due, c.sequence) }

// ParseCursor reads the result of [Cursor.String], or "" as the zero value. Its error completes a sentence about the
// text.
func ParseCursor(text string) (Cursor, error) {
	if text == "" {
		return Cursor{}, nil
	}
	first, second, _ := strings.Cut(text, "-")
	due, dueErr := strconv.ParseUint(first, 10, 63)
	sequence, sequenceErr := strconv.ParseUint(second, 10, 63)
	if dueErr != nil || sequenceErr != nil {
		return Cursor{}, errors.New("must look like 1893456000000-7, as the previous page has given it")
	}
	return Cursor{int64(due), int64(sequence)}, nil
}

// DelayedRecords returns the topic's delayed records after the cursor, by the time at which they are due. It reads
// pages of the given size, and ends after an error of the broker or of ctx.
func DelayedRecords(
	ctx context.Context, b *event.Broker, topic string, after Cursor, size int,
) iter.Seq2[event.DelayedRecord, error] {
	return func(yield func(event.DelayedRecord, error) bool) {
		for last := after; ; {
			page, err := b.Delayed(topic, time.UnixMilli(last.due), last.sequence, size)
			if err = cmp.Or(err, ctx.Err()); err != nil {
				yield(event.DelayedRecord{}, err)
				return
			}
			if len(page) == 0 { // a short page is not the end, because pages have a limit in bytes
				return
			}
			for _, record := range page {
				if !yield(record, nil) {
					return
				}
			}
			last = CursorAfter(page[len(page)-1])
		}
	}
}
