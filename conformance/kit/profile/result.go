package profile

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Comparable returns the expected and the actual result of a call, in the form in which they must be equal. The call
// is part of a case of this profile.
//
// Two results have parts that belong to an extension: the attempts of calls_of, and the later fields of a subscription.
// Outside that extension's cases, these parts count only if the extension is selected and the adapter returns them.
func (s Selection) Comparable(of Profile, op string, want, got any) (any, any) {
	var extension Profile
	var trim func(any) any
	switch op {
	case "calls_of":
		extension, trim = Subscriptions, withoutAttempts
	case "decode_subscription":
		extension, trim = Kafka, withoutLaterFields
	default:
		return want, got
	}
	if of == extension || s.Has(extension) && !wire.Equal(trim(got), got) {
		return want, got
	}
	return trim(want), trim(got)
}

func withoutAttempts(result any) any {
	calls, is := result.([]any)
	if !is {
		return result
	}
	calls = slices.Clone(calls)
	for i, call := range calls {
		if fields, _ := call.([]any); len(fields) == 3 {
			calls[i] = fields[:2]
		}
	}
	return calls
}

func withoutLaterFields(result any) any {
	fields, is := result.(map[string]any)
	if !is {
		return result
	}
	fields = maps.Clone(fields)
	for _, name := range []string{"owned_partitions", "generation_id", "rack_id"} {
		delete(fields, name)
	}
	return fields
}
