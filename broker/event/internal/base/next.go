package base

import (
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// An Outcome is what a worker did with a record.
type Outcome string

// The outcomes; package event explains them.
const (
	Ack     Outcome = "ack"
	Retry   Outcome = "retry"
	Reject  Outcome = "reject"
	Release Outcome = "release"
	Keep    Outcome = "keep"
	Fail    Outcome = "fail"
)

// The results of settlements; package event explains them.
const (
	Settled      = 1
	Late         = 0
	NoRoom       = -1
	DeadLettered = 2

	// FailedReturn is only for the releases of services and loops: the record had no free return left (SV-39).
	FailedReturn = 3
)

// A Settlement ends a delivery, except with [Keep].
type Settlement struct {
	Partition int
	Delivery  int64 // from [ConsumerRecord]
	Outcome   Outcome
	// Rest is how long Next then takes nothing from the partition for this group, for example before the
	// next attempt. With [ByKey], only the record is in a back-off. It is at most [MaxWait], rounded up to
	// milliseconds. With [Keep] and [Fail] it must be 0.
	Rest time.Duration
}

// CheckSettlement validates everything except the partition. hasRules says whether the member has [Rules].
func CheckSettlement(s *Settlement, hasRules bool) error {
	if err := CheckDelivery(s.Delivery); err != nil {
		return err
	}
	switch o := s.Outcome; {
	case o == Ack, o == Retry, o == Reject, o == Release:
	case o == Keep, o == Fail && hasRules:
		if s.Rest != 0 {
			return Invalid("rest", "%v is not 0, but the outcome is %s", s.Rest, strings.Clone(string(o)))
		}
	case o == Fail:
		return Invalid("outcome", `"fail" is only for members that have joined with rules (join_with)`)
	case hasRules:
		return Invalid("outcome", "%s is not ack, fail, retry, reject, release or keep", strconv.Quote(string(o)))
	default:
		return Invalid("outcome", "%s is not ack, retry, reject, release or keep", strconv.Quote(string(o)))
	}
	return CheckWait("rest", s.Rest)
}

// Taken is what Next returns.
type Taken struct {
	Settled []int // for each settlement [Settled], [Late], [NoRoom] or [DeadLettered]
	Records []ConsumerRecord
}

// NextOptions are the options of a call that settles and takes records.
type NextOptions struct {
	// Timeout is how long the call waits for a record, at most [MaxWait], or [Forever] to wait
	// until its context ends.
	Timeout time.Duration
	// Room is the size of the caller's buffer in bytes. A record takes the Size of its [ConsumerRecord].
	// Records that do not fit come with the next call, so the buffer must have room for
	// [MaxRecordSize]. 0 means no limit.
	Room int
	// Now is the time of a call that does not wait. By default, the call reads the clock.
	Now time.Time
	// Reason is kept with each record that the call makes a dead letter. It is
	// cut to [MaxReason] bytes, and each byte that is not valid UTF-8 becomes a question mark.
	Reason string
	// BlockThread is for the C library: it makes the call wait in the kernel, and not in Go's scheduler. That wakes a
	// thread of C sooner. It only has an effect in memory on Linux. Do not set it in a bubble of [testing/synctest].
	BlockThread bool
}

// CheckNext validates the arguments of Next that do not depend on the topic.
func CheckNext(maxRecords int, o *NextOptions) error {
	if err := CheckTime("now", o.Now); err != nil {
		return err
	}
	if err := broker.CheckRange("max_records", maxRecords, 0, MaxRecords); err != nil {
		return err
	}
	return CheckTimeout(o.Timeout)
}

// A Batch is what a call of Next must know about the batch of a loop (SV-21). The zero value is for all other calls.
type Batch struct {
	State BatchState
	// Failed says that the settlements belong to a failed batch, so no record is known to be at fault.
	Failed bool
	// Closed is set by a call for a [BegunBatch] that ends because a record cannot join the batch.
	Closed bool

	// With IsTimed, a client of a file or a cluster sets Asked before each of its calls.
	IsTimed bool
	Asked   time.Time

	// With SyncsLater, a call to a file that must not wait may take records that the disk lacks. It then sets Unsynced
	// to the position for which the caller must wait before it uses them.
	SyncsLater bool
	Unsynced   int64

	// Losses is set by such a client; see [NextResult].
	Losses []Loss
}

// A BatchState says whether a call takes records for a batch.
type BatchState int

// The states of a batch.
const (
	NoBatch    BatchState = iota
	EmptyBatch            // the batch has no record yet
	BegunBatch            // the batch has a record in its first attempt
)

// NextResult is the result of Next in a file or a cluster, where no call waits. Without records, it says
// what the client should do instead of waiting.
type NextResult struct {
	Settled []int
	Records []ConsumerRecord

	Repeat bool `level:"4"` // the call has moved records, and another call may take one (EX-23)
	Return bool `level:"4"` // a record is available, but not for this call, for example because it does not fit

	Quarantined uint64 `level:"5"` // the set of partitions in which a damaged block holds up records (FI-10)

	Losses []Loss `level:"7"` // by record; empty if all are NotLost
}

// A Loss says how the last delivery of a record has ended with its process or its connection.
type Loss int32

// The losses. Their numbers are stored.
const (
	NotLost        Loss = iota
	LostAlone           // the process had no other record
	LostWithOthers      // it had other records, too
	LostInStop          // the process was stopping, and the return was free (CL-12)
	KeepsReturning      // only the rules of level 8 set it, and no worker logs it
	LostInReturn        // the process was stopping or has closed its connection, and the return was not free (CL-18)
)
