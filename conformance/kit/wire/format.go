package wire

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// longest is the maximum length of a string, a list or a map that is not shortened.
const longest = 64

// keyOrder is the order of keys in the cases, for records, deliveries,
// subscriptions, rules and so on. Other keys follow in alphabetical order.
var keyOrder = []string{
	"match", "times", "do", "ret", "group", "policy", "filter", "pass", "throw",
	"dispatcher", "workers", "max_attempts", "max_payload", "subscribed",
	"id", "version", "topic", "partition", "offset", "payload", "attempt", "delivery",
	"settled", "records", "earliest", "next", "retained", "name", "members", "owner", "committed", "lag",
	"attempts", "dead_letters", "in_flight", "since", "lost", "disconnected",
	"topics", "partitions", "user_data", "owned_partitions", "generation_id", "rack_id", "instance_id",
}

// Format returns a value on one line, in the style of the cases: [{topic: orders,
// partition: 0, offset: 0, payload: a}]. It writes a long string as {repeat: x, times:
// 1024}, or shortens it and adds its length.
func Format(v any) string { return formatter{formatString, formatBytes, false}.format(v) }

// Short is like Format, but also leaves out the middle of a long list or map, and adds the number of
// its items.
func Short(v any) string { return formatter{formatString, formatBytes, true}.format(v) }

// Literal returns a value in the same style as Format, but complete, so that it can
// be used in a case.
func Literal(v any) string { return formatter{literalString, literalBytes, false}.format(v) }

// A formatter has functions for strings and bytes. Literal and Format need different
// ones.
type formatter struct {
	string func(string) string
	bytes  func(Bytes) string
	short  bool // shortens lists and maps
}

func (f formatter) format(v any) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case string:
		return f.string(v)
	case Bytes:
		return f.bytes(v)
	case []any:
		return f.list(v)
	case map[string]any:
		return f.object(v)
	}
	return fmt.Sprint(v) // a bool or an integer
}

func (f formatter) list(list []any) string {
	parts := make([]string, len(list))
	for i, v := range list {
		parts[i] = f.format(v)
	}
	return f.join("[", parts, "]")
}

// object writes the keys as they are, because a key cannot be {repeat: …}.
func (f formatter) object(object map[string]any) string {
	keys := slices.SortedFunc(maps.Keys(object), CompareKeys)
	for i, key := range keys {
		keys[i] = quote(key) + ": " + f.format(object[key])
	}
	return f.join("{", keys, "}")
}

func (f formatter) join(open string, items []string, end string) string {
	if n := len(items); f.short && n > longest {
		items = slices.Replace(items, 3, n-2, "…")
		end += fmt.Sprintf(" (%d items)", n)
	}
	return open + strings.Join(items, ", ") + end
}

// CompareKeys compares two keys in the order that [Format] uses.
func CompareKeys(a, b string) int {
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a, b))
}

func rank(key string) int {
	if i := slices.Index(keyOrder, key); i >= 0 {
		return i
	}
	return len(keyOrder)
}

func formatBytes(b Bytes) string {
	if len(b) > longest/2 {
		return fmt.Sprintf("{hex: %s…} (%d bytes)", hex.EncodeToString(b[:longest/2]), len(b))
	}
	return literalBytes(b)
}

func literalBytes(b Bytes) string { return "{hex: " + quote(hex.EncodeToString(b)) + "}" }

func literalString(s string) string {
	if len(s) > longest {
		if unit := period(s); len(unit) <= longest {
			return fmt.Sprintf("{repeat: %s, times: %d}", quote(unit), len(s)/len(unit))
		}
	}
	return quote(s)
}

func formatString(s string) string {
	if len(s) <= longest || len(period(s)) <= longest {
		return literalString(s)
	}
	end := longest
	for !utf8.RuneStart(s[end]) {
		end--
	}
	return fmt.Sprintf("%s… (%d bytes)", quote(s[:end]), len(s))
}

// period returns the shortest string that makes s when repeated. It has only
// complete characters.
func period(s string) string {
	n := strings.Index((s + s)[1:], s) + 1
	return s[:n]
}

// bare matches strings that need no quotes in a flow sequence, unless YAML reads
// them as another type.
var bare = regexp.MustCompile(`^[\pL\pN_][\pL\pN_.-]*$`)

// quote adds double quotes and YAML's escapes if the string needs them.
func quote(s string) string {
	if v, err := ParsePlain(s); err == nil && v == any(s) && bare.MatchString(s) {
		return s
	}
	var b strings.Builder
	b.WriteByte('"')
	for _, r := range s {
		writeRune(&b, r)
	}
	b.WriteByte('"')
	return b.String()
}

// writeRune escapes invisible characters and combining marks, which look like a part
// of another character. Package strconv is not suitable, because \xff is a character in
// YAML, not a byte.
func writeRune(b *strings.Builder, r rune) {
	switch {
	case r == '"' || r == '\\':
		b.WriteByte('\\')
		b.WriteRune(r)
	case strconv.IsPrint(r) && !unicode.IsMark(r):
		b.WriteRune(r)
	case r == '\n':
		b.WriteString(`\n`)
	case r > 0xFFFF:
		fmt.Fprintf(b, `\U%08X`, r)
	default:
		fmt.Fprintf(b, `\u%04x`, r)
	}
}
