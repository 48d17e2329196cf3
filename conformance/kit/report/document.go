package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
)

// format changes when a field of a Document is removed or gets another meaning.
const format = 1

// A Document is the JSON report. The page, the summary and the badge are made from it alone.
// The tags become report.schema.json.
type Document struct {
	Format  int    `json:"format" jsonschema:"The version of this format. New fields can appear in the same version."`
	Title   string `json:"title" jsonschema:"The first line of the page."`
	Tone    Tone   `json:"tone,omitempty" jsonschema:"Good only if nothing failed and no result is missing."`
	Exit    int    `json:"exit" jsonschema:"The exit code of the command."`
	Summary string `json:"summary,omitempty" jsonschema:"The last line of the text report."`
	Origin
	Seed     *uint64   `json:"seed,omitempty" jsonschema:"The seed of a random order of the cases."`
	Stale    []string  `json:"stale,omitzero" jsonschema:"Wrong entries in the list of known failures."`
	Retired  []string  `json:"retired,omitempty" jsonschema:"Entries in the list of known failures that have no case. They do not fail the run."`
	Unused   []string  `json:"not_run,omitempty" jsonschema:"The values of --cases of which no case applies."`
	Diff     *Diff     `json:"diff,omitempty" jsonschema:"What changed since an older report. Only from conform diff."`
	Clue     string    `json:"clue,omitempty" jsonschema:"What most failing cases have in common, except known failures."`
	Groups   []Group   `json:"groups,omitempty" jsonschema:"The cases that failed, except known failures. The group that explains the most comes first."`
	Surfaces []Surface `json:"surfaces,omitempty"`
	Clauses  []Clause  `json:"clauses,omitempty" jsonschema:"The clauses that the cases test, in the order of the contract."`
	Cases    []Case    `json:"cases"`
}

// A Tone is the colour of a title.
type Tone string

// Tones.
const (
	Good    Tone = "good"
	Warning Tone = "warning"
	Bad     Tone = "bad"
)

// An Origin says how a report was made.
type Origin struct {
	Version string    `json:"version" jsonschema:"The version of conform."`
	Command string    `json:"command"`
	Commit  string    `json:"commit,omitempty" jsonschema:"From --commit, or from Git in the folder in which conform ran."`
	Date    time.Time `json:"date" jsonschema:"When the report was made, as in RFC 3339."`
}

// A Name identifies a case.
type Name struct {
	System string `json:"system"`
	ID     string `json:"id"`
}

func (n Name) String() string { return n.System + "/" + n.ID }

// A Group has the failed cases that one broken clause explains. They need not name that clause.
type Group struct {
	Clause string `json:"clause"`
	Cases  []Name `json:"cases" jsonschema:"The failure that explains the most comes first."`
}

// A Clause is a numbered rule of the contract.
type Clause struct {
	ID      string `json:"id"`
	Section string `json:"section,omitempty" jsonschema:"The heading above the clause."`
	Text    string `json:"text,omitempty" jsonschema:"In Markdown. Missing if the corpus has no contract."`
}

// A Case describes a case of the corpus, without its results.
type Case struct {
	Name
	Spec     []string           `json:"spec" jsonschema:"The clauses that the case tests."`
	Why      string             `json:"why"`
	Profile  string             `json:"profile,omitempty" jsonschema:"The profile that the case belongs to."`
	Aliases  []string           `json:"aliases,omitempty" jsonschema:"The ids of derived cases that do not run, because they only repeat this case."`
	Needs    []string           `json:"needs,omitempty" jsonschema:"The features that the case needs."`
	Copy     bool               `json:"copy,omitempty" jsonschema:"The kit made the case by adding wrong calls to another case."`
	Calls    int                `json:"calls" jsonschema:"The number of calls, without the constructor."`
	Source   string             `json:"source,omitempty" jsonschema:"The file and the line."`
	Timeline *timeline.Timeline `json:"timeline,omitempty" jsonschema:"Missing if the calls are random."`
}

// A Surface has the results of one implementation.
type Surface struct {
	Name           string    `json:"name"`
	Implementation string    `json:"implementation" jsonschema:"The name and the version, from the hello of the adapter."`
	Runtime        string    `json:"runtime"`
	Broken         string    `json:"broken,omitempty" jsonschema:"Why the adapter could not be started, or how it broke the protocol."`
	Stderr         string    `json:"stderr,omitempty" jsonschema:"The end of the standard error of a broken adapter."`
	Profiles       []Profile `json:"profiles,omitempty" jsonschema:"A verdict for each profile that has a selected case."`
	Cases          []Result  `json:"cases"`
}

// A Result is the outcome of one case on one surface.
type Result struct {
	Name
	Verdict   runner.Verdict `json:"verdict"`
	Known     string         `json:"known,omitempty" jsonschema:"The reason in the list of known failures, if the case failed as listed."`
	Flaky     bool           `json:"flaky,omitempty" jsonschema:"The case is listed as flaky: it may pass or fail."`
	Sentence  string         `json:"sentence,omitempty" jsonschema:"Why the case did not pass."`
	Anomaly   string         `json:"anomaly,omitempty" jsonschema:"What is wrong in a history, in a few words."`
	Histories string         `json:"histories,omitempty" jsonschema:"How many histories of a concurrent case were checked."`
	Step      *int           `json:"step,omitempty" jsonschema:"The number of the step that failed, crashed or hung; in the history if there is one."`
	Wrong     runner.Symptom `json:"wrong,omitempty" jsonschema:"The numbers of all wrong steps, each with a checksum of its result."`
	Calls     []string       `json:"wrong_calls,omitempty" jsonschema:"The operation of each wrong step."`
	Beyond    *int           `json:"beyond_plain,omitempty" jsonschema:"The first wrong step that has another operation than the steps before it, or lacks a record. An excuse without steps does not cover it."`
	Again     string         `json:"again,omitempty" jsonschema:"The command that runs the case again."`
	Profile   string         `json:"profile,omitempty" jsonschema:"The profile for which the result counts, if it differs from the case's: the calls are random, or only an extension's part of a result is wrong."`
	Hint      string         `json:"hint,omitempty" jsonschema:"For a failure outside the core: its profile, and how to leave that out."`
	Micros    *int64         `json:"microseconds,omitempty"`
	Evidence
}

// Evidence is the large part of a result.
type Evidence struct {
	Expected   string             `json:"expected,omitempty"`
	Actual     string             `json:"actual,omitempty"`
	ActualGist string             `json:"actual_gist,omitempty" jsonschema:"The actual answer in a few characters."`
	Message    string             `json:"message,omitempty" jsonschema:"The message of the actual error."`
	Stderr     string             `json:"stderr,omitempty" jsonschema:"The end of the standard error of the adapter."`
	History    *timeline.Timeline `json:"history,omitempty" jsonschema:"The recorded calls of threads, in an order that explains all results but the wrong step."`
	Conflict   int                `json:"conflict,omitempty" jsonschema:"The number of the step in the history that contradicts the wrong step."`
	Cause      string             `json:"cause,omitempty" jsonschema:"A mistake that would explain the history."`
	Program    string             `json:"program,omitempty" jsonschema:"Source code or a shell script that repeats the calls. Missing for threads, and if it is very long."`
	Abridged   bool               `json:"abridged,omitempty" jsonschema:"Details were left out to keep a page small. Never in a JSON file."`
}

// red reports whether the case failed, and not as a known failure.
func (r Result) red() bool { return r.Verdict.Failed() && r.Known == "" }

// results returns all results with their keys.
func (d *Document) results() iter.Seq2[key, *Result] {
	return func(yield func(key, *Result) bool) {
		for _, s := range d.Surfaces {
			for i, r := range s.Cases {
				if !yield(key{s.Name, r.Name}, &s.Cases[i]) {
					return
				}
			}
		}
	}
}

// JSON writes the document.
func (d *Document) JSON(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", " ")
	return e.Encode(d)
}

// Read reads the JSON report of a run.
func Read(data []byte) (*Document, error) {
	if len(bytes.TrimSpace(data)) == 0 {
		return nil, errors.New("the file is empty")
	}
	var head struct{ Format int } // the other fields of a newer format may have any type
	if json.Unmarshal(data, &head) == nil && head.Format > format {
		return nil, fmt.Errorf("the report has format %d, and needs a newer conform", head.Format)
	}
	var d Document
	err := json.Unmarshal(data, &d)
	if err == nil && d.Format == 0 && isUnnumbered(data) {
		err = d.completeUnnumbered(data)
	}
	var syntax *json.SyntaxError
	switch {
	case errors.As(err, &syntax):
		return nil, fmt.Errorf("not a report from --json: line %d: %w", 1+bytes.Count(data[:max(syntax.Offset-1, 0)], []byte("\n")), err)
	case err != nil:
		return nil, fmt.Errorf("not a report from --json: %w", err)
	case d.Format != format || len(d.Surfaces) == 0 || slices.ContainsFunc(d.Surfaces, func(s Surface) bool { return s.Cases == nil }):
		return nil, errors.New("the file has no results: use --json of run or check")
	case len(d.Cases) == 0 || slices.ContainsFunc(d.Cases, func(c Case) bool { return len(c.Spec) == 0 }):
		return nil, errors.New(`"cases" is missing, or a case has no "spec"`)
	}
	if i := slices.IndexFunc(d.Cases, func(c Case) bool { return lacksStepsOrSpans(c.Timeline) }); i >= 0 {
		return nil, fmt.Errorf("the timeline of %s lacks steps or spans", textfile.Printable(d.Cases[i].String()))
	}
	cases, seen := d.casesByName(), map[key]bool{}
	for k, r := range d.results() {
		switch {
		case !slices.Contains(runner.Verdicts, r.Verdict):
			return nil, fmt.Errorf("%s has the unknown verdict %q", k, r.Verdict)
		case cases[r.Name] == nil:
			return nil, fmt.Errorf(`%s is missing in "cases"`, k)
		case lacksStepsOrSpans(r.History):
			return nil, fmt.Errorf("the history of %s lacks steps or spans", k)
		case r.Wrong.Check() != nil:
			return nil, fmt.Errorf("%s: %w", k, r.Wrong.Check())
		case seen[k]:
			return nil, fmt.Errorf("%s has two results", k)
		}
		seen[k] = true
	}
	return &d, nil
}

// lacksStepsOrSpans reports whether a timeline lacks parts that the page needs. The timeline may be nil.
func lacksStepsOrSpans(t *timeline.Timeline) bool {
	return t != nil && (len(t.Steps) == 0 || slices.ContainsFunc(t.Tracks, func(l timeline.Track) bool { return len(l.Spans) == 0 }))
}

// A key identifies a result.
type key struct {
	surface string
	name    Name
}

func (k key) String() string { return textfile.Printable(k.name.String() + " on " + k.surface) }

func (d *Document) casesByName() map[Name]*Case {
	cases := map[Name]*Case{}
	for i, c := range d.Cases {
		cases[c.Name] = &d.Cases[i]
	}
	return cases
}
