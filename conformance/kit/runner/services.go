package runner

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// inFormOfCase converts a result to the form in which cases have it, so that adapters need not.
// It keeps a malformed result, which then differs from want.
func inFormOfCase(system string, op surface.Operation, got, want any, errors map[string]string) any {
	switch op.Returns {
	case surface.List{Of: surface.Entry}:
		if entries, ok := got.([]any); ok {
			got = comparedEntries(system, entries, want)
		}
		return eachItem(got, want, func(got, want any) any { return withIdentity(entry(got), got, want) })
	case surface.List{Of: surface.LetterError}:
		return eachItem(got, want, letterError)
	case surface.List{Of: surface.Cause}:
		return eachItem(got, want, withoutPlace)
	case surface.List{Of: surface.Note}:
		return eachItem(got, want, func(got, want any) any { return note(got, want, errors) })
	}
	return op.Comparable(got, want)
}

func eachItem(got, want any, convert func(got, want any) any) any {
	items, ok := got.([]any)
	if !ok {
		return got
	}
	items = slices.Clone(items)
	for i := range items {
		items[i] = convert(items[i], item(want, i))
	}
	return items
}

// item returns an item of a list, or nil.
func item(list any, i int) any {
	if items, _ := list.([]any); i < len(items) {
		return items[i]
	}
	return nil
}

// letterError returns want if got has its topic, and an error that contains its text.
func letterError(got, want any) any {
	text, _ := item(got, 1).(string)
	part, _ := item(want, 1).(string)
	if wire.Equal(got, []any{item(want, 0), text}) && strings.Contains(text, part) {
		return want
	}
	return got
}

var thrownAt = regexp.MustCompile(`(?s)^(threw .*); at [^\s:;]+:\d+ in [^\s;]+$`)

// withoutPlace removes the place from the reason for a rule's exception (SV-02), because no case can know it.
func withoutPlace(got, _ any) any {
	reason, _ := item(got, 2).(string)
	match := thrownAt.FindStringSubmatch(reason)
	if match == nil {
		return got
	}
	cause := slices.Clone(got.([]any))
	cause[2] = match[1]
	return cause
}

// note converts [operation, {"ok": …}] or [operation, {"error": …}].
func note(got, want any, errors map[string]string) any {
	name, _ := item(got, 0).(string)
	result, _ := item(got, 1).(map[string]any)
	if value, ok := result["ok"]; ok {
		system, _ := surface.FindSystem("event")
		op, _ := system.FindAny(name)
		return []any{name, inFormOfCase(system.Name, op, value, item(want, 1), errors)}
	}
	for _, kind := range surface.AllKinds {
		if result["error"] == native(kind, errors) {
			return []any{name, map[string]any{corpus.Raises: kind}}
		}
	}
	return []any{"malformed or unexpected", got}
}

var attribute = regexp.MustCompile(`(\w+)=("(?:[^"\\]|\\.)*"|\S*)`)

// entry reduces `MESSAGE: key=value key="a value" error=…`.
func entry(got any) any {
	text, _ := got.(string)
	message, attributes, ok := strings.Cut(text, ": ")
	if !ok {
		return []any{"malformed", got}
	}
	for _, match := range attribute.FindAllStringSubmatch(attributes, -1) {
		switch key, value := match[1], match[2]; key {
		case "error": // is the last, and can contain anything
			return message
		case "then", "records", "callback", "existing", "lag":
			if unquoted, err := strconv.Unquote(value); err == nil {
				value = unquoted
			}
			return message + ": " + value
		}
	}
	return message
}

// withIdentity appends attributes of an entry to its reduced form, if want has any: the key, the id, and the other
// attributes that want names.
func withIdentity(reduced, got, want any) any {
	text, isText := reduced.(string)
	wanted, _ := want.(string)
	if !isText || !strings.Contains(wanted, "=") {
		return reduced
	}
	for _, match := range attribute.FindAllStringSubmatch(got.(string), -1) {
		name := match[1]
		if name == "error" {
			break
		}
		if name == "key" || name == "id" || strings.Contains(wanted, " "+name+"=") {
			text += " " + name + "=" + strings.Trim(match[2], `"`)
		}
	}
	return text
}
