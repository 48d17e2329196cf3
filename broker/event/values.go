package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// The types in this file are aliases, because the packages below internal use them, too. Their documentation does
// not show the fields and methods, so each comment lists them.

// A Record is a record returned by a poll. Its fields are:
//
//	Topic     string
//	Partition int   // from 0
//	Offset    int64 // in its partition, from 0
//	Payload   string
type Record = base.Record

// A Message is one item of [Broker.PublishMany]. Its fields are:
//
//	Partition int    // from 0
//	Payload   string // as for Publish
type Message = base.Message

// A Position identifies a record within its topic. Its fields are:
//
//	Partition int   // from 0
//	Offset    int64 // in its partition, from 0
type Position = base.Position

// A Receipt is the result of [Broker.SendWithReceipt]. Its fields are:
//
//	Partition int   // from 0
//	Offset    int64 // in its partition, from 0; or Delayed
//	Duplicate bool  // nothing was sent, and the position is that of the first record with the ID
type Receipt = base.Receipt

// A DelayedRecord is an element of [Broker.Delayed]. Its fields are:
//
//	Record   ConsumerRecord // its Offset is Delayed, and its Attempt and Delivery are 0
//	Due      time.Time
//	Sequence int64 // orders the records that are due at the same time
type DelayedRecord = base.DelayedRecord

// A ProducerRecord is one record of [Broker.SendMany]. Beside the payload, its fields have the meaning and the
// defaults that they have in [SendOptions]:
//
//	Payload   string
//	Key       string
//	Headers   []Header
//	Time      time.Time
//	Partition *int
//	Delay     time.Duration
//	NotBefore time.Time
//	ID        string
//	Replace   bool
//	Latest    bool
type ProducerRecord = base.ProducerRecord

// A Header is a name with a value. A record may have several headers of the same name. Its fields are:
//
//	Name  string
//	Value string
type Header = base.Header

// Attributes are the key, the headers, the time and the ID of a record. Records that were not published
// with [Broker.Send] have none: the string is then empty. Its methods are:
//
//	Key() string                        // "" if the record has no key
//	Time() time.Time                    // when it was sent, or the time that the sender has set, in milliseconds
//	Headers() iter.Seq2[string, string] // the names and values, in the order in which they were given
//	Header(name string) string          // the value of the first header with this name, or ""
//	ID() string                         // "" if the record has no ID
//
// The string is a frame of the C interface: { number time; string key; list of { string name; string value; }
// headers; string id; }, without an empty id. Do not convert other strings to this type; use [NewAttributes]. The
// JSON of a record leaves the frame out, because it is not text.
type Attributes = base.Attributes

// NewAttributes returns the attributes for a record that you create yourself, for example to test
// a handler.
func NewAttributes(key string, headers []Header, at time.Time) Attributes {
	frame := make([]byte, 0, base.AttributesSize(key, headers))
	return Attributes(base.AppendAttributes(frame, key, headers, at))
}

// A ConsumerRecord is a record returned by [Consumer.Next], or a dead letter. Its fields are:
//
//	Topic      string
//	Partition  int   // from 0
//	Offset     int64 // in its partition, from 0
//	Payload    string
//	Attributes       // key, headers and time of a record from Send
//	Attempt    int   // 1 plus the number of failed attempts
//	Delivery   int64 // number of this delivery, which the broker never uses again
//
// It has the methods of [Attributes], and these, of which Settle and Size have a pointer receiver:
//
//	Settle(outcome Outcome) Settlement // a settlement of the record for the following call of Next
//	Size() int                         // the bytes that NextOptions.Room counts for the record
//	String() string                    // topic/partition/offset and at most 100 bytes of the payload
type ConsumerRecord = base.ConsumerRecord

// An Outcome is a string that says what a worker did with a record.
type Outcome = base.Outcome

// The outcomes. Their values are their names in lower case.
const (
	Ack     Outcome = base.Ack     // done: the group continues with the next record
	Retry   Outcome = base.Retry   // the attempt failed: the record is delivered again
	Reject  Outcome = base.Reject  // the attempt failed: the record becomes a dead letter, and the group continues
	Release Outcome = base.Release // there was no attempt: the record is delivered again with the same attempt
	Keep    Outcome = base.Keep    // nothing changes: the result says whether the delivery is still in flight

	// Fail is for members with [Rules]: the attempt failed. It acts as Reject in the last attempt,
	// and before that as Retry with the back-off. For these members, Retry is Fail with a rest of
	// your choice.
	Fail Outcome = base.Fail
)

// A Settlement ends a delivery, except with [Keep]. Its fields are:
//
//	Partition int
//	Delivery  int64 // from the ConsumerRecord
//	Outcome   Outcome
//	Rest      time.Duration
//
// Rest is how long [Consumer.Next] then takes nothing from the partition for this group, for example before the
// next attempt. With [ByKey], only the record rests. It is at most [MaxWait], rounded up to milliseconds. With
// [Keep] and [Fail] it must be 0.
type Settlement = base.Settlement

// Results of settlements.
const (
	// Settled is 1: the delivery has ended, or is in flight with [Keep].
	Settled = base.Settled
	// Late is 0: the delivery had ended before, and nothing has changed.
	Late = base.Late
	// NoRoom is -1: there is no room for another dead letter, so the record is delivered again after at least
	// a second.
	NoRoom = base.NoRoom
	// DeadLettered is 2: the last attempt that the member's [Rules] allow has failed, so the record is a dead letter.
	DeadLettered = base.DeadLettered
)

// Taken is what [Consumer.Next] returns. Its fields are:
//
//	Settled []int // for each settlement Settled, Late, NoRoom or DeadLettered
//	Records []ConsumerRecord
type Taken = base.Taken

// A Failure is a dead letter with its cause. Its fields are:
//
//	Record ConsumerRecord // as it was last delivered
//	Reason string         // for example the error of the handler; empty if none was given
//	Member string         // that had the record
//	Time   time.Time      // when it became a dead letter; zero if a client of version 0.1.0 has rejected it
type Failure = base.Failure

// An Order is a string that says which records a group handles one after the other. The call that creates the group
// fixes it. For a broker from eventbroker.At, the zero value means the group's order, and [ByKey] for a new group.
// For other brokers, it means [ByPartition].
type Order = base.Order

// The orders. Their values are "partition" and "key".
const (
	// ByPartition gives each partition to one member, which handles the partition's records one at a time.
	ByPartition Order = base.ByPartition
	// ByKey lets any member take any record, but only one of each key at a time, in order. Records without
	// a key have no order. A record that fails holds back only its key.
	ByKey Order = base.ByKey
)

// A Rebalance is a change of the partitions that a member owns. Both its fields are in ascending order:
//
//	Revoked  []int // now belong to another member, or have done so meanwhile
//	Assigned []int // now belong to this member
type Rebalance = base.Rebalance

// A TopicDescription is the state of a topic at one instant. Its fields are:
//
//	Partitions []PartitionDescription
//	Groups     []GroupDescription // sorted by name
type TopicDescription = base.TopicDescription

// A PartitionDescription is the state of a partition's log. Its fields are:
//
//	Earliest int64 // offset of the earliest record, or Next if the partition is empty
//	Next     int64 // offset of the next record that will be published
//	Retained int   // number of records
type PartitionDescription = base.PartitionDescription

// A GroupDescription is the state of a group. Its fields are:
//
//	Name       string
//	Members    []string // sorted
//	Partitions []GroupPartition
type GroupDescription = base.GroupDescription

// A GroupPartition is the state of a group in one partition. Its fields are:
//
//	Owner       *string   // the member that owns the partition; nil without members, or in order of keys
//	Committed   int64     // offset of the first record that the group has not acknowledged
//	Lag         int       // number of records from there on, plus dead letters that are delivered again
//	Attempts    int       // how often the record at Committed has failed
//	DeadLetters int       // number of records that DeadLetters returns
//	InFlight    bool      // whether a record is in flight
//	Since       time.Time // when Next returned that record; zero if another call did
type GroupPartition = base.GroupPartition

// TopicDetails are the facts about a topic that a [TopicDescription] does not have. Its fields are:
//
//	Delayed int            // number of delayed records
//	NextDue time.Time      // when the earliest is due; zero if no record is delayed
//	Groups  []GroupDetails // sorted by name
type TopicDetails = base.TopicDetails

// GroupDetails count the records that a group is working on. Its fields are:
//
//	Name     string
//	Order    Order
//	InFlight int
//	Retrying int // not settled, and with a failed attempt
//	HeldBack int // behind an earlier record of their key; 0 in order of partitions
type GroupDetails = base.GroupDetails

// A TopicStatus sums up a topic at one instant. A time that is missing is zero. Its fields are:
//
//	Partitions int
//	Capacity   int           // of each partition
//	Full       int           // number of partitions that have reached the capacity
//	Retained   int           // number of records, without the history
//	Sent       int64         // number of records that were ever published
//	Delayed    int           // number of delayed records
//	NextDue    time.Time     // when the earliest is due
//	Groups     []GroupStatus // sorted by name
//	Blocked    Blocked       // the partitions that refuse records for other causes
//	IDs        int64         // number of IDs whose window is not over
//	IDWindow   time.Duration // see [Broker.SetIDWindow]
//	History    History
//
//	HistoryCutAt time.Time // when a full disk or broker has cut the history short, or zero
type TopicStatus = base.TopicStatus

// A Retention has the limits of a history; see [Broker.Retain]. A limit of 0 is none, but the zero Retention keeps
// nothing. Its fields are:
//
//	Duration time.Duration // for which a record stays after all groups have settled it; at most MaxDelay
//	MaxBytes int64         // of the whole history, counted as for the option MaxBytes
type Retention = base.Retention

// A History sums up the settled records that a topic keeps. Its fields are:
//
//	Duration time.Duration // of the Retention
//	MaxBytes int64         // of the Retention
//	Records  int64
//	Bytes    int64
//	Oldest   []int64       // by partition: the offset that the start Oldest stands for
//	Since    time.Time     // the earliest time of the partitions' first records in it; zero if none has a time
type History = base.History

// Blocked counts the partitions of a topic that refuse records, although they are below their capacity. Its fields are:
//
//	ByBytes   int // the broker has reached MaxBytes
//	ByBatch   int // a batch that waits has reserved their room
//	ForDelays int // they have as many delayed records as the capacity, and refuse only those
type Blocked = base.Blocked

// A GroupStatus sums up a group. Its fields are:
//
//	Name         string
//	Order        Order
//	Members      []string  // sorted
//	Lag          int       // records that are not settled, including dead letters that are delivered again
//	InFlight     int
//	Retrying     int       // not settled, and with a failed attempt
//	DeadLetters  int
//	Oldest       time.Time // the earliest time of the records that are first in their partitions; Publish sets none
//	Since        time.Time // when the oldest delivery in flight began; Poll sets none
//	Acknowledged int64     // deliveries, since the group exists
//	Failed       int64     // attempts, since the group exists
//	Reason       string    // of the last failed attempt that had one
//	FailedAt     time.Time // of that attempt
//	Damaged      int       // partitions in which a damaged block of a file holds up the group
//	Redeliveries int       // the part of Lag that is dead letters
//	WaitingSince time.Time // Oldest, but a record that was delayed counts from when it was due
//	PausedSince  time.Time // zero unless the group is paused
//	Replaying    bool      // whether it has yet to settle records of the history
//	FullWindows  int       // number of partitions in which records wait because its window is full
type GroupStatus = base.GroupStatus

// A PendingRecord is a record that is in flight, or has a failed attempt and is not settled. Its fields are:
//
//	Record     ConsumerRecord // with the Attempt of its current or next delivery
//	Member     string         // that has it in flight, or empty
//	Since      time.Time      // when Next returned it; zero if it is not in flight by that call
//	RestsUntil time.Time      // the end of its rest, which may be over; zero if it is in flight or has none
//	Reason     string         // of its last failed attempt
//
// The Delivery of the record is 0 unless [Consumer.Next] has put it in flight.
type PendingRecord = base.PendingRecord

// A RecordStatus is the result of [Broker.Find].
type RecordStatus = base.RecordStatus

// A GroupRecordStatus says what has become of a record in one group.
type GroupRecordStatus = base.GroupRecordStatus

// A RecordState is a string that names the state of a record in a group.
type RecordState = base.RecordState

// The states. Their values are "delayed", "dead_letter" and so on.
const (
	StateDelayed    RecordState = base.StateDelayed    // it has not entered its partition
	StateWaiting    RecordState = base.StateWaiting    // it waits for a worker, or behind an earlier record
	StateRunning    RecordState = base.StateRunning    // it is in flight
	StateRetrying   RecordState = base.StateRetrying   // it has failed, and waits for its next attempt
	StateDeadLetter RecordState = base.StateDeadLetter // it is among the group's dead letters
	StateDropped    RecordState = base.StateDropped    // it was cancelled, discarded or skipped
	StateHandled    RecordState = base.StateHandled    // the group has acknowledged it
	StateUnknown    RecordState = base.StateUnknown    // it was never sent, or the topic has forgotten its id
)

// A Problem is an element of [Broker.Problems].
type Problem = base.Problem

// A ProblemKind is a string that names a kind of problem, such as "failing" or "dead_letters".
type ProblemKind = base.ProblemKind
