package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

// searchLimit is long enough: a search usually takes some milliseconds.
const searchLimit = time.Minute

// report describes the results, and saves histories that failed.
func (f *checkFlags) report(reports []runner.Report) (string, error) {
	var b strings.Builder
	var errs []error
	for _, r := range reports {
		for _, o := range r.Outcomes {
			// A broken adapter explains the missing results, but not the failures.
			if o.Verdict.Failed() || (o.Verdict != runner.Pass && r.Broken == nil) {
				errs = append(errs, f.writeOutcome(&b, r, o))
			}
		}
		if r.Broken != nil {
			fmt.Fprintf(&b, "BROKEN adapter of %s: %v\n%s\n", r.Surface, r.Broken, report.Stderr(r.Stderr))
		}
	}
	writeTallies(&b, reports)
	return b.String(), errors.Join(errs...)
}

// failures keeps only the failed outcomes, because an interrupted run cannot confirm a pass.
func failures(reports []runner.Report) (failed []runner.Report) {
	for _, r := range reports {
		passed := func(o runner.Outcome) bool { return !o.Verdict.Failed() }
		r.Broken, r.Outcomes = nil, slices.DeleteFunc(r.Outcomes, passed)
		failed = append(failed, r)
	}
	return failed
}

func (f *checkFlags) writeOutcome(b *strings.Builder, r runner.Report, o runner.Outcome) error {
	fmt.Fprintf(b, "%s  %s/%s on %s: %s%s", strings.ToUpper(string(o.Verdict)), o.Case.System, o.Case.ID, r.Surface,
		report.Details(o), report.Stderr(o.Stderr))
	var err error
	if o.Illegal != nil {
		var files []string
		files, err = f.saveHistory(r, o)
		if err == nil {
			fmt.Fprintf(b, "  saved in: %s\n", strings.Join(files, ", "))
		}
	}
	if hint := report.HintFor(o, r); hint != "" && o.Verdict.Failed() {
		fmt.Fprintf(b, "  %s\n", hint)
	}
	if o.Verdict != runner.NotApplicable {
		fmt.Fprintf(b, "  run again: %s\n\n", f.again(r.Surface, o.Case))
	}
	return err
}

// saveHistory writes an illegal history as JSON and as a page.
func (f *checkFlags) saveHistory(r runner.Report, o runner.Outcome) ([]string, error) {
	if err := os.MkdirAll(f.save, 0o755); err != nil {
		return nil, err
	}
	data, err := history.Encode(o.Illegal.History)
	if err != nil {
		return nil, err
	}
	name := filepath.Join(f.save, fmt.Sprintf("%s-%s-%s", o.Case.System, o.Case.ID, r.Surface))
	if err := os.WriteFile(name+".json", data, 0o644); err != nil {
		return nil, err
	}
	r.Outcomes = []runner.Outcome{o}
	page := reportFiles{html: name + ".html", commit: f.files.commit}
	return []string{name + ".json", page.html}, page.writeRun(f.runOf(f.again, r))
}

// runOf returns a run of concurrent cases.
func (f *checkFlags) runOf(again func(string, *corpus.Case) string, reports ...runner.Report) report.Run {
	return report.Run{Reports: reports, Contract: f.cases.contract(), Exit: runner.Exit(reports, nil), Again: again, Partial: true}
}

// writeTallies writes a table with a line for each surface and system or case.
func writeTallies(b *strings.Builder, reports []runner.Report) {
	t := tabwriter.NewWriter(b, 0, 0, 3, ' ', 0)
	fmt.Fprintln(t, "surface\thistories of\thistories\tcalls\toverlap\tverdict")
	for _, r := range reports {
		for _, o := range r.Outcomes {
			h := cmp.Or(o.Histories, &runner.Tally{})
			fmt.Fprintf(t, "%s\t%s\t%d\t%d\t%d (%.1f %%)\t%s\n", r.Surface, label(o), h.Histories, h.Calls, h.Overlap, h.Share(), verdict(o))
		}
	}
	_ = t.Flush() // a Builder does not fail
}

func label(o runner.Outcome) string {
	if o.Case.IsRandom() {
		return o.Case.System
	}
	return o.Case.System + "/" + o.Case.ID
}

func verdict(o runner.Outcome) string {
	if o.Verdict == runner.Pass {
		return string(history.Linearizable)
	}
	if o.Illegal != nil {
		return o.Illegal.Judgement.Anomaly.Name
	}
	return string(o.Verdict)
}

// checkSaved checks the saved histories.
func (f *checkFlags) checkSaved(cmd *cobra.Command, patterns []string) error {
	if len(patterns) > 0 {
		return errors.New("--history: a PATTERN has no effect on a saved history")
	}
	r, files := runner.Report{Surface: "history"}, map[*corpus.Case]string{}
	for i, file := range f.saved {
		o, said, err := judgeSaved(file, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		if len(f.saved) > 1 {
			o.Case.ID, said = fmt.Sprintf("%s-%d", o.Case.ID, i+1), textfile.Printable(file)+": "+said
		}
		fmt.Fprint(cmd.OutOrStdout(), said)
		r.Outcomes, files[o.Case] = append(r.Outcomes, o), file
	}
	run := f.runOf(func(_ string, c *corpus.Case) string {
		return commandLine([]string{os.Args[0], "check", "--history", files[c]})
	}, r)
	if err := f.files.writeRun(run); err != nil {
		return err
	}
	return exitWith(run.Exit)
}

// judgeSaved returns the outcome of a saved history, and its description.
func judgeSaved(file string, warnings io.Writer) (o runner.Outcome, said string, _ error) {
	data, err := readInput(file, warnings)
	if err != nil {
		return o, "", err
	}
	h, err := history.Decode(data)
	if err != nil {
		return o, "", fmt.Errorf("%s: %w", file, err)
	}
	j, err := history.Judge(h, searchLimit)
	if err != nil {
		return o, "", fmt.Errorf("%s: %w", file, err)
	}
	o.Case = new(historyCase("saved", h.System, 1))
	o.Case.Profile = h.Profile()
	switch j.Verdict {
	case history.Linearizable:
		o.Verdict, said = runner.Pass, "linearizable\n"
	case history.Unknown:
		o.Verdict, o.Detail = runner.Incomplete, fmt.Sprint("the search took longer than ", searchLimit)
		said = fmt.Sprintf("INCOMPLETE  %s\n", o.Detail)
	case history.Illegal:
		o.Verdict, o.Detail, o.Illegal = runner.Fail, j.Anomaly.String(), &runner.Illegal{History: h, Judgement: j}
		said = "FAIL  " + report.Details(o)
	}
	return o, said, nil
}
