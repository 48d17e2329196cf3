package report

import (
	"encoding/json"
	"fmt"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// An unnumberedResult has the fields that only the results of an unnumbered report have.
type unnumberedResult struct {
	Spec   []string
	Detail string // why the case did not pass, unless a step had a wrong result
}

// isUnnumbered reports whether the data is a report from before the field "format". Such a
// report has no list of cases, and always has these fields.
func isUnnumbered(data []byte) bool {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(data, &fields) // without fields, the result is false
	return fields["format"] == nil && fields["cases"] == nil && fields["exit"] != nil && fields["summary"] != nil
}

// completeUnnumbered adds what the document lacks that was read from this data, as far as its results tell.
func (d *Document) completeUnnumbered(data []byte) error {
	var stored struct {
		Surfaces []struct{ Cases []unnumberedResult }
	}
	if err := json.Unmarshal(data, &stored); err != nil {
		return err
	}
	d.Format, d.Version = format, "0.1.0"
	seen := map[Name]bool{}
	for i, s := range d.Surfaces {
		for j := range s.Cases {
			r, old := &s.Cases[j], stored.Surfaces[i].Cases[j]
			if !seen[r.Name] {
				d.Cases = append(d.Cases, Case{Name: r.Name, Spec: old.Spec})
			}
			seen[r.Name] = true
			r.Sentence = old.sentence(r)
			if !r.Verdict.Failed() {
				r.Known = "" // the entry is stale
			}
		}
	}
	d.Clauses = clausesOf(d.Cases, nil, nil)
	return nil
}

func (u unnumberedResult) sentence(r *Result) string {
	switch {
	case r.Verdict == runner.Pass:
		return ""
	case r.Step == nil:
		return capital(textfile.Printable(u.Detail)) + "."
	}
	step := "The constructor"
	if *r.Step > 0 {
		step = fmt.Sprintf("Step %d", *r.Step)
	}
	return fmt.Sprintf("%s should return %s, but returned %s.", step, inSentence(textfile.Printable(r.Expected)), inSentence(textfile.Printable(r.Actual)))
}
