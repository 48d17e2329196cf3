package runner

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Known is an entry of the list of known failures.
type Known struct {
	System  string // "" if the entry has only the id
	Case    string
	Surface string
	Verdict Verdict // fail, crash or timeout
	Reason  string
	Line    int
}

// ParseKnown reads a list of known failures. Each line has a case, a surface, a verdict
// and a reason, separated by blanks. The case is ID or SYSTEM/ID. The reason is the rest of the line,
// also after a #. Empty lines and lines that begin with # are ignored.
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
	verdict := Verdict(strings.ToLower(words[2])) // reports print it in upper case
	if !verdict.Failed() {
		return Known{}, fmt.Errorf("the verdict must be fail, crash or timeout, not %.40q, in %.200q", words[2], text)
	}
	entry := Known{Case: words[0], Surface: words[1], Verdict: verdict, Reason: strings.Join(words[3:], " ")}
	if system, id, _ := strings.Cut(entry.Case, "/"); id != "" && slices.Contains(surface.SystemNames(), system) {
		entry.System, entry.Case = system, id
	}
	return entry, nil
}

// A Stale is an entry that is wrong.
type Stale struct {
	Known Known
	Why   string
}

func (s Stale) String() string {
	return textfile.Printable(fmt.Sprintf("line %d: %s on %s (%s): %s", s.Known.Line, s.Known.Case, s.Known.Surface, s.Known.Verdict, s.Why))
}

// Compare marks the outcomes that the list contains, and returns the entries that are
// wrong. It ignores entries for cases and surfaces that exist but did not run.
func Compare(list []Known, reports []Report, cases, surfaces []string) []Stale {
	var stale []Stale
	seen := map[[2]string]int{} // case and surface => line
	for i, entry := range list {
		key := [2]string{entry.Case, entry.Surface}
		why := fmt.Sprintf("is also on line %d", seen[key])
		if seen[key] == 0 {
			seen[key] = entry.Line
			why = mark(&list[i], reports, cases, surfaces)
		}
		if why != "" {
			stale = append(stale, Stale{entry, why})
		}
	}
	return stale
}

// mark returns what is wrong with an entry, or "".
func mark(entry *Known, reports []Report, cases, surfaces []string) string {
	switch {
	case !slices.Contains(cases, entry.Case):
		return "there is no such case"
	case !slices.Contains(surfaces, entry.Surface):
		return "there is no such surface"
	}
	outcome := find(reports, entry.Case, entry.Surface)
	if outcome == nil || outcome.Verdict == Incomplete {
		return ""
	}
	if entry.System != "" && entry.System != outcome.Case.System {
		return "its system is " + outcome.Case.System + ", not " + entry.System
	}
	outcome.Known = entry
	switch outcome.Verdict {
	case entry.Verdict:
		return ""
	case Pass:
		return "passes now: remove this line"
	}
	return "its verdict is now " + string(outcome.Verdict)
}

func find(reports []Report, id, surface string) *Outcome {
	for _, r := range reports {
		if r.Surface != surface {
			continue
		}
		for i := range r.Outcomes {
			if r.Outcomes[i].Case.ID == id {
				return &r.Outcomes[i]
			}
		}
	}
	return nil
}
