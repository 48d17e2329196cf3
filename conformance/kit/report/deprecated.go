package report

import (
	"encoding/json"
	"fmt"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// OldFields are the fields of a result that programs for unnumbered reports read.
type OldFields struct {
	Spec   []string `json:"spec,omitempty" jsonschema:"Deprecated: the same as spec of the case."`
	Detail string   `json:"detail,omitempty" jsonschema:"Deprecated: why the case did not pass, unless a step had a wrong result. Use sentence."`
}

// isUnnumbered reports whether the data is a report from before the field "format". Such a
// report has no list of cases, and always has these fields.
func isUnnumbered(data []byte) bool {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(data, &fields) // without fields, the result is false
	return fields["format"] == nil && fields["cases"] == nil && fields["exit"] != nil && fields["summary"] != nil
}

// complete adds what an unnumbered report lacks, as far as its results tell.
func (d *Document) complete() {
	d.Format, d.Version = format, "0.1.0"
	seen := map[Name]bool{}
	for _, r := range d.results() {
		if !seen[r.Name] {
			d.Cases = append(d.Cases, Case{Name: r.Name, Spec: r.Spec})
		}
		seen[r.Name] = true
		r.Sentence = oldSentence(r)
		if !r.Verdict.Failed() {
			r.Known = "" // the entry is stale
		}
	}
	d.Clauses = clausesOf(d.Cases, nil)
}

func oldSentence(r *Result) string {
	switch {
	case r.Verdict == runner.Pass:
		return ""
	case r.Step == nil:
		return capital(textfile.Printable(r.Detail)) + "."
	}
	step := "The constructor"
	if *r.Step > 0 {
		step = fmt.Sprintf("Step %d", *r.Step)
	}
	return fmt.Sprintf("%s should return %s, but returned %s.", step, inSentence(textfile.Printable(r.Expected)), inSentence(textfile.Printable(r.Actual)))
}
