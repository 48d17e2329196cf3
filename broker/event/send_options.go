package event

import (
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// SendOptions are the options of [Broker.Send]. The zero value has the defaults.
type SendOptions struct {
	// Key says what the record is about, for example the number of an order. A group ordered [ByKey] handles the
	// records of a key in order, one at a time. They are in the same partition: the partition that Kafka's Java
	// producer chooses. Without a key, which is the default, such a group keeps no order, and the partitions take
	// turns.
	Key string
	// Headers carry data beside the payload, for example "traceparent".
	Headers []Header
	// Time is the time of the record, from 1970 through 9999. It is truncated to milliseconds.
	// The default is the current time.
	Time time.Time
	// Partition replaces the choice by key. The default is nil.
	Partition *int
	// Timeout is how long to wait for room, at most [MaxWait], or [Forever] to wait until the context ends. By default
	// Send does not wait for room, even if its context has a deadline. This option does not shorten the wait in an
	// outage; the Timeout with which the broker was opened does.
	Timeout time.Duration
	// Delay keeps the record out of its partition for this long, at most [MaxDelay]. Until then it holds
	// back no other record. Send returns the offset [Delayed], and does not wait for room: a partition can have
	// as many delayed records as its capacity. The default, 0, means no delay.
	//
	// The record joins the order of its key when it is due. If very many are due, later records queue behind them,
	// and have the offset [Delayed], too.
	Delay time.Duration
	// NotBefore is Delay with a point in time. Set at most one of the two.
	NotBefore time.Time
	// ID makes it safe to repeat the call. While the topic remembers the ID, another record with it is a duplicate:
	// it is not published, and gets the position of the first. See [Broker.SetIDWindow] for how long that is. An ID
	// has at most [MaxID] bytes of UTF-8. The default, "", means none.
	ID string
	// replace is always false. It gives the struct the layout of its stored form.
	replace bool //nolint:unused // see above
	// Latest is for an ID that names a job: the record is never a duplicate, so a repeated call sends it again. It
	// replaces a delayed record with the same ID. If the earlier record is published already, both are handled. It
	// needs an ID, but no delay. With Latest, Send does not wait for room. The default is false.
	Latest bool
}

// A ProducerRecord is one record of [Broker.SendMany]. Beside the payload, its fields have the meaning and the
// defaults that they have in [SendOptions].
type ProducerRecord struct {
	Payload   string
	Key       string
	Headers   []Header
	Time      time.Time
	Partition *int
	Delay     time.Duration
	NotBefore time.Time
	ID        string
	replace   bool //nolint:unused // as in SendOptions
	Latest    bool
}

// stored returns the options in the form that calls store. It copies nothing, because every send needs it.
func (o *SendOptions) stored() *base.SendOptions { return (*base.SendOptions)(unsafe.Pointer(o)) }

// storedRecords is [SendOptions.stored] for a batch.
func storedRecords(records []ProducerRecord) []base.ProducerRecord {
	return unsafe.Slice((*base.ProducerRecord)(unsafe.Pointer(unsafe.SliceData(records))), len(records))
}
