package adapter

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A check looks for one common mistake in new adapters. It compares the results of a few
// calls with those of the reference model.
type check struct {
	about   string
	feature string          // only adapters with this feature are checked; "" for all
	id      int64           // of the request; 0 is the number of the check
	profile profile.Profile // the first profile that needs the check; its calls may belong to a later one

	// calls maps a system to a JSON list: the arguments of the constructor, then the
	// calls. A system that is missing has nothing to check.
	calls map[string]string

	fix string
}

// first maps each system to a constructor and a call that succeeds on a new broker.
var first = map[string]string{
	"event":   `[[2], ["create","t",1]]`,
	"message": `[[2], ["create_topic","t"]]`,
	"pubsub":  `[[], ["create_topic","t"]]`,
	"assign":  `[[], ["range_assign",{},[]]]`,
}

var checks = []check{
	{
		about: "a call returns a result", calls: first,
		fix: `answer {"id": the id of the request, "results": [[{"ok": value}]]}: a list for each thread, with a result for each call`,
	},
	{
		about: "each request gets a new broker", calls: first,
		fix: "make a new broker for every line",
	},
	{
		about: "an id of 64 bits comes back", calls: first, id: 1<<53 + 1, profile: profile.Strict,
		fix: "read integers as 64 bits and not as floating point, and return the id unchanged",
	},
	{
		about: "integers of 64 bits reach the broker", calls: map[string]string{
			"event":   `[[2], ["create","t",1], ["ack","t","g","m",0,9223372036854775807], ["ack","t","g","m",0,-9223372036854775807]]`,
			"message": `[[2], ["create_topic","t"], ["ack","t","g",9223372036854775807,1], ["ack","t","g",-9223372036854775807,1]]`,
			"pubsub":  `[[], ["create_topic","t"], ["seek","t","a",9223372036854775807], ["seek","t","a",-9223372036854775807]]`,
		},
		fix: "pass offsets on as 64 bits, without checks: the broker must validate them",
	},
	{
		about: "after an error, the next call is made", calls: map[string]string{
			"event":   `[[2], ["create","t",0], ["create","t",1]]`,
			"message": `[[2], ["publish","t","a"], ["create_topic","t"]]`,
			"pubsub":  `[[], ["subscribe","t","a",[]], ["create_topic","t"]]`,
			"assign":  `[[], ["decode_assignment",{"hex":""}], ["range_assign",{},[]]]`,
		},
		fix: `catch the error, return {"error": full name of its type, "message": text}, and make the next call`,
	},
	{
		about: "null is a result", calls: map[string]string{
			"message": `[[2], ["create_topic","t"], ["poll","t","g"]]`,
			"pubsub":  `[[], ["create_topic","t"], ["subscribe","t","a",[]]]`,
			"assign":  `[[], ["decode_assignment",{"hex":"000000000000ffffffff"}]]`,
		},
		fix: `return {"ok": null} if a call returns nothing, and null for a field that is null`,
	},
	{
		about: "an error of the constructor is reported", calls: map[string]string{
			"event": `[[0]]`, "message": `[[0]]`, "pubsub": `[[{"dispatcher":"no such dispatcher"}]]`,
		},
		fix: `answer {"id": …, "new": {"error": full name of its type}, "results": []}`,
	},
	{
		about: "an unknown operation is an error", calls: map[string]string{
			"event":   `[[2], ["no_such_operation","t"], ["create","t",1]]`,
			"message": `[[2], ["no_such_operation","t"], ["create_topic","t"]]`,
			"pubsub":  `[[], ["no_such_operation","t"], ["create_topic","t"]]`,
			"assign":  `[[], ["no_such_operation","t"], ["range_assign",{},[]]]`,
		},
		fix: "return an error of the adapter itself for an unknown operation, and make the next call",
	},
	{
		about: "Unicode arrives and comes back", calls: withPayload(unicode, 1),
		fix: "read and write UTF-8 in every locale, and end lines only at the newline; the broker must also accept NUL in a payload",
	},
	{
		about: "long lines arrive and come back", calls: withPayload(strings.Repeat("\x01", 1024), 64),
		fix: "read and write lines of any length: this request and its answer have 400 KiB each",
	},
	{
		about: "bytes are written as hex", calls: map[string]string{
			"assign": `[[], ["encode_assignment",{"version":0,"partitions":[],"user_data":{"hex":"61"}}], ["range_assign",{"hex":1},[]]]`,
		},
		fix: `write bytes as {"hex": …}, also without the feature raw_bytes; a map whose key hex has no string is a normal map`,
	},
	{
		about: "bytes are read as hex", calls: map[string]string{
			"assign": `[[], ["decode_subscription",{"hex":"00000000000100016100000001ff"}], ["decode_subscription",{"hex":"000000000000ffffffff"}]]`,
		},
		fix: `decode the bytes in {"hex": …}, and return {"version", "topics", "user_data"}, whose user data is {"hex": …} or null`,
	},
	{
		about: "null arrives for a string", feature: surface.NullStrings, calls: map[string]string{
			"event": `[[2], ["create",null,1]]`, "message": `[[2], ["create_topic",null]]`, "pubsub": `[[], ["create_topic",null]]`,
		},
		fix: "pass null on as null of the language, or do not declare null_strings",
	},
	{
		about: "strings arrive that are not UTF-8", feature: surface.RawBytes, calls: map[string]string{
			"event":   `[[2], ["create","t",1], ["publish","t",0,{"hex":"ff"}]]`,
			"message": `[[2], ["create_topic","t"], ["publish","t",{"hex":"ff"}]]`,
			"pubsub":  `[[], ["create_topic","t"], ["publish","t",{"hex":"ff"}]]`,
			"assign":  `[[], ["range_assign",{},[{"id":{"hex":"ff"},"topics":[],"instance_id":null}]]]`,
		},
		fix: `pass {"hex": "ff"} on as a string with this byte, or do not declare raw_bytes`,
	},
	{
		about: "integers above 32 bits arrive for an int32", feature: surface.LongIntegers, calls: map[string]string{
			"event":   `[[2], ["create","t",4294967297]]`,
			"message": `[[2], ["create_topic","t"], ["ack","t","g",0,4294967297]]`,
			"pubsub":  `[[], ["create_topic","t",{"retain":4294967297}]]`,
			"assign":  `[[], ["range_assign",{"t":4294967297},[]]]`,
		},
		fix: "pass every integer on with 64 bits, or do not declare long_integers",
	},
	{
		about: "integers above 64 bits arrive", feature: surface.WideIntegers, calls: map[string]string{
			"event":   `[[2], ["create","t",1], ["publish","t",18446744073709551616,"a"]]`,
			"message": `[[2], ["create_topic","t"], ["ack","t","g",18446744073709551616,1]]`,
			"pubsub":  `[[], ["create_topic","t"], ["subscribe","t","a",[]], ["seek","t","a",18446744073709551616]]`,
			"assign":  `[[], ["range_assign",{"t":18446744073709551616},[]]]`,
		},
		fix: "pass every integer on unchanged, or do not declare wide_integers",
	},
	{
		about: "batches are single calls", feature: surface.Batch, calls: map[string]string{
			"event": `[[2], ["create","t",1], ["publish_many","t",[[0,"a"],[0,"b"],[0,"c"]]], ["ack_many","t","g","m",[[0,0]]],
				["publish_many","t",[]], ["publish_many","t",[[0,"a"],[-1,"b"]]]]`,
		},
		fix: "implement publish_many, whose messages are [partition, payload], and ack_many, whose positions are [partition, offset], " +
			"each with one call of the broker, or do not declare batch",
	},
	{
		about: "send_many is a single call", feature: surface.SendMany, calls: map[string]string{
			"event": `[[2], ["create","t",2], ["send_many","t",[],{"timeout":0}],
				["send_many","t",[{"payload":"a","time":1,"partition":1},{"payload":"b","time":1,"key":"k","headers":[["h","v"]],"partition":0}],{"timeout":0}],
				["send_many","t",[{"payload":"c","time":1,"partition":0},{"payload":"d","time":1,"partition":0}],{"timeout":1}]]`,
		},
		fix: "implement send_many, whose records are maps with a payload and the options of send, with one call of the broker, or do not declare it",
	},
	{
		about: "handlers follow their rules", calls: map[string]string{
			"pubsub": `[[], ["create_topic","t"], ["subscribe","t","a",[
					{"match":"x","times":1,"do":[["publish","t","y"]],"ret":false},
					{"match":"x","times":1,"ret":"throw"},
					{"match":"z","ret":false}]],
				["publish","t","x"], ["drain"], ["calls_of","t","a"], ["drain"], ["calls_of","t","a"], ["drain"], ["calls_of","t","a"]]`,
		},
		fix: "apply the first rule that matches the payload, or has no match, and has times left: make its calls, " +
			"and then confirm, refuse or throw as ret says; confirm if there is no such rule",
	},
	{
		about: "handlers ignore the errors of their calls", calls: map[string]string{
			"pubsub": `[[], ["create_topic","t"], ["subscribe","t","a",[{"times":1,"do":[["create_topic",""],["publish","t","y"]]}]],
				["publish","t","x"], ["drain"]]`,
		},
		fix: "if a call of a rule fails, make the next call, and return what ret says",
	},
	{
		about: "options reach the broker", calls: map[string]string{
			"pubsub": `[[{"max_attempts":1}], ["create_topic","t",{"retain":2}],
				["subscribe","t","a",[],{"policy":"drop","filter":{"pass":["x"],"throw":["z"]}}], ["subscribe","t","b",[],{"policy":"no such policy"}],
				["publish","t","y"], ["publish","t","x"], ["publish","t","z"], ["seek","t","a",0], ["drain"], ["calls_of","t","a"], ["dead_letters","t","a"]]`,
		},
		fix: "pass on the map after the arguments of new, create_topic and subscribe; " +
			"a filter accepts the payloads in pass, throws for those in throw, and skips the others",
	},
	{
		about: "redeliver delivers dead letters again", feature: surface.Redeliver, calls: map[string]string{
			"pubsub": `[[{"max_attempts":1}], ["create_topic","t"], ["subscribe","t","a",[{"times":1,"ret":false}]], ["publish","t","x"],
				["drain"], ["redeliver","t","a"], ["drain"]]`,
		},
		fix: "implement redeliver, or do not declare it",
	},
	{
		about: "status describes a subscription", feature: surface.Status, calls: map[string]string{
			"pubsub": `[[], ["create_topic","t"], ["subscribe","t","a",[]], ["status","t","a"]]`,
		},
		fix: "return all five fields of status and no others, or do not declare it",
	},
}

// unicode has characters that a wrong encoding, a line reader or a C string damages.
const unicode = "é€😀 e\u0301 \n \u2028 \" \\\x00"

// withPayload returns calls that send the payload this many times and get it back.
func withPayload(payload string, times int) map[string]string {
	quoted, _ := json.Marshal(payload) // strings can always be written
	calls := func(format string) string {
		var b strings.Builder
		for i := range times {
			b.WriteString(strings.NewReplacer("PAYLOAD", string(quoted), "NUMBER", fmt.Sprint(i)).Replace(format) + ",")
		}
		return b.String()
	}
	key, _ := json.Marshal(strings.TrimSuffix(payload[:min(len(payload), 100)], "\x00")) // some JSON libraries refuse NUL in a key
	return map[string]string{
		"event":   fmt.Sprintf(`[[2], ["create","t",%d], `, times) + calls(`["publish","t",NUMBER,PAYLOAD]`) + `["join","t","g","m"], ["poll","t","g","m",64]]`,
		"message": `[[1], ["create_topic","t"], ` + calls(`["publish","t",PAYLOAD], ["poll","t","g"], ["nack","t","g",NUMBER,1]`) + `["dead_letters","t","g"]]`,
		"pubsub":  `[[], ["create_topic","t"], ["subscribe","t","a",[]], ` + calls(`["publish","t",PAYLOAD]`) + `["drain"], ["calls_of","t","a"]]`,
		"assign": fmt.Sprintf(`[[], ["decode_subscription",{"hex":"000000000000%08x%s"}],
			["range_assign",{%s:1},[{"id":"é€","topics":[%s],"instance_id":null}]]]`, 3<<10*times, strings.Repeat("01", 3<<10*times), key, key),
	}
}
