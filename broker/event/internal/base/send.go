package base

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// SendOptions has the fields of event.SendOptions, where they are explained. The two types convert to each other.
type SendOptions struct {
	Key       string
	Headers   []Header
	Time      time.Time
	Partition *int
	Timeout   time.Duration
	Delay     time.Duration `level:"4"`
	NotBefore time.Time     `level:"4"`
}

// CheckTexts validates the payload, the key and the headers of a record, which share a limit (EX-15).
func CheckTexts(limits *broker.Limits, payload, key string, headers []Header) error {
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
		return nil
	}
	argument := "key"
	if padded(key)+len(payload) <= limits.MaxPayload {
		argument = "headers"
	}
	return Invalid(argument,
		"key and headers count as %d bytes and the payload has %d, but the option max_payload is %d",
		size, len(payload), limits.MaxPayload)
}

// CheckSendMany validates the number of records and the timeout of SendMany.
func CheckSendMany(records int, timeout time.Duration) error {
	return cmp.Or(broker.CheckCount("records", records, MaxBatch), CheckTimeout(timeout))
}

// Sent is the result of a call that sends to a file or a cluster.
type Sent struct {
	Position Position // of a single record
	Waiting  int64    // the number of the call if it waits for room, otherwise 0

	Positions []Position `level:"4"` // of a batch

	BehindBatch bool `level:"5"` // the call waits, and so does an earlier batch of the topic
}
