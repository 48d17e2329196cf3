package faults

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A ListFault is a fault in one list of one operation. The faults follow from the table of
// operations, so a new operation with a list needs cases for them.
type ListFault struct {
	Broken
	op       string
	features []string // the fewest features with which a surface can have the fault
}

// Runs reports whether the case calls the operation, and needs only the fewest features.
func (f ListFault) Runs(c *corpus.Case) bool {
	return slices.ContainsFunc(c.Steps, func(s corpus.Step) bool { return s.Call.Op == f.op }) &&
		!slices.ContainsFunc(c.Needs, func(feature string) bool { return !slices.Contains(f.features, feature) })
}

// listFault returns a broker that performs one operation in its own way.
func listFault(system surface.System, op surface.Operation, what string, perform func(model.System, Call) (any, error)) ListFault {
	fault := ListFault{op: op.Name, features: []string{op.Feature}}
	fault.Broken = Broken{System: system.Name, What: op.Name + " " + what, New: func(args []any, options map[string]any) (model.System, error) {
		m, err := model.New(system.Name, args, options)
		if err != nil {
			return nil, err
		}
		return &broken{System: m, spec: system, perform: func(c Call) (any, error) {
			if c.Op == op.Name {
				return perform(m, c)
			}
			return Do(m, c)
		}}, nil
	}}
	return fault
}

// byPartition has the results of the event broker with at most one item for each of 64 partitions.
var byPartition = []string{
	"join result", "join_with result", "poll result", "next_at result.records", "next result.records",
	"describe result.partitions", "describe result.groups.*.partitions", "history result.oldest",
	"inspect result.history.oldest",
}

// toFill has the features that a case may use to fill the list of an operation. Only a settlement makes a dead
// letter, and only a group ordered by key has many records in flight.
var toFill = map[string][]string{
	"failures":       {surface.Next},
	"failures_after": {surface.Batch, surface.Next},
	"pending":        {surface.Batch, surface.Next, surface.JoinWith, surface.Order},
	"peek":           {surface.Batch},
	"delayed":        {"send", surface.NotBefore},
	"find":           {surface.ID},
}

// ShortLists returns brokers that return only the last items of a list, at most this number.
// There is a broker for each list and each map in each result.
func ShortLists(most int) (all []ListFault) {
	for _, system := range surface.Systems {
		for _, op := range system.Operations {
			for _, at := range resultParts(op) {
				if at.item() == nil {
					continue
				}
				n := most
				if slices.Contains(byPartition, op.Name+" "+at.path) {
					n = min(most, 63)
				}
				last := func(items []any) []any { return items[max(0, len(items)-n):] }
				fault := listFault(system, op, fmt.Sprintf("returns only the last %d items of %s", n, at.path), func(m model.System, c Call) (any, error) {
					result, err := Do(m, c)
					return at.choose(result, last), err
				})
				if strings.Contains(at.path, "attributes") {
					fault.features = append(fault.features, "send")
				}
				fault.features = append(fault.features, toFill[op.Name]...)
				all = append(all, fault)
			}
		}
	}
	return all
}

// WrongItems returns brokers that mishandle a wrong item between good ones. There are brokers for
// each list and each map in the arguments of each operation.
func WrongItems() (all []ListFault) {
	for _, system := range surface.Systems {
		for _, op := range system.Operations {
			for _, at := range argumentParts(op) {
				all = append(all, wrongItems(system, op, at)...)
			}
		}
	}
	return all
}

func wrongItems(system surface.System, op surface.Operation, at part) (all []ListFault) {
	if at.item() == nil || at.item() == surface.Field32 { // no value of such a field is wrong
		return nil
	}
	reasons := []string{""}
	if t, is := at.item().(*surface.Tuple); is && t != surface.Header { // the limit is for all headers together
		reasons = nil
		for _, f := range t.Fields {
			reasons = append(reasons, f.Name)
		}
	}
	for _, reason := range reasons {
		// add adds a broker that repeats a refused call with some of the items.
		add := func(does string, refuses bool, choose func([]any) []any) {
			what := fmt.Sprintf("%s if the second of %s has a wrong %s", does, at.path, cmp.Or(reason, "value"))
			all = append(all, listFault(system, op, what, func(m model.System, c Call) (any, error) {
				result, err := Do(m, c)
				var invalid *model.InvalidArgument
				if !errors.As(err, &invalid) || !strings.HasPrefix(invalid.Reason, reason) {
					return result, err
				}
				c.Args = at.choose(c.With("max_records", int64(0)).Args, func(items []any) []any {
					if len(items) < 3 {
						return items
					}
					return choose(items)
				}).(map[string]any)
				if result, again := Do(m, c); !refuses {
					return result, again
				}
				return nil, err
			}))
		}
		add("skips the item", false, func(items []any) []any { return slices.Delete(items, 1, 2) })
		if system.Name != "assign" { // which has no state
			add("applies the item before it", true, func(items []any) []any { return items[:1] })
			add("applies the items after it", true, func(items []any) []any { return items[2:] })
		}
	}
	if at.path == "members.*.topics" { // every topic is valid if it is UTF-8
		all[0].features = append(all[0].features, surface.RawBytes)
	}
	return all
}
