package pages_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
		{`\.Append`, "."},
		{`Within$`, ""},
		{handleCall, "event.Broker."},
		{`^event\.Broker\.Start`, "Topic.Start"}, // only the form Within exists without a handle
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
		{`_(?:within|with_log)$`, ""},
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
					t.Errorf("%s lists %s, which does not exist or is deprecated", callsPage, call)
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

var (
	codeSpan  = regexp.MustCompile("`@?([^`]+)`")
	wholeName = regexp.MustCompile(`^eb_|[.(]`)
)

// listedCalls returns the calls in a language's column. A short name belongs to the owner in the last bold row.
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
		for _, name := range matches(codeSpan, strings.ReplaceAll(row[column], "::", ".")) {
			switch {
			case strings.HasPrefix(row[1], " **"):
				owner = name
			case wholeName.MatchString(name):
				calls = append(calls, name)
			case language == "C":
				calls = append(calls, owner+name)
			default:
				calls = append(calls, owner+"."+name)
			}
		}
	}
	assert.NotEmpty(t, calls)
	return calls
}
