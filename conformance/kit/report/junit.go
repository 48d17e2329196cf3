package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

type junitSuites struct {
	XMLName xml.Name     `xml:"testsuites"`
	Suites  []junitSuite `xml:"testsuite"`
}

type junitSuite struct {
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Skipped  int         `xml:"skipped,attr"`
	Seconds  seconds     `xml:"time,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Class   string      `xml:"classname,attr"`
	Name    string      `xml:"name,attr"`
	File    string      `xml:"file,attr,omitempty"`
	Seconds seconds     `xml:"time,attr"`
	Failure *junitFault `xml:"failure"`
	Error   *junitFault `xml:"error"`
	Skipped *junitFault `xml:"skipped"`
}

type junitFault struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// seconds is a duration that is written as a decimal number, without an exponent.
type seconds time.Duration

func (s seconds) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%.6f", time.Duration(s).Seconds()), nil
}

// JUnit writes a test suite for each surface. A fail is a failure. A crash, a timeout, a
// broken adapter and a case that ran without a result are errors. Known failures and cases
// that did not run are skipped.
func JUnit(w io.Writer, run Run) error {
	var suites junitSuites
	for _, r := range run.Reports {
		suites.Suites = append(suites.Suites, suiteOf(run, r))
	}
	if len(run.Stale) > 0 {
		suites.Suites = append(suites.Suites, staleSuite(run.Stale))
	}
	for _, name := range run.Unused {
		s := junitSuite{Name: "not-run"}
		s.add(junitCase{Class: s.Name, Name: name, Error: &junitFault{Message: strings.TrimSpace(notRun([]string{name}))}})
		suites.Suites = append(suites.Suites, s)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(suites); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func suiteOf(run Run, r runner.Report) junitSuite {
	s := junitSuite{Name: r.Surface}
	for _, o := range r.Outcomes {
		s.add(junitOf(run, r, o))
	}
	if r.Broken == nil && r.Count(judged) == 0 {
		s.add(junitCase{Class: r.Surface, Name: "cases", Error: &junitFault{Message: "no case has a result"}})
	}
	if r.Broken != nil {
		s.add(junitCase{Class: r.Surface, Name: "adapter", Error: &junitFault{r.Broken.Error(), r.Stderr}})
	}
	return s
}

func staleSuite(stale []runner.Stale) junitSuite {
	s := junitSuite{Name: "known-failing"}
	for _, entry := range stale {
		s.add(junitCase{Class: "known-failing", Name: entry.Known.Case, Failure: &junitFault{Message: entry.String()}})
	}
	return s
}

func (s *junitSuite) add(c junitCase) {
	s.Cases = append(s.Cases, c)
	s.Tests++
	s.Seconds += c.Seconds
	switch {
	case c.Failure != nil:
		s.Failures++
	case c.Error != nil:
		s.Errors++
	case c.Skipped != nil:
		s.Skipped++
	}
}

func junitOf(run Run, r runner.Report, o runner.Outcome) junitCase {
	c := junitCase{
		Class: r.Surface + "." + o.Case.System, Name: o.Case.ID, File: o.Case.File,
		Seconds: seconds(o.Took),
	}
	switch {
	case o.Red():
		var b strings.Builder
		b.WriteString(Failure(r.Surface, o, run.next(r, o)))
		fault := &junitFault{Message: message(o), Text: b.String()}
		if o.Verdict == runner.Fail {
			c.Failure = fault
		} else {
			c.Error = fault
		}
	case o.Verdict == runner.Incomplete && o.Histories != nil:
		c.Error = &junitFault{Message: message(o)}
	case o.Verdict != runner.Pass:
		c.Skipped = &junitFault{Message: string(o.Verdict) + reason(o)}
	}
	return c
}

func message(o runner.Outcome) string {
	if d := o.Divergence; d != nil {
		return fmt.Sprintf("expected %s, actual %s", describe(*d, d.Want), describe(*d, d.Got))
	}
	return o.Detail
}
