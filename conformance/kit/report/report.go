// Package report writes the results of a run: as text, as JUnit XML, and as a [Document],
// from which it makes JSON, a page, a summary in Markdown and a badge.
package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/blame"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A Run has the results to report.
type Run struct {
	Reports  []runner.Report
	Contract []corpus.Clause // may be nil
	Stale    []runner.Stale
	Orphans  []runner.Stale // known failures that have no case
	Unused   []string       // the values of --cases of which no case applies
	Exit     int
	Seed     *uint64 // of the shuffle; nil if the cases ran in order

	LeftOut int // the user's own cases that are outside the selected profiles

	CountRounds bool // the last line also has the rounds of the concurrent cases
	Brief       bool // after a success, the text leaves out the profiles, and has one line for all cases that do not apply
	Partial     bool // only some cases of the profiles were selected

	// These functions help after a case has failed on a surface.
	Again          func(surface string, c *corpus.Case) string   // the command that runs the case again
	ProgramCommand func(surface string, c *corpus.Case) string   // the command that prints it as a program; may be nil
	Program        func(surface string, o runner.Outcome) string // a program itself; for documents with sequential cases

	Show string // the command that prints a whole case, if its id is added; "" to leave out the hint
}

// SetExit sets the exit code.
func (run *Run) SetExit() {
	if run.Exit = runner.Exit(run.Reports, run.Stale); run.Exit == runner.ExitOK && len(run.Unused) > 0 {
		run.Exit = runner.ExitIncomplete
	}
}

// notRun returns a line for each name in [Run.Unused].
func notRun(unused []string) (lines string) {
	for _, name := range unused {
		lines += fmt.Sprintf("NOT RUN  %s: each of its cases needs a system or a feature that is missing\n", textfile.Printable(name))
	}
	return lines
}

func (run Run) next(r runner.Report, o runner.Outcome) Next {
	next := Next{Again: run.Again(r.Surface, o.Case), Hint: HintFor(o, r)}
	if run.ProgramCommand != nil {
		next.Program = run.ProgramCommand(r.Surface, o.Case)
	}
	return next
}

// inFull is how many failures of a surface are shown with all details, each of another
// clause and cause. The others get one line each.
const inFull = 10

// Text writes the failures, the verdicts of the profiles, a matrix of surfaces and systems, and one line about the
// whole run. If verbose, it also writes a line for every other case.
func Text(w io.Writer, run Run, verbose bool) error {
	var b strings.Builder
	for _, r := range run.Reports {
		writeReport(&b, run, r, verbose)
	}
	for _, s := range run.Stale {
		fmt.Fprintf(&b, "STALE  list of known failures, %s\n", s)
	}
	for _, s := range run.Orphans {
		fmt.Fprintf(&b, "WARNING  list of known failures, %s\n", s)
	}
	b.WriteString(notRun(run.Unused))
	endParagraph(&b)
	failed := func(r runner.Report) bool { return r.Count(runner.Outcome.Red) > 0 }
	if run.Show != "" && slices.ContainsFunc(run.Reports, failed) {
		fmt.Fprintf(&b, "to see a whole case: %s CASE\n\n", run.Show)
	}
	if run.Brief && run.Exit == runner.ExitOK {
		writeBrief(&b, run)
	} else {
		writeProfiles(&b, run)
		b.WriteByte('\n')
		writeMatrix(&b, run.Reports, cell)
		writeLacks(&b, run.Reports)
		writeAdvice(&b, run)
		fmt.Fprintf(&b, "\n%s\n", Sum(run))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func writeReport(b *strings.Builder, run Run, r runner.Report, verbose bool) {
	for _, o := range only(r.Outcomes, func(o runner.Outcome) bool { return verbose && !o.Red() }) {
		fmt.Fprintf(b, "%s%s\n", headline(r.Surface, o), reason(o))
	}
	writeFailures(b, run, r, verbose)
	for _, o := range only(r.Outcomes, func(o runner.Outcome) bool { return !verbose && incomplete(o) && o.Histories != nil }) {
		fmt.Fprintf(b, "%s%s\n", headline(r.Surface, o), reason(o))
	}
	if text := clue(r.Outcomes); text != "" {
		fmt.Fprintf(b, "CLUE for %s: %s\n", r.Surface, text)
	}
	if n := r.Count(func(o runner.Outcome) bool { return o.Detail == runner.WaitedTooLong }); n > 0 {
		fmt.Fprintf(b, "GAVE UP on the threads of %s, because failures had waited for over %v: %s did not run; "+
			"'conform doctor' tells whether the adapter is at fault\n",
			r.Surface, runner.MaxWait, plural(n, "case", "cases"))
	}
	if r.GaveUp {
		fmt.Fprintf(b, "GAVE UP on %s after %d timeouts in a row: %s\n",
			r.Surface, runner.MaxTimeouts, plural(r.Count(incomplete), "case", "cases")+" did not run")
	}
	if r.Broken != nil {
		fmt.Fprintf(b, "BROKEN adapter of %s: %v\n%s", r.Surface, r.Broken, Stderr(r.Stderr))
	}
}

// writeFailures writes the unexpected failures by clause. Of each clause, it shows in full the first failure whose
// cause is new. It also shows the first wrong order and the first wait in vain, because most cases with threads have
// the same clause.
func writeFailures(b *strings.Builder, run Run, r runner.Report, verbose bool) {
	shown := map[string]bool{} // causes
	for _, group := range blame.Groups(r.Outcomes) {
		var full, others []runner.Outcome
		for _, o := range group.Failures {
			isNew := len(shown) < inFull && !shown[cause(o)]
			isDue := full == nil || cause(o) == causeOrder || cause(o) == causeStall
			if verbose || (isNew && isDue) {
				full = append(full, o)
				shown[cause(o)] = true
			} else {
				others = append(others, o)
			}
		}
		writeGroup(b, run, r, group.Clause, full, others)
	}
}

const (
	causeStall = "handlers do not arrive"
	causeOrder = "handlers get their calls in the wrong order"
)

// cause returns the same text for failures that probably have one cause, for example if an operation fails with the
// same error and message. Each other failure has a text of its own.
func cause(o runner.Outcome) string {
	switch d := o.Divergence; {
	case o.Stalled():
		return causeStall
	case d != nil && isReordered(*d) && wrongOperation(o) == "calls_of":
		return causeOrder
	case d != nil && d.Got.Error != "":
		return fmt.Sprintf("%s: %s: %s", wrongOperation(o), d.Got.Error, d.Got.Message)
	}
	return nameOf(o.Case).String()
}

// writeGroup writes failures of one clause: some in full, and a line for each of the others.
func writeGroup(b *strings.Builder, run Run, r runner.Report, clause string, full, others []runner.Outcome) {
	if full != nil {
		endParagraph(b)
		clauses := clausesOf([]Case{factsOf(full[0].Case)}, []Group{{Clause: clause}}, run.Contract)
		fmt.Fprintf(b, "%s\n\n", printableText(rule(clauses, clause, plural(len(full)+len(others), "failure", "failures"))))
	}
	for _, o := range full {
		b.WriteString(Failure(r.Surface, o, run.next(r, o)))
	}
	for _, o := range others {
		b.WriteString(headline(r.Surface, o))
		if p := o.Profile(); p != profile.Core {
			fmt.Fprintf(b, " (profile %s)", p)
		}
		fmt.Fprintf(b, ": %s\n", textfile.Printable(Sentence(o)))
	}
	if full != nil {
		endParagraph(b)
	}
}

// endParagraph adds an empty line, unless the text is empty or ends with one.
func endParagraph(b *strings.Builder) {
	if said := b.String(); said != "" && !strings.HasSuffix(said, "\n\n") {
		b.WriteByte('\n')
	}
}

func headline(surface string, o runner.Outcome) string {
	return fmt.Sprintf("%s  %s/%s on %s", strings.ToUpper(string(o.Verdict)), o.Case.System, o.Case.ID, surface)
}

// reason returns the reason of an outcome that is not shown in detail.
func reason(o runner.Outcome) string {
	switch {
	case o.Known != nil:
		return " (known: " + textfile.Printable(o.Known.Reason) + ")"
	case o.Detail != "":
		return " (" + textfile.Printable(o.Detail) + ")"
	}
	return ""
}

func incomplete(o runner.Outcome) bool    { return o.Verdict == runner.Incomplete }
func passed(o runner.Outcome) bool        { return o.Verdict == runner.Pass }
func judged(o runner.Outcome) bool        { return o.Verdict.Judged() }
func notApplicable(o runner.Outcome) bool { return o.Verdict == runner.NotApplicable }
func known(o runner.Outcome) bool         { return o.FailedAsListed() }

func plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
