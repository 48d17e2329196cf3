// Code generated from package base by cabi/generate. DO NOT EDIT.

package event

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// A History sums up the settled records that a topic keeps; see [Broker.Retain]. Without any limit, the topic keeps
// none. A later version may add to its fields:
//
//   - Duration time.Duration: how long the history keeps a record; zero without this limit.
//   - MaxBytes int64: how many bytes the history keeps; zero without this limit.
//   - Records int64: the number of records in the history.
//   - Bytes int64: the size of these records, as it counts for the limit.
//   - Oldest []int64: the offset in each partition at which a group begins if it starts at the oldest record.
//   - Since time.Time: the earliest time of the partitions' first records in it; zero if none has a time.
type History = base.History

// A PendingRecord is a record that is in flight, has a failed attempt and is not settled, or keeps ending its worker.
// It is a result of [Broker.Pending]. A later version may add to its fields:
//
//   - Record ConsumerRecord: the record, with the attempt of its current or next delivery. Its delivery is 0 if it is
//     not in flight, or if poll has returned it.
//   - Member string: the member that holds the record; empty if it is not in flight.
//   - Since time.Time: when the member got the record; zero if it is not in flight, or if poll has returned it.
//   - RestsUntil time.Time: when its back-off ends or has ended; zero if it is in flight or has no back-off.
//   - Reason string: the reason of its last failed attempt; empty if none was given.
type PendingRecord = base.PendingRecord

// A GroupStatus sums up a group in all partitions. A later version may add to its fields:
//
//   - Name string: the name of the group.
//   - Order Order: which records the group handles one after the other.
//   - Members []string: the names of the members, sorted.
//   - Lag int: the number of records that are not settled, including dead letters that are delivered again.
//   - InFlight int: the number of records in flight.
//   - Retrying int: the number of records that have a failed attempt and are not settled.
//   - DeadLetters int: the number of dead letters.
//   - Oldest time.Time: the earliest time of the records at the committed offsets. It is zero if none has a time, as
//     after publish.
//   - Since time.Time: when the oldest delivery in flight began. It is zero if no record is in flight, or if poll has
//     returned all of them.
//   - Acknowledged int64: the number of deliveries that the group has ever acknowledged.
//   - Failed int64: the number of attempts that have ever failed.
//   - Reason string: the reason of the last failed attempt that had one; empty if none had.
//   - FailedAt time.Time: when the last attempt with a reason has failed; zero if none had a reason.
//   - Damaged int: the number of partitions in which a damaged block holds up the group.
//   - Redeliveries int: the number of dead letters that are delivered again. The lag includes them.
//   - WaitingSince time.Time: the earliest time of the records at the committed offsets, where a record that was
//     delayed counts from when it was due. It is zero if none has a time.
//   - PausedSince time.Time: when the group was paused. It is zero if the group is not paused.
//   - Replaying bool: whether the group has yet to settle records that have come from the history.
//   - FullWindows int: the number of partitions in which records wait although a worker could take them, because the
//     group is ordered by key and has reached its limit of unsettled records.
//   - HeldBack int: the number of records that the group has read, and that wait behind an earlier record of their key.
//     It is 0 if the group is ordered by partition.
type GroupStatus = base.GroupStatus

// Blocked counts the partitions of a topic that refuse records, although they are below their capacity. A later version
// may add to its fields:
//
//   - ByBytes int: the number of partitions that are blocked because the broker has reached its limit of bytes.
//   - ByBatch int: the number of partitions whose room is reserved for a batch that waits.
//   - ForDelays int: the number of partitions that refuse only delayed records, because those fill the capacity.
type Blocked = base.Blocked

// A TopicStatus sums up a topic at one instant. It is the result of [Broker.Inspect]. A later version may add to its
// fields:
//
//   - Partitions int: the number of partitions.
//   - Capacity int: the number of records that a partition can hold.
//   - Full int: the number of partitions that have reached the capacity.
//   - Retained int: the number of records in all partitions, without the history.
//   - Sent int64: the number of records that were ever published.
//   - Delayed int: the number of delayed records, which are not published yet.
//   - NextDue time.Time: when the earliest delayed record is due; zero if no record is delayed.
//   - Groups []GroupStatus: the groups, sorted by name.
//   - Blocked Blocked: the partitions that refuse records below their capacity.
//   - IDs int64: the number of ids whose window is not over.
//   - IDWindow time.Duration: how long the topic remembers an id at least.
//   - History History: the limits and the size of the history.
//   - HistoryCutAt time.Time: when a full disk or a full broker has last made the history drop records early. It is
//     zero if the history has all the records that its limits allow.
//   - UsedBytes int64: what the topic counts for the broker's limit of bytes, without the history. It is 0 if the
//     broker has no such limit.
//   - BrokerMaxBytes int64: the current limit of bytes for all topics together, or 0.
//   - Duplicates int64: the number of records that were ever dropped because the topic remembered their id.
type TopicStatus = base.TopicStatus

// A HeadStatus describes the record that a group settles next, of one key or partition. A later version may add to its
// fields:
//
//   - Offset int64: the record's offset.
//   - ID string: the record's id; empty if it has none.
//   - Attempt int: the number of its current or next attempt.
//   - Reason string: the reason of its last failed attempt; empty if none was given.
//   - Member string: the member that holds it; empty if it is not in flight.
//   - Since time.Time: when the member got it; zero if it is not in flight, or if poll has returned it.
//   - RestsUntil time.Time: when its back-off ends or has ended; zero if it is in flight or has no back-off.
type HeadStatus = base.HeadStatus

// A GroupRecordStatus says what has become of a record in one group. A later version may add to its fields:
//
//   - Name string: the name of the group.
//   - State RecordState: the state of the record in this group.
//   - Attempt int: the current or next attempt of a record that is running or retrying, or the last attempt of a dead
//     letter. In other states it is 0.
//   - Reason string: the reason of the last failed attempt, if the record is running, retrying or a dead letter. In
//     other states it is empty.
//   - Delivery int64: the number with which a dead letter is redelivered or discarded. In other states it is 0, with
//     one exception: if a later record has taken a dead letter's id and is forgotten, the state is unknown, and the
//     delivery, attempt and reason describe the outdated dead letter.
//   - WaitsFor WaitCause: what keeps the record from being settled. It is empty unless the record is delayed, waiting,
//     running or retrying.
//   - Head *HeadStatus: the record that must be settled first: the next record of the same key, or with order by
//     partition of the same partition. That may be the record itself. It is missing if the record is delayed or
//     settled, or if the group has yet to read a record of this key.
type GroupRecordStatus = base.GroupRecordStatus

// A RecordState is a string for the field State of a [GroupRecordStatus].
type RecordState = base.RecordState

// The values of a [RecordState]. A later version may add some.
const (
	// StateDelayed is "delayed": it has not entered its partition.
	StateDelayed RecordState = base.StateDelayed
	// StateWaiting is "waiting": it waits for a worker, or behind an earlier record.
	StateWaiting RecordState = base.StateWaiting
	// StateRunning is "running": it is in flight.
	StateRunning RecordState = base.StateRunning
	// StateRetrying is "retrying": it has failed, and waits for its next attempt.
	StateRetrying RecordState = base.StateRetrying
	// StateDeadLetter is "dead_letter": it is among the group's dead letters.
	StateDeadLetter RecordState = base.StateDeadLetter
	// StateDropped is "dropped": it was cancelled, discarded or skipped.
	StateDropped RecordState = base.StateDropped
	// StateHandled is "handled": the group has acknowledged it.
	StateHandled RecordState = base.StateHandled
	// StateUnknown is "unknown": it was never sent, or the topic no longer knows.
	StateUnknown RecordState = base.StateUnknown
)

// A WaitCause is a string for the field WaitsFor of a [GroupRecordStatus].
type WaitCause = base.WaitCause

// The values of a [WaitCause]. A later version may add some.
const (
	// WaitHandler is "handler": a member has it, and has not settled it.
	WaitHandler WaitCause = base.WaitHandler
	// WaitDelay is "delay": it is not due.
	WaitDelay WaitCause = base.WaitDelay
	// WaitSalvage is "salvage": a damaged block holds it up.
	WaitSalvage WaitCause = base.WaitSalvage
	// WaitPause is "pause": the group is paused.
	WaitPause WaitCause = base.WaitPause
	// WaitWorker is "worker": the group has no members.
	WaitWorker WaitCause = base.WaitWorker
	// WaitKey is "key": the head is another record of its key.
	WaitKey WaitCause = base.WaitKey
	// WaitPartition is "partition": the head is another record of its partition.
	WaitPartition WaitCause = base.WaitPartition
	// WaitBackoff is "backoff": its back-off has not ended.
	WaitBackoff WaitCause = base.WaitBackoff
	// WaitRoom is "room": it is due, but its partition is full.
	WaitRoom WaitCause = base.WaitRoom
	// WaitWindow is "window": records of other keys fill the group's window.
	WaitWindow WaitCause = base.WaitWindow
	// WaitIsolation is "isolation": it or another record may have crashed a process, and must run apart.
	WaitIsolation WaitCause = base.WaitIsolation
	// WaitTurn is "turn": it can run as soon as a member asks, and earlier records are taken.
	WaitTurn WaitCause = base.WaitTurn
)

// A RecordStatus says what has become of the record with an id. It is the result of [Broker.Find]. A later version may
// add to its fields:
//
//   - State RecordState: the first of delayed, dead_letter, retrying, running, waiting, dropped, unknown and handled
//     that the record has in any group. A group that was added too late for the record does not count.
//   - Partition int: the record's partition; -1 if the record is unknown.
//   - Offset int64: the record's offset; -1 if it is unknown, and -2 if it is delayed or was cancelled.
//   - Due time.Time: when the record is due; zero if it is not delayed.
//   - Groups []GroupRecordStatus: what has become of the record in each group, sorted by name.
//   - Record *ConsumerRecord: the record, with 0 as its attempt and delivery. It is missing if the topic has deleted
//     the record, or if its block is damaged.
type RecordStatus = base.RecordStatus

// A Problem is something that an operator should look at. It is a result of [Broker.Problems]. A pause is no problem,
// and neither is the wait that it causes. A later version may add to its fields:
//
//   - Kind ProblemKind: the kind of the problem.
//   - Topic string: the topic; empty if the problem belongs to the whole broker.
//   - Group string: the group; empty unless the problem belongs to a group.
//   - Text string: what is wrong, in sentences for people. They contain names, but no other text from users.
//   - Advice string: what to do, in sentences for people.
//   - Records int: the number of records that the problem is about; 0 if it is about none.
//   - Reason string: why the record or the first dead letter has failed; may be empty.
//   - Record *PendingRecord: the record that is stuck or has failed most often; nil for other kinds.
type Problem = base.Problem

// A ProblemKind is a string for the field Kind of a [Problem].
type ProblemKind = base.ProblemKind

// The values of a [ProblemKind]. A later version may add some.
const (
	// ProblemDamaged is "damaged": a damaged block holds up a group.
	ProblemDamaged ProblemKind = base.ProblemDamaged
	// ProblemDiskFull is "disk_full": the disk of a file or cluster may refuse a record.
	ProblemDiskFull ProblemKind = base.ProblemDiskFull
	// ProblemSuspects is "suspects": records wait because some may have crashed a process.
	ProblemSuspects ProblemKind = base.ProblemSuspects
	// ProblemStuck is "stuck": a record is 10 seconds in flight.
	ProblemStuck ProblemKind = base.ProblemStuck
	// ProblemWindowFull is "window_full": failing or stuck records hold up other keys.
	ProblemWindowFull ProblemKind = base.ProblemWindowFull
	// ProblemFailing is "failing": a record has failed twice, or waits 5 more seconds.
	ProblemFailing ProblemKind = base.ProblemFailing
	// ProblemNoMembers is "no_members": records wait or are overdue, and the group has no members.
	ProblemNoMembers ProblemKind = base.ProblemNoMembers
	// ProblemFull is "full": a partition refuses records.
	ProblemFull ProblemKind = base.ProblemFull
	// ProblemDiskNearlyFull is "disk_nearly_full": a file can grow only a little.
	ProblemDiskNearlyFull ProblemKind = base.ProblemDiskNearlyFull
	// ProblemNearlyFull is "nearly_full": the broker has used 80% of its limit of bytes.
	ProblemNearlyFull ProblemKind = base.ProblemNearlyFull
	// ProblemDeadLetters is "dead_letters": a group has dead letters.
	ProblemDeadLetters ProblemKind = base.ProblemDeadLetters
	// ProblemBehind is "behind": a record has waited for 5 minutes, for another cause.
	ProblemBehind ProblemKind = base.ProblemBehind
	// ProblemNoGroups is "no_groups": a topic has records but no group.
	ProblemNoGroups ProblemKind = base.ProblemNoGroups
)
