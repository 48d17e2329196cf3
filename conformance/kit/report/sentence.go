package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Sentence says why a case did not pass.
func Sentence(o runner.Outcome) string {
	switch {
	case o.Stalled():
		return stallSentence(o)
	case o.Divergence != nil:
		return fmt.Sprintf("%s %s.", capital(stepName(o.Case, o.Divergence.Step)), contrast(*o.Divergence))
	case o.Fatal != nil:
		verb := map[runner.Verdict]string{runner.Crash: "crashed", runner.Timeout: "hung"}[o.Verdict]
		return fmt.Sprintf("The process %s when the case ran up to %s: %s.", verb, stepName(o.Case, *o.Fatal), o.Detail)
	case o.Illegal != nil:
		return anomalySentence(o.Illegal.Judgement.Anomaly)
	case o.Verdict == runner.Crash:
		return "The adapter crashed: " + o.Detail + "."
	case o.Verdict == runner.Timeout:
		return "The adapter hung: " + o.Detail + "."
	case o.Verdict == runner.Pass:
		return ""
	}
	return capital(textfile.Printable(o.Detail)) + "."
}

// WrongCase describes how the reference model contradicts a case.
func WrongCase(c *corpus.Case, d runner.Divergence) error {
	line := c.Line
	if d.Step != runner.Constructor {
		line = c.Sequence()[d.Step].Line
	}
	text := fmt.Sprintf("case %s is wrong: it says that %s %s in the reference model", c.ID, stepName(c, d.Step),
		strings.Replace(contrast(d), ", but ", ", but it ", 1))
	if d.Got.Message != "" {
		text += " (" + inSentence(d.Got.Message) + ")"
	}
	return &corpus.Problem{File: c.File, Line: line, Text: text}
}

func stallSentence(o runner.Outcome) string {
	d := o.Divergence
	args, first := o.Case.Steps[d.Step].Call.Args, d.Handled[0]
	return fmt.Sprintf("%s did not see arrival %s at the gate %s; %s returned %s.", capital(stepName(o.Case, d.Step)),
		wire.Format(args[1]), wire.Format(args[0]), first.Query, inSentence(wire.Format(first.Calls)))
}

func stepName(c *corpus.Case, step int) string {
	if step == runner.Constructor {
		return "the constructor"
	}
	return fmt.Sprintf("step %d (%s)", step+1, c.Sequence()[step].Call.Op)
}

func anomalySentence(a history.Anomaly) string {
	text := capital(a.Name) + ": "
	if d := divergenceOf(a); d == nil {
		text += textfile.Printable(a.Words)
	} else {
		text += fmt.Sprintf("step %d (%s) %s", a.Wrong, a.Order[a.Wrong-1].Call.Op, contrast(*d))
	}
	if a.Conflict > 0 {
		text += fmt.Sprintf(". This contradicts step %d (%s)", a.Conflict, a.Order[a.Conflict-1].Call.Op)
	}
	return text + "."
}

// divergenceOf returns the wrong call of a history as a step, or nil if the right result is unknown.
func divergenceOf(a history.Anomaly) *runner.Divergence {
	if a.Expected == nil {
		return nil
	}
	result := func(op history.Op) adapter.Result { return adapter.Result{Value: op.Value, Error: op.Error} }
	return &runner.Divergence{Step: a.Wrong - 1, Want: result(*a.Expected), Got: result(a.Order[a.Wrong-1])}
}

// contrast returns a text like "should return false, but returned true".
func contrast(d runner.Divergence) string {
	should, did := "return "+inSentence(describe(d, d.Want)), "returned "+inSentence(describe(d, d.Got))
	if d.Want.Error != "" {
		should = "fail with " + inSentence(textfile.Printable(d.Want.Error))
	}
	if d.Got.Error != "" {
		did = "failed with " + inSentence(textfile.Printable(d.Got.Error))
	}
	if _, odd := d.Got.Value.(adapter.Unreadable); d.Want.Error+d.Got.Error == "" && !odd {
		path, want, got := difference(d.Want.Value, d.Got.Value)
		should, did = "return "+want, "returned "+got
		if path != "" {
			should += " in result" + inSentence(path)
		}
	}
	if isReordered(d) {
		did += ": the order is wrong"
	}
	return fmt.Sprintf("should %s, but %s", should, did)
}

// isReordered reports whether the result is a list with the expected items in another order.
func isReordered(d runner.Divergence) bool {
	sorted := func(value any) (texts []string) {
		items, _ := value.([]any)
		for _, item := range items {
			texts = append(texts, wire.Format(item))
		}
		slices.Sort(texts)
		return texts
	}
	want := sorted(d.Want.Value)
	return len(want) > 1 && slices.Equal(want, sorted(d.Got.Value))
}

// mostValue is the length up to which a sentence has whole values instead of their difference.
const mostValue = 40

// difference describes two different values. If they are long, it describes the first part
// that differs, and returns its path.
func difference(want, got any) (path, wanted, gotten string) {
	wanted, gotten = wire.Format(want), wire.Format(got)
	if max(len(wanted), len(gotten)) <= mostValue {
		return "", wanted, gotten
	}
	switch want := want.(type) {
	case []any:
		if got, is := got.([]any); is {
			return differenceOfLists(want, got)
		}
	case map[string]any:
		if got, is := got.(map[string]any); is {
			return differenceOfMaps(want, got)
		}
	case wire.Bytes:
		if got, is := got.(wire.Bytes); is {
			return differenceOfBytes(string(want), string(got))
		}
	case string:
		if got, is := got.(string); is {
			return differenceOfBytes(want, got)
		}
	}
	return "", inSentence(wanted), inSentence(gotten)
}

func differenceOfLists(want, got []any) (path, wanted, gotten string) {
	if len(want) == len(got) {
		for i := range want {
			if !wire.Equal(want[i], got[i]) {
				path, wanted, gotten = difference(want[i], got[i])
				return fmt.Sprintf("[%d]%s", i, path), wanted, gotten
			}
		}
	}
	one, many := "item", "items"
	if slices.ContainsFunc(slices.Concat(want, got), timeline.IsRecord) {
		one, many = "record", "records"
	}
	return "", plural(len(want), one, many), plural(len(got), one, many)
}

// absent describes a field that a map lacks.
const absent = "nothing"

func differenceOfMaps(want, got map[string]any) (path, wanted, gotten string) {
	for _, key := range keysOf(want, got) {
		left, inWant := want[key]
		right, inGot := got[key]
		switch {
		case !inWant:
			wanted, gotten = absent, inSentence(wire.Format(right))
		case !inGot:
			wanted, gotten = inSentence(wire.Format(left)), absent
		case !wire.Equal(left, right):
			path, wanted, gotten = difference(left, right)
		default:
			continue
		}
		return "." + wire.Format(key) + path, wanted, gotten
	}
	return "", "", ""
}

func differenceOfBytes(want, got string) (path, wanted, gotten string) {
	if len(want) == len(got) {
		for i := range len(want) {
			if want[i] != got[i] {
				return fmt.Sprintf("[%d]", i), fmt.Sprintf("the byte %#02x", want[i]), fmt.Sprintf("%#02x", got[i])
			}
		}
	}
	return "", plural(len(want), "byte", "bytes"), plural(len(got), "byte", "bytes")
}

// inSentence cuts off a value that does not fit into a sentence.
func inSentence(text string) string { return cutOff(text, 2*mostValue) }

func cutOff(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}

// capital begins an English text with a capital letter.
func capital(text string) string {
	n := min(1, len(text))
	return strings.ToUpper(text[:n]) + text[n:]
}
