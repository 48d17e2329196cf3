package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
	"github.com/spf13/pflag"
)

// A scorePage collects the results of mutate for the flag --score.
type scorePage struct {
	file      string
	rows      []string
	survivors []mutation.Mutant
}

func (p *scorePage) addFlag(flags *pflag.FlagSet) {
	addReportFlag(flags, &p.file, "score", "write the numbers and the undetected changes as Markdown to this `FILE`, or remove it unless the exit code is 0")
}

func (p *scorePage) check(f *mutateFlags) error {
	if p.file != "" && (f.sample > 0 || len(f.systems) > 0 || len(f.paths) > 0) {
		return errors.New("--score: the page is about all changes of all systems, so --sample, --system and --path are not allowed")
	}
	if err := checkOverwrite(p.file); err != nil {
		return fmt.Errorf("--score: %w", err)
	}
	return nil
}

// add adds the results of one system.
func (p *scorePage) add(s mutation.Score, results []mutation.Result) {
	killed, late, survived := s.Fates[mutation.Killed], s.Fates[mutation.TimedOut], s.Fates[mutation.Survived]
	all := killed + late + survived
	p.rows = append(p.rows, fmt.Sprintf("| %s | %d | %d | %d | %d | %d (%.1f %%) | %.1f %% |\n",
		s.System, all, killed, late, survived, s.Equivalent, 100*float64(s.Equivalent)/float64(max(1, all)), s.Percent()))
	for _, r := range results {
		if r.Fate == mutation.Survived {
			p.survivors = append(p.survivors, r.Mutant)
		}
	}
}

const scoreHead = `# How much the cases and the Go tests find

Mutants that do not compile are not counted. A survivor counts as equivalent if it is listed, even as a gap in the tests.

| system | mutants | killed | timed out | survived | of these equivalent | found, of those not equivalent |
| - | -: | -: | -: | -: | -: | -: |
`

// write does nothing without the flag.
func (p *scorePage) write() error {
	if p.file == "" {
		return nil
	}
	var b strings.Builder
	b.WriteString(scoreHead + strings.Join(p.rows, "") + "\n## The survivors\n\n")
	slices.SortFunc(p.survivors, func(a, b mutation.Mutant) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.String(), b.String()))
	})
	for _, m := range p.survivors {
		fmt.Fprintf(&b, "- `%s`: %s\n", m, m.Reason)
	}
	return writeReport(p.file, []byte(b.String()))
}
