package runner

import (
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Known is an entry of the list of known failures.
type Known struct {
	System  string // "" if the entry has only the id
	Case    string // an id, or a pattern
	Surface string
	Verdict Verdict // fail, crash, timeout or flaky
	Steps   Symptom // of the verdict fail; "" in a line that a user or an earlier release has written
	MayLose bool    // the verdict is flaky:loss
	Reason  string
	File    string // "" if there is only one list
	Line    int
}

// flakyLoss is the verdict of a flaky case that may lose a record.
const flakyLoss = "flaky:loss"

// Place returns the line of the entry, and its file if there are several.
func (k *Known) Place() string {
	return strings.TrimSuffix(fmt.Sprintf("line %d of %s", k.Line, k.File), " of ")
}

// verdictWithSteps returns the third column.
func (k *Known) verdictWithSteps() string {
	if k.MayLose {
		return flakyLoss
	}
	return strings.TrimSuffix(string(k.Verdict)+":"+string(k.Steps), ":")
}

func (k *Known) isPattern() bool { return strings.ContainsAny(k.Case, "*?[") }

// matches ignores the system of an entry for one case, so that [Compare] can name that mistake.
func (k *Known) matches(c *corpus.Case) bool {
	if !k.isPattern() {
		return k.Case == c.ID
	}
	matched, _ := path.Match(k.Case, c.ID) // parseEntry has checked the pattern
	return matched && (k.System == "" || k.System == c.System)
}

func (k *Known) accepts(v Verdict) bool { return k.Verdict == v || (k.Verdict == Flaky && v.Judged()) }

// exceededBy reports whether the case fails in another way than the entry was written for. It also returns the first
// wrong result that shows this, or nil if the threads have failed.
func (k *Known) exceededBy(o Outcome) (*Divergence, bool) {
	switch {
	case k.Steps != "":
		if worse := k.Steps.Worsening(o.Symptom()); worse != nil {
			return &o.Wrong[worse.Index], true
		}
		return nil, o.Verdict == Fail && o.Wrong == nil
	case k.Verdict == Fail || o.steady:
		if beyond := o.BeyondPlain(); beyond != nil {
			return beyond, true
		}
	}
	if k.MayLose || (k.Verdict != Fail && k.Verdict != Flaky) {
		return nil, false
	}
	wrong, isLost := o.firstLoss()
	return wrong, isLost || o.hasLost
}

// excuses reports whether the entry, which may be nil, covers the result.
func (k *Known) excuses(o Outcome) bool {
	if k == nil || !k.accepts(o.Verdict) {
		return false
	}
	_, exceeded := k.exceededBy(o)
	return !exceeded
}

// entryFor returns the entry with the id of the case, otherwise the first pattern that matches it, otherwise nil.
func entryFor(list []Known, c *corpus.Case, surface string) (found *Known) {
	for i := range list {
		switch k := &list[i]; {
		case k.Surface != surface:
		case k.Case == c.ID:
			return k
		case found == nil && k.matches(c):
			found = k
		}
	}
	return found
}

// ParseKnown reads a list of known failures. Each line has a case, a surface, a verdict
// and a reason, separated by blanks. The case is ID or SYSTEM/ID, and the ID may be a pattern. The verdict
// fail may have a colon and a [Symptom]. The reason is the rest of the line, also after a #.
// Empty lines and lines that begin with # are ignored.
func ParseKnown(text string) ([]Known, error) {
	var list []Known
	lines := textfile.NewLines(strings.NewReader(text), len(text))
	for end := false; !end; {
		data, err := lines.Next()
		if end = errors.Is(err, io.EOF); err != nil && !end {
			return nil, err
		}
		line := strings.TrimSpace(string(data))
		if line == "" || line[0] == '#' {
			continue
		}
		entry, err := parseEntry(line)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", lines.Number(), err)
		}
		entry.Line = lines.Number()
		list = append(list, entry)
	}
	return list, nil
}

func parseEntry(text string) (Known, error) {
	words := strings.Fields(text)
	if len(words) < 4 {
		return Known{}, fmt.Errorf("%.200q is not a case, a surface, a verdict and a reason", text)
	}
	word, steps, _ := strings.Cut(strings.ToLower(words[2]), ":") // reports print the verdict in upper case
	verdict := Verdict(word)
	if !verdict.Failed() && verdict != Flaky {
		return Known{}, fmt.Errorf("the verdict must be fail, crash, timeout or flaky, not %.40q, in %.200q",
			words[2], text)
	}
	entry := Known{Case: words[0], Surface: words[1], Verdict: verdict, Steps: Symptom(steps), Reason: strings.Join(words[3:], " ")}
	if strings.EqualFold(words[2], flakyLoss) {
		entry.Steps, entry.MayLose = "", true
	}
	if entry.Steps != "" && verdict != Fail {
		return Known{}, fmt.Errorf("only the verdict fail has steps, not %.40q", words[2])
	}
	if err := entry.Steps.Check(); err != nil {
		return Known{}, err
	}
	if system, id, _ := strings.Cut(entry.Case, "/"); id != "" && slices.Contains(surface.SystemNames(), system) {
		entry.System, entry.Case = system, id
	}
	if _, err := path.Match(entry.Case, ""); err != nil {
		return Known{}, fmt.Errorf("%.200q: %w", words[0], err)
	}
	return entry, nil
}

// A Stale is an entry that is wrong.
type Stale struct {
	Known Known
	Why   string
}

func (s Stale) String() string {
	return textfile.Printable(fmt.Sprintf("%s: %s on %s (%s): %s", s.Known.Place(), s.Known.Case, s.Known.Surface, s.Known.Verdict, s.Why))
}

// Orphans returns the entries that match no case. They only get a warning, because the case may belong to another
// corpus or version. A misspelt id still shows, because the real case then fails. cases is the whole corpus.
func Orphans(list []Known, cases []corpus.Case) (orphans []Stale) {
	for _, entry := range list {
		if !slices.ContainsFunc(cases, func(c corpus.Case) bool { return entry.matches(&c) }) {
			orphans = append(orphans, Stale{entry, "there is no such case: correct or remove this line"})
		}
	}
	return orphans
}

// Compare marks the outcomes that the list contains, and returns the entries that are wrong. It ignores the [Orphans],
// and entries for cases and surfaces that exist but did not run. cases is the whole corpus.
func Compare(list []Known, reports []Report, cases []corpus.Case, surfaces []string) []Stale {
	contradicting := mark(list, reports)
	var stale []Stale
	for i := range list {
		entry := &list[i]
		why := misplaced(list, entry, cases, surfaces)
		if why == "" {
			why = entry.disprovedBy(contradicting[entry])
		}
		if why != "" {
			stale = append(stale, Stale{*entry, why})
		}
	}
	return stale
}

// mark gives the outcomes their entries. It returns the outcomes that contradict each entry.
func mark(list []Known, reports []Report) map[*Known][]Outcome {
	contradicting := map[*Known][]Outcome{}
	for _, r := range reports {
		for i, o := range r.Outcomes {
			entry := entryFor(list, o.Case, r.Surface)
			if entry == nil || o.Verdict == Incomplete || (o.Verdict == NotApplicable && entry.isPattern()) {
				continue
			}
			isOfSystem := entry.System == "" || entry.System == o.Case.System
			if wrong, exceeded := entry.exceededBy(o); exceeded && isOfSystem {
				r.Outcomes[i].Exceeds, r.Outcomes[i].Divergence = entry, wrong
				continue
			}
			if isOfSystem {
				r.Outcomes[i].Known = entry
			}
			if _, mended := entry.Steps.mendedIn(o.Symptom()); mended || !isOfSystem || !entry.accepts(o.Verdict) {
				contradicting[entry] = append(contradicting[entry], o)
			}
		}
	}
	return contradicting
}

// misplaced returns why an entry of the list can never apply, or "".
func misplaced(list []Known, entry *Known, cases []corpus.Case, surfaces []string) string {
	var other *Known
	for i := range cases {
		if !entry.matches(&cases[i]) {
			continue
		}
		if !slices.Contains(surfaces, entry.Surface) {
			return "there is no such surface"
		}
		if other = entryFor(list, &cases[i], entry.Surface); other == entry {
			return ""
		}
	}
	switch {
	case other == nil:
		return "" // it is one of the Orphans
	case entry.isPattern():
		return fmt.Sprintf("all its cases are on other lines, such as %s, and the first pattern wins", other.Place())
	}
	return "is also on " + other.Place()
}

// disprovedBy describes the outcomes that contradict the entry. It returns "" if there are none.
func (k *Known) disprovedBy(outcomes []Outcome) string {
	if len(outcomes) == 0 {
		return ""
	}
	switch o := outcomes[0]; {
	case k.isPattern():
		return fmt.Sprintf("is wrong for %d of its cases; for example, the verdict of %s is %s",
			len(outcomes), o.Case.ID, o.Verdict)
	case k.System != "" && k.System != o.Case.System:
		return "its system is " + o.Case.System + ", not " + k.System
	case o.Verdict == Pass:
		return "passes now: remove this line"
	case o.Verdict == k.Verdict:
		step, _ := k.Steps.mendedIn(o.Symptom())
		return fmt.Sprintf("step %d is right now: write the list again", step)
	}
	return "its verdict is now " + string(outcomes[0].Verdict)
}
