package faults

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A way is a kind of call of one operation for which a binding has its own method or its own C function.
// A value can be lost on one way, and arrive on the others.
//
// Handles, asyncio and Python's accelerator need no entry, because each has a surface that runs the same cases.
type way struct {
	name    string
	isTaken func(Call) bool
	lacks   []string // the arguments, options and fields that no call on this way has
}

// waysOf returns the ways of an operation.
func waysOf(op surface.Operation) []way {
	switch op.Name {
	case "send", "send_many":
		return combine(kindsOfRecord(), withAndWithout("a timeout", hasTimeout, "timeout"))
	case "next":
		return combine(withAndWithout("settlements", hasSettlements, "settlements", "settled"), withAndWithout("a timeout", hasTimeout, "timeout"))
	case "settle_with":
		return withAndWithout("a time", func(c Call) bool { return c.Args["now"] != nil }, "now")
	case "create_group", "create_group_at":
		return withAndWithout("an order", func(c Call) bool { return c.Args[surface.Order] != nil }, surface.Order)
	}
	if len(op.Options) == 0 {
		return []way{{isTaken: func(Call) bool { return true }}}
	}
	var names []string
	for _, option := range op.Options {
		names = append(names, option.Name)
	}
	return withAndWithout("options", func(c Call) bool { return hasAny(c.Args, names...) }, names...)
}

func withAndWithout(what string, has func(Call) bool, names ...string) []way {
	return []way{
		{" with " + what, has, nil},
		{" without " + what, func(c Call) bool { return !has(c) }, names},
	}
}

// kindsOfRecord returns the ways to send at once, for later, and with an id.
func kindsOfRecord() []way {
	ofID := []string{surface.ID, surface.Latest, "duplicate"}
	ofDelay := []string{surface.Delay, surface.NotBefore}
	return []way{
		{" at once", func(c Call) bool { return !sends(c, ofID...) && !sends(c, ofDelay...) }, slices.Concat(ofID, ofDelay)},
		{" for later", func(c Call) bool { return !sends(c, ofID...) && sends(c, ofDelay...) }, ofID},
		{" with an id", func(c Call) bool { return sends(c, surface.ID) }, nil},
	}
}

// combine returns a way for each pair.
func combine(first, second []way) (pairs []way) {
	for _, a := range first {
		for _, b := range second {
			isTaken := func(c Call) bool { return a.isTaken(c) && b.isTaken(c) }
			pairs = append(pairs, way{a.name + " and" + b.name, isTaken, slices.Concat(a.lacks, b.lacks)})
		}
	}
	return pairs
}

// has reports whether calls on this way can have the part.
func (w way) has(p part) bool {
	return !slices.ContainsFunc(strings.Split(p.path, "."), func(name string) bool { return slices.Contains(w.lacks, name) })
}

// sends reports whether a record of send or send_many has one of these options.
func sends(c Call, options ...string) bool {
	records, _ := c.Args["records"].([]any)
	return hasAny(c.Args["options"], options...) || slices.ContainsFunc(records, func(r any) bool { return hasAny(r, options...) })
}

func hasAny(options any, names ...string) bool {
	given, _ := options.(map[string]any)
	return slices.ContainsFunc(names, func(name string) bool { return given[name] != nil })
}

func hasTimeout(c Call) bool {
	options, _ := c.Args["options"].(map[string]any)
	timeout, _ := options["timeout"].(int64)
	return timeout > 0 || c.Number("timeout") > 0
}

func hasSettlements(c Call) bool {
	settlements, _ := c.Args["settlements"].([]any)
	return len(settlements) > 0
}
