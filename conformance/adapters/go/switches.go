package main

import (
	"os"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Switches that run the cases with options that must not change their results.
var (
	alwaysPrefetch = os.Getenv("CONFORM_PREFETCH") == "1"
	withoutSync    = os.Getenv("CONFORM_NO_SYNC") == "1"
)

// addPrefetch gives the option prefetch to each step serve in a request that lacks it, also inside other steps,
// rules and callbacks. It changes lists and maps in place, and returns the value, because a step may get longer.
func addPrefetch(value any) any {
	switch v := value.(type) {
	case object:
		for name := range v {
			v[name] = addPrefetch(v[name])
		}
	case []any:
		for i := range v {
			v[i] = addPrefetch(v[i])
		}
		if isServe(v) {
			return withPrefetch(v)
		}
	}
	return value
}

// rulesOfServe is the position of the rules in a step serve. Only the options follow them.
const rulesOfServe = 4

func isServe(list []any) bool {
	if len(list) <= rulesOfServe || list[0] != "serve" {
		return false
	}
	_, hasRules := list[rulesOfServe].([]any)
	return hasRules
}

func withPrefetch(serve []any) []any {
	if len(serve) == rulesOfServe+1 {
		serve = append(serve, object{})
	}
	if options := serve[rulesOfServe+1].(object); options[surface.Prefetch] == nil {
		options[surface.Prefetch] = int64(event.MaxPrefetch)
	}
	return serve
}
