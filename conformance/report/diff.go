package report

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/runner"
)

// A Diff says what changed since an older report.
type Diff struct {
	Old     Origin   `json:"old"`
	Title   string   `json:"title" jsonschema:"The title of the new report alone."`
	Changes []Change `json:"changes,omitempty"`
}

// A Change is a result that differs between two reports.
type Change struct {
	Name
	Surface  string `json:"surface"`
	Kind     Kind   `json:"kind"`
	Sentence string `json:"sentence" jsonschema:"The new failure, the mended failure, or why the result is gone."`
}

// A Kind says how a result changed.
type Kind string

// Kinds of changes.
const (
	NewlyFailing Kind = "newly failing" // also a new case that fails
	Gone         Kind = "gone"          // the case was judged, and is not any more
	Mended       Kind = "mended"
)

// Kinds lists the kinds of changes, the worst first.
var Kinds = []Kind{NewlyFailing, Gone, Mended}

// Compare adds the changes since an older report, and sets the title and the exit code for them.
func (d *Document) Compare(old *Document) error {
	if !slices.ContainsFunc(old.Surfaces, func(s Surface) bool { return d.hasSurface(s.Name) }) {
		return errors.New("the reports have no surface in common: use the same NAME in --adapter NAME=COMMAND")
	}
	d.Diff, d.Exit = &Diff{Old: old.Origin}, runner.ExitOK
	d.Diff.Title, d.Tone = d.title()
	before, after := old.resultsByKey(), d.resultsByKey()
	for surface, was := range old.results() {
		switch now := after[key{surface, was.Name}]; {
		case was.Verdict.Judged() && !now.Verdict.Judged():
			d.Diff.Changes = append(d.Diff.Changes, Change{was.Name, surface, Gone, cmp.Or(now.Sentence, "Not in the new report.")})
			d.Exit = runner.ExitIncomplete
		case was.Verdict.Failed() && now.Verdict == runner.Pass:
			d.Diff.Changes = append(d.Diff.Changes, Change{was.Name, surface, Mended, "Before: " + was.Sentence})
		}
	}
	for surface, now := range d.results() {
		if !now.Verdict.Failed() || before[key{surface, now.Name}].Verdict.Failed() {
			continue
		}
		change := Change{now.Name, surface, NewlyFailing, now.Sentence}
		if now.red() {
			d.Exit = runner.ExitFailed
		} else {
			change.Sentence += " Known: " + now.Known
		}
		d.Diff.Changes = append(d.Diff.Changes, change)
	}
	if slices.ContainsFunc(d.Surfaces, Surface.isBroken) {
		d.Exit = runner.ExitBroken
	}
	ranks := d.ranks()
	slices.SortStableFunc(d.Diff.Changes, func(a, b Change) int { return cmp.Compare(ranks[a.Name], ranks[b.Name]) })
	d.Title = fmt.Sprintf("%d newly failing, %d mended, %d gone", len(d.Diff.of(NewlyFailing)), len(d.Diff.of(Mended)), len(d.Diff.of(Gone)))
	d.Summary = outcome(d.Exit) + ": " + d.Title + ". Now: " + d.Diff.Title
	if d.Exit == runner.ExitIncomplete || d.Exit == runner.ExitOK && d.Tone == Bad {
		d.Tone = Warning
	}
	return nil
}

func (d *Document) hasSurface(name string) bool {
	return slices.ContainsFunc(d.Surfaces, func(s Surface) bool { return s.Name == name })
}

func (d *Document) resultsByKey() map[key]Result {
	results := map[key]Result{}
	for surface, r := range d.results() {
		results[key{surface, r.Name}] = *r
	}
	return results
}

func (d *Diff) of(kind Kind) []Change {
	return only(d.Changes, func(c Change) bool { return c.Kind == kind })
}

// Changes writes the result of [Document.Compare] as text.
func (d *Document) Changes(w io.Writer) error {
	var b strings.Builder
	for _, kind := range Kinds {
		for _, c := range d.Diff.of(kind) {
			fmt.Fprintf(&b, "%s  %s\n  %s\n", strings.ToUpper(string(kind)), key{c.Surface, c.Name}, Printable(c.Sentence))
		}
	}
	for _, s := range only(d.Surfaces, Surface.isBroken) {
		fmt.Fprintf(&b, "BROKEN adapter of %s\n", Printable(s.Name+": "+s.Broken))
	}
	if b.Len() > 0 {
		b.WriteByte('\n')
	}
	_, err := fmt.Fprintf(w, "%s%s\n", &b, d.Summary)
	return err
}
