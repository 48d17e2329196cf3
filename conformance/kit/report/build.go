package report

import (
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
)

// mostProgram limits the bytes of a program. A case may publish payloads of 1 MiB.
const mostProgram = 64 << 10

// NewDocument returns the report of a run.
func NewDocument(run Run, origin Origin) *Document {
	d := &Document{Format: format, Exit: run.Exit, Summary: Sum(run), Origin: origin, Seed: run.Seed, Stale: []string{}, Unused: run.Unused}
	var outcomes []runner.Outcome
	for _, r := range run.Reports {
		d.Surfaces = append(d.Surfaces, surfaceOf(run, r))
		outcomes = append(outcomes, r.Outcomes...)
	}
	for _, s := range run.Stale {
		d.Stale = append(d.Stale, s.String())
	}
	for _, s := range run.Orphans {
		d.Retired = append(d.Retired, s.String())
	}
	d.Clue = clue(outcomes)
	d.Cases = casesOf(outcomes)
	d.Groups = groupsOf(outcomes)
	d.Clauses = clausesOf(d.Cases, d.Groups, run.Contract)
	d.Title, d.Tone = d.title()
	return d
}

// Explain returns a document with the whole timelines of the cases, and without results.
func Explain(cases []corpus.Case, origin Origin, contract []corpus.Clause) *Document {
	d := &Document{Format: format, Origin: origin, Title: "What a correct broker does in " + plural(len(cases), "case", "cases")}
	for i := range cases {
		d.Cases = append(d.Cases, caseOf(&cases[i], timeline.All))
	}
	d.Clauses = clausesOf(d.Cases, nil, contract)
	return d
}

func nameOf(c *corpus.Case) Name { return Name{c.System, c.ID} }

// casesOf returns each case once. Its timeline has the last steps that each surface reached.
func casesOf(outcomes []runner.Outcome) []Case {
	ends := map[Name][]int{}
	for _, o := range outcomes {
		ends[nameOf(o.Case)] = append(ends[nameOf(o.Case)], length(o))
	}
	cases := []Case{}
	for _, o := range outcomes {
		if marks := ends[nameOf(o.Case)]; marks != nil {
			cases = append(cases, caseOf(o.Case, timeline.UpTo(marks...)))
			delete(ends, nameOf(o.Case))
		}
	}
	return cases
}

// length returns the number of calls up to the wrong step, or of the whole case.
func length(o runner.Outcome) int {
	if wrong := o.WrongStep(); wrong != nil {
		return *wrong + 1
	}
	return o.Case.Calls()
}

// factsOf describes a case without its timeline.
func factsOf(c *corpus.Case) Case {
	out := Case{Name: nameOf(c), Spec: c.Spec, Why: c.Why, Needs: c.Needs, Calls: c.Calls(), Copy: c.Copy}
	out.Profile, out.Aliases = c.Profile.String(), c.Aliases
	if c.File != "" {
		out.Source = fmt.Sprintf("%s:%d", c.File, c.Line)
	}
	return out
}

func caseOf(c *corpus.Case, keep timeline.Keep) Case {
	out := factsOf(c)
	if !c.IsRandom() {
		out.Timeline = new(timeline.OfCase(c, keep))
	}
	return out
}

// clausesOf returns the clauses that the cases test or the groups blame, with the changes of the cases' profiles.
// Clauses outside the contract come last.
func clausesOf(cases []Case, groups []Group, contract []corpus.Clause) (clauses []Clause) {
	tested := map[string]bool{}
	for _, g := range groups {
		tested[g.Clause] = true
	}
	var profiles profile.Selection
	for _, c := range cases {
		if p, _ := profile.Find(c.Profile); !slices.Contains(profiles, p) {
			profiles = append(profiles, p)
		}
		for _, id := range c.Spec {
			tested[id] = true
		}
	}
	for _, c := range contract {
		if tested[c.ID] {
			clauses = append(clauses, Clause{c.ID, c.Section, c.TextIn(profiles)})
			delete(tested, c.ID)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(tested)) {
		clauses = append(clauses, Clause{ID: id})
	}
	return clauses
}

func surfaceOf(run Run, r runner.Report) Surface {
	s := Surface{
		Name: r.Surface, Implementation: textfile.Printable(r.Hello.Implementation), Runtime: textfile.Printable(r.Hello.Runtime),
		Stderr: printableText(r.Stderr), Profiles: run.profilesOf(r), Cases: []Result{},
	}
	if r.Broken != nil {
		s.Broken = textfile.Printable(r.Broken.Error())
	}
	for _, o := range r.Outcomes {
		result := resultOf(o)
		if o.Verdict.Failed() || incomplete(o) {
			result.Again = run.Again(r.Surface, o.Case)
		}
		if o.Verdict.Failed() {
			result.Hint = HintFor(o, r)
		}
		if o.Verdict.Failed() && o.Case.Check == "" {
			if program := run.Program(r.Surface, o); len(program) <= mostProgram {
				result.Program = program
			}
		}
		s.Cases = append(s.Cases, result)
	}
	return s
}

// verdictOf returns a result without details.
func verdictOf(o runner.Outcome) Result {
	r := Result{Name: nameOf(o.Case), Verdict: o.Verdict, Flaky: o.ListedAsFlaky(), Wrong: o.Symptom()}
	if known(o) {
		r.Known = o.Known.Reason
	}
	if o.Profile() != o.Case.Profile {
		r.Profile = o.Profile().String()
	}
	return r
}

func resultOf(o runner.Outcome) Result {
	r := verdictOf(o)
	r.Sentence, r.Micros = timeline.Clip(Sentence(o)), new(o.Took.Microseconds())
	r.Calls, r.Stderr = o.WrongCalls(), printableText(o.Stderr)
	if d := o.BeyondPlain(); d != nil {
		r.Beyond = new(d.Step + 1)
	}
	if t := o.Histories; t != nil && t.Histories > 0 {
		r.Histories = fmt.Sprintf("Checked %s with %d calls, of which %.1f %% overlapped.", plural(t.Histories, "history", "histories"), t.Calls, t.Share())
	}
	if o.Fatal != nil {
		r.Step = new(*o.Fatal + 1)
	}
	d := o.Divergence
	if o.Illegal != nil {
		a := o.Illegal.Judgement.Anomaly
		r.Anomaly, r.Cause = a.Name, a.Cause
		if a.Order != nil {
			r.History, r.Step, r.Conflict = new(timeline.OfHistory(o.Illegal.History, a)), &a.Wrong, a.Conflict
		}
		d = divergenceOf(a)
	}
	if d != nil {
		r.Step, r.Message = new(d.Step+1), textfile.Printable(d.Got.Message)
		r.ActualGist = timeline.Gist(d.Got.Value, d.Got.Error)
		r.Expected, r.Actual = timeline.Clip(describe(*d, d.Want)), timeline.Clip(describe(*d, d.Got))
	}
	return r
}

// A tally counts results. Known failures are also counted by their verdict.
type tally struct {
	verdicts              map[runner.Verdict]int
	judged, failed, known int
}

func tallyOf(surfaces ...Surface) tally {
	t := tally{verdicts: map[runner.Verdict]int{}}
	for _, s := range surfaces {
		for _, r := range s.Cases {
			t.verdicts[r.Verdict]++
			if r.Known != "" {
				t.known++
			}
		}
	}
	t.failed = t.verdicts[runner.Fail] + t.verdicts[runner.Crash] + t.verdicts[runner.Timeout]
	t.judged = t.failed + t.verdicts[runner.Pass]
	return t
}

// title describes the results in one line.
func (d *Document) title() (string, Tone) {
	t := tallyOf(d.Surfaces...)
	cases := plural(t.judged, "case", "cases")
	title, tone := fmt.Sprintf("%d of %s passed", t.judged, cases), Good
	switch {
	case t.judged == 0:
		title, tone = "No case ran", Warning
	case t.failed > 0:
		title = fmt.Sprintf("%d of %s failed", t.failed, cases)
	}
	if len(d.Surfaces) > 1 {
		title += fmt.Sprintf(", counted over %d surfaces", len(d.Surfaces))
	}
	if n := t.verdicts[runner.NotApplicable]; n > 0 && t.failed == 0 {
		title += "; " + plural(n, "does not apply", "do not apply")
	}
	if t.failed == 0 && lackThreads(d.Surfaces) {
		title += "; " + withoutThreads
	}
	idle := only(d.Surfaces, func(s Surface) bool { return t.judged > 0 && !s.isBroken() && tallyOf(s).judged == 0 })
	broken := only(d.Surfaces, Surface.isBroken)
	for _, remark := range []struct {
		n         int
		one, many string
	}{
		{t.known, "failure is known", "failures are known"},
		{t.verdicts[runner.Incomplete], "case has no result", "cases have no result"},
		{len(idle), "surface ran no case", "surfaces ran no case"},
		{len(d.Unused), "named input ran no case", "named inputs ran no case"},
		{len(broken), "adapter is broken", "adapters are broken"},
		{len(d.Stale), "known failure is stale", "known failures are stale"},
	} {
		if remark.n > 0 {
			title, tone = title+"; "+plural(remark.n, remark.one, remark.many), Warning
		}
	}
	if t.failed > t.known || len(broken) > 0 {
		tone = Bad
	}
	return title, tone
}

func (s Surface) isBroken() bool { return s.Broken != "" }
