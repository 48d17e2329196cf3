package surface

// Structs and tuples, with their fields in the order that cases use.
var (
	Record = &Struct{"record", []Param{
		{"topic", Identifier}, {"partition", Int32}, {"offset", Int64}, {"payload", Text},
	}}
	Message = &Tuple{"message", []Param{{"partition", Int32}, {"payload", Text}}}

	Position = &Tuple{"position", []Param{{"partition", Int32}, {"offset", Int64}}}

	// Settlement ends a delivery of next_at.
	Settlement = &Tuple{"settlement", []Param{
		{"partition", Int32}, {"delivery", Int64}, {"outcome", SettlementOutcome}, {"rest", Time},
	}}
	SettlementOutcome = &Choice{"settlement outcome", []any{"ack", "retry", "reject", "release", "keep", "fail"}, true}
	// MemberRules say how the deliveries of a member end.
	MemberRules = &Options{"member rules", []Param{
		{"max_attempts", Int32}, {"backoff", Time}, {"max_backoff", Time}, {"jitter", Bool}, {"hand_over", Time}, {Order, GroupOrder},
	}}
	// GroupOrder is the order of a group. The empty string means partition.
	GroupOrder = &Choice{"order", []any{"partition", "key", ""}, true}

	ConsumerRecord = &Struct{"consumer record", []Param{
		{"topic", Identifier}, {"partition", Int32}, {"offset", Int64}, {"payload", Text}, {"attempt", Int32}, {"delivery", Int64},
		{"attributes", Extra{Attributes}},
	}}
	// Failure is a dead letter with its cause.
	Failure = &Struct{"failure", []Param{{"record", ConsumerRecord}, {"reason", String}, member, {"time", Time}}}
	// Attributes are what send adds to a record.
	Attributes = &Struct{"attributes", []Param{
		{"time", Time}, {"key", Text}, {"headers", List{Header}}, {ID, Extra{String}},
	}}
	Header = &Tuple{"header", []Param{{"name", String}, {"value", Text}}}

	SendOptions = &Options{"send options", []Param{
		{"time", Time}, {"key", Text}, {"headers", List{Header}}, {"partition", Int32}, {"timeout", Time}, {Delay, Time}, {NotBefore, Time},
		{ID, String}, {Latest, Bool},
	}}
	// ProducerRecord is a record of send_many. It always has a payload.
	ProducerRecord = &Options{"producer record", []Param{
		payload, {"time", Time}, {"key", Text}, {"headers", List{Header}}, {"partition", Int32},
		{ID, String}, {Delay, Time}, {NotBefore, Time}, {Latest, Bool},
	}}
	SendManyOptions = &Options{"send many options", []Param{{"timeout", Time}}}
	// Sent is the result of send. Only a duplicate has the field duplicate.
	Sent = &Struct{"sent record", []Param{{"partition", Int32}, {"offset", Int64}, {"duplicate", Extra{Bool}}}}
	// Taken is the result of next_at. Its field settled has a result for each settlement.
	Taken = &Struct{"taken", []Param{{"settled", List{Int32}}, {"records", List{ConsumerRecord}}}}

	// TopicDescription is the result of describe.
	TopicDescription = &Struct{"topic description", []Param{
		{"partitions", List{PartitionDescription}}, {"groups", List{GroupDescription}},
	}}
	PartitionDescription = &Struct{"partition description", []Param{{"earliest", Int64}, {"next", Int64}, {"retained", Int32}}}
	GroupDescription     = &Struct{"group description", []Param{
		{"name", Identifier}, {"members", List{Identifier}}, {"partitions", List{GroupPartition}},
	}}
	GroupPartition = &Struct{"group partition", []Param{
		{"owner", Optional{Identifier}}, {"committed", Int64}, {"lag", Int32}, {"attempts", Int32},
		{"dead_letters", Int32}, {"in_flight", Bool}, {"since", Time},
	}}

	// TopicStatus is the result of inspect. A missing time is 0, also in a PendingRecord.
	TopicStatus = &Struct{"topic status", []Param{
		{"partitions", Int32}, {"capacity", Int32}, {"full", Int32}, {"retained", Int64}, {"sent", Int64},
		{"delayed", Int64}, {"next_due", Time}, {"groups", List{GroupStatus}},
		{"blocked", Blocked}, {"ids", Int64}, {"id_window", Time}, {"history", TopicHistory}, {"history_cut_at", Time},
		{"used_bytes", Int64}, {"broker_max_bytes", Int64}, {"duplicates", Int64},
	}}
	Blocked     = &Struct{"blocked", []Param{{"by_bytes", Int32}, {"by_batch", Int32}, {"for_delays", Int32}}}
	GroupStatus = &Struct{"group status", []Param{
		{"name", Identifier}, {"order", String}, {"members", List{Identifier}},
		{"lag", Int64}, {"in_flight", Int64}, {"retrying", Int64}, {"dead_letters", Int64}, {"oldest", Time}, {"since", Time},
		{"acknowledged", Int64}, {"failed", Int64}, {"reason", String}, {"failed_at", Time},
		{"damaged", Int32}, {"redeliveries", Int64}, {"waiting_since", Time}, {"paused_since", Time},
		{"replaying", Bool}, {"full_windows", Int32}, {"held_back", Int64},
	}}
	// PendingRecord is a record that is in flight or has failed. Its member is "" if it is not in flight.
	PendingRecord = &Struct{"pending record", []Param{
		{"record", ConsumerRecord}, {"member", String}, {"since", Time}, {"rests_until", Time}, {"reason", String},
	}}
	// DelayedRecord is a record that is not in the log yet.
	DelayedRecord = &Struct{"delayed record", []Param{{"record", ConsumerRecord}, {"due", Time}, {"sequence", Int64}}}
	// TopicHistory is the result of history. Its field oldest has an offset for each partition.
	TopicHistory = &Struct{"topic history", []Param{
		{"duration", Time}, {"max_bytes", Int64}, {"records", Int64}, {"bytes", Int64}, {"oldest", List{Int64}},
		{"since", Time},
	}}
	// RecordStatus is the result of find.
	RecordStatus = &Struct{"record status", []Param{
		{"state", String}, {"partition", Int32}, {"offset", Int64}, {"due", Time}, {"groups", List{GroupRecordStatus}},
		{"record", Optional{ConsumerRecord}},
	}}
	GroupRecordStatus = &Struct{"group record status", []Param{
		{"name", Identifier}, {"state", String}, {"attempt", Int32}, {"reason", String}, {"delivery", Int64},
		{"waits_for", String}, {"head", Optional{HeadStatus}},
	}}
	HeadStatus = &Struct{"head status", []Param{
		{"offset", Int64}, {"id", String}, {"attempt", Int32}, {"reason", String}, {"member", String}, {"since", Time},
		{"rests_until", Time},
	}}
	// Problem is an element of problems. Its topic and group may be "".
	Problem = &Struct{"problem", []Param{
		{"kind", String}, {"topic", String}, {"group", String}, {"text", String}, {"advice", String},
		{"records", Int64}, {"reason", String}, {"record", Optional{PendingRecord}},
	}}

	Delivery = &Struct{"delivery", []Param{
		{"topic", Identifier}, {"offset", Int64}, {"payload", Text}, {"attempt", Int32},
	}}
	DeadLetter = &Struct{"dead letter", []Param{
		{"topic", Identifier}, {"offset", Int64}, {"payload", Text}, {"attempts", Int32},
	}}
	TopicPartitions = &Struct{"topic partitions", []Param{
		{"topic", String}, {"partitions", List{Field32}},
	}}
	Subscription = &Struct{"subscription", []Param{
		{"version", Field16}, {"topics", List{String}}, {"user_data", Optional{Bytes}},
		{"owned_partitions", List{TopicPartitions}}, {"generation_id", Field32}, {"rack_id", Optional{String}},
	}}
	Assignment = &Struct{"assignment", []Param{
		{"version", Field16}, {"partitions", List{TopicPartitions}}, {"user_data", Optional{Bytes}},
	}}
	Member = &Struct{"member", []Param{
		{"id", String}, {"topics", List{String}}, {"instance_id", Optional{String}},
	}}
)

// Types of the system pubsub.
var (
	Letter = &Struct{"letter", []Param{{"offset", Int64}, {"payload", Text}, {"attempts", Int32}}}

	// Received is one call of a handler.
	Received = &Tuple{"received", []Param{{"offset", Int64}, {"payload", Text}, {"attempt", Int32}}}

	// SubscriptionStatus is the result of status. Its field disconnected is true if the
	// subscription was disconnected.
	SubscriptionStatus = &Struct{"status", []Param{
		{"subscribed", Bool}, {"offset", Int64}, {"attempts", Int32}, {"lost", Int64}, {"disconnected", Bool},
	}}

	Dispatcher = &Choice{"dispatcher", []any{"synchronous", "lanes", "pool"}, true}
	Policy     = &Choice{"policy", []any{"keep", "drop", "disconnect", "block"}, true}

	// Rule tells a handler what to do. The first rule applies that matches the
	// payload, or has no match, and was applied less often than times. The handler
	// makes the calls of do in order, ignores their errors, and then returns ret or
	// throws. Without such a rule it returns true.
	Rule = &Options{"rule", []Param{
		{"match", Text}, {"times", Count}, {"do", List{Call{"pubsub"}}}, {"ret", Outcome},
	}}
	Outcome = &Choice{"outcome", []any{true, false, "throw"}, false}

	// Filter accepts the payloads in pass, throws for those in throw, and rejects
	// all others.
	Filter = &Options{"filter", []Param{{"pass", List{Text}}, {"throw", List{Text}}}}
)
