package base

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// SendOptions has the layout of event.SendOptions, where the fields are explained.
//
// Only stored calls and clients before version 0.7 set Replace. It is Latest, but needs a delay, and the record is a
// duplicate if the earlier record with its id is published already.
type SendOptions struct {
	Key       string
	Headers   []Header
	Time      time.Time
	Partition *int
	Timeout   time.Duration
	Delay     time.Duration `level:"4"`
	NotBefore time.Time     `level:"4"`
	ID        string        `level:"5"`
	Replace   bool          `level:"5"`
	Latest    bool          `level:"6"`
}

// CheckTexts validates the payload, the key, the headers and the id of a record, which share a limit (EX-15).
func CheckTexts(limits *broker.Limits, payload, key string, headers []Header, id string) error {
	if err := limits.CheckPayload(payload); err != nil {
		return err
	}
	if err := limits.CheckText("key", key); err != nil {
		return err
	}
	for i, h := range headers {
		if err := cmp.Or(broker.CheckUTF8("name", h.Name), limits.CheckText("value", h.Value)); err != nil {
			return InvalidItem(err, "headers", "header", i)
		}
	}
	size := AttributesSize(key, headers) - minAttributes
	if size+len(payload) <= limits.MaxPayload {
		if id == "" {
			return nil
		}
		return checkIDFits(limits, id, size+len(payload))
	}
	argument := "key"
	if padded(key)+len(payload) <= limits.MaxPayload {
		argument = "headers"
	}
	return Invalid(argument,
		"key and headers count as %d bytes and the payload has %d, but the option max_payload is %d",
		size, len(payload), limits.MaxPayload)
}

// checkIDFits validates the id of a record whose other texts count as this many bytes.
func checkIDFits(limits *broker.Limits, id string, others int) error {
	if err := CheckID(id); err != nil || IDSize(id)+others <= limits.MaxPayload {
		return err
	}
	return Invalid("id", "counts as %d bytes and the rest of the record as %d, but the option max_payload is %d",
		IDSize(id), others, limits.MaxPayload)
}

// CheckSendMany validates the number of records and the timeout of SendMany.
func CheckSendMany(records int, timeout time.Duration) error {
	return cmp.Or(broker.CheckCount("records", records, MaxBatch), CheckTimeout(timeout))
}

// Sent is the result of a call that sends to a file or a cluster.
type Sent struct {
	Position Receipt // of a single record
	Waiting  int64   // the number of the call if it waits for room, otherwise 0

	Positions []Receipt `level:"4"` // of a batch

	// NeedsExpiry is true if the call waits, and the timeout of an earlier batch or the end of an id window may make
	// room for it.
	NeedsExpiry bool `level:"5"`
}

// Duplicates returns the number of the call's records that are duplicates.
func (s *Sent) Duplicates() (n int) {
	if s.Position.Duplicate {
		return 1
	}
	for _, r := range s.Positions {
		if r.Duplicate {
			n++
		}
	}
	return n
}

// CheckNamedID validates the id by which a call names a record, so it must not be empty.
func CheckNamedID(id string) error {
	if id == "" {
		return Invalid("id", "is empty")
	}
	return CheckID(id)
}
