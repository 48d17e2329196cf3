package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Limits of what is shown. A case may have a thousand steps.
const (
	mostSteps   = 30
	mostState   = 40  // lines
	mostStderr  = 20  // lines
	mostHandled = 400 // characters
)

// drainRule is a sentence of PROTOCOL.md. If an adapter ignores it, a correct broker fails at the step reached.
const drainRule = "While `reached` waits, call `drain` every few milliseconds, " +
	"unless your broker delivers and retries by itself."

// Failure describes a case that failed on one or more surfaces.
func Failure(surface string, o runner.Outcome, next Next) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n  %s\n", headline(surface, o), about(o.Case))
	switch {
	case o.Divergence != nil:
		if o.Verdict == runner.Timeout {
			fmt.Fprintf(&b, "  %s; with fewer steps, the case has this wrong result:\n", o.Detail)
		}
		writeDivergence(&b, o.Case, *o.Divergence)
	case o.Illegal != nil:
		fmt.Fprintf(&b, "  %s", Details(o))
	default:
		fmt.Fprintf(&b, "  %s\n  calls of the case, with the expected results:\n", textfile.Printable(o.Detail))
		writeCalls(&b, o.Case, o.Fatal, mostSteps)
	}
	if o.Exceeds != nil {
		fmt.Fprintf(&b, "  %s\n", textfile.Printable(exceeds(o)))
	}
	b.WriteString(Stderr(o.Stderr))
	if next.Hint != "" {
		fmt.Fprintf(&b, "  %s\n", next.Hint)
	}
	fmt.Fprintf(&b, "  run again: %s\n", next.Again)
	if next.Program != "" {
		fmt.Fprintf(&b, "  as a program: %s\n", next.Program)
	}
	b.WriteByte('\n')
	return b.String()
}

// exceeds says why the entry of the list does not excuse a failure.
func exceeds(o runner.Outcome) string {
	k, why := o.Exceeds, "was written for other results"
	switch worse := k.Steps.Worsening(o.Symptom()); {
	case worse != nil && worse.Last > worse.Step:
		why += fmt.Sprintf(" in steps %d through %d, which may also mean that one of them is mended", worse.Step, worse.Last)
	case k.Verdict == runner.Flaky:
		why = "says flaky, but the case always fails in this way, or loses a record without flaky:loss"
	case k.Steps == "":
		why = "names no steps, so it excuses only the first operation that is wrong, and no lost record"
	}
	return fmt.Sprintf("the known failure in %s %s; to accept this, use --write-known-failing", k.Place(), why)
}

// Details returns the reason of an outcome, and below it the calls of its illegal history.
func Details(o runner.Outcome) string {
	text := o.Detail
	if o.Illegal != nil {
		text += "\n" + o.Illegal.Judgement.Text()
	}
	return printableText(text) + "\n"
}

// Next has commands to continue with after a failure.
type Next struct {
	Again   string // runs the case on the surface again
	Program string // prints the case as a program; "" if that is impossible
	Hint    string // the result of [Hint]
}

func writeDivergence(b *strings.Builder, c *corpus.Case, d runner.Divergence) {
	writeCalls(b, c, &d.Step, mostSteps)
	writeBeside(b, d)
	if d.Got.Message != "" {
		fmt.Fprintf(b, "  message    %s\n", textfile.Printable(d.Got.Message))
	}
	if isReordered(d) {
		b.WriteString("  the items are right, but the order is wrong\n")
	}
	for _, h := range d.Handled {
		fmt.Fprintf(b, "  then       %s → %s\n", h.Query, cutOff(wire.Format(h.Calls), mostHandled))
	}
	if d.Handled != nil {
		fmt.Fprintf(b, "  unless doctor passes, check the adapter; the protocol says: %q\n", drainRule)
	}
	if d.Step != runner.Constructor && c.IsModelled() {
		writeModel(b, c, d.Step)
	}
}

// writeBeside writes the expected and the actual result, in two columns if they are
// long lists or maps.
func writeBeside(b *strings.Builder, d runner.Divergence) {
	want, got := describe(d, d.Want), describe(d, d.Got)
	if rows := rowsOf(d.Want.Value, d.Got.Value); rows != nil && len(want)+len(got) > 120 {
		writeColumns(b, rows)
		return
	}
	fmt.Fprintf(b, "  expected   %s\n  actual     %s\n", want, got)
}

func describe(d runner.Divergence, r adapter.Result) string {
	unreadable, odd := r.Value.(adapter.Unreadable)
	switch {
	case r.Error != "":
		return "error " + textfile.Printable(r.Error)
	case d.Step == runner.Constructor:
		return "a broker"
	case odd:
		return textfile.Printable(string(unreadable)) + " (no call returns such a value)"
	}
	return wire.Format(r.Value)
}

// writeModel writes what the reference model returns for the step, and its state before
// it.
func writeModel(b *strings.Builder, c *corpus.Case, last int) {
	m, err := model.New(c.System, c.New, c.Options)
	if err != nil {
		return // the case itself is wrong
	}
	steps := c.Sequence()
	for _, step := range steps[:last] {
		_, _ = m.Call(step.Call.Op, step.Call.Args) // a refused call changes nothing
	}
	state := m.String()
	fmt.Fprintf(b, "  model      %s, from this state:\n", answer(m.Call(steps[last].Call.Op, steps[last].Call.Args)))
	writeLines(b, "             ", state, mostState)
}

func answer(value any, err error) string {
	if err != nil {
		return err.Error()
	}
	return wire.Format(value)
}

// Stderr shows the end of standard error, or returns "" if it is empty. It leaves out the middle of a
// long text, because a stack trace begins with the reason in Go and Java, and ends with it in Python.
func Stderr(text string) string {
	if text == "" {
		return ""
	}
	var b strings.Builder
	b.WriteString("  end of standard error:\n")
	lines := printableLines(text)
	if n, half := len(lines), mostStderr/2; n > mostStderr {
		lines = slices.Replace(lines, half-1, n-half, fmt.Sprintf("… %d more lines", n-mostStderr+1))
	}
	for _, line := range lines {
		fmt.Fprintf(&b, "    | %s\n", line)
	}
	return b.String()
}

// printableText is like [textfile.Printable], but keeps the line breaks between lines.
func printableText(text string) string { return strings.Join(printableLines(text), "\n") }

// printableLines splits a text into lines, and escapes their control characters.
func printableLines(text string) []string {
	text = strings.ReplaceAll(text, "\r\n", "\n") // from programs on Windows
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i, line := range lines {
		lines[i] = textfile.Printable(line)
	}
	return lines
}

func writeLines(b *strings.Builder, indent, text string, most int) {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i, line := range lines {
		if i == most {
			fmt.Fprintf(b, "%s… %s more\n", indent, plural(len(lines)-most, "line", "lines"))
			return
		}
		fmt.Fprintf(b, "%s%s\n", indent, line)
	}
}
