package surface

import (
	"slices"
	"strings"
)

// Features of operations that the reference model does not have, because their results depend on
// threads or files. Only their cases say what is correct. A hello must name them.
const (
	Services     = "services"      // services and loops exist, and the adapter has the steps that test them
	CloseWarning = "close_warning" // closing handles records, and logs those that are lost; only in memory
	Cancellation = "cancellation"  // a service can cancel its handlers
	Batches      = "batches"       // a service or a loop can take its records in batches
	Results      = "results"       // a service looks at what its handler returns
	WholeRecords = "whole_records" // the adapter has the steps that report all that a handler or a filter gets
	Prefetch     = "prefetch"      // serve has the option prefetch
	File         = "file"          // the event broker is in a file, and the steps reopen and backup exist
	SyncSends    = "sync_sends"    // reopen has the option sync_sends
	At           = "at"            // the event broker's constructor has the options at and create
	CreateWith   = "create_with"   // the operation create_with exists
	RetryFor     = "retry_for"     // serve and consume have the option retry_for
	Run          = "run"           // the operation run exists
	Problems     = "problems"      // the operation problems exists
	WorkerLog    = "worker_log"    // services and loops log the [WorkerEntries], and retries with a reason
	PubSubLog    = "pubsub_log"    // pubsub logs [HandlerFailed]
	GivenUpLog   = "given_up_log"  // the event broker and pubsub log [GivenUp]

	// PubSubThreads says that pubsub has a dispatcher with threads, and that the adapter has its gates. Unlike the
	// features above, it belongs to the core.
	PubSubThreads = "pubsub_threads"
)

// Create is an option of the event broker's constructor, but only beside [At].
const Create = "create"

// FirstFile is the name of the file in which a case begins.
const FirstFile = "first"

// UnmodelledFeatures lists these features.
var UnmodelledFeatures = []string{
	Services, CloseWarning, Cancellation, Batches, WholeRecords, Prefetch, File, SyncSends,
	At, CreateWith, RetryFor, Run, Problems, WorkerLog, PubSubLog, GivenUpLog, PubSubThreads, Results,
}

// unmodelledOptions is [optionFeatures] for the options that the reference model lacks.
var unmodelledOptions = []string{Batches, Prefetch, SyncSends, At, RetryFor}

// Closed is the kind of error after the operation close. The reference model never returns it.
const Closed = "closed"

// AllKinds lists the kinds of error that a case may expect.
var AllKinds = append(slices.Clone(Kinds), Closed)

// Values that only unmodelled operations have.
const (
	// Note is [operation, result]. In a case, the result of a step that fails is {raises: kind}.
	Note Scalar = "note"
	// Entry is an entry of the log. A case has its message, and after a colon the value of its key
	// then, records, callback, existing or lag. It may go on with the entry's key=… and id=…, and with other attributes,
	// such as offset=…, in the order of the entry.
	Entry Scalar = "log entry"
	// Thrown is the text of the adapter's own exception: PAYLOAD#ATTEMPT, or the name of a callback.
	Thrown Scalar = "thrown text"
	// PartOfError is the error of a dead letter of pubsub. A case has only a part of it, because languages add a type.
	PartOfError Scalar = "part of an error"
	// Argument is what a callback was given: partitions, or a [Thrown].
	Argument Scalar = "list of int32, or thrown text"
)

// Unhandled is the message of the log entry that needs [CloseWarning].
const Unhandled = "records were not handled"

// WorkerEntries are the messages of the log entries that need [WorkerLog]. The kit compares them only in a step that
// expects one of them, so that cases without the feature stay valid.
var WorkerEntries = []string{
	"serving", "run waits for a handler", "created a group beside others", "new dead letter", "lines were left out",
	"record comes again after a lost process", "a record is settled too late",
}

// HandlerFailed is the message of the log entry that needs [PubSubLog] in the system pubsub. There, the kit compares it
// like the [WorkerEntries].
const HandlerFailed = "handler failed"

// GivenUp is the message of the log entry that needs [GivenUpLog]. The kit compares it like the [WorkerEntries].
const GivenUp = "unhandled records were given up"

// UnjudgedEntries are the beginnings of the log entries that depend on the home, or on the adapter's threads.
var UnjudgedEntries = []string{"created a new file", "run gets no signals"}

// ThrowIfCancelled is the result of a rule that needs [Cancellation].
const ThrowIfCancelled = "throw_if_cancelled"

// handlerResults are the results of a rule that need [Results].
var handlerResults = []any{
	false, "full", "error", "other", "future", "failed_future", "false_future", "cancelled_future", "futures", "failed_futures",
}

var serviceOutcome = &Choice{"service outcome", append([]any{true, "throw", "break", ThrowIfCancelled}, handlerResults...), false}

// IsHandlerResult reports whether this value of the choice needs [Results].
func IsHandlerResult(c *Choice, value any) bool {
	return c == serviceOutcome && slices.Contains(handlerResults, value)
}

var (
	step = Param{"step", Call{"event"}}

	// ServiceRule is [Rule] for the handler of a service or the body of a loop.
	ServiceRule = &Options{"service rule", []Param{
		{"match", Text}, {"times", Count}, {"do", List{step.Type}},
		{"ret", serviceOutcome},
	}}
	// Callback says what on_assigned, on_revoked or on_error does.
	Callback = &Options{"callback", []Param{{"do", List{step.Type}}, {"ret", &Choice{"callback outcome", []any{true, "throw"}, false}}}}

	// Progress is the part of [GroupDescription] that does not depend on times and random names.
	Progress = &Struct{"progress", []Param{
		{"members", Int32}, {"partitions", List{&Tuple{"standing", []Param{{"committed", Int64}, {"attempts", Int32}, {"dead_letters", Int32}}}}},
	}}

	// Cause is the part of a [Failure] that does not depend on times and on the order of threads.
	Cause = &Tuple{"cause", []Param{partition, offset, {"reason", String}, member}}

	// HeldRecord is the record that a handler or the body of a loop gets.
	HeldRecord = &Struct{"held record", []Param{topic, partition, offset, payload, attempt, {"attributes", Extra{Attributes}}}}

	// LetterError is what a [Letter] leaves out.
	LetterError = &Tuple{"letter error", []Param{topic, {"error", PartOfError}}}

	// Handled is one call of a handler or of the body of a loop.
	Handled = &Tuple{"handled", []Param{partition, offset, payload, attempt}}
)

func serviceOperations() []Operation {
	var (
		label   = Param{"name", Identifier}
		list    = Param{"list", Identifier}
		limit   = Param{"limit", Optional{Time}}
		count   = Param{"count", Int32}
		begin   = []Param{label, topic, group, {"rules", List{ServiceRule}}}
		retries = []Param{
			member, {"max_attempts", Int32}, {RetryFor, Time}, {"backoff", Time}, {"max_backoff", Time},
			{"jitter", Bool}, {"handler_timeout", Time}, {Order, GroupOrder},
		}
		outcome = Param{"outcome", &Choice{"held outcome", []any{"ack", "retry", "reject", "release"}, false}}
		from    = Param{"from", &Choice{"source of dead letters", []any{"failures", "dead_letters"}, false}}
		thrown  = Optional{Thrown}
		reason  = Param{"reason", Extra{Optional{String}}}
		batches = Param{Batches, &Tuple{"batch options", []Param{{"size", Int32}, {"wait", Time}}}}
	)
	operations := withFeature(Services, []Operation{
		{Name: "serve", Params: begin, Returns: Null, Options: slices.Concat([]Param{{"workers", Int32}}, retries,
			[]Param{{Prefetch, Int32}, batches, {"on_assigned", Callback}, {"on_revoked", Callback}, {"on_error", Callback}})},
		{Name: "consume", Params: begin, Returns: thrown, Options: slices.Concat(retries, []Param{{"timeout", Time}, batches})},
		{Name: "stop_loop", Params: []Param{label}, Returns: Null},
		{Name: "stop", Params: []Param{label, limit}, Returns: List{Position}},
		{Name: "drain", Params: []Param{label, limit}, Returns: Null},
		{Name: "service_idle", Params: []Param{label, limit}, Returns: thrown},
		{Name: "service_wait", Params: []Param{label, limit}, Returns: Null},
		{Name: "running", Params: []Param{label}, Returns: Bool},
		{Name: "close_service", Params: []Param{label}, Returns: Null},
		{Name: "close", Returns: Null},
		{Name: "settle", Params: []Param{outcome, {"rest", Time}, reason}, Returns: Bool},
		{Name: "revoked", Returns: Bool},
		{Name: "redeliver_all", Params: []Param{topic, group, from}, Returns: Int32},
		{Name: "discard_all", Params: []Param{topic, group, from}, Returns: Int32},

		// The adapter's own.
		{Name: "argument", Returns: Argument},
		{Name: "progress", Params: []Param{topic, group}, Returns: Progress},
		{Name: "causes", Params: []Param{topic, group}, Returns: List{Cause}},
		{Name: "handled", Params: []Param{label}, Returns: List{Handled}},
		{Name: "until", Params: []Param{step, {"value", Optional{Bool}}}, Returns: Null},
		{Name: "start", Params: []Param{step}, Returns: Null},
		{Name: "note", Params: []Param{list, step}, Returns: Null},
		{Name: "notes", Params: []Param{list, count}, Returns: List{Note}},
		{Name: "log", Params: []Param{count}, Returns: List{Entry}},
	})
	operations = append(operations, gateOperations(Services)...)
	return append(operations,
		Operation{Name: "cancelled", Returns: Bool, Feature: Cancellation},
		Operation{Name: "batch", Returns: List{Text}, Feature: Batches},
		Operation{Name: "settle_batch", Params: []Param{{"outcome", &Choice{"batch outcome", []any{"ack", "retry"}, false}}, reason}, Returns: Null, Feature: Batches},
		Operation{Name: "record", Returns: HeldRecord, Feature: WholeRecords},
		Operation{Name: "header", Params: []Param{{"name", String}}, Returns: Text, Feature: WholeRecords},
		Operation{Name: "fail", Params: []Param{reason}, Returns: Bool, Feature: WholeRecords},
		Operation{Name: "late_records", Params: []Param{label, {"limit", Time}}, Returns: List{HeldRecord}, Feature: WholeRecords},
		Operation{Name: Run, Params: []Param{{"names", List{Identifier}}}, Returns: Null, Feature: Run},
	)
}

// gateOperations returns the adapter's steps with which a case holds up a handler, and waits for it.
func gateOperations(feature string) []Operation {
	gate := Param{"gate", Identifier}
	return withFeature(feature, []Operation{
		{Name: "gate", Params: []Param{gate}, Returns: Null},
		{Name: "reached", Params: []Param{gate, {"count", Int32}}, Returns: Null},
		{Name: "open", Params: []Param{gate}, Returns: Null},
	})
}

// createWith is unmodelled because its groups get the default order of the connection, which the model lacks.
var createWith = Operation{
	Name: CreateWith, Params: []Param{topic}, Returns: Bool, Feature: CreateWith, Ownerless: true,
	Options: []Param{{"partition_count", Int32}, {"groups", List{Identifier}}},
}

// problems is unmodelled because its result depends on the clock and on the disk.
var problems = Operation{Name: Problems, Clause: "EX-56", Returns: List{Problem}, Feature: Problems, Ownerless: true}

func fileOperations() []Operation {
	file := Param{"file", &Choice{"file name", []any{FirstFile, "other", "copy"}, false}}
	return withFeature(File, []Operation{
		{Name: "reopen", Params: []Param{file}, Returns: Null, Options: []Param{
			{"capacity", Int32}, maxPayload, {Binary, Bool}, maxBytes, {Create, Bool}, {"sync", Bool}, {SyncSends, Bool},
		}},
		{Name: "backup", Params: []Param{file}, Returns: Null, Ownerless: true},
	})
}

func closeOperations() []Operation {
	return withFeature(CloseWarning, []Operation{
		{Name: "close", Returns: Null},
		{Name: "log", Params: []Param{{"count", Int32}}, Returns: List{Entry}},
	})
}

func wholeMessageOperations() []Operation {
	return withFeature(WholeRecords, []Operation{
		{Name: "filter_calls", Params: []Param{topic, name}, Returns: List{Received}},
		{Name: "letter_errors", Params: []Param{topic, name}, Returns: List{LetterError}},
	})
}

func withFeature(feature string, operations []Operation) []Operation {
	for i := range operations {
		operations[i].Feature = feature
	}
	return operations
}

// AllOperations returns the operations that a case may call.
func (s System) AllOperations() []Operation { return slices.Concat(s.Operations, s.Unmodelled) }

// AllOptions returns the options that a case may give to the constructor.
func (s System) AllOptions() []Param { return slices.Concat(s.Options, s.UnmodelledOptions) }

// FindAny is like [System.Find], but also finds unmodelled operations.
func (s System) FindAny(name string) (Operation, bool) {
	if o, ok := s.Find(name); ok {
		return o, true
	}
	return System{Operations: s.Unmodelled}.Find(name)
}

// OptionalEntries returns feature => the messages that a system logs only with this feature.
func OptionalEntries(system string) map[string][]string {
	if system == "pubsub" {
		return map[string][]string{PubSubLog: {HandlerFailed}, GivenUpLog: {GivenUp}}
	}
	return map[string][]string{WorkerLog: WorkerEntries, GivenUpLog: {GivenUp}}
}

// IsEntryOf reports whether an [Entry], in the form of a case or of an adapter, begins with one of the messages.
func IsEntryOf(messages []string, entry any) bool {
	text, _ := entry.(string)
	return slices.ContainsFunc(messages, func(message string) bool { return strings.HasPrefix(text, message) })
}
