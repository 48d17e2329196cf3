package profile

import (
	"maps"
	"slices"
)

// Comparable returns a result without the parts that belong to an extension that is not selected. Two results of the
// core have such parts: the attempts of calls_of, and the fields of a subscription's versions above 0.
func (s Selection) Comparable(op string, result any) any {
	switch {
	case op == "calls_of" && !s.Has(Subscriptions):
		return WithoutAttempts(result)
	case op == "decode_subscription" && !s.Has(Kafka):
		return inVersion0(result)
	}
	return result
}

// WithoutAttempts returns a result of calls_of in the form of the core.
func WithoutAttempts(result any) any {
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

func inVersion0(result any) any {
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
