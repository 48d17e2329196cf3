package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// The types in this file are aliases, because the packages below internal use them, too. Their documentation does
// not show the fields and methods, so each comment lists them. The results that can grow are in results.go.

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

// A Receipt is the result of [Broker.Send]. Its fields are:
//
//	Partition int   // from 0
//	Offset    int64 // in its partition, from 0; or Delayed
//	Duplicate bool  // nothing was sent, and the position comes from the first record with the ID
type Receipt = base.Receipt

// A DelayedRecord is an element of [Broker.Delayed]. Its fields are:
//
//	Record   ConsumerRecord // its Offset is Delayed, and its Attempt and Delivery are 0
//	Due      time.Time
//	Sequence int64 // orders the records that are due at the same time
type DelayedRecord = base.DelayedRecord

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
//	Size() int                         // the bytes that the record takes in a buffer of C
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
	// and before that as Retry with the back-off. For these members, Retry is Fail with a back-off of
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
// next attempt. With [ByKey], only the record is in a back-off. It is at most [MaxWait], rounded up to milliseconds.
// With [Keep] and [Fail] it must be 0.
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
// fixes it. The zero value means the group's order. For a new group, it means [ByKey] in a broker from eventbroker.At,
// and [ByPartition] in other brokers.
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
//	DeadLetters int       // number of records that Failures returns
//	InFlight    bool      // whether a record is in flight
//	Since       time.Time // when Next returned that record; zero if another call did
type GroupPartition = base.GroupPartition

// A Retention has the limits of a history; see [Broker.Retain]. A limit of 0 is none, but the zero Retention keeps
// nothing. Its fields are:
//
//	Duration time.Duration // for which a record stays after all groups have settled it; at most MaxDelay
//	MaxBytes int64         // of the whole history, counted as for the option MaxBytes
type Retention = base.Retention
