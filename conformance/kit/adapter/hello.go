package adapter

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/tidwall/gjson"
)

// Protocol is the version of the protocol.
const Protocol = 1

const helloLine = `{"hello":{"protocol":1}}`

// A Hello describes an adapter. Unknown fields are ignored.
type Hello struct {
	Protocol       int               `json:"protocol"`
	Surface        string            `json:"surface"`
	Implementation string            `json:"implementation"`
	Runtime        string            `json:"runtime"`
	Systems        []string          `json:"systems"`
	Features       []string          `json:"features"`
	Errors         map[string]string `json:"errors"` // kind of error => full name of the native type
	Serial         bool              `json:"serial"` // it cannot make calls at the same time
}

func parseHello(line []byte) (Hello, error) {
	var hello Hello
	outer, err := object(line)
	if err != nil {
		return hello, broken(line, "its first line is %w", err)
	}
	raw, ok := outer["hello"]
	if !ok {
		return hello, broken(line, `its first line has no "hello"`)
	}
	if err := json.Unmarshal([]byte(raw.Raw), &hello); err != nil {
		return hello, broken(line, "its hello cannot be read: %v", err)
	}
	if fault := hello.fault(); fault != "" {
		return hello, broken(line, "its hello %s", fault)
	}
	return hello, nil
}

// Has reports whether the adapter has this system or feature. [surface.Threads] stands for
// calls at the same time.
func (h Hello) Has(name string) bool {
	isListed := slices.Contains(h.Systems, name) || slices.Contains(h.Features, name)
	return isListed || (name == surface.Threads && !h.Serial)
}

func (h Hello) fault() string {
	switch {
	case h.Protocol != Protocol:
		return `does not have "protocol": 1`
	case h.Surface == "":
		return `has no "surface"`
	case len(h.Systems) == 0:
		return `has no "systems"`
	case h.Errors[surface.InvalidArgument] == "":
		return `has no type for ` + surface.InvalidArgument + ` in "errors"`
	case h.Errors[surface.InvalidArgument] == h.Errors[surface.TimedOut]:
		return `has one type for two kinds of error`
	}
	if unknown := unknownNames(h.Systems, surface.SystemNames()); unknown != "" {
		return fmt.Sprintf("has the unknown system %s; the kit knows %s", unknown, strings.Join(surface.SystemNames(), ", "))
	}
	if unknown := unknownNames(h.Features, surface.Features); unknown != "" { // a misspelt name would skip cases
		return fmt.Sprintf("has the unknown feature %s; delete each such name, or correct it; the kit knows %s",
			unknown, strings.Join(surface.Features, ", "))
	}
	return ""
}

// unknownNames lists the names that are not among the known ones. It returns "" if all are known.
func unknownNames(names, known []string) string {
	var unknown []string
	for _, name := range names {
		if !slices.Contains(known, name) {
			unknown = append(unknown, strconv.Quote(name))
		}
	}
	return strings.Join(unknown, ", ")
}

// object validates a line, and returns the members of the JSON object that it must be.
func object(line []byte) (map[string]gjson.Result, error) {
	if !utf8.Valid(line) {
		return nil, errNotUTF8
	}
	if !json.Valid(line) {
		return nil, errNotJSON
	}
	return members(gjson.ParseBytes(line))
}

// members returns the members of an object. Of two with the same key, the last one counts.
func members(part gjson.Result) (map[string]gjson.Result, error) {
	if !part.IsObject() {
		return nil, errNotJSON
	}
	fields := map[string]gjson.Result{}
	for key, value := range part.ForEach {
		fields[key.Str] = value
	}
	return fields, nil
}
