package cases_test

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

type (
	object = map[string]any
	list   = []any
)

func schema() object {
	definitions := object{
		"string":  spelled(),
		"integer": object{"type": "integer", "description": "An integer in plain digits."},
		"bytes":   bytesOnly(),
		"loop":    loop(),
		"set": closed([]string{"set"}, object{
			"set": object{"const": true, "description": "Any time other than 0, or any string that is not empty."},
		}),
	}
	var systems, rules list
	for _, s := range surface.Systems {
		systems = append(systems, s.Name)
		rules = append(rules, object{
			"if":   object{"properties": object{"system": object{"const": s.Name}}},
			"then": object{"properties": object{"cases": object{"items": ref(s.Name + "_case")}}},
		})
		definitions[s.Name+"_case"] = caseOf(s)
		definitions[s.Name+"_step"] = stepOf(s)
		definitions[s.Name+"_steps"] = stepsOf(s)
		definitions[s.Name+"_call"] = callOf(s)
		for _, op := range s.AllOperations() {
			for _, p := range slices.Concat(op.Params, op.Options) {
				define(definitions, p.Type, given)
			}
			define(definitions, op.Returns, returned)
		}
	}
	top := closed([]string{"system", "cases"}, object{
		"system":  object{"enum": systems, "description": "The broker that the cases test."},
		"cases":   object{"type": "array", "minItems": 1, "description": "The cases. Each has a new broker."},
		"$schema": object{"description": "The path or address of this schema, for editors. The kit ignores it."},
	})
	top["patternProperties"] = object{"^x-": object{"description": "A place for anchors. The kit ignores it."}}
	top["$schema"] = "http://json-schema.org/draft-07/schema#"
	top["title"] = "A file of cases"
	top["description"] = "Generated from package conformance/kit/surface by: go test ./cases -update"
	top["allOf"] = rules
	top["definitions"] = definitions
	return top
}

// closed describes a map with these properties only.
func closed(required []string, properties object) object {
	return object{"type": "object", "required": required, "properties": properties, "additionalProperties": false}
}

func ref(definition string) object {
	return object{"$ref": "#/definitions/" + definition}
}

// describe adds a description. Draft-07 ignores one beside a $ref, so it needs allOf.
func describe(schema object, description string) object {
	return object{"allOf": list{schema}, "description": description}
}

func array(items object, more object) object {
	schema := object{"type": "array", "items": items}
	for key, value := range more {
		schema[key] = value
	}
	return schema
}

func spelled() object {
	repeat := closed([]string{"repeat", "times"}, object{
		"repeat": object{"type": "string", "minLength": 1, "description": "The text to repeat."},
		"times":  object{"type": "integer", "minimum": 2, "description": "The number of repetitions."},
	})
	return object{"anyOf": list{object{"type": "string"}, bytesOnly(), repeat}}
}

// loop leaves its items open, because they can have $(i) in place of any number.
func loop() object {
	bound := object{"anyOf": list{ref("integer"), object{"type": "string", "pattern": `^\$\(.+\)$`}}}
	return closed([]string{"for", "from", "to", "each"}, object{
		"for":    object{"type": "string", "pattern": "^[a-z]+$", "description": "The name of the variable."},
		"from":   describe(bound, "The first value of the variable."),
		"to":     describe(bound, "The last value of the variable. It can be below the first."),
		"digits": object{"type": "integer", "minimum": 1, "maximum": 9, "description": "A number inside a longer string gets zeros in front, up to this length."},
		"each":   object{"type": "array", "minItems": 1, "description": "The items for each value. In them, $(i) or $(i+1) is a number."},
	})
}

func orLoop(item object) object {
	return object{"anyOf": list{item, ref("loop")}}
}

func bytesOnly() object {
	return closed([]string{"hex"}, object{
		"hex": object{"type": "string", "pattern": "^([0-9a-fA-F]{2})*$", "description": "Bytes with two digits each. Use quotes if all digits are decimal."},
	})
}

// A side says whether a value is an argument or a result. Arguments can leave out fields
// that are null.
type side string

const (
	given    side = "argument"
	returned side = "result"
)

// define adds the structs of a type.
func define(definitions object, t surface.Type, side side) {
	switch t := t.(type) {
	case surface.List:
		define(definitions, t.Of, side)
	case surface.Map:
		define(definitions, t.Of, side)
	case surface.Optional:
		define(definitions, t.Of, side)
	case surface.Extra:
		define(definitions, t.Of, side)
	case *surface.Struct:
		definitions[definition(t, side)] = structure(t, side)
		for _, f := range t.Fields {
			define(definitions, f.Type, side)
		}
	case *surface.Options:
		options := optionsOf(t.Fields)
		if surface.MayBeEmpty(t) {
			delete(options, "minProperties")
		}
		definitions[definition(t, side)] = options
		for _, f := range t.Fields {
			define(definitions, f.Type, side)
		}
	}
}

func definition(t surface.Type, side side) string {
	return strings.ReplaceAll(t.String(), " ", "_") + "_" + string(side)
}

// fieldOf describes the fields of structs.
var fieldOf = map[string]string{
	"topic":            "The topic's name.",
	"partition":        "The partition. The first is 0.",
	"offset":           "The offset. The first is 0.",
	"payload":          "The payload.",
	"attempt":          "The attempt. The first is 1.",
	"attempts":         "The number of attempts.",
	"duration":         "How long the history keeps a record, or 0.",
	"max_bytes":        "The most bytes that the history keeps, or 0.",
	"bytes":            "The bytes that the records of the history count.",
	"version":          "The version of the consumer protocol.",
	"topics":           "The topics of the member.",
	"user_data":        "Additional data of the client, or null.",
	"owned_partitions": "The partitions that the member owned before the rebalance. Since version 1.",
	"generation_id":    "The generation in which it owned them, or -1. Since version 2.",
	"rack_id":          "The rack of the member, or null. Since version 3.",
	"partitions":       "The partitions. In inspect, their number.",
	"id":               "The id of the member, or of a record that has one.",
	"duplicate":        "true if the topic remembered the id, so that the record was not sent. Otherwise the field is missing.",
	"due":              "When the delayed record is due, in milliseconds since 1970.",
	"sequence":         "The number that orders the delayed records of a topic that are due at the same time.",
	"instance_id":      "The instance id of a static member. Other members have null, or none.",
	"subscribed":       "Whether there is a subscription with a handler.",
	"lost":             "The number of messages that the topic removed before they were delivered.",
	"disconnected":     "Whether the broker has disconnected the subscription.",
	"attributes":       "What the options of send have added. Records of other operations have none.",
	"time":             "The time of the record or the failure, in milliseconds since 1970.",
	"record":           "The dead letter, or the pending, delayed or found record.",
	"reason":           "Why the record has last failed, or an empty string. In inspect, the last reason of the group.",
	"member":           "The member that settled the record. In pending and find, the member that holds it, or an empty string.",
	"key":              "The key, or an empty string.",
	"headers":          "The headers, each a name and a value.",
	"delivery":         "The number of the delivery. The first of a topic is 1.",
	"settled":          "A result for each settlement: 1, 0, -1 or 2.",
	"records":          "The records, at most one of each partition. In history and problems, their number.",
	"earliest":         "The offset of the earliest retained record, or next.",
	"next":             "The offset of the next record.",
	"retained":         "The number of retained records.",
	"groups":           "The groups, sorted by name.",
	"name":             "The group's name.",
	"members":          "The members, sorted. In the result of progress, their number.",
	"late":             "The records of the handlers that were still running.",
	"idle":             "Whether no record was left and no handler was late.",
	"owner":            "The member that owns the partition, or null.",
	"committed":        "The offset of the first record that the group has not acknowledged.",
	"lag":              "The number of records that the group has not acknowledged.",
	"dead_letters":     "The number of dead letters in the list.",
	"in_flight":        "Whether a record is in flight. In inspect, the number of such records.",
	"retrying":         "The number of records that are not settled and have a failed attempt.",
	"held_back":        "The number of records that wait behind another one with their key.",
	"delayed":          "The number of delayed records.",
	"next_due":         "When the earliest delayed record is due, in milliseconds since 1970. 0 without delayed records.",
	"order":            "The order of the group: partition or key.",
	"since":            "When next_at began the delivery, in milliseconds. 0 if it is unknown. In inspect, the earliest of the group; in history, the earliest time of the first records.",
	"capacity":         "The number of records that a partition can retain.",
	"full":             "The number of partitions that have reached their capacity.",
	"sent":             "The number of records that were ever published.",
	"oldest":           "The earliest time at the committed offsets, or 0; in history, the oldest offsets.",
	"acknowledged":     "The number of deliveries that were acknowledged.",
	"failed":           "The number of attempts that have failed.",
	"failed_at":        "The time of the last failed attempt with a reason, or 0.",
	"rests_until":      "When the back-off of the record ends or has ended, or 0.",
	"by_bytes":         "The number of partitions that refuse records because of max_bytes.",
	"by_batch":         "The number of partitions whose room a waiting batch has reserved.",
	"for_delays":       "The number of partitions that refuse only delayed records.",
	"state":            "What has become of the record, for example retrying.",
	"waits_for":        "What the record waits for, for example backoff, or an empty string.",
	"head":             "The record that the group settles next, of the same key or partition, or null.",
	"kind":             "The kind of the problem, for example failing.",
	"group":            "The group's name, or an empty string.",
	"text":             "The problem, for people. Its words may change, so write {set: true}.",
	"advice":           "What to do, for people. Its words may change, so write {set: true}.",
	"blocked":          "The partitions that refuse records below their capacity.",
	"ids":              "The number of ids whose window is not over.",
	"id_window":        "For how many milliseconds the topic remembers an id.",
	"history":          "The result of history.",
	"history_cut_at":   "When the history has last dropped records early, or 0.",
	"used_bytes":       "What the topic counts for max_bytes, or 0 without that option.",
	"broker_max_bytes": "The broker's max_bytes, or 0.",
	"duplicates":       "The number of records that were ever dropped as duplicates.",
	"damaged":          "The number of partitions in which a damaged block holds up the group.",
	"redeliveries":     "The part of lag that is dead letters.",
	"waiting_since":    "Like oldest, but a record that was delayed counts from when it was due.",
	"paused_since":     "When the group was paused, or 0.",
	"replaying":        "Whether the group has yet to settle records from the history.",
	"full_windows":     "The number of partitions in which a full window holds up records.",
}

// optionOf describes options, and fields that can be left out.
var optionOf = map[string]string{
	"max_payload":     "The maximum length of a payload in bytes. 0 for the default.",
	"max_bytes":       "The number of stored bytes from which the broker is full. 0 for no limit.",
	"binary":          "Whether payloads may have any bytes.",
	"kafka_limits":    "Whether names follow Kafka's rules for topics, and partitions may have any capacity.",
	"payload":         "The payload of the record.",
	"time":            "The time of the record, in milliseconds since 1970.",
	"key":             "The key, which decides the partition.",
	"headers":         "The headers, each a name and a value.",
	"partition":       "The partition. Without it, the key decides.",
	"timeout":         "How many milliseconds to wait for room, or in a loop for a record.",
	"delay":           "After how many milliseconds the record is due. 0 for none.",
	"not_before":      "When the record is due, in milliseconds since 1970. 0 for none.",
	"order":           "The order of the group: partition or key. Another word if the call must fail.",
	"id":              "The id, with which a second send is a duplicate. An empty string for none.",
	"latest":          "Whether the record replaces the delayed record with its id, and is never a duplicate.",
	"block_timeout":   "How many milliseconds a publisher waits for subscriptions with the policy block. 0 for the default.",
	"dispatcher":      "synchronous, lanes or pool. Another word if the call must fail.",
	"workers":         "The number of workers of a pool or a service. 0 for the default.",
	"max_attempts":    "The maximum number of attempts. 0 for no limit.",
	"retry_for":       "For how many milliseconds a failing record is retried.",
	"at":              "The address for at, or an empty string for the surface's home.",
	"create":          "Whether at creates a missing broker. The default is true.",
	"partition_count": "The number of partitions of a new topic. Without it, the number is 1.",
	"groups":          "The groups that are created if they are missing.",
	"backoff":         "How many milliseconds a partition backs off after the first failed attempt.",
	"max_backoff":     "The longest back-off, in milliseconds. 0 for the default.",
	"jitter":          "Whether each back-off is shortened by up to a half.",
	"hand_over":       "For how many milliseconds after its beginning a delivery may hold up a new owner. 0 for the default.",
	"handler_timeout": "After how many milliseconds a running handler has failed. Without it, there is no limit.",
	"prefetch":        "How many records the service may take before a worker is free. 0 for none.",
	"batches":         "[size, wait]: the loop takes up to size records at once, and waits this many milliseconds for them.",
	"retain":          "The number of last messages that the topic keeps for every subscription. 0 for all.",
	"group":           "The group of the subscription.",
	"policy":          "What happens if the subscription is too slow: keep, drop, disconnect or block. Another word if the call must fail.",
	"filter":          "The payloads that the subscription gets.",
	"match":           "The payload for which the rule is. Without it, the rule is for all payloads.",
	"times":           "How often the rule is used. Without it, there is no limit.",
	"do":              "Calls that the handler makes, in order. Errors are ignored.",
	"ret":             "The result of the handler: true, false (only in pubsub), throw, or break (only in a loop). Without it, the result is true.",
	"member":          "The name of the member. Without it, the name is HOST-PID-RANDOM.",
	"on_assigned":     "What the callback for new partitions does.",
	"on_revoked":      "What the callback for lost partitions does.",
	"on_error":        "What the callback for a failed handler does.",
	"pass":            "Payloads that the filter accepts. It rejects those that are in neither list.",
	"throw":           "Payloads for which the filter throws an exception.",

	// Only of reopen.
	"capacity":   "The number of records that a partition can hold.",
	"sync":       "Whether all calls wait for the disk, also those that take or settle records.",
	"sync_sends": "Whether sends and operators' changes wait for the disk. The default is true.",
}

func structure(t *surface.Struct, side side) object {
	properties := object{}
	required := []string{}
	for _, f := range t.Fields {
		values := value(f.Type, side)
		if side == returned && surface.MayBeSet(f.Type) {
			values = object{"anyOf": list{values, ref("set")}}
		}
		properties[f.Name] = describe(values, fieldOf[f.Name])
		_, optional := f.Type.(surface.Optional)
		if _, extra := f.Type.(surface.Extra); !extra && !t.MayBePartial() && (!optional || side == returned) {
			required = append(required, f.Name)
		}
	}
	return closed(required, properties)
}

// value describes the values of a type.
func value(t surface.Type, side side) object {
	switch t := t.(type) {
	case surface.Scalar:
		return scalar(t)
	case surface.List:
		return array(orLoop(value(t.Of, side)), nil)
	case surface.Map:
		return object{"type": "object", "additionalProperties": value(t.Of, side)}
	case surface.Optional:
		return orNull(value(t.Of, side))
	case surface.Extra:
		return value(t.Of, side)
	case *surface.Choice:
		return choice(t)
	case *surface.Tuple:
		return elementsOf(t)
	case *surface.Struct, *surface.Options:
		return ref(definition(t, side))
	case surface.Call:
		return ref(t.System + "_call")
	}
	panic("the schema has no form for " + t.String())
}

func elementsOf(t *surface.Tuple) object {
	var elements list
	for _, f := range t.Fields {
		elements = append(elements, describe(value(f.Type, given), f.Name))
	}
	return tuple(len(elements), elements)
}

// choice has the known words even if others are allowed, so that editors suggest them.
func choice(t *surface.Choice) object {
	known := object{"enum": t.Values}
	if t.Open {
		return object{"anyOf": list{known, ref("string")}}
	}
	return known
}

func optionsOf(params []surface.Param) object {
	properties := object{}
	for _, p := range params {
		properties[p.Name] = describe(value(p.Type, given), optionOf[p.Name])
	}
	return object{"type": "object", "properties": properties, "additionalProperties": false, "minProperties": 1}
}

func scalar(t surface.Scalar) object {
	switch t {
	case surface.Identifier, surface.Text, surface.String:
		return ref("string")
	case surface.Bytes:
		return ref("bytes")
	case surface.Int32, surface.Int64, surface.Time:
		return ref("integer")
	case surface.Field16:
		return object{"type": "integer", "minimum": math.MinInt16, "maximum": math.MaxInt16}
	case surface.Field32:
		return object{"type": "integer", "minimum": math.MinInt32, "maximum": math.MaxInt32}
	case surface.Count:
		return object{"type": "integer", "minimum": 1, "maximum": math.MaxInt32}
	case surface.Bool, surface.Flag:
		return object{"type": "boolean"}
	case surface.Null:
		return object{"type": "null"}
	case surface.Note:
		return tuple(2, list{object{"type": "string"}, object{"description": "The result of this operation, or {raises: KIND}."}})
	case surface.Entry:
		return object{"type": "string"}
	case surface.PartOfError:
		return describe(object{"type": "string"}, "A part of the error.")
	case surface.Thrown:
		return object{"type": "string", "pattern": "#[0-9]+$|^on_"}
	case surface.Argument:
		return object{"anyOf": list{array(ref("integer"), nil), scalar(surface.Thrown)}}
	}
	panic("the schema has no form for " + t.String())
}

func orNull(schema object) object {
	return object{"anyOf": list{schema, object{"type": "null"}}}
}

// argument describes the values of a parameter. Strings can be null.
func argument(t surface.Type) object {
	if s, ok := t.(surface.Scalar); ok && s.IsString() {
		return orNull(scalar(s))
	}
	return value(t, given)
}

// tuple describes a list with one element for each schema. Only the first ones are
// required.
func tuple(required int, elements list) object {
	if len(elements) == 0 {
		return object{"type": "array", "maxItems": 0}
	}
	return object{"type": "array", "items": elements, "additionalItems": false, "minItems": required}
}

func callOf(s surface.System) object {
	var operations list
	for _, op := range s.AllOperations() {
		elements := list{object{"const": op.Name}}
		for _, p := range op.Params {
			elements = append(elements, describe(argument(p.Type), p.Name))
		}
		required := 1 + surface.Required(op.Params)
		if n := len(op.Params); n > 0 && surface.MayBeEmpty(op.Params[n-1].Type) {
			required--
		}
		if len(op.Options) > 0 {
			elements = append(elements, optionsOf(op.Options))
		}
		call := tuple(required, elements)
		call["description"] = fmt.Sprintf("%s returns: %s.", op.Name, op.Returns)
		operations = append(operations, call)
	}
	return object{"anyOf": operations} // the names differ, and oneOf would try all operations for each call
}

func stepOf(s surface.System) object {
	var results list
	seen := map[surface.Type]bool{}
	for _, op := range s.AllOperations() {
		if op.Name == "header" { // is only in rules; its result would let every step return any string
			continue
		}
		if !seen[op.Returns] {
			results = append(results, value(op.Returns, returned))
		}
		seen[op.Returns] = true
		if op.Name == "calls_of" {
			pair := &surface.Tuple{Fields: surface.Received.Fields[:2]}
			results = append(results, describe(value(surface.List{Of: pair}, returned), "calls_of without attempts."))
		}
	}
	step := closed([]string{"call"}, object{
		"call":    describe(ref(s.Name+"_call"), "The operation and its arguments, by position."),
		"returns": object{"anyOf": results, "description": "The result of the call."},
		"raises":  object{"enum": surface.AllKinds, "description": "The kind of error that the call must return."},
	})
	step["oneOf"] = list{object{"required": list{"returns"}}, object{"required": list{"raises"}}}
	return step
}

// stepsOf describes a list of steps. An item can be such a list, too.
func stepsOf(s surface.System) object {
	return array(object{"anyOf": list{ref(s.Name + "_step"), ref("loop"), ref(s.Name + "_steps")}}, object{"minItems": 1})
}

func constructorOf(s surface.System) object {
	var elements list
	for _, p := range s.New {
		elements = append(elements, describe(argument(p.Type), p.Name))
	}
	if len(s.Options) > 0 {
		elements = append(elements, optionsOf(s.AllOptions()))
	}
	return tuple(len(s.New), elements)
}

func caseOf(s surface.System) object {
	steps := ref(s.Name + "_steps")
	calls := array(orLoop(ref(s.Name+"_call")), object{"minItems": 1})
	required := []string{"id", "spec", "why"}
	if len(s.New) > 0 {
		required = append(required, "new")
	}
	schema := closed(required, object{
		"id": object{
			"type": "string", "pattern": "^[a-z0-9]+(-[a-z0-9]+)*$",
			"description": "The name of the behaviour that the case describes.",
		},
		"spec": array(object{"type": "string", "pattern": "^[A-Z]{2}-[0-9]{2}$"}, object{
			"minItems": 1, "uniqueItems": true, "description": "The clauses of CONTRACT.md that the case proves, for example [EB-07].",
		}),
		"why": object{"type": "string", "minLength": 1, "description": "The reason for the behaviour, or the mistake that the case finds."},
		"needs": array(object{"enum": surface.Features}, object{
			"minItems": 1, "uniqueItems": true, "description": "Features that a surface needs to run the case. The kit adds those that are missing.",
		}),
		"new":        describe(constructorOf(s), "The arguments of the constructor. A map of options can follow."),
		"new_raises": object{"enum": surface.AllKinds, "description": "The kind of error that the constructor must return. Then there are no steps."},
		"steps":      describe(steps, "The calls, with their results."),
		"before":     describe(steps, "Steps before the threads start."),
		"threads": array(calls, object{
			"minItems": 2, "maxItems": 8, "description": "The calls of each thread. They replace the steps.",
		}),
		"rounds": object{"type": "integer", "minimum": 1, "maximum": 10000, "description": "How often the threads run, each time with a new broker."},
		"check":  object{"enum": list{"linearizable"}, "description": "The check of all results."},
	})
	schema["oneOf"] = list{
		object{"required": list{"steps"}},
		object{"required": list{"new_raises"}},
		object{"required": list{"threads", "rounds", "check"}},
	}
	schema["dependencies"] = object{
		"before": list{"threads"}, "rounds": list{"threads"}, "check": list{"threads"},
	}
	return schema
}
