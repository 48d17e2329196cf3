package pages_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

const callsPage = "broker/docs/calls.md"

// A form is a rule that the page states. A call that matches the pattern needs no row if its replacement is listed.
type form struct{ pattern, replacement string }

const handleCall = `^(?:Topic|Consumer)\.`

// Calls are named Owner.name, and in C by their whole name.
var callLanguages = []struct {
	name     string
	declared func(*testing.T) []string
	forms    []form
}{
	{"Python", pythonCalls, []form{
		{`\.a(\w+)$`, ".$1"},
		{handleCall, "EventBroker."},
		{`^\w+(\.(?:from_)?handle)$`, "EventBroker$1"},
	}},
	{"Go", goCalls, []form{
		{handleCall, "event.Broker."},
	}},
	{"C++", cppCalls, []form{
		{handleCall, "Broker."},
		{`^\w+(\.(?:from_)?handle)$`, "Broker$1"},
	}},
	{"Java", javaCalls, []form{
		{`Bytes$`, ""},
		{handleCall, "EventBroker."},
		{`^\w+(\.(?:handle|fromHandle))$`, "EventBroker$1"},
	}},
	{"C", cCalls, []form{
		{`^eb_event_(?:topic|consumer)_`, "eb_event_"},
	}},
}

// notACall matches fields, and the methods through which a language prints or iterates.
var notACall = regexp.MustCompile(`HeldRecord\.(topic|partition|offset|payload|attempt|String|toString)$|\.userData$` +
	`|^Topic\.[nN]ame$|^(Records|Batch)\.(begin|end|size|get|iterator|spliterator|forEach)$`)

func TestCalls_AreAllListed(t *testing.T) {
	for _, language := range callLanguages {
		t.Run(language.name, func(t *testing.T) {
			listed := listedCalls(t, language.name)
			declared := language.declared(t)
			for _, call := range listed {
				if !slices.Contains(declared, call) {
					t.Errorf("%s lists %s, which does not exist", callsPage, call)
				}
			}
			for _, call := range declared {
				if !notACall.MatchString(call) && !isCovered(call, listed, language.forms) {
					t.Errorf("%s lacks %s", callsPage, call)
				}
			}
		})
	}
}

// isCovered reports whether the call is listed, as it is or after some of the replacements.
func isCovered(call string, listed []string, forms []form) bool {
	if len(forms) == 0 {
		return slices.Contains(listed, call)
	}
	replaced := regexp.MustCompile(forms[0].pattern).ReplaceAllString(call, forms[0].replacement)
	return isCovered(call, listed, forms[1:]) || isCovered(replaced, listed, forms[1:])
}

var codeSpan = regexp.MustCompile("`@?([^`]+)`(:?)")

// listedCalls returns the calls in a language's column.
func listedCalls(t *testing.T, language string) []string {
	var rows [][]string
	for line := range strings.Lines(read(t, callsPage)) {
		if strings.HasPrefix(line, "|") {
			rows = append(rows, strings.Split(line, "|"))
		}
	}
	column := slices.Index(rows[0], " "+language+" ")
	var calls []string
	owner := ""
	for _, row := range rows {
		if column >= len(row) {
			continue
		}
		cell := strings.ReplaceAll(row[column], "::", ".")
		if !strings.HasPrefix(row[1], " **") {
			calls = append(calls, callsInCell(cell, owner)...)
		} else if names := matches(codeSpan, cell); len(names) > 0 {
			owner = names[0]
		}
	}
	return calls
}

// callsInCell adds the owner to short names. A name before a colon is the owner for the rest of the cell.
func callsInCell(cell, owner string) []string {
	var calls []string
	for _, found := range codeSpan.FindAllStringSubmatch(cell, -1) {
		switch name := found[1]; {
		case found[2] == ":":
			owner = name
		case strings.ContainsAny(name, ".("):
			calls = append(calls, name)
		case strings.HasSuffix(owner, "_"): // a prefix of C
			calls = append(calls, owner+name)
		default:
			calls = append(calls, owner+"."+name)
		}
	}
	return calls
}
