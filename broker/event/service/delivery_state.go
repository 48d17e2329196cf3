package service

// A deliveryState is a state of a delivery's record, or of its handler. A delivery has one of each, because neither
// follows from the other: a handler may settle its record and run on, a record may be revoked at any time, and the
// records of a batch share one handler. The usual ways are:
//
//	recordInFlight -> recordPiggybacked
//	handlerRunning -> handlerEnded
//
// The state's lock guards both. Change them only through [deliveryState.step].
type deliveryState uint8

// The states of a record. Only a record in flight may be settled, so the first settlement counts.
const (
	// No settlement has begun, and no revocation is known.
	recordInFlight deliveryState = iota + 1
	// One call of [settler.end] waits for the broker. Other settlements and questions wait for its result.
	recordSettling
	// The handler has returned, and the acknowledgement travels with another call, whose result nobody reads.
	recordPiggybacked
	// The worker has acknowledged the record in a call of its own.
	recordAcked
	// The worker has settled the record with another outcome.
	recordSettled
	// A stop has given up on the handler while the record was in flight, and returns it when the service leaves.
	recordAbandoned
	// The delivery has ended against the will of its worker.
	recordRevoked
)

// The states of a handler. In all but the last two, its records are in [holdings.held].
const (
	// The handler runs, or is about to.
	handlerRunning deliveryState = iota + recordRevoked + 1
	// The handler has failed, and on_error runs. The failure is counted, and is settled when on_error has returned.
	handlerInOnError
	// No more code of the user will run, but the broker has not yet taken the handler's result.
	handlerReturned
	// The failure is settled, or has come too late. Only its log entry may be left to do.
	handlerFailed
	// A stop has given up on the handler. None of its records is in flight.
	handlerLate
	// The handler runs on after its time limit or an operator's reject. It is in [limits.overdue].
	handlerOverdue
	// The worker has moved on.
	handlerEnded
)

// A deliveryEvent ends a deliveryState.
type deliveryEvent uint8

const (
	settlingBegins deliveryEvent = iota // the worker, its time limit or a stop ends the delivery in a call of its own
	ackCounts                           // the broker has taken the worker's acknowledgement, or will after its outage
	outcomeCounts                       // the same for another outcome
	settlingLoses                       // the call has found the delivery over, or has ended it against the worker
	ackPiggybacks                       // the worker leaves its acknowledgement to another call
	ackIsRefused                        // that call would have had to wait, and has settled nothing
	recordIsLost                        // a question has found the delivery over

	stopGivesUp // a stop has reached its limit; the only event for both record and handler

	handlerReturns // it has failed without on_error, or its acknowledgement may yet be refused
	onErrorBegins  // it has failed, and its record is not revoked
	failureEnds    // the failure is being settled, or needs no settlement
	limitPasses    // the handler or on_error has reached its time limit
	rejectComes    // an operator has rejected one of its records, and another worker takes its place
	workerMovesOn  // the worker has passed the delivery's number to Next, Finish or FailWorker

	deliveryEvents // their number
)

// deliveryTransitions has all steps of a delivery. Any other event leaves the state as it is. It is an array, because
// each record reads it twice.
var deliveryTransitions = [...][deliveryEvents]deliveryState{
	recordInFlight: {
		settlingBegins: recordSettling, ackPiggybacks: recordPiggybacked,
		recordIsLost: recordRevoked, stopGivesUp: recordAbandoned,
	},
	recordSettling:    {ackCounts: recordAcked, outcomeCounts: recordSettled, settlingLoses: recordRevoked},
	recordPiggybacked: {ackIsRefused: recordInFlight},
	recordAcked:       {},
	recordSettled:     {},
	recordAbandoned:   {},
	recordRevoked:     {},

	handlerRunning: {
		handlerReturns: handlerReturned, onErrorBegins: handlerInOnError, failureEnds: handlerFailed,
		stopGivesUp: handlerLate, limitPasses: handlerOverdue, rejectComes: handlerOverdue, workerMovesOn: handlerEnded,
	},
	handlerInOnError: {
		failureEnds: handlerFailed,
		stopGivesUp: handlerLate, limitPasses: handlerOverdue, rejectComes: handlerOverdue, workerMovesOn: handlerEnded,
	},
	handlerReturned: {
		onErrorBegins: handlerInOnError, failureEnds: handlerFailed,
		stopGivesUp: handlerLate, workerMovesOn: handlerEnded,
	},
	handlerFailed:  {workerMovesOn: handlerEnded},
	handlerLate:    {limitPasses: handlerOverdue, workerMovesOn: handlerEnded},
	handlerOverdue: {workerMovesOn: handlerEnded},
	handlerEnded:   {},
}

// allows reports whether the event would change the state.
func (s deliveryState) allows(e deliveryEvent) bool { return deliveryTransitions[s][e] != 0 }

// step reports whether the event has changed the state.
func (s *deliveryState) step(e deliveryEvent) bool {
	next := deliveryTransitions[*s][e]
	if next != 0 {
		*s = next
	}
	return next != 0
}
