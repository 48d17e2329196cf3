package released_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// wordKeys have strings that scripts compare. The wording of other strings may change.
var wordKeys = []string{"kind", "order", "encoding", "state", "purpose"}

// addJSON adds each key of a value, such as .topics[].name, with its type. Numbers, truth values
// and the strings of wordKeys have their values instead.
func addJSON(t *testing.T, a api, name, text string) {
	var value any
	require.NoError(t, json.Unmarshal([]byte(text), &value), "%s: %s", name, text)
	addValue(a, name+" ", value)
}

func addValue(a api, name string, value any) {
	switch value := value.(type) {
	case map[string]any:
		a.add(name, "object")
		for key, member := range value {
			addValue(a, name+"."+key, member)
		}
	case []any:
		a.add(name, "list")
		for _, item := range value {
			addValue(a, name+"[]", item)
		}
	case string:
		if slices.Contains(wordKeys, name[strings.LastIndex(name, ".")+1:]) {
			a.add(name, "string "+value)
		} else if _, err := time.Parse(time.RFC3339, value); err == nil {
			a.add(name, "time")
		} else {
			a.add(name, "string")
		}
	default:
		text, _ := json.Marshal(value) // of a number, a truth value or null
		a.add(name, string(text))
	}
}

var (
	metricType   = regexp.MustCompile(`(?m)^# TYPE (\w+) (\w+)$`)
	metricSample = regexp.MustCompile(`(?m)^(\w+)(\{.*\})? \S+$`)
)

// addMetrics adds the type and the labels of each metric, and the values of the label cause. A new label is a
// break, because it changes what queries match.
func addMetrics(a api, name, text string) {
	for _, match := range metricType.FindAllStringSubmatch(text, -1) {
		a.add(name+" "+match[1], match[2])
	}
	for _, match := range metricSample.FindAllStringSubmatch(text, -1) {
		a.add(name+" "+match[1], fmt.Sprint("has exactly the labels ", submatches(`(\w+)="`, match[2])))
		for _, cause := range submatches(`\bcause="(\w+)"`, match[2]) {
			a.add(name+" "+match[1], "has the cause "+cause)
		}
	}
}

func TestInterface_OutputsFindBreaks(t *testing.T) {
	const (
		status  = `{"problems": [{"kind": "full", "text": "No room.", "lag": 3, "since": "2026-01-02T03:04:05Z", "record": null}]}`
		metrics = "# HELP lag Records.\n# TYPE lag gauge\nlag{group=\"g\",topic=\"t\"} 7\n# TYPE up gauge\nup 1\n" +
			"blocked{cause=\"batch\"} 0\n"
	)
	list := func(old, replacement string) api {
		a := api{}
		addJSON(t, a, "status", strings.ReplaceAll(status, old, replacement))
		addMetrics(a, "metric", strings.ReplaceAll(metrics, old, replacement))
		return a
	}
	for name, c := range map[string]struct{ old, replacement, broken string }{
		"a new key":      {`"lag"`, `"new": 1, "lag"`, ""},
		"another text":   {"No room.", "Full.", ""},
		"a new metric":   {"up 1\n", "up 0\ndown 1\n", ""},
		"a renamed key":  {`"text"`, `"words"`, "status .problems[].text"},
		"another type":   {": 3", `: "3"`, "status .problems[].lag"},
		"another kind":   {`"full"`, `"filled"`, "status .problems[].kind"},
		"another time":   {"T03:04:05Z", "", "status .problems[].since"},
		"a lost null":    {`, "record": null`, "", "status .problems[].record"},
		"a renamed name": {"up ", "alive ", "metric up"},
		"a counter":      {"lag gauge", "lag counter", "metric lag"},
		"another cause":  {"batch", "many", "metric blocked"},
		"a new label":    {`"t"}`, `"t",zone="z"}`, "metric lag"},
	} {
		breaks := list("", "").breaks(list(c.old, c.replacement))
		assert.Equal(t, c.broken, strings.Join(slices.Sorted(maps.Keys(breaks)), ", "), name)
	}
}
