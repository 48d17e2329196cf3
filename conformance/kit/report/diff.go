package report

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A Diff says what changed since an older report.
type Diff struct {
	Old     Origin         `json:"old"`
	Title   string         `json:"title" jsonschema:"The title of the new report alone."`
	Changes []Change       `json:"changes,omitempty"`
	Worse   []WorseProfile `json:"worse_profiles,omitempty" jsonschema:"The profiles whose verdict is worse, because a case is newly failing, is gone or has no result."`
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
	NewlyFailing Kind = "newly failing" // also a new case, and a failure with another verdict or wrong step, or that reached the core
	Gone         Kind = "gone"          // the case was judged, and is not any more
	Mended       Kind = "mended"
)

// Kinds lists the kinds of changes, the worst first.
var Kinds = []Kind{NewlyFailing, Gone, Mended}

// Compare adds the changes since an older report, and sets the title and the exit code for them.
func (d *Document) Compare(old *Document) error {
	if d.Title == baselineTitle {
		return errors.New("the second file is a baseline: name the old report first, and then the new one from --json")
	}
	if !slices.ContainsFunc(old.Surfaces, func(s Surface) bool { return d.hasSurface(s.Name) }) {
		return errors.New("the reports have no surface in common: use the same NAME in --adapter NAME=COMMAND")
	}
	d.Diff, d.Exit = &Diff{Old: old.Origin}, runner.ExitOK
	d.Diff.Title, d.Tone = d.title()
	if len(d.Unused) > 0 || slices.ContainsFunc(d.Surfaces, Surface.lacksResults) {
		d.Exit = runner.ExitIncomplete
	}
	before, after := old.resultsByKey(), d.resultsByKey()
	cases := d.casesByName()
	for k := range d.results() { // an older version may have run the aliases as cases
		for _, id := range cases[k.name].Aliases {
			alias := key{k.surface, Name{k.name.System, id}}
			after[alias] = after[k]
			if before[k].Verdict == "" {
				before[k] = before[alias]
			}
		}
	}
	isWorse := func(k key) bool {
		was, now := before[k], after[k]
		if was.Flaky { // it counts again as soon as it has left the list
			return now.red()
		}
		isNew := now.Verdict.Failed() && !was.Verdict.Failed()
		return isNew || failsEarlierProfile(was, now) || failsOtherwise(was, now) != ""
	}
	add := func(k key, kind Kind, sentence string) {
		d.Diff.Changes = append(d.Diff.Changes, Change{k.name, k.surface, kind, sentence})
	}
	causes := causes{}
	for k, was := range old.results() {
		switch now := after[k]; {
		case now.Verdict == runner.Incomplete && d.isBrokenOn(k.surface): // the adapter is the cause, not each case
		case was.Verdict.Judged() && !now.Verdict.Judged():
			add(k, Gone, cmp.Or(now.Sentence, "Not in the new report."))
			causes.add(k.surface, cmp.Or(now.countsFor, before[k].countsFor), now.Verdict == runner.NotApplicable)
			d.Exit = runner.ExitIncomplete
		case was.Verdict.Failed() && now.Verdict == runner.Pass && !was.Flaky && !now.Flaky:
			add(k, Mended, "Before: "+cmp.Or(was.Sentence, string(was.Verdict)+".")) // a baseline has no sentences
		}
	}
	newlyKnown := 0
	for k := range d.results() {
		was, now := before[k], after[k]
		isRed := now.red()
		how := failsOtherwise(was, now)
		if failsEarlierProfile(was, now) {
			how = fmt.Sprintf("Fails the profile %s, and before only %s.", now.countsFor, was.countsFor)
		}
		if how != "" {
			isRed = isRed || was.Known != "" // that entry was written for the old failure
			now.Sentence = how + " " + now.Sentence
		}
		if isWorse(k) || now.Verdict == runner.Incomplete {
			causes.add(k.surface, now.countsFor, isRed)
		}
		switch {
		case isWorse(k) && isRed:
			add(k, NewlyFailing, now.Sentence)
			d.Exit = runner.ExitFailed
		case isWorse(k):
			add(k, NewlyFailing, now.Sentence+" Known: "+now.Known)
			newlyKnown++
		}
	}
	d.compareProfiles(old, causes)
	if slices.ContainsFunc(d.Surfaces, Surface.isBroken) {
		d.Exit = runner.ExitBroken
	}
	d.Clue = ""
	d.splitGroups(isWorse)
	d.sortByRank(d.Diff.Changes)
	d.Title = fmt.Sprintf("%d newly failing, %d mended, %d gone", len(d.Diff.of(NewlyFailing)), len(d.Diff.of(Mended)), len(d.Diff.of(Gone)))
	if newlyKnown > 0 {
		d.Title += "; " + plural(newlyKnown, "new failure is known", "new failures are known")
	}
	if n := len(d.Diff.Worse); n > 0 {
		d.Title += "; " + plural(n, "profile is worse", "profiles are worse")
	}
	d.Summary = exitWord(d.Exit) + ": " + d.Title + ". Now: " + d.Diff.Title
	switch {
	case d.Exit == runner.ExitFailed:
		d.Tone = Bad
	case d.Exit == runner.ExitIncomplete, d.Exit == runner.ExitOK && d.Tone == Bad:
		d.Tone = Warning
	}
	return nil
}

// lacksResults reports whether a case has no result, or no case was judged.
func (s Surface) lacksResults() bool {
	t := tallyOf(s)
	return t.judged == 0 || t.verdicts[runner.Incomplete] > 0
}

func (d *Document) hasSurface(name string) bool {
	return slices.ContainsFunc(d.Surfaces, func(s Surface) bool { return s.Name == name })
}

func (d *Document) isBrokenOn(name string) bool {
	return slices.ContainsFunc(d.Surfaces, func(s Surface) bool { return s.Name == name && s.isBroken() })
}

// A profiledResult is a result with the name of its profile, which is "" in a report from before the profiles.
type profiledResult struct {
	Result
	countsFor string
}

func (d *Document) resultsByKey() map[key]profiledResult {
	results, cases := map[key]profiledResult{}, d.casesByName()
	for k, r := range d.results() {
		results[k] = profiledResult{*r, cmp.Or(r.Profile, cases[r.Name].Profile)}
	}
	return results
}

// failsEarlierProfile reports whether a case failed only an extension, and now fails the core or its own profile.
// A case that the kit has moved from one extension to another is the same failure as before.
func failsEarlierProfile(was, now profiledResult) bool {
	from, _ := profile.Find(was.countsFor) // without a name it is the core, so no profile is earlier
	to, found := profile.Find(now.countsFor)
	alwaysFails := func(r profiledResult) bool { return r.Verdict.Failed() && !r.Flaky }
	if !found || to >= from || !alwaysFails(was) || !alwaysFails(now) {
		return false
	}
	return to == profile.Core || (was.Profile != "" && now.Profile == "")
}

// failsOtherwise says how a failure differs from the old failure of its case. It returns "" if it is the same failure.
func failsOtherwise(was, now profiledResult) string {
	if !was.Verdict.Failed() || !now.Verdict.Failed() || was.Flaky || now.Flaky {
		return ""
	}
	// A report without the wrong steps still has the first, unless it is a baseline.
	isEarlier := was.Step != nil && was.Anomaly == "" && now.Step != nil && *now.Step < *was.Step
	switch worse := was.Wrong.Worsening(now.Wrong); {
	case was.Verdict != now.Verdict:
		return fmt.Sprintf("The verdict was %s, and is now %s.", was.Verdict, now.Verdict)
	case worse == nil || worse.Index >= len(now.Calls):
	case was.Wrong != "":
		return fmt.Sprintf("Step %d (%s) has a wrong result that it did not have before.", worse.Step, now.Calls[worse.Index])
	case isEarlier:
		return fmt.Sprintf("Step %d (%s) was right before.", worse.Step, now.Calls[0])
	case now.Beyond != nil:
		return fmt.Sprintf("Step %d is wrong. The old report does not say whether it was wrong before, so write that report again.", *now.Beyond)
	}
	return ""
}

func (d *Diff) of(kind Kind) []Change {
	return only(d.Changes, func(c Change) bool { return c.Kind == kind })
}

// WriteChanges writes the result of [Document.Compare] as text.
func (d *Document) WriteChanges(w io.Writer) error {
	var b strings.Builder
	for _, s := range only(d.Surfaces, Surface.isBroken) {
		fmt.Fprintf(&b, "BROKEN adapter of %s\n%s", textfile.Printable(s.Name+": "+s.Broken), Stderr(s.Stderr))
	}
	if text := d.firstRule(); text != "" && len(d.Diff.of(NewlyFailing)) > 0 {
		fmt.Fprintf(&b, "%s\n\n", printableText(text))
	}
	for _, kind := range Kinds {
		for _, c := range d.Diff.of(kind) {
			fmt.Fprintf(&b, "%s  %s\n  %s\n", strings.ToUpper(string(kind)), key{c.Surface, c.Name}, textfile.Printable(c.Sentence))
		}
	}
	for _, p := range d.Diff.Worse {
		fmt.Fprintf(&b, "WORSE  profile %s\n", textfile.Printable(p.String()))
	}
	b.WriteString(notRun(d.Unused))
	if b.Len() > 0 {
		b.WriteByte('\n')
	}
	_, err := fmt.Fprintf(w, "%s%s\n", &b, d.Summary)
	return err
}
