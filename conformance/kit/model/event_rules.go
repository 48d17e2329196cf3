package model

import (
	"math"
	"slices"
	"unicode/utf8"
)

// EventRules are the decisions of the contract. Everything else in the model is bookkeeping. A
// fault replaces one of the rules.
type EventRules struct {
	Capacity       Range                 // EB-01
	MaxPayload     Range                 // option of the constructor; 0 is the default
	PartitionCount Range                 // EB-02
	MaxRecords     Range                 // EB-12
	Offset         Range                 // EB-13, for ack and retry
	Batch          Range                 // EB-17, the number of items
	Partition      func(count int) Range // EB-13
	MaxTaken       Range                 // EX-01, max_records of next_at
	Now            Range                 // EX-01
	Timeout        Range                 // EX-12
	Delivery       Range                 // EX-04, the number of a delivery
	SettleBackoff  Range                 // EX-06
	MaxAttempts    Range                 // EX-19
	Backoff        Range                 // EX-19, also for max_backoff
	HandOverTime   Range                 // EX-19
	Delay          Range                 // EX-27
	MaxPage        Range                 // EX-30 to EX-32, max_records
	IDWindow       Range                 // EX-36
	MaxID          int64                 // EX-35, in bytes

	HistoryDuration Range // EX-44

	Identifier func(name string) bool
	Payload    func(payload string, limit int64) bool

	// Start returns where a new group begins in a partition (EB-07).
	Start func(*EventPartition) int64
	// Sort sorts the members of a group (EB-08).
	Sort func(members []string)
	// Assign returns the owner of each partition, or "" (EB-08).
	Assign func(*EventGroup) []string
	// HandOver returns the cursor after members changed. The owner may be the same
	// (EB-10).
	HandOver func(cursor EventCursor, owner string, log *EventPartition) EventCursor

	// Stored returns the bytes that count towards max_bytes (OP-03).
	Stored func(*Event) int64
	// Reserve returns the partitions from which a poll takes a record (EB-12).
	Reserve func(topic *EventTopic, group *EventGroup, member string, limit int64) []int
	// MayAck and MayRetry report whether the member has the record in flight. Acked and
	// Retried return the cursor after that (EB-13).
	MayAck   func(cursor EventCursor, member string, offset int64) bool
	MayRetry func(cursor EventCursor, member string, offset int64) bool
	Acked    func(EventCursor) EventCursor
	Retried  func(EventCursor) EventCursor
	// Removable reports whether a record can be removed (EB-14).
	Removable func(topic *EventTopic, partition int, offset int64) bool

	// Choose returns the partition for a key (EX-16).
	Choose func(key string, partitions int) int

	// Remembers returns the result of the first send if the topic remembers the id (EX-36).
	Remembers func(topic *EventTopic, id string) (EventReceipt, bool)

	// Take returns the partitions from which next_at takes a record, in order (EX-02).
	Take func(topic *EventTopic, group *EventGroup, member string, limit, now int64) []int
	// MaySettle reports whether the member has the delivery in flight (EX-04).
	MaySettle func(cursor EventCursor, member string, delivery int64) bool
	// HasRoom reports whether the group can keep another dead letter of the partition
	// (EX-07).
	HasRoom func(e *Event, group *EventGroup, partition int) bool

	// IsLast reports whether the record becomes a dead letter if this attempt fails. Otherwise
	// BackoffAfter returns the back-off (EX-19).
	IsLast       func(rules MemberRules, attempt int64) bool
	BackoffAfter func(rules MemberRules, attempt int64) int64
	// Jittered returns the back-off of a member with jitter (EX-19).
	Jittered func(backoff, delivery int64) int64

	// GoesOn reports whether the rules of the members protect the delivery when they change, and
	// the partition gets this owner. Deadline returns when the owner may end a hand-over (EX-20).
	GoesOn   func(group *EventGroup, cursor EventCursor, owner string) bool
	Deadline func(group *EventGroup, cursor EventCursor) int64
	// Reason returns what a dead letter keeps of a reason (EX-21).
	Reason func(reason string) string

	// Heads returns how many records of a window count for its 1,024 heads (EX-23).
	Heads func(EventWindow) int64

	// GivesWay reports whether a head leaves its turn to the dead letters of its key that are offered again (EX-24).
	GivesWay func(EventEntry) bool

	// Margin returns from how many bytes on the windows of a topic take room in a full broker (EX-24).
	Margin func(maxBytes int64) int64

	// Droppable returns the partition whose first record the history drops next, of those that may lose it (EX-45).
	Droppable func(topic *EventTopic, may func(*EventTopic, int) bool) (partition int, can bool)
	// StartOffset returns the offset that a start stands for (EX-47).
	StartOffset func(log *EventPartition, start int64) int64
	// AsksFor reports whether a start asks for a record that only a window still has (EX-47).
	AsksFor func(start int64, record EventRecord) bool

	// StaysUnsettled reports whether an unsettled record of the history is still unsettled. Exempt returns how many of
	// the last records of a partition's history are exempt from max_bytes (EX-49).
	StaysUnsettled func(topic *EventTopic, partition int, offset int64) bool
	Exempt         func(topic *EventTopic, partition int) int

	// BeginsReplay reports whether moving a group to the offset begins a replay of the partition (EX-50).
	BeginsReplay func(e *Event, topic *EventTopic, partition int, offset int64) bool
	// KeepsForNewGroup reports whether a history without limits keeps the first record of a partition (EX-62).
	KeepsForNewGroup func(e *Event, topic *EventTopic, partition int) bool
	// HistoryHasRoom reports whether replayed partitions may exceed their capacity.
	HistoryHasRoom func(*EventTopic) bool
	// CrowdsReplay reports whether the history must drop a record before the partition takes a new record.
	CrowdsReplay func(e *Event, topic *EventTopic, partition int) bool
}

// CorrectEventRules returns the rules of the contract.
func CorrectEventRules() EventRules {
	return EventRules{
		Capacity:       Range{1, 1000},
		MaxPayload:     Range{0, 1 << 20},
		PartitionCount: Range{1, 64},
		MaxRecords:     Range{1, 64},
		Offset:         Range{0, math.MaxInt64},
		Batch:          Range{0, 1024},
		Partition:      func(count int) Range { return Range{0, int64(count) - 1} },
		Identifier:     IsIdentifier,
		Payload:        IsPayload,
		Start:          (*EventPartition).firstUnsettled,
		Sort:           slices.Sort[[]string],
		Assign:         modulo,
		HandOver:       cancelWhereMoved,
		Stored:         storedBytes,
		Reserve:        readyPartitions,
		MayAck:         holdsDelivery,
		MayRetry:       holdsDelivery,
		Acked:          commit,
		Retried:        countFailure,
		Removable:      acknowledgedByAll,
		MaxTaken:       Range{0, 64},
		Now:            Range{0, 253_402_300_799_999},
		Timeout:        Range{0, 86_400_000},
		Delivery:       Range{1, math.MaxInt64},
		SettleBackoff:  Range{0, 86_400_000},
		Choose:         kafkaPartition,
		Take:           nextPartitions,
		MaySettle:      hasNumber,
		HasRoom:        keepsFewLetters,
		MaxAttempts:    Range{0, math.MaxInt32},
		Backoff:        Range{0, 86_400_000},
		IsLast:         reachesLimit,
		BackoffAfter:   doubled,
		Jittered:       shortened,
		HandOverTime:   Range{0, 86_400_000},
		Delay:          Range{0, 315_360_000_000},
		MaxPage:        Range{1, 1000},
		IDWindow:       Range{0, 315_360_000_000},
		MaxID:          256,
		Remembers:      recentOrKept,
		GoesOn:         bothHaveRules,
		Deadline:       endOfHandOver,
		Reason:         wholeCharacters,
		Heads:          headsWithoutBackoff,
		GivesWay:       isKeyedRecord,
		Margin:         func(maxBytes int64) int64 { return maxBytes / 8 },

		HistoryDuration:  Range{0, 315_360_000_000},
		Droppable:        enteredFirst,
		StartOffset:      firstSince,
		AsksFor:          arrivedSince,
		StaysUnsettled:   isUncommitted,
		Exempt:           allLeft,
		BeginsReplay:     isInThePast,
		KeepsForNewGroup: isWithinSurplus,
		HistoryHasRoom:   isBelowItsSize,
		CrowdsReplay:     exceedsTogether,
	}
}

// IsIdentifier reports whether a name has 1 to 64 bytes of A-Z a-z 0-9 _ - (EB-20).
func IsIdentifier(name string) bool {
	for _, b := range []byte(name) {
		upper := 'A' <= b && b <= 'Z'
		lower := 'a' <= b && b <= 'z'
		digit := '0' <= b && b <= '9'
		if !upper && !lower && !digit && b != '_' && b != '-' {
			return false
		}
	}
	return 1 <= len(name) && len(name) <= 64
}

// IsPayload reports whether a payload is valid UTF-8 within the limit, in bytes (EB-21).
func IsPayload(payload string, limit int64) bool {
	return utf8.ValidString(payload) && int64(len(payload)) <= limit
}

// earliestRetained returns the next offset if no record is retained (EB-07).
func earliestRetained(p *EventPartition) int64 {
	if len(p.Retained) == 0 {
		return p.Next
	}
	return p.Retained[0].Offset
}

// modulo gives partition p to the member at index p mod the number of members (EB-08).
func modulo(group *EventGroup) []string {
	owners := make([]string, len(group.Cursors))
	if len(group.Members) == 0 {
		return owners
	}
	for p := range owners {
		owners[p] = group.Members[p%len(group.Members)]
	}
	return owners
}

// cancelWhereMoved cancels the delivery if the owner changes. An empty group has the
// owner "" (EB-10).
func cancelWhereMoved(cursor EventCursor, owner string, _ *EventPartition) EventCursor {
	if owner != cursor.Owner {
		cursor = clearDelivery(cursor)
	}
	cursor.Owner = owner
	return cursor
}

// atCapacity reports whether the partition is full. Other partitions do not count
// (EB-05).
func atCapacity(e *Event, topic *EventTopic, partition int) bool {
	return e.occupied(topic, partition) >= e.Capacity
}

// readyPartitions returns partitions of the member in ascending order, if they have a
// record to read and none in flight (EB-12).
func readyPartitions(topic *EventTopic, group *EventGroup, member string, limit int64) []int {
	var ready []int
	for p, cursor := range group.Cursors {
		if int64(len(ready)) == limit {
			break
		}
		_, waiting := topic.Partitions[p].At(cursor.Committed)
		if cursor.Owner == member && cursor.InFlight == NoDelivery && waiting {
			ready = append(ready, p)
		}
	}
	return ready
}

// holdsDelivery reports whether the member has this offset in flight (EB-13).
func holdsDelivery(cursor EventCursor, member string, offset int64) bool {
	return cursor.Holder() == member && cursor.InFlight == offset
}

// commit moves the group to the next offset (EB-13).
func commit(cursor EventCursor) EventCursor {
	cursor.Committed++
	cursor.Attempts, cursor.Reason = 0, ""
	return clearDelivery(cursor)
}

// countFailure ends the delivery, and counts a failed attempt without a reason (EX-05).
func countFailure(cursor EventCursor) EventCursor {
	cursor.Attempts++
	cursor.Reason = ""
	return clearDelivery(cursor)
}

func clearDelivery(cursor EventCursor) EventCursor {
	cursor.InFlight, cursor.Previous, cursor.Delivery, cursor.Since = NoDelivery, "", 0, 0
	return cursor
}

// acknowledgedByAll also asks groups without members. Without groups, no record is
// removed (EB-14).
func acknowledgedByAll(topic *EventTopic, partition int, offset int64) bool {
	for _, group := range topic.Groups {
		if offset >= group.Cursors[partition].Committed {
			return false
		}
	}
	return len(topic.Groups) > 0
}

// nextPartitions begins after the last partition from which the member took a record. A
// partition is ready if nothing is in flight, it does not back off, and it has a dead letter
// that is offered again or a record to read (EX-02).
func nextPartitions(topic *EventTopic, group *EventGroup, member string, limit, now int64) []int {
	var ready []int
	for i := range group.Cursors {
		p := (group.First[member] + i) % len(group.Cursors)
		cursor := group.Cursors[p]
		_, waiting := topic.Partitions[p].At(cursor.Committed)
		free := cursor.Owner == member && cursor.InFlight == NoDelivery && now >= cursor.BackoffEnd
		if int64(len(ready)) < limit && free && (waiting || group.firstAgain(p) >= 0) {
			ready = append(ready, p)
		}
	}
	return ready
}

// hasNumber reports whether the member has this delivery in flight (EX-04).
func hasNumber(cursor EventCursor, member string, delivery int64) bool {
	return cursor.Holder() == member && cursor.Delivery == delivery
}

// keepsFewLetters also counts the dead letters that are offered again (EX-07).
func keepsFewLetters(e *Event, group *EventGroup, partition int) bool {
	again := countLetters(group.Again, partition) + group.window(partition).Count(EventEntry.isLetter)
	return countLetters(group.DeadLetters, partition)+again < e.Capacity
}

// moveTo ends the delivery, unless it is of a dead letter (EX-09). It also ends the back-off
// and the count of attempts (EX-05, EX-06).
func moveTo(cursor EventCursor, offset int64) EventCursor {
	if cursor.InFlight != LetterInFlight {
		cursor = clearDelivery(cursor)
	}
	cursor.Committed, cursor.Attempts, cursor.Reason, cursor.BackoffEnd = offset, 0, "", 0
	return cursor
}
