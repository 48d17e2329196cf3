package report

import (
	"bytes"
	"io"
	"regexp"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// baselineTitle is constant, so that a merge conflict leaves the start by which conform knows its reports.
const baselineTitle = "Baseline for conform diff"

// Baseline writes a [Document] with only what [Document.Compare] needs from the older report. Equal results give equal
// bytes. A case that is listed as flaky counts as failed, so that chance changes nothing.
func Baseline(w io.Writer, run Run, version string) error {
	d := &Document{Format: format, Title: baselineTitle, Exit: run.Exit, Cases: []Case{}}
	d.Version = version
	seen := map[Name]bool{}
	for _, r := range run.Reports {
		r.Outcomes = slices.Clone(r.Outcomes)
		s := Surface{Name: r.Surface, Cases: []Result{}}
		for i, o := range r.Outcomes {
			if o.ListedAsFlaky() {
				o = runner.Outcome{Case: o.Case, Verdict: runner.Fail, Known: o.Known}
				r.Outcomes[i] = o
			}
			if notApplicable(o) {
				continue
			}
			s.Cases = append(s.Cases, verdictOf(o))
			if name := nameOf(o.Case); !seen[name] {
				seen[name] = true
				d.Cases = append(d.Cases, Case{
					Name: name, Spec: o.Case.Spec, Profile: o.Case.Profile.String(), Calls: o.Case.Calls(),
				})
			}
		}
		s.Profiles = run.profilesOf(r)
		d.Surfaces = append(d.Surfaces, s)
	}
	var b bytes.Buffer
	if err := d.JSON(&b); err != nil {
		return err
	}
	_, err := w.Write(caseObject.ReplaceAllFunc(b.Bytes(), inOneLine))
	return err
}

// caseObject matches a case or a result. Neither contains an object, and a string of JSON contains no line end.
var caseObject = regexp.MustCompile(`(?s)\{\n *"system": .*?\n *\}`)

var indentation = regexp.MustCompile(`\n *`)

func inOneLine(object []byte) []byte { return indentation.ReplaceAll(object, []byte(" ")) }
