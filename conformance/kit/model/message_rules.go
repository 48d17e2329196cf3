package model

import "math"

// MessageRules are the decisions of the contract, like [EventRules].
type MessageRules struct {
	MaxAttempts Range // MB-01
	MaxPayload  Range // option of the constructor; 0 is the default
	Offset      Range // MB-11, for ack and nack
	Attempt     Range // MB-11

	Identifier func(name string) bool
	Payload    func(payload string, limit int64) bool

	// Start returns where a new group begins (MB-04).
	Start func(*MessageTopic) int64
	// Polled returns the group after a poll that returned a message (MB-05, MB-07).
	Polled func(MessageGroup) MessageGroup
	// MayAck and MayNack report whether this delivery is in flight. Acked and Nacked
	// return the group after that (MB-06, MB-07).
	MayAck  func(group MessageGroup, offset, attempt int64) bool
	MayNack func(group MessageGroup, offset, attempt int64) bool
	Acked   func(MessageGroup) MessageGroup
	Nacked  func(MessageGroup) MessageGroup
	// GivesUp reports whether a nack makes the message a dead letter. Parked returns
	// the group after that (MB-08).
	GivesUp func(group MessageGroup, limit int64) bool
	Parked  func(MessageGroup) MessageGroup
}

// CorrectMessageRules returns the rules of the contract.
func CorrectMessageRules() MessageRules {
	return MessageRules{
		MaxAttempts: Range{1, math.MaxInt32},
		MaxPayload:  Range{0, 1 << 20},
		Offset:      Range{0, math.MaxInt64},
		Attempt:     Range{1, math.MaxInt32},
		Identifier:  isKafkaName,
		Payload:     IsPayload,
		Start:       func(*MessageTopic) int64 { return 0 },
		Polled:      deliver,
		MayAck:      isInFlight,
		MayNack:     isInFlight,
		Acked:       moveOn,
		Nacked:      clearFlight,
		GivesUp:     wasLastAttempt,
		Parked:      moveOn,
	}
}

// deliver counts an attempt, unless the message is in flight already (MB-05, MB-07).
func deliver(group MessageGroup) MessageGroup {
	if !group.InFlight {
		group.InFlight = true
		group.Attempts++
	}
	return group
}

// isInFlight compares the offset and the attempt (MB-06).
func isInFlight(group MessageGroup, offset, attempt int64) bool {
	return group.InFlight && group.Offset == offset && group.Attempts == attempt
}

// moveOn moves the group to the next message (MB-06, MB-08).
func moveOn(group MessageGroup) MessageGroup {
	group.Offset++
	group.Attempts = 0
	group.InFlight = false
	return group
}

// clearFlight makes the message available again (MB-07).
func clearFlight(group MessageGroup) MessageGroup {
	group.InFlight = false
	return group
}

// wasLastAttempt reports whether the message has had all its attempts. The first
// delivery is attempt 1 (MB-08).
func wasLastAttempt(group MessageGroup, limit int64) bool {
	return group.Attempts == limit
}
