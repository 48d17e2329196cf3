// Package surface describes what every implementation offers: the systems, their
// operations with the types of arguments and results, and the kinds of error. The
// runner, the schema of the cases, random traces, the adapter in Go, and the table
// in PROTOCOL.md all follow from it.
package surface

import "slices"

// A Param is an argument, an option or a field.
type Param struct {
	Name string
	Type Type
}

// An Operation is one call of a system.
type Operation struct {
	Name    string // in cases and in the protocol of adapters
	Params  []Param
	Returns Type
	Options []Param // optional, in a map after the arguments
	Feature string  // says which implementations have the operation; "" if all of them do
	Clause  string  // the clause of the contract that describes the operation
	Weight  int     // how often random traces call it, compared with the others; 0 means 1
	Waits   bool    // the operation waits, so random traces do not call it

	// Ownerless says that the call leaves its connection without a member, a delivery or a wait. So the adapter of a
	// file may make it on a connection that it closes at once.
	Ownerless bool
}

// Takes reports whether the operation has a parameter of one of these names.
func (o Operation) Takes(names ...string) bool {
	return slices.ContainsFunc(o.Params, func(p Param) bool { return slices.Contains(names, p.Name) })
}

// Given returns the parameters for which a call has arguments.
func (o Operation) Given(args []any) []Param { return o.Params[:min(len(o.Params), len(args))] }

// Features returns the features that a call needs for the operation, and for the options and
// arguments that it has. It does not look at their values.
func (o Operation) Features(args []any) (features []string) {
	if o.Feature != "" {
		features = append(features, o.Feature)
	}
	for i, p := range o.Given(args) {
		if p.IsFeature() {
			features = append(features, p.Name)
		}
		of, values := p.Type, args[i:i+1]
		if list, is := of.(List); is {
			of = list.Of
			values, _ = args[i].([]any)
		}
		if options, is := of.(*Options); is {
			for _, value := range values {
				given, _ := value.(map[string]any)
				features = append(features, options.Features(given)...)
			}
		}
	}
	slices.Sort(features)
	return slices.Compact(features)
}

// Features returns the features that the given options need.
func (o *Options) Features(given map[string]any) (features []string) {
	for _, option := range o.Fields {
		if _, has := given[option.Name]; has && option.IsFeature() {
			features = append(features, option.Name)
		}
	}
	return features
}

// MayBeEmpty reports whether a last argument of this type may be an empty map. A case may then leave it out, but an
// adapter always gets the map.
func MayBeEmpty(t Type) bool { return t == SendOptions || t == SendManyOptions }

// Required returns how many arguments a call needs. It may leave out a last one that is an [Extra].
func Required(params []Param) int {
	if n := len(params); n > 0 {
		if _, extra := params[n-1].Type.(Extra); extra {
			return n - 1
		}
	}
	return len(params)
}

// Share returns how often random traces call the operation, compared with the others.
func (o Operation) Share() int {
	if o.Waits {
		return 0
	}
	return max(o.Weight, 1)
}

// A System is one of the brokers, or range assignment.
type System struct {
	Name       string
	New        []Param // arguments of the constructor
	Options    []Param // optional, in a map after the arguments of the constructor
	Operations []Operation
	Clause     string // the clause of the contract that describes the constructor

	// Unmodelled operations exist only in cases without threads: the reference model lacks them, and so do random calls.
	Unmodelled []Operation

	// UnmodelledOptions are the options of the constructor for which the same holds.
	UnmodelledOptions []Param
}

// Kinds of error that a case may expect with `raises`.
const (
	InvalidArgument = "invalid_argument"
	TimedOut        = "timed_out"
	Full            = "full"
)

// Kinds lists the kinds of error of the reference model.
var Kinds = []string{InvalidArgument, TimedOut, Full}

// Features that a case may need. An implementation without the feature skips the
// case.
const (
	NullStrings  = "null_strings"  // the language can pass null for a string
	LongIntegers = "long_integers" // ... an integer of 64 bits for an Int32
	WideIntegers = "wide_integers" // ... an integer outside signed 64 bits
	RawBytes     = "raw_bytes"     // ... a string that is not UTF-8
	Batch        = "batch"         // the operations publish_many and ack_many exist
	SendMany     = "send_many"     // the operation send_many exists
	Redeliver    = "redeliver"     // the operation redeliver exists
	Discard      = "discard"       // the operation discard of pubsub exists
	Status       = "status"        // the operation status exists
	Next         = "next"          // next, next_at and the operations for dead letters exist
	JoinWith     = "join_with"     // the operation join_with and the outcome fail exist
	SettleWith   = "settle_with"   // the operation settle_with exists
	Failures     = "failures"      // the operation failures exists
	Describe     = "describe"      // the operations topics, groups and describe exist
	Binary       = "binary"        // the option binary exists
	KafkaLimits  = "kafka_limits"  // the event broker has the option kafka_limits
	MaxBytes     = "max_bytes"     // the option max_bytes exists
	Order        = "order"         // the option and the argument order exist
	Delay        = "delay"         // the option delay exists
	NotBefore    = "not_before"    // the option not_before exists
	ID           = "id"            // the option id exists
	Latest       = "latest"        // the option latest exists
	Cancel       = "cancel"        // the operation cancel exists
	SetIDWindow  = "set_id_window" // the operation set_id_window exists
)

// Features of the operations for pausing, for retrying and for the history. Each has the name of its operation.
const (
	Pause          = "pause"
	Resume         = "resume"
	RetryNow       = "retry_now"
	RetryRecordNow = "retry_record_now"
	Retain         = "retain"
	CreateGroupAt  = "create_group_at"
	SeekTo         = "seek_to"
)

// Features of the operations for one record. Each has the name of its operation.
const (
	Reject          = "reject" // also of reject_id
	Forget          = "forget"
	CancelKeepingID = "cancel_keeping_id"
	EndDelay        = "end_delay" // also of end_delays
)

// Features of the operations for watching. Each has the name of its operation.
const (
	Inspect       = "inspect"
	Pending       = "pending"
	Peek          = "peek"
	FailuresAfter = "failures_after"
	Delayed       = "delayed"
	IsPaused      = "is_paused"
	History       = "history"
	FindRecord    = "find"
)

// Watching lists the features for watching. On a cluster, their operations may miss the latest calls of other connections.
var Watching = []string{Inspect, Pending, Peek, FailuresAfter, Delayed, IsPaused, History, FindRecord}

// Threads stands beside the features for an adapter that can make calls at the same time.
// Its hello does not name it, but has "serial" if it lacks it.
const Threads = "threads"

// Features lists the features of languages and then the features of operations.
var Features = slices.Concat([]string{NullStrings, LongIntegers, WideIntegers, RawBytes}, OperationFeatures, UnmodelledFeatures)

// OperationFeatures lists the features of modelled operations. The project's own surfaces have all of them, and their
// adapters must name them. Some options are features, too.
var OperationFeatures = slices.Concat(operationFeatures(), optionFeatures)

// optionFeatures lists the options that a broker may lack. Each needs the feature of the same name.
var optionFeatures = []string{Binary, KafkaLimits, MaxBytes, Order, Delay, NotBefore, ID, Latest}

// IsFeature reports whether a surface needs the feature of the same name for this option or [Extra] argument.
func (p Param) IsFeature() bool {
	return slices.Contains(optionFeatures, p.Name) || slices.Contains(unmodelledOptions, p.Name)
}

func operationFeatures() (features []string) {
	for _, s := range Systems {
		for _, o := range s.Operations {
			if o.Feature != "" && !slices.Contains(features, o.Feature) {
				features = append(features, o.Feature)
			}
		}
	}
	return features
}

// Parameters that several operations have.
var (
	topic     = Param{"topic", Identifier}
	group     = Param{"group", Identifier}
	member    = Param{"member", Identifier}
	name      = Param{"name", Identifier} // of a subscription
	partition = Param{"partition", Int32}
	offset    = Param{"offset", Int64}
	attempt   = Param{"attempt", Int32}
	payload   = Param{"payload", Text}
	id        = Param{ID, String}

	start      = Param{"start", Time} // a time, or the end (EX-47)
	order      = Param{Order, Extra{GroupOrder}}
	maxRecords = Param{"max_records", Int32}
	deliveries = Param{"deliveries", List{Int64}} // numbers of dead letters

	// Options of all constructors.
	maxPayload = Param{"max_payload", Int32}
	binary     = Param{Binary, Flag}

	maxBytes = Param{MaxBytes, Int64} // not of pubsub
)

// Systems lists the systems in the order of the reports.
var Systems = []System{
	{
		Name:    "event",
		Clause:  "EB-01",
		New:     []Param{{"capacity_per_partition", Int32}},
		Options: []Param{maxPayload, binary, {KafkaLimits, Flag}, maxBytes},
		Operations: []Operation{
			{
				Name: "create", Clause: "EB-02", Returns: Bool,
				Params: []Param{topic, {"partition_count", Int32}}, Ownerless: true,
			},
			{Name: "join", Clause: "EB-08", Weight: 4, Params: []Param{topic, group, member}, Returns: List{Int32}},
			{Name: "leave", Clause: "EB-10", Weight: 2, Params: []Param{topic, group, member}, Returns: Bool},
			{
				Name: "publish", Clause: "EB-05", Weight: 8, Returns: Int64,
				Params: []Param{topic, partition, payload}, Ownerless: true,
			},
			{Name: "send", Clause: "EX-15", Weight: 8, Params: []Param{topic, payload, {"options", SendOptions}}, Returns: Sent, Feature: "send"},
			{Name: "send_many", Clause: "EX-33", Weight: 3, Params: []Param{topic, {"records", List{ProducerRecord}}, {"options", SendManyOptions}}, Returns: List{Sent}, Feature: SendMany},
			{Name: "poll", Clause: "EB-12", Weight: 8, Params: []Param{topic, group, member, maxRecords}, Returns: List{Record}},
			{Name: "ack", Clause: "EB-13", Weight: 8, Params: []Param{topic, group, member, partition, offset}, Returns: Bool},
			{Name: "retry", Clause: "EB-13", Weight: 2, Params: []Param{topic, group, member, partition, offset}, Returns: Bool},
			{
				Name: "create_group", Clause: "EX-18", Returns: Bool, Feature: "create_group",
				Params: []Param{topic, group, order}, Ownerless: true,
			},
			{
				Name: "delete_group", Clause: "EB-19", Returns: Bool, Feature: "delete_group",
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "publish_many", Clause: "EB-17", Returns: List{Int64}, Feature: Batch,
				Params: []Param{topic, {"messages", List{Message}}}, Ownerless: true,
			},
			{Name: "ack_many", Clause: "EB-17", Weight: 2, Params: []Param{topic, group, member, {"positions", List{Position}}}, Returns: List{Bool}, Feature: Batch},
			{Name: "join_with", Clause: "EX-19", Weight: 3, Params: []Param{topic, group, member, {"rules", MemberRules}}, Returns: List{Int32}, Feature: JoinWith},
			{Name: "next_at", Clause: "EX-01", Weight: 16, Params: []Param{topic, group, member, {"settlements", List{Settlement}}, maxRecords, {"now", Time}}, Returns: Taken, Feature: Next},
			{Name: "next", Clause: "EX-12", Waits: true, Params: []Param{topic, group, member, {"settlements", List{Settlement}}, maxRecords, {"timeout", Time}}, Returns: Taken, Feature: Next},
			{Name: "settle_with", Clause: "EX-21", Weight: 4, Params: []Param{topic, group, member, {"settlement", Settlement}, {"reason", String}, {"now", Optional{Time}}}, Returns: Int32, Feature: SettleWith},
			{Name: "wait_idle", Clause: "EX-13", Params: []Param{topic, group}, Returns: Null, Feature: "wait_idle"},
			{
				Name: "dead_letters", Clause: "EX-07", Returns: List{ConsumerRecord}, Feature: Next,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "failures", Clause: "EX-21", Weight: 2, Returns: List{Failure}, Feature: Failures,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "redeliver", Clause: "EX-08", Weight: 2, Returns: Int32, Feature: Next,
				Params: []Param{topic, group, deliveries}, Ownerless: true,
			},
			{
				Name: "discard", Clause: "EX-08", Weight: 2, Returns: Int32, Feature: Next,
				Params: []Param{topic, group, deliveries}, Ownerless: true,
			},
			{
				Name: "seek", Clause: "EX-09", Weight: 2, Returns: Bool, Feature: "seek",
				Params: []Param{topic, group, partition, offset}, Ownerless: true,
			},
			{
				Name: "delete_topic", Clause: "EX-10", Returns: Bool, Feature: "delete_topic",
				Params: []Param{topic}, Ownerless: true,
			},
			{Name: "topics", Clause: "EX-11", Returns: List{Identifier}, Feature: Describe, Ownerless: true},
			{
				Name: "groups", Clause: "EX-11", Returns: List{Identifier}, Feature: Describe,
				Params: []Param{topic}, Ownerless: true,
			},
			{
				Name: "describe", Clause: "EX-11", Weight: 3, Returns: TopicDescription, Feature: Describe,
				Params: []Param{topic}, Ownerless: true,
			},
			{
				Name: "inspect", Clause: "EX-29", Weight: 2, Returns: TopicStatus, Feature: Inspect,
				Params: []Param{topic}, Ownerless: true,
			},
			{
				Name: "pending", Clause: "EX-30", Weight: 2, Returns: List{PendingRecord}, Feature: Pending,
				Params: []Param{topic, group, maxRecords}, Ownerless: true,
			},
			{
				Name: "peek", Clause: "EX-31", Returns: List{ConsumerRecord}, Feature: Peek,
				Params: []Param{topic, group, partition, offset, maxRecords}, Ownerless: true,
			},
			{
				Name: "failures_after", Clause: "EX-32", Returns: List{Failure}, Feature: FailuresAfter,
				Params: []Param{topic, group, {"after", Int64}, maxRecords}, Ownerless: true,
			},
			{
				Name: "cancel", Clause: "EX-39", Returns: Bool, Feature: Cancel,
				Params: []Param{topic, id}, Ownerless: true,
			},
			{
				Name: "set_id_window", Clause: "EX-36", Returns: Time, Feature: SetIDWindow,
				Params: []Param{topic, {"window", Time}}, Ownerless: true,
			},
			{
				Name: "delayed", Clause: "EX-41", Returns: List{DelayedRecord}, Feature: Delayed,
				Params: []Param{topic, {"after_due", Time}, {"after_sequence", Int64}, maxRecords}, Ownerless: true,
			},
			{
				Name: "pause", Clause: "EX-42", Returns: Bool, Feature: Pause,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "resume", Clause: "EX-42", Weight: 2, Returns: Bool, Feature: Resume,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "is_paused", Clause: "EX-42", Returns: Bool, Feature: IsPaused,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "retry_now", Clause: "EX-43", Returns: Int32, Feature: RetryNow,
				Params: []Param{topic, group}, Ownerless: true,
			},
			{
				Name: "retry_record_now", Clause: "EX-43", Returns: Bool, Feature: RetryRecordNow,
				Params: []Param{topic, group, partition, offset}, Ownerless: true,
			},
			{
				Name: "retain", Clause: "EX-44", Weight: 2, Returns: Bool, Feature: Retain,
				Params: []Param{topic, {"duration", Time}, maxBytes}, Ownerless: true,
			},
			{
				Name: "history", Clause: "EX-48", Returns: TopicHistory, Feature: History,
				Params: []Param{topic}, Ownerless: true,
			},
			{
				Name: "create_group_at", Clause: "EX-47", Returns: Bool, Feature: CreateGroupAt,
				Params: []Param{topic, group, start, order}, Ownerless: true,
			},
			{
				Name: "seek_to", Clause: "EX-47", Returns: Int64, Feature: SeekTo,
				Params: []Param{topic, group, start}, Ownerless: true,
			},
			{
				Name: "reject", Clause: "EX-54", Returns: Bool, Feature: Reject,
				Params: []Param{topic, group, partition, offset}, Ownerless: true,
			},
			{
				Name: "reject_id", Clause: "EX-54", Returns: Bool, Feature: Reject,
				Params: []Param{topic, group, id}, Ownerless: true,
			},
			{
				Name: "find", Clause: "EX-55", Weight: 2, Returns: RecordStatus, Feature: FindRecord,
				Params: []Param{topic, id}, Ownerless: true,
			},
			{
				Name: "forget", Clause: "EX-52", Returns: Bool, Feature: Forget,
				Params: []Param{topic, id}, Ownerless: true,
			},
			{
				Name: "cancel_keeping_id", Clause: "EX-52", Returns: Bool, Feature: CancelKeepingID,
				Params: []Param{topic, id}, Ownerless: true,
			},
			{
				Name: "end_delay", Clause: "EX-53", Returns: Bool, Feature: EndDelay,
				Params: []Param{topic, id}, Ownerless: true,
			},
			{
				Name: "end_delays", Clause: "EX-53", Returns: Int32, Feature: EndDelay,
				Params: []Param{topic}, Ownerless: true,
			},
		},
		Unmodelled:        slices.Concat(serviceOperations(), fileOperations(), []Operation{createWith, problems}),
		UnmodelledOptions: []Param{{At, String}, {Create, Bool}},
	},
	{
		Name:    "message",
		Clause:  "MB-01",
		New:     []Param{{"max_attempts", Int32}},
		Options: []Param{maxPayload, binary, maxBytes},
		Operations: []Operation{
			{Name: "create_topic", Clause: "MB-02", Params: []Param{topic}, Returns: Bool},
			{Name: "publish", Clause: "MB-03", Weight: 6, Params: []Param{topic, payload}, Returns: Int64},
			{Name: "poll", Clause: "MB-04", Weight: 8, Params: []Param{topic, group}, Returns: Optional{Delivery}},
			{Name: "ack", Clause: "MB-06", Weight: 4, Params: []Param{topic, group, offset, attempt}, Returns: Bool},
			{Name: "nack", Clause: "MB-07", Weight: 6, Params: []Param{topic, group, offset, attempt}, Returns: Bool},
			{Name: "dead_letters", Clause: "MB-10", Weight: 2, Params: []Param{topic, group}, Returns: List{DeadLetter}},
		},
	},
	{
		Name:    "pubsub",
		Clause:  "PS-16",
		Options: []Param{{"dispatcher", Dispatcher}, {"workers", Int32}, {"max_attempts", Int32}, maxPayload, {"block_timeout", Time}, binary},
		Operations: []Operation{
			{Name: "create_topic", Clause: "PS-01", Params: []Param{topic}, Returns: Bool, Options: []Param{{"retain", Int32}}},
			{Name: "subscribe", Clause: "PS-02", Weight: 5, Params: []Param{topic, name, {"rules", List{Rule}}}, Returns: Null,
				Options: []Param{group, {"policy", Policy}, {"filter", Filter}}},
			{Name: "unsubscribe", Clause: "PS-08", Weight: 2, Params: []Param{topic, name}, Returns: Bool},
			{Name: "publish", Clause: "PS-01", Weight: 12, Params: []Param{topic, payload}, Returns: Int64},
			{Name: "drain", Clause: "PS-05", Weight: 8, Returns: Int32},
			{Name: "wait_idle", Clause: "PS-18", Weight: 3, Returns: Null, Feature: "wait_idle"},
			{Name: "seek", Clause: "PS-09", Weight: 3, Params: []Param{topic, name, offset}, Returns: Bool},
			{Name: "offset", Clause: "PS-04", Weight: 3, Params: []Param{topic, name}, Returns: Int64},
			{Name: "dead_letters", Clause: "PS-07", Weight: 3, Params: []Param{topic, name}, Returns: List{Letter}},
			{Name: "calls_of", Clause: "PS-05", Weight: 5, Params: []Param{topic, name}, Returns: List{Received}}, // the adapter's own
			{Name: "redeliver", Clause: "PS-17", Weight: 2, Params: []Param{topic, name}, Returns: Int32, Feature: Redeliver},
			{Name: "discard", Clause: "PS-17", Weight: 2, Params: []Param{topic, name}, Returns: Int32, Feature: Discard},
			{Name: "status", Clause: "PS-17", Weight: 3, Params: []Param{topic, name}, Returns: SubscriptionStatus, Feature: Status},
		},
		Unmodelled: slices.Concat(closeOperations(), wholeMessageOperations(), gateOperations(PubSubThreads)),
	},
	{
		Name:   "assign",
		Clause: "RA-04",
		Operations: []Operation{
			{Name: "decode_subscription", Clause: "RA-01", Weight: 4, Params: []Param{{"bytes", Bytes}}, Returns: Subscription},
			{Name: "encode_subscription", Clause: "RA-03", Weight: 3, Params: []Param{{"subscription", Subscription}}, Returns: Bytes},
			{Name: "decode_assignment", Clause: "RA-03", Weight: 4, Params: []Param{{"bytes", Bytes}}, Returns: Assignment},
			{Name: "encode_assignment", Clause: "RA-03", Weight: 3, Params: []Param{{"assignment", Assignment}}, Returns: Bytes},
			{Name: "range_assign", Clause: "RA-04", Weight: 6, Params: []Param{{"partitions_by_topic", Map{Int32}}, {"members", List{Member}}}, Returns: Map{Map{List{Int32}}}},
		},
	},
}

// SystemNames returns the names of all systems.
func SystemNames() []string {
	names := make([]string, len(Systems))
	for i, s := range Systems {
		names[i] = s.Name
	}
	return names
}

// FindSystem returns the system of that name.
func FindSystem(name string) (System, bool) {
	for _, s := range Systems {
		if s.Name == name {
			return s, true
		}
	}
	return System{}, false
}

// FindOperation returns a system's operation, if the model has it. [System.FindAny] also finds the others.
func FindOperation(system, name string) (Operation, bool) {
	s, _ := FindSystem(system)
	return s.Find(name)
}

// Find returns the operation of that name.
func (s System) Find(name string) (Operation, bool) {
	for _, o := range s.Operations {
		if o.Name == name {
			return o, true
		}
	}
	return Operation{}, false
}
