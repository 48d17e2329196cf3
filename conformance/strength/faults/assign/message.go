package assign

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// decode_subscription and decode_assignment.
var decoders = []fault{
	{What: "The length -1 is an empty list.", Rules: func(r *rules) { r.Count.Min = -1 }},
	{What: "The rack exists since version 2.", Rules: func(r *rules) { r.Since["rack_id"] = 2 }},
	{What: "Owned partitions must not be missing.", Rules: demanding("owned_partitions")},
	{What: "The generation must not be missing.", Rules: demanding("generation_id")},
	{What: "The rack must not be missing.", Rules: demanding("rack_id")},
	{
		What:  "Errors in the last fields are ignored since version 5, not 4.",
		Rules: func(r *rules) { r.Forgives = func(version int64) bool { return version > 4 } },
	},
	{What: "decode_subscription accepts an empty message.", Around: accepting("decode_subscription", isEmpty)},
	{What: "decode_assignment accepts an empty message.", Around: accepting("decode_assignment", isEmpty)},
	{What: "decode_subscription refuses additional bytes.", Breaks: "RA-01", Around: only("decode_subscription", withoutRemainder)},
	{What: "decode_assignment refuses additional bytes.", Around: only("decode_assignment", withoutRemainder)},
	{
		What:   "decode_subscription refuses a generation below -1.",
		Breaks: "RA-01",
		Around: refusing("decode_subscription", func(s fields) bool { return s["generation_id"].(int64) < -1 }),
	}, {
		What:   "decode_subscription refuses negative owned partitions.",
		Breaks: "RA-01",
		Around: refusing("decode_subscription", func(s fields) bool {
			return slices.ContainsFunc(s["owned_partitions"].([]any), func(owned any) bool {
				return slices.ContainsFunc(owned.(fields)["partitions"].([]any), func(p any) bool { return p.(int64) < 0 })
			})
		}),
	}, {
		What:   "decode_assignment refuses versions above 3.",
		Around: refusing("decode_assignment", func(s fields) bool { return s["version"].(int64) > 3 }),
	}, {
		What: "Topics can have surrogates, as old versions of Java wrote them.",
		Around: only("decode_subscription", texts(func(s string) bool {
			return utf8.ValidString(strings.ReplaceAll(s, "\xed\xa0\x80", ""))
		})),
	}, {
		What: "Topics can have NUL in two bytes, as in modified UTF-8.",
		Around: only("decode_subscription", texts(func(s string) bool {
			return utf8.ValidString(strings.ReplaceAll(s, "\xc0\x80", ""))
		})),
	}, {
		What:   "Topics lose a byte order mark.",
		Breaks: "RA-01",
		Around: faults.After(func(_ *model.Assign, _ call, result any) any {
			topics := result.(fields)["topics"].([]any)
			for i, topic := range topics {
				topics[i] = strings.TrimPrefix(topic.(string), "\ufeff")
			}
			return result
		}, "decode_subscription"),
	}, {
		What: "If the last fields of an unknown version have an error, the fields before it are kept.",
		Around: func(a *model.Assign) perform {
			return func(c call) (any, error) {
				result, err := faults.Do(a, c)
				if err != nil || c.Op != "decode_subscription" || result.(fields)["version"].(int64) <= 3 {
					return result, err
				}
				message := c.Text("bytes")
				for end := len(message); end >= 2; end-- {
					part, err := faults.Do(a, c.With("bytes", wire.Bytes("\x00\x03"+message[2:end])))
					if err == nil {
						part.(fields)["version"] = result.(fields)["version"]
						return part, nil
					}
				}
				return result, err
			}
		},
	}, {
		What:   "decode_subscription refuses versions above 3.",
		Breaks: "RA-01",
		Around: refusing("decode_subscription", func(s fields) bool { return s["version"].(int64) > 3 }),
	}, {
		What:   "A length of 128 is negative, because its last byte has a sign.",
		Breaks: "RA-01",
		Rules: func(r *rules) {
			r.Join = func(bytes []byte) int64 {
				if n := correct.Join(bytes); n != 128 {
					return n
				}
				return -128
			}
		},
	}, {
		What:   "decode_subscription returns null for empty user data.",
		Breaks: "RA-01",
		Around: changingUserData(func(data string) any { return emptyToNull(wire.Bytes(data)) }),
	}, {
		What:   "decode_subscription reads the user data as text.",
		Breaks: "RA-01",
		Around: changingUserData(func(data string) any { return wire.Bytes(strings.ToValidUTF8(data, "\ufffd")) }),
	}, {
		What:   "decode_subscription returns a repeated topic once.",
		Breaks: "RA-01",
		Around: changingTopics(func(topics []any) []any {
			seen := map[any]bool{}
			return slices.DeleteFunc(topics, func(topic any) bool {
				defer func() { seen[topic] = true }()
				return seen[topic]
			})
		}),
	}, {
		What:   "decode_subscription sorts the topics.",
		Breaks: "RA-01",
		Around: changingTopics(func(topics []any) []any {
			slices.SortFunc(topics, func(a, b any) int { return strings.Compare(a.(string), b.(string)) })
			return topics
		}),
	},
}

// encode_subscription and encode_assignment.
var encoders = []fault{
	{What: "Strings can have at most 32,766 bytes.", Rules: func(r *rules) { r.WrittenText.Max-- }},
	{What: "encode_subscription accepts strings of 32,768 bytes.", Around: only("encode_subscription", func(r *rules) { r.WrittenText.Max++ })},
	{What: "encode_assignment accepts strings of 32,768 bytes.", Around: only("encode_assignment", func(r *rules) { r.WrittenText.Max++ })},
	{What: "encode_subscription accepts strings that are not UTF-8.", Around: only("encode_subscription", texts(func(string) bool { return true }))},
	{What: "encode_assignment accepts strings that are not UTF-8.", Around: only("encode_assignment", texts(func(string) bool { return true }))},
	{What: "encode_subscription writes empty user data as null.", Hears: inField("subscription", "user_data", emptyToNull)},
	{What: "encode_assignment writes empty user data as null.", Hears: inField("assignment", "user_data", emptyToNull)},
	{What: "encode_subscription writes an empty rack as null.", Hears: inField("subscription", "rack_id", emptyToNull)},
	{
		What: "encode_subscription writes a repeated topic once.",
		Hears: inField("subscription", "topics", func(topics any) any {
			once := []any{}
			for _, topic := range topics.([]any) {
				if !slices.ContainsFunc(once, func(other any) bool { return wire.Equal(topic, other) }) {
					once = append(once, topic)
				}
			}
			return once
		}),
	}, {
		What: "encode_subscription ends topics at their first NUL.",
		Hears: inField("subscription", "topics", func(topics any) any {
			cut := slices.Clone(topics.([]any))
			for i, topic := range cut {
				if s, ok := topic.(string); ok {
					cut[i], _, _ = strings.Cut(s, "\x00")
				}
			}
			return cut
		}),
	}, {
		What: "encode_subscription merges the partitions of a topic that is owned twice.",
		Hears: inField("subscription", "owned_partitions", func(owned any) any {
			var merged []any
			for _, entry := range owned.([]any) {
				i := slices.IndexFunc(merged, func(first any) bool { return wire.Equal(first.(fields)["topic"], entry.(fields)["topic"]) })
				if i < 0 {
					merged = append(merged, entry)
					continue
				}
				merged[i] = fields{"topic": entry.(fields)["topic"], "partitions": slices.Concat(
					merged[i].(fields)["partitions"].([]any), entry.(fields)["partitions"].([]any))}
			}
			return append([]any{}, merged...)
		}),
	}, {
		What: "encode_assignment sorts partitions.",
		Hears: inField("assignment", "partitions", func(list any) any {
			var sorted []any
			for _, entry := range list.([]any) {
				partitions := slices.Clone(entry.(fields)["partitions"].([]any))
				slices.SortFunc(partitions, func(a, b any) int { return int(a.(int64) - b.(int64)) })
				sorted = append(sorted, fields{"topic": entry.(fields)["topic"], "partitions": partitions})
			}
			return append([]any{}, sorted...)
		}),
	},
}

func demanding(field string) func(*rules) {
	return func(r *rules) { r.MayStop = func(name string, _ int64) bool { return name != field } }
}

func isEmpty(c call) bool { return c.Text("bytes") == "" }

func withoutRemainder(r *rules) { r.MayRemain = func(left int) bool { return left == 0 } }

func texts(isText func(string) bool) func(*rules) {
	return func(r *rules) { r.Text = isText }
}

// inField changes a field of a struct that is an argument.
func inField(argument, field string, change func(any) any) func(*call) {
	return func(c *call) {
		if s, ok := c.Args[argument].(fields); ok {
			changed := fields{field: change(s[field])}
			for name, value := range s {
				if name != field {
					changed[name] = value
				}
			}
			c.Args[argument] = changed
		}
	}
}

func emptyToNull(value any) any {
	if wire.Equal(value, "") {
		return nil
	}
	return value
}

// changingUserData changes the user data of a decoded subscription, unless it is null.
func changingUserData(change func(string) any) func(*model.Assign) perform {
	return faults.After(func(_ *model.Assign, _ call, result any) any {
		if data, ok := result.(fields)["user_data"].(wire.Bytes); ok {
			result.(fields)["user_data"] = change(string(data))
		}
		return result
	}, "decode_subscription")
}

// changingTopics changes the topics of a decoded subscription.
func changingTopics(change func([]any) []any) func(*model.Assign) perform {
	return faults.After(func(_ *model.Assign, _ call, result any) any {
		result.(fields)["topics"] = change(result.(fields)["topics"].([]any))
		return result
	}, "decode_subscription")
}
