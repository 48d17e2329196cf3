package protocol

import (
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The table of operations. Each line has the level that added the operation, its stored name, its kind, and
// its effect on a file. A new operation needs a level that has no samples yet; see [codec.Level]. An operation
// that today's client lacks ends with a level; see [Operation.through].
var (
	Create      = define(1, "create", Changes, createEffect)
	CreateWith  = define(6, "create_with", Changes, createWithEffect)
	DeleteTopic = define(1, "delete_topic", Changes, foundEffect)
	CreateGroup = define(3, "create_group", Changes, createGroupEffect)
	DeleteGroup = define(1, "delete_group", Changes, foundEffect)
	Seek        = define(1, "seek", Changes, foundEffect)
	Redeliver   = define(1, "redeliver", Changes, ifPositive(remote.DeadLettered))
	Discard     = define(1, "discard", Changes, ifPositive(remote.Changed))

	Pause          = define(5, "pause", Changes, ifTrue(remote.Changed))
	Resume         = define(5, "resume", Changes, ifTrue(remote.Changed))
	RetryNow       = define(5, "retry_now", Changes, ifPositive(remote.Changed))
	RetryRecordNow = define(5, "retry_record_now", Changes, ifPositive(remote.Changed))
	Retain         = define(5, "retain", Changes, ifTrue(remote.Changed))
	CreateGroupAt  = define(5, "create_group_at", Changes, createGroupEffect) // Offset has the start
	SeekTo         = define(5, "seek_to", Changes, always(remote.Changed))    // Offset has the start

	Reject   = define(6, "reject", Changes, ifTrue(remote.DeadLettered))
	RejectID = define(6, "reject_id", Changes, ifTrue(remote.DeadLettered))

	// These store an id or a record anew, so a full disk refuses them.
	Forget          = define(6, "forget", Flows, ifTrue(remote.Moved))
	CancelKeepingID = define(6, "cancel_keeping_id", Flows, ifTrue(remote.Moved))
	EndDelay        = define(6, "end_delay", Flows, ifTrue(remote.Moved))
	EndDelays       = define(6, "end_delays", Flows, endDelaysEffect)

	Join     = define(1, "join", Changes, always(remote.Joined))
	JoinNew  = define(1, "join_new", Changes, always(remote.Joined)).through(8)
	JoinWith = define(2, "join_with", Changes, always(remote.Joined))
	Leave    = define(1, "leave", Releases, always(remote.Changed))

	Publish       = define(1, "publish", Flows, publishEffect)
	PublishMany   = define(1, "publish_many", Flows, publishManyEffect)
	Send          = define(1, "send", Flows, sendEffect)
	StartSend     = define(1, "start_send", Flows, sendEffect)
	SendMany      = define(4, "send_many", Flows, sendManyEffect)
	StartSendMany = define(4, "start_send_many", Flows, sendManyEffect)
	StopSend      = define(1, "stop_send", Releases, always(remote.Changed))
	ExpireSends   = define(5, "expire_sends", Changes, always(remote.Nothing)) // does only what every change does first
	Overfill      = define(8, "overfill", Changes, always(remote.Changed)).through(8)
	Cancel        = define(5, "cancel", Flows, ifTrue(remote.Changed))
	SetIDWindow   = define(5, "set_id_window", Changes, idWindowEffect)

	Poll     = define(1, "poll", Flows, pollEffect)
	Ack      = define(1, "ack", Flows, ifTrue(remote.Changed))
	AckMany  = define(1, "ack_many", Flows, ackManyEffect)
	Retry    = define(1, "retry", Flows, ifTrue(remote.Changed))
	Next     = define(1, "next", Flows, nextEffect)
	GiveBack = define(1, "give_back", Changes, always(remote.Changed))

	SetOverdue   = define(7, "set_overdue", Flows, always(remote.Changed))
	SetStopping  = define(7, "set_stopping", Releases, always(remote.Changed))
	TakeUnlogged = define(7, "take_unlogged", Flows, always(remote.Changed))

	// Only a file makes these calls.
	Quarantine  = define(5, "quarantine", Changes, ifTrue(remote.Changed))
	ShedHistory = define(5, "shed_history", Changes, ifTrue(remote.Changed))

	// A file stores this call in place of a send that has only duplicates. Count has their number.
	CountDuplicates = define(9, "count_duplicates", Flows, always(remote.Counted))

	// Only the command makes these calls; see [remote.Repairer].
	PlanSeek     = define(5, "plan_seek", Queries, nil)
	RepairSeek   = define(5, "repair_seek", Changes, repairSeekEffect)
	FindStart    = define(6, "find_start", Queries, nil) // Offset has the start
	PlanDelete   = define(5, "plan_delete", Queries, nil)
	RepairDelete = define(5, "repair_delete", Changes, repairDeleteEffect)

	// Only a cluster accepts this call. Offset has the limit.
	SetMaxBytes = define(7, "set_max_bytes", Changes, always(remote.Nothing))

	Topic       = define(1, "topic", Reads, nil)
	Topics      = define(1, "topics", Reads, nil)
	Groups      = define(1, "groups", Reads, nil)
	Describe    = define(1, "describe", Reads, nil)
	Details     = define(4, "details", Reads, nil).through(8)
	DeadLetters = define(1, "dead_letters", Reads, nil).through(8)
	Failures    = define(3, "failures", Reads, nil)
	Backlog     = define(1, "backlog", Reads, nil)
	Ownership   = define(1, "ownership", Reads, nil)
	Paused      = define(3, "paused", Reads, nil)
	Progress    = define(4, "progress", Reads, nil)

	Inspect       = define(4, "inspect", Queries, nil)
	InspectAll    = define(4, "inspect_all", Queries, nil)
	Pending       = define(4, "pending", Queries, nil)
	Peek          = define(4, "peek", Queries, nil)
	FailuresAfter = define(4, "failures_after", Queries, nil)
	Delayed       = define(5, "delayed", Queries, nil)
	IsPaused      = define(5, "is_paused", Queries, nil)
	History       = define(5, "history", Queries, nil)
	FindRecord    = define(6, "find", Queries, nil)
	Queued        = define(7, "queued", Queries, nil)
	HoldsUp       = define(7, "holds_up", Queries, nil)
	Suspects      = define(7, "suspects", Queries, nil)
	WaitingSends  = define(7, "waiting_sends", Queries, nil)
)

// An Operation is a line of the table.
type Operation struct {
	Name string
	Kind Kind

	first, last codec.Level // the levels whose calls have the operation
	effect      effectRule  // nil if the operation only reads
}

// A Kind says how a file and a cluster treat the calls of an operation.
type Kind int

const (
	// Changes is for an operation that may change anything. In a file, it wakes all waiting processes.
	Changes Kind = iota
	// Flows is for an operation that only publishes, takes or settles records of its topic, or changes their ids or
	// delays. In a file, it does not wake the processes that wait for other changes.
	Flows
	// Releases is for an operation that gives up something that its client holds. It has its effect even if it
	// fails, and the client repeats it after an outage.
	Releases
	// Reads is for an operation that changes nothing. A cluster still passes it through the log, so it sees the
	// calls of all clients.
	Reads
	// Queries is for an operation that changes nothing, and that a replica answers without an entry in the log.
	Queries
)

// operations has the table by the result of bucketOf. Each replayed call is looked up, and a map is slower.
var operations [256][]*Operation

func bucketOf(name string) byte {
	if name == "" {
		return 0
	}
	return name[0] + 23*byte(len(name))
}

func define(level codec.Level, name string, kind Kind, effect effectRule) *Operation {
	op := &Operation{Name: name, Kind: kind, first: level, last: math.MaxUint8, effect: effect}
	operations[bucketOf(name)] = append(operations[bucketOf(name)], op)
	return op
}

// through ends the operation with this level. Clients use it until [codec.OldestClient] is above that level. After that
// it stays for replays, and for the recorded answers of the samples.
func (op *Operation) through(last codec.Level) *Operation { //nolint:unparam // each operation states its own level
	op.last = last
	return op
}

func (op *Operation) existsAt(level codec.Level) bool { return op.first <= level && level <= op.last }

// Find returns the operation with this name, or nil if it does not exist at this level.
func Find(name string, level codec.Level) *Operation {
	for _, op := range operations[bucketOf(name)] {
		if op.Name == name && op.existsAt(level) {
			return op
		}
	}
	return nil
}

// Names returns the names of the operations that exist at this level, for the tests that pin them.
func Names(level codec.Level) (names []string) {
	for _, op := range slices.Concat(operations[:]...) {
		if op.existsAt(level) {
			names = append(names, op.Name)
		}
	}
	return names
}

// OnlyReads reports whether the operation changes nothing, whatever the state is.
func (op *Operation) OnlyReads() bool { return op.Kind == Reads || op.Kind == Queries }

// IsWork reports whether the operation only takes or settles records.
func (op *Operation) IsWork() bool {
	switch op {
	case Next, Poll, Ack, AckMany, Retry, SetOverdue, TakeUnlogged:
		return true
	}
	return false
}

// Direction returns the direction of the operation's [remote.Flow]. A batch of sends has none, because its records
// already share an entry.
func (op *Operation) Direction() remote.Direction {
	switch op {
	case Send, StartSend:
		return remote.In
	case Next:
		return remote.Out
	}
	return remote.NoDirection
}

// MayInterrupt reports whether the operation may revoke deliveries, change the members of a group, or pause it.
func (op *Operation) MayInterrupt() bool {
	onlyAffectsSends := op == ExpireSends || op == Overfill
	return (op.Kind == Changes && !onlyAffectsSends) || op == Leave
}

// Effect returns what a call with this result or error has done to a file.
func (op *Operation) Effect(c *Call, result any, err error) remote.Effect {
	if op.OnlyReads() || (err != nil && op.Kind != Releases) {
		return remote.Nothing
	}
	return op.effect(c, result)
}
