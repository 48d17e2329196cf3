package fuzz

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// constructor is the name for making a broker.
const constructor = "new"

// A pair is an operation and a kind of result.
type pair struct{ system, op, outcome string }

// Reached counts the results of each kind, and the [situations]. A nil *Reached counts nothing.
type Reached struct{ times map[pair]int64 }

// NewReached returns an empty Reached.
func NewReached() *Reached { return &Reached{map[pair]int64{}} }

func (r *Reached) add(system, op string, value any, err error) {
	if r != nil {
		r.times[pair{system, op, outcome(op, value, err)}]++
	}
}

// outcome returns the kind of a result.
func outcome(op string, value any, err error) string {
	var argument *model.InvalidArgument
	var late *model.TimedOut
	var room *model.NoRoom
	switch {
	case errors.As(err, &argument):
		return invalid(argument.Argument)
	case errors.As(err, &late):
		return timedOut
	case errors.As(err, &room):
		return full
	case op == constructor:
		return made
	}
	switch v := value.(type) {
	case nil:
		return null
	case bool:
		return fmt.Sprint(v)
	case int64:
		return integerOutcome(v)
	case []any:
		return some(len(v))
	case map[string]any:
		return mapOutcome(v)
	}
	return some(1)
}

// Kinds of results.
const (
	made                         = "made"
	null, timedOut, full         = "null", "timed out", "full"
	none, several                = "empty", "some"
	negative, zero, more         = "-1", "0", "above 0"
	subscribed, ended, unheardOf = "subscribed", "disconnected", "unsubscribed"
	noRoom, settled, late, took  = "no room", "settled", "late", "took"
	lastAttempt, duplicate       = "last attempt", "duplicate"
	invalidPrefix                = "invalid "
)

func invalid(argument string) string { return invalidPrefix + argument }

func integerOutcome(n int64) string {
	switch {
	case n < 0:
		return negative
	case n == 0:
		return zero
	}
	return more
}

func some(length int) string {
	if length == 0 {
		return none
	}
	return several
}

// mapOutcome distinguishes duplicates, the states of a record and of a subscription, and what next_at did.
func mapOutcome(object map[string]any) string {
	if results, is := object["settled"].([]any); is {
		return takenOutcome(results, object["records"].([]any))
	}
	if state, is := object["state"].(string); is {
		return state
	}
	switch {
	case object["duplicate"] == true:
		return duplicate
	case object["subscribed"] == true:
		return subscribed
	case object["disconnected"] == true:
		return ended
	case object["subscribed"] == false:
		return unheardOf
	}
	return some(len(object))
}

func takenOutcome(results, records []any) string {
	switch {
	case slices.Contains(results, any(int64(-1))):
		return noRoom
	case slices.Contains(results, any(int64(2))):
		return lastAttempt
	case slices.Contains(results, any(int64(1))):
		return settled
	case len(results) > 0:
		return late
	case len(records) > 0:
		return took
	}
	return none
}

// possible returns the kinds of results that the operation may have in random traces.
func possible(system surface.System, op surface.Operation) []string {
	if op.Waits {
		return nil
	}
	outcomes := outcomesOf(op.Returns)
	if op.Name == constructor {
		outcomes = []string{made}
	}
	outcomes = slices.DeleteFunc(outcomes, func(o string) bool { return never[pair{system.Name, op.Name, o}] })
	switch {
	case op.Name == "wait_idle":
		outcomes = append(outcomes, timedOut)
	case slices.Contains([]string{"send", "send_many", "reject", "reject_id"}, op.Name):
		outcomes = append(outcomes, full)
	case op.Name == "publish" && system.Name == "message":
		outcomes = append(outcomes, full)
	}
	if op.Name == "calls_of" { // the adapter implements it
		return outcomes
	}
	params := slices.Concat(op.Params, op.Options)
	switch op.Name { // their errors name an option
	case "send":
		params = slices.Concat(params[:2], surface.SendOptions.Fields)
		outcomes = append(outcomes, duplicate, invalid(surface.Latest))
	case "send_many":
		params = slices.Concat(params[:2], surface.SendManyOptions.Fields)
	case "join_with":
		params = slices.Concat(params[:3], surface.MemberRules.Fields)
	}
	for _, p := range params {
		if canBeWrong(p) {
			outcomes = append(outcomes, invalid(p.Name))
		}
	}
	return outcomes
}

// never has results that the type of the operation allows, but the operation never returns.
var never = map[pair]bool{
	{"message", "publish", negative}: true, {"pubsub", "drain", negative}: true, {"pubsub", "redeliver", negative}: true,
	{"pubsub", "discard", negative}:  true,
	{"event", "redeliver", negative}: true, {"event", "discard", negative}: true,
	{"event", "retry_now", negative}: true, {"event", "seek_to", negative}: true,
	{"event", "end_delays", negative}: true,
}

func outcomesOf(t surface.Type) []string {
	switch t := t.(type) {
	case surface.List, surface.Map:
		return []string{none, several}
	case surface.Optional:
		return append([]string{null}, outcomesOf(t.Of)...)
	case *surface.Struct:
		if t == surface.SubscriptionStatus {
			return []string{subscribed, ended, unheardOf}
		}
		if t == surface.RecordStatus {
			return model.RecordStates
		}
		if t == surface.Taken {
			return []string{none, took, late, settled, lastAttempt, noRoom}
		}
		return []string{several}
	}
	switch t {
	case surface.Bool:
		return []string{"true", "false"}
	case surface.Int32, surface.Int64:
		return []string{negative, zero, more}
	case surface.Time:
		return []string{zero, more}
	case surface.Null:
		return []string{null}
	}
	return []string{several}
}

// operationsOf returns the operations of a system, with its constructor first.
func operationsOf(system surface.System) []surface.Operation {
	all := []surface.Operation{{Name: constructor, Params: system.New, Options: system.Options}}
	for _, op := range system.Operations {
		if !op.Waits {
			all = append(all, op)
		}
	}
	return all
}

// A row is an operation with its kinds of results, or a subject with its situations.
type row struct {
	name     string
	outcomes []string
}

func rowsOf(system surface.System) (rows []row) {
	for _, op := range operationsOf(system) {
		rows = append(rows, row{op.Name, possible(system, op)})
	}
	return append(rows, situations[system.Name]...)
}

// unreached returns the results of a row that never appeared, for example "event poll: invalid group".
func (r *Reached) unreached(system string, row row) (pairs []string) {
	for _, o := range row.outcomes {
		if r.times[pair{system, row.name, o}] == 0 {
			pairs = append(pairs, fmt.Sprintf("%s %s: %s", system, row.name, o))
		}
	}
	return pairs
}

// Text has a line for each operation that was called, with its results and their numbers.
func (r *Reached) Text(systems []string) string {
	var b strings.Builder
	var pairs []string
	for _, name := range systems {
		system, _ := surface.FindSystem(name)
		fmt.Fprintf(&b, "%s\n", name)
		var uncalled []string
		for _, row := range rowsOf(system) {
			missing := r.unreached(name, row)
			if len(missing) == len(row.outcomes) {
				uncalled = append(uncalled, row.name)
				continue
			}
			pairs = append(pairs, missing...)
			fmt.Fprintf(&b, "  %-19s  %s\n", row.name, r.counts(name, row))
		}
		if uncalled != nil {
			fmt.Fprintf(&b, "  without calls: %s\n", strings.Join(uncalled, ", "))
		}
	}
	fmt.Fprintf(&b, "results that never appeared: %d\n", len(pairs))
	for _, p := range pairs {
		fmt.Fprintf(&b, "  %s\n", p)
	}
	return b.String()
}

// Appeared is [Reached.Text] without what has never appeared, because a profile leaves out much on purpose.
func (r *Reached) Appeared(systems []string) string {
	var b strings.Builder
	for _, name := range systems {
		heading := name + "\n"
		for _, row := range rowsOf(systemNamed(name)) {
			row.outcomes = slices.DeleteFunc(slices.Clone(row.outcomes), func(o string) bool { return r.times[pair{name, row.name, o}] == 0 })
			if len(row.outcomes) > 0 {
				fmt.Fprintf(&b, "%s  %-19s  %s\n", heading, row.name, r.counts(name, row))
				heading = ""
			}
		}
	}
	return b.String()
}

func (r *Reached) counts(system string, row row) string {
	var parts, refused []string
	for _, o := range row.outcomes {
		n := r.times[pair{system, row.name, o}]
		if argument, is := strings.CutPrefix(o, invalidPrefix); is {
			refused = append(refused, fmt.Sprintf("%s %d", argument, n))
			continue
		}
		parts = append(parts, fmt.Sprintf("%s %d", o, n))
	}
	said := strings.Join(parts, ", ")
	if len(refused) > 0 {
		said += "; invalid: " + strings.Join(refused, ", ")
	}
	return said
}
