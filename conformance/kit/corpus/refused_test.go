package corpus_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// head begins a file with one case.
const head = `system: %s
cases:
  - id: one
    spec: [EB-01]
    why: a file with one fault
    new: [%s]
    steps:
`

// validFiles has a valid file for each system, and one with batches. The tests below add a
// fault to one of them.
var validFiles = map[string]string{
	"event":   fmt.Sprintf(head, "event", "2") + "      - {call: [create, t, 1], returns: true}\n",
	"batches": fmt.Sprintf(head, "event", "2]\n    needs: [batch") + "      - {call: [create, t, 1], returns: true}\n",
	"message": fmt.Sprintf(head, "message", "2") + "      - {call: [create_topic, t], returns: true}\n",
	"pubsub":  fmt.Sprintf(head, "pubsub", "") + "      - {call: [create_topic, t], returns: true}\n",
	"assign":  fmt.Sprintf(head, "assign", "") + "      - {call: [range_assign, {}, []], returns: {}}\n",
}

const validThreads = `system: event
cases:
  - id: one
    spec: [EB-01]
    why: a file with one fault
    new: [2]
    threads:
      - [[publish, t, 0, a]]
      - [[publish, t, 0, b]]
    rounds: 5
    check: linearizable
`

// Values that YAML does not read as the type that the operation takes.
func TestReadFile_RefusesAnotherType(t *testing.T) {
	for _, word := range strings.Fields(`0 5 1e3 2001-12-14t21:59:43Z = ~ Null true`) {
		refusesStep(t, "event", "{call: [publish, t, 0, "+word+"], returns: 0}", "string expected, not "+word+": quote this string")
	}
	for word := range strings.FieldsSeq(`True FALSE y yes Yes n no NO on off`) {
		refusesStep(t, "event", "{call: [publish, t, 0, "+word+"], returns: 0}",
			"string expected, not "+word+": quote this string, because YAML 1.1 reads it as true or false")
	}
	for _, number := range strings.Fields(`0b1 true 2001-01-01 1e3 0.9 1.0 0x10 .inf -0 null 0o10 010 +8 1:30 1_0`) {
		refusesStep(t, "event", "{call: [poll, t, g, m, "+number+"], returns: []}", "integer expected, not "+number)
	}
	refusesStep(t, "event", "{call: [poll, t, g, m, "+strings.Repeat("1", 150)+"], returns: []}", "integer expected, not 111")
}

// Steps that both the loader and the schema refuse, so that an editor underlines them.
func TestReadFile_RefusesSteps(t *testing.T) {
	schema := compileSchema(t)
	for _, tc := range []struct{ system, step, problem string }{
		{"event", `[publish, t, 0, x]`, `a list is no map of call, returns, raises`},
		{"event", `[]`, `steps: an empty list`},
		{"event", `[[{returns: 0}]]`, `call is missing`},
		{"event", `{returns: 0}`, `call is missing`},
		{"event", `{call: [publish, t, 0, x]}`, `returns or raises is missing`},
		{"event", `{call: [publish, t, 0, x], returns: 0, raises: invalid_argument}`, `a step has either returns or raises`},
		{"event", `{call: [publish, t, 0, x], result: 0, returns: 0}`, `unknown key "result"`},
		{"event", `{call: [publish, t, 9, x], raises: ValueError}`, `there is no kind of error ValueError`},
		{"event", `{call: [], returns: 0}`, `call: an empty list`},
		{"event", `{call: publish, returns: 0}`, `call: list expected, not publish`},
		{"event", `{call: [pubish, t, 0, x], returns: 0}`, `event has no operation pubish`},
		{"event", `{call: [Publish, t, 0, x], returns: 0}`, `event has no operation Publish`},
		{"message", `{call: [join, t, g, m], returns: [0]}`, `message has no operation join`},

		{"event", `{call: [publish, 0, 0, x], returns: 0}`, `string expected, not 0: quote this string`},
		{"event", `{call: [publish, t, 0], returns: 0}`, `publish takes (topic, partition, payload), 2 arguments are given`},
		{"event", `{call: [create, t, 1, 2], returns: true}`, `create takes (topic, partition_count), 3 arguments are given`},
		{"event", `{call: [publish, t, 0, [x]], returns: 0}`, `string expected, not a list`},
		{"event", `{call: [publish, t, 0, ! 1], returns: 0}`, `tag !: values`},
		{"event", `{call: [poll, t, g, m, [1]], returns: []}`, `integer expected, not a list`},
		{"event", `{call: [poll, t, g, m, "8"], returns: []}`, `integer expected, not the string "8"`},
		{"pubsub", `{call: [publish, t, 7], returns: 0}`, `string expected, not 7: quote this string`},
		{"batches", `{call: [publish_many, t, [{partition: 0, payload: a}]], returns: []}`, `message expected, [partition, payload], not a map`},
		{"batches", `{call: [publish_many, t, [[0, null]]], returns: []}`, `string expected, not null`},
		{"batches", `{call: [publish_many, t, [[a, 0]]], returns: []}`, `integer expected, not a`},
		{"batches", `{call: [publish_many, t, [[0]]], returns: []}`, `a message is [partition, payload], 1 elements are given`},
		{"batches", `{call: [ack_many, t, g, m, [[0, 0, 0]]], returns: []}`, `a position is [partition, offset], 3 elements are given`},
		{"batches", `{call: [ack_many, t, g, m, [0]], returns: []}`, `position expected, [partition, offset], not 0`},

		{"event", `{call: [publish, t, 0, {hex: f}], returns: 0}`, `hex: an even number of digits expected`},
		{"event", `{call: [publish, t, 0, {hex: xx}], returns: 0}`, `hex: an even number of digits expected`},
		{"event", `{call: [publish, t, 0, {hex: 00}], returns: 0}`, `hex: quote 00, because YAML reads it as a number`},
		{"event", `{call: [publish, t, 0, {hex: 1e10}], returns: 0}`, `hex: quote 1e10, because`},
		{"event", `{call: [publish, t, 0, {hex: 0b11}], returns: 0}`, `hex: quote 0b11, because`},
		{"event", `{call: [publish, t, 0, {hex: }], returns: 0}`, `hex: an even number of digits expected, not a blank`},
		{"event", `{call: [publish, t, 0, {hex: []}], returns: 0}`, `hex: an even number of digits expected, not a list`},
		{"event", `{call: [publish, t, 0, {hex: ff, repeat: x, times: 2}], returns: 0}`, `string expected: a map is either`},
		{"event", `{call: [publish, t, 0, {repeat: x}], returns: 0}`, `string expected: a map is either`},
		{"event", `{call: [publish, t, 0, {repeat: "", times: 9}], returns: 0}`, `repeat: a string of at least one character`},
		{"event", `{call: [publish, t, 0, {repeat: x, times: 1}], returns: 0}`, `times: an integer from 2`},
		{"event", `{call: [publish, t, 0, {repeat: x, times: 2, time: 2}], returns: 0}`, `unknown key "time"`},

		{"event", `{call: [create, u, 1], returns: "true"}`, `true or false expected, not the string "true"`},
		{"event", `{call: [create, u, 1], returns: yes}`, `true or false expected, not yes`},
		{"event", `{call: [publish, t, 0, x], returns: 0.5}`, `integer expected, not 0.5`},
		{"event", `{call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0}]}`, `the record has no payload`},
		{"event", `{call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: null}]}`, `string expected, not null`},
		{"event", `{call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, ofset: 0, offset: 0, payload: x}]}`, `unknown key "ofset"`},
		{"message", `{call: [poll, t, g], returns: {topic: t, offset: 0, payload: a}}`, `the delivery has no attempt`},
		{"message", `{call: [poll, t, g], returns: [{topic: t, offset: 0, payload: a, attempt: 1}]}`, `a list is no map of topic, offset, payload, attempt`},
		{"pubsub", `{call: [calls_of, t, a], returns: x}`, `list expected, not x`},

		{"pubsub", `{call: [drain, {}], returns: 0}`, `drain takes (), 1 arguments are given`},
		{"pubsub", `{call: [create_topic, u, {}], returns: true}`, `an empty map of options`},
		{"pubsub", `{call: [create_topic, u, 5], returns: true}`, `create_topic takes (topic), 2 arguments are given`},
		{"pubsub", `{call: [create_topic, {retain: 1}, u], returns: true}`, `create_topic takes (topic), 2 arguments are given`},
		{"pubsub", `{call: [create_topic, u, {retian: 5}], returns: true}`, `unknown key "retian": there are retain`},
		{"pubsub", `{call: [subscribe, t, a, [], {group: null}], returns: null}`, `string expected, not null`},
		{"pubsub", `{call: [subscribe, t, a, [], {filter: {}}], returns: null}`, `an empty map of filter`},
		{"pubsub", `{call: [subscribe, t, a, [], {filter: [x]}], returns: null}`, `a list is no map of pass, throw`},
		{"pubsub", `{call: [subscribe, t, a, [], {filter: {pass: [1]}}], returns: null}`, `string expected, not 1: quote this string`},
		{"pubsub", `{call: [subscribe, t, a, [], {filter: {drop: [x]}}], returns: null}`, `unknown key "drop": there are pass, throw`},

		{"pubsub", `{call: [subscribe, t, a], returns: null}`, `subscribe takes (topic, name, rules), 2 arguments are given`},
		{"pubsub", `{call: [subscribe, t, a, null], returns: null}`, `list expected, not null`},
		{"pubsub", `{call: [subscribe, t, a, {match: x}], returns: null}`, `list expected, not a map`},
		{"pubsub", `{call: [subscribe, t, a, [true]], returns: null}`, `true is no map of match, times, do, ret`},
		{"pubsub", `{call: [subscribe, t, a, [{}]], returns: null}`, `an empty map of rule`},
		{"pubsub", `{call: [subscribe, t, a, [{match: x, retry: 1}]], returns: null}`, `unknown key "retry": there are match, times, do, ret`},
		{"pubsub", `{call: [subscribe, t, a, [{match: null}]], returns: null}`, `string expected, not null`},
		{"pubsub", `{call: [subscribe, t, a, [{match: 1}]], returns: null}`, `string expected, not 1: quote this string`},
		{"pubsub", `{call: [subscribe, t, a, [{times: 0}]], returns: null}`, `0 is not above 0`},
		{"pubsub", `{call: [subscribe, t, a, [{times: 2147483648}]], returns: null}`, `2147483648 is outside signed 32 bits`},
		{"pubsub", `{call: [subscribe, t, a, [{ret: null}]], returns: null}`, `outcome: there is no null, but true, false, throw`},
		{"pubsub", `{call: [subscribe, t, a, [{ret: "true"}]], returns: null}`, `outcome: there is no the string "true", but true, false, throw`},
		{"pubsub", `{call: [subscribe, t, "", [{ret: raise}]], raises: invalid_argument}`, `outcome: there is no raise, but true, false, throw`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[]]}]], returns: null}`, `call: an empty list`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [drain]}]], returns: null}`, `call: list expected, not drain`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [{call: [drain], returns: 0}]}]], returns: null}`, `call: list expected, not a map`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[poll, t, g]]}]], returns: null}`, `pubsub has no operation poll`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[publish, t]]}]], returns: null}`, `publish takes (topic, payload), 1 arguments are given`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[seek, t, a, x]]}]], returns: null}`, `integer expected, not x`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[create_topic, u, {retian: 1}]]}]], returns: null}`, `unknown key "retian"`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[subscribe, t, b, [{do: [[subscribe, t, c, [{return: true}]]]}]]]}]], returns: null}`, `unknown key "return"`},

		{"assign", `{call: [decode_assignment, {}], raises: invalid_argument}`, `bytes expected, {hex: …}, not a map`},
		{"assign", `{call: [decode_assignment, null], raises: invalid_argument}`, `bytes expected, {hex: …}, not null`},
		{"assign", `{call: [decode_assignment, "0000"], raises: invalid_argument}`, `bytes expected, {hex: …}, not the string "0000"`},
		{"assign", `{call: [decode_assignment, {hex: fff}], raises: invalid_argument}`, `hex: an even number of digits expected, not fff`},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: []}], returns: null}`, `bytes expected, {hex: …}, not null`},
		{"assign", `{call: [encode_assignment, [0, []]], raises: invalid_argument}`, `a list is no map of version, partitions, user_data`},
		{"assign", `{call: [encode_assignment, {version: 0}], raises: invalid_argument}`, `the assignment has no partitions`},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: null}], raises: invalid_argument}`, `list expected, not null`},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: [], rack: b}], raises: invalid_argument}`, `unknown key "rack"`},
		{"assign", `{call: [encode_assignment, {version: 32768, partitions: []}], raises: invalid_argument}`, `32768 is outside signed 16 bits`},
		{"assign", `{call: [encode_assignment, {version: -32769, partitions: []}], raises: invalid_argument}`, `-32769 is outside signed 16 bits`},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: [{topic: a, partitions: [2147483648]}]}], raises: invalid_argument}`, `2147483648 is outside signed 32 bits`},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: [{topic: null, partitions: []}]}], raises: invalid_argument}`, `string expected, not null`},
		{"assign", `{call: [decode_assignment, {hex: ff}], returns: {version: 0, partitions: []}}`, `the assignment has no user_data`},
		{"assign", `{call: [range_assign, null, []], returns: {}}`, `map expected, not null`},
		{"assign", `{call: [range_assign, [[a, 1]], []], returns: {}}`, `map expected, not a list`},
		{"assign", `{call: [range_assign, {a: "1"}, []], returns: {}}`, `integer expected, not the string "1"`},
		{"assign", `{call: [range_assign, {a: 1}, [null]], returns: {}}`, `null is no map of id, topics, instance_id`},
		{"assign", `{call: [range_assign, {a: 1}, [{id: m, topics: [a]}]], returns: {m: [0]}}`, `map expected, not a list`},
	} {
		file := refusesStep(t, tc.system, tc.step, tc.problem)
		assert.Error(t, schema.Validate(readYAML(t, file)), "the schema accepts %s", tc.step)
	}
}

// Steps that only the loader refuses.
func TestReadFile_RefusesStepsThatTheSchemaAccepts(t *testing.T) {
	for _, tc := range []struct{ system, step, problem string }{
		{"event", `{call: [join, t, g, m], returns: ["0"]}`, `integer expected, not the string "0"`},
		{"event", `{call: [poll, t, g, m, 1], returns: [t]}`, `t is no map of topic, partition, offset, payload`},
		{"event", `{call: [publish, t, 0, !x 1], returns: 0}`, `tag !x`},
		{"event", `{call: [publish, t, 0, !!str 1], returns: 0}`, `tag !!str`},
		{"event", `{call: [publish, t, 0, !!binary aGk=], returns: 0}`, `tag !!binary`},
		{"event", `{call: [publish, t, 0, "\ud83d"], returns: 0}`, `not YAML: found invalid Unicode character escape code`},
		{"event", `{call: [publish, t, 0, x], returns: 0, "returns": -1}`, `duplicate key "returns"`},
		{"event", `{call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a, offset: 1}]}`, `duplicate key "offset"`},
		{"event", `{call: [create, u, 1], returns: true, [a]: 1}`, `a key has to be a string`},
		{"event", `{call: [create, u, 1], returns: }`, `true or false expected, not a blank`},
		{"event", `{call: [join, t, g, m], returns: 0}`, `list expected, not 0`},
		{"event", `{call: [publish, t, 0, x], returns: 9223372036854775808}`, `9223372036854775808 is outside signed 64 bits`},
		{"event", `{call: [publish, t, 0, {repeat: x, times: 16777217}], returns: 0}`, `times: the strings of a file may not be longer`},
		{"event", `{call: [publish, t, 0, {repeat: xxxx, times: 4611686018427387904}], returns: 0}`, `times: the strings of a file`},

		{"message", `{call: [dead_letters, t, g], returns: null}`, `list expected, not null`},
		{"message", `{call: [ack, t, g, 0, 1], returns: null}`, `true or false expected, not null`},
		{"pubsub", `{call: [subscribe, t, a, []], returns: false}`, `null expected, not false`},
		{"pubsub", `{call: [subscribe, t, a, [], {policy: drip}], returns: null}`, `policy: there is no drip, but keep, drop, disconnect, block`},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[subscribe, t, b, [], {policy: drip}]]}]], raises: invalid_argument}`, `policy: there is no drip, but keep, drop, disconnect, block`},
		{"pubsub", `{call: [subscribe, t, a, [{times: 1.0}]], returns: null}`, `integer expected, not 1.0`},

		{"assign", `{call: [encode_assignment, {version: 0, partitions: [], user_data: }], raises: invalid_argument}`, `bytes expected, {hex: …}, not a blank`},
		{"assign", `{call: [range_assign, {? : 1}, []], returns: {}}`, `a blank is not a value`},
		{"assign", `{call: [range_assign, {12: 1}, []], returns: {}}`, `string expected, not 12: quote this string`},
		{"assign", `{call: [range_assign, {null: 1}, []], returns: {}}`, `string expected, not null`},
		{"assign", `{call: [range_assign, {no: 1}, []], returns: {}}`, `string expected, not no: quote this string`},
		{"assign", `{call: [range_assign, {? {hex: ff} : 1}, []], returns: {}}`, `a key has to be a string`},
		{"assign", `{call: [range_assign, {a: 1, "\x61": 2}, []], returns: {}}`, `duplicate key "a"`},
		{"assign", `{call: [range_assign, {a: 1}, [{id: "12", topics: [a]}]], returns: {12: {a: [0]}}}`, `string expected, not 12: quote this string`},
	} {
		refusesStep(t, tc.system, tc.step, tc.problem)
	}
}

// Faults outside the steps. Each replaces a part of a valid file.
func TestReadFile_RefusesFiles(t *testing.T) {
	schema := compileSchema(t)
	event, pubsub := validFiles["event"], validFiles["pubsub"]
	for _, tc := range []struct {
		file, old, new, problem string
		onlyTheLoader           bool // refuses it
	}{
		{event, "system: event\n", "", "1: system is missing", false},
		{event, "event", "events", "1: there is no system events, but event, message, pubsub, assign", false},
		{event, "cases:", "version: 1\ncases:", `2: unknown key "version": there are system, cases; the kit ignores $schema, and keys that begin with x-`, false},
		{event, "    why", "    x-a: 1\n    why", `5: unknown key "x-a"`, false},
		{event, "    why", "    name: one\n    why", `5: unknown key "name"`, false},
		{event, "id: one\n    ", "", "3: id is missing", false},
		{event, "id: one", "id: One", `3: id "One": lower-case`, false},
		{event, "id: one", "id: one two", `3: id "one two": lower-case`, false},
		{event, "id: one", "id: one_two", `3: id "one_two": lower-case`, false},
		{event, "id: one", "id: 1", "3: string expected, not 1: quote this string", false},
		{event, "spec: [EB-01]\n    ", "", "3: spec is missing", false},
		{event, "EB-01", "", "4: spec: an empty list", false},
		{event, "[EB-01]", "EB-01", "4: spec: list expected, not EB-01", false},
		{event, "EB-01", "EB-5", `4: spec: "EB-5" is not the number of a clause`, false},
		{event, "EB-01", "EB-01, EB-01", "4: spec: EB-01 is there twice", false},
		{event, "why: a file with one fault\n    ", "", "3: why is missing", false},
		{event, "a file with one fault", `""`, `5: why needs text, not the string ""`, false},
		{event, "a file with one fault", "", "5: why needs text, not a blank", false},
		{event, "a file with one fault", "null", "5: why needs text, not null", false},
		{event, "a file with one fault", ">", `5: why needs text, not the string ""`, false},
		{event, "id: one", "id:", "3: id needs text, not a blank", false},
		{event, "a file with one fault", `"one\ntwo"`, "5: one line without control characters", true},

		{event, "new: [2]\n    ", "", "3: new takes (capacity_per_partition), 0 arguments are given", false},
		{event, "[2]", "", "6: new: list of arguments expected, not a blank", false},
		{event, "[2]", "2", "6: new: list of arguments expected, not 2", false},
		{event, "[2]", "[2, 3]", "6: new takes (capacity_per_partition), 2 arguments are given", false},
		{event, "[2]", "[2, {}]", "6: an empty map of options", false},
		{event, "[2]", "[{max_payload: 3}, 2]", "6: new takes (capacity_per_partition), 2 arguments are given", false},
		{event, "[2]", "[2, {max_payload: null}]", "6: integer expected, not null", false},
		{event, "[2]", "[2, {max_paylod: 3}]", `6: unknown key "max_paylod"`, false},
		{event, "[2]", "[2, {create: false}]", "6: new: the option create needs the option at", true},
		{event, "[2]", "[1e3]", "6: integer expected, not 1e3", true},
		{pubsub, "[]", "[3, {max_attempts: 1}]", "6: new takes (), 1 arguments are given", false},
		{pubsub, "[]", "[{workers: -0}]", "6: integer expected, not -0", true},
		{pubsub, "[]", "[{dispatcher: lane}]", "6: dispatcher: there is no lane, but synchronous, lanes, pool", true},
		{validFiles["assign"], "new: []", "new: [{max_payload: 4}]", "6: new takes (), 1 arguments are given", false},
		{event, "    steps", "    new_raises: invalid_argument\n    steps", "9: a constructor that fails has no steps", false},
		{event, "steps:\n      - {call: [create, t, 1], returns: true}", "new_raises: yes_please", "7: there is no kind of error yes_please", false},

		{event, "    steps", "    needs: []\n    steps", "7: needs: an empty list", false},
		{event, "    steps", "    needs: [null_string]\n    steps", "7: needs: there is no feature null_string", false},
		{event, "    steps", "    needs: [null_strings]\n    steps", "7: needs: nothing in this case needs null_strings", true},
		{event, "    steps:\n      - {call: [create, t, 1], returns: true}\n", "", "3: steps is missing", false},
		{event, "\n      - {call: [create, t, 1], returns: true}", " []", "7: steps: an empty list", false},
		{event, "1], returns: true", "0], raises: invalid_argument", "3: no step returns", true},
		{event, "    steps", "    rounds: 5\n    steps", "7: a case without threads has no rounds", false},

		{validThreads, "    threads", "    steps:\n      - {call: [create, t, 1], returns: true}\n    threads", "8: a case with threads has no steps", false},
		{validThreads, "    threads", "    before:\n      - {call: [create, t, 1]}\n    threads", "8: returns or raises is missing", false},
		{validThreads, "    check: linearizable\n", "", "3: check is missing", false},
		{validThreads, "linearizable", "serializable", "11: there is no check serializable", false},
		{validThreads, "    rounds: 5\n", "", "3: rounds is missing", false},
		{validThreads, "5", "0", "10: rounds: 0 is outside 1 through 10000", false},
		{validThreads, "5", "10001", "10: rounds: 10001 is outside 1 through 10000", false},
		{validThreads, "[publish, t, 0, b]", "", "9: thread: an empty list", false},
		{validThreads, "publish, t, 0, b", "pubish, t, 0, b", "9: event has no operation pubish", false},
		{validThreads, "      - [[publish, t, 0, b]]\n", "", "8: 1 threads with 1 calls", false},
		{validThreads, "    rounds", strings.Repeat("      - [[publish, t, 0, a]]\n", 7) + "    rounds", "8: 9 threads with 9 calls", false},
		{validThreads, "[publish, t, 0, b]", strings.TrimSuffix(strings.Repeat("[publish, t, 0, b], ", 200), ", "), "8: 2 threads with 201 calls", true},
	} {
		require.Equal(t, 1, strings.Count(tc.file, tc.old), tc.old)
		file := strings.Replace(tc.file, tc.old, tc.new, 1)
		refuses(t, file, tc.problem)
		assert.Equal(t, tc.onlyTheLoader, schema.Validate(readYAML(t, file)) == nil, "the schema: %s", tc.problem)
	}
}

func TestReadFile_RefusesWhatIsNoFileOfCases(t *testing.T) {
	event := validFiles["event"]
	for file, problem := range map[string]string{
		"":                                      "1: the file is empty",
		"null\n":                                "1: null is no map of system, cases",
		"system: event\n":                       "1: cases is missing",
		"system: event\ncases: null\n":          "2: cases: list expected, not null",
		"system: event\ncases: []\n":            "2: cases: an empty list",
		"system: event\ncases:\n  - one\n":      "3: one is no map of id",
		"system: event\ncases:\n  - id: [one\n": "3: not YAML",
		"\nsystem: caf\xe9\n":                   " line 2 is not UTF-8: save it as UTF-8",
		"\xff\xfes\x00y":                        " the text begins as UTF-16, but is damaged",
		"system:\u00a0event\ncases:\n":          "2: not YAML: mapping values are not allowed in this context; line 1 has a no-break space",
		"a: " + strings.Repeat("[", 40) + strings.Repeat("]", 40) + "\n":                      "1: nested deeper than 32",
		"a: " + strings.Repeat("[", 20_000) + "\n":                                            "1: not YAML: exceeded max depth",
		event + "---\nsystem: event\n":                                                        "9: a file can have only one document",
		event + "---\n[\n":                                                                    "11: not YAML",
		event + "    steps:\n      - {call: [publish, t, 0, x], returns: 0}\n":                `9: duplicate key "steps"`,
		event + "      - call: [publish, t, 0, x]\n        returns: 0\n        returns: -1\n": `11: duplicate key "returns"`,
	} {
		refuses(t, file, problem)
	}
	// Each string is short enough, but not all of them together.
	long := "      - {call: [publish, t, 0, {repeat: x, times: 10000000}], returns: 0}\n"
	refuses(t, event+long+long, "10: times: the strings of a file may not be longer")
}

// refusesStep adds the step to a valid file, which it returns.
func refusesStep(t *testing.T, system, step, problem string) string {
	t.Helper()
	file := validFiles[system] + "      - " + step + "\n"
	refuses(t, file, fmt.Sprint(strings.Count(file, "\n"), ": ", problem))
	return file
}

// refuses checks that the loader reports this problem, which begins with its line.
func refuses(t *testing.T, file, problem string) {
	t.Helper()
	cases, err := corpus.ReadFile(files("x.yaml", file), "x.yaml")
	assert.Empty(t, cases, file)
	if err == nil || !strings.HasPrefix(err.Error(), "x.yaml:"+problem) {
		t.Errorf("%v\nwhere this was expected:\nx.yaml:%s\n%.2000s", err, problem, file)
	}
}

func compileSchema(t *testing.T) *jsonschema.Schema {
	data, err := os.ReadFile("../../../cases/case.schema.json")
	require.NoError(t, err)
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(t, err)
	c := jsonschema.NewCompiler()
	require.NoError(t, c.AddResource("case.schema.json", document))
	return c.MustCompile("case.schema.json")
}

// readYAML reads a file as an editor does, without the rules of the corpus.
func readYAML(t *testing.T, file string) any {
	var value any
	require.NoError(t, yaml.Unmarshal([]byte(file), &value), file)
	data, err := json.Marshal(value)
	require.NoError(t, err)
	value, err = jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(t, err)
	return value
}
