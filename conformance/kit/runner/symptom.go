package runner

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Symptom says which steps of a case were wrong, each with a checksum of its result: "1=3f2a,5=77c0,9-40=01be". The
// constructor is step 0. A range has one checksum for all wrong steps in it. Lists of known failures and baselines
// store symptoms, so the checksums must never change.
type Symptom string

var symptomForm = regexp.MustCompile(`^(\d{1,9})(?:-(\d{1,9}))?=([0-9a-f]{4})$`)

// A span is a part of a symptom.
type span struct {
	from, to int
	sum      string
}

func (s span) String() string {
	if s.from == s.to {
		return fmt.Sprintf("%d=%s", s.from, s.sum)
	}
	return fmt.Sprintf("%d-%d=%s", s.from, s.to, s.sum)
}

// among returns the bounds of the sorted spans that begin within s.
func (s span) among(spans []span) (from, to int) {
	byStart := func(other span, step int) int { return other.from - step }
	from, _ = slices.BinarySearchFunc(spans, s.from, byStart)
	to, _ = slices.BinarySearchFunc(spans, s.to+1, byStart)
	return from, to
}

func checksum(text string) string {
	return fmt.Sprintf("%04x", crc32.ChecksumIEEE([]byte(text))&0xffff)
}

// resultSum leaves out the message of an error, which a broker may change freely.
func resultSum(r adapter.Result) string {
	if r.Error != "" {
		return checksum("error " + r.Error)
	}
	if data, err := wire.Encode(r.Value); err == nil {
		return checksum(string(data))
	}
	return checksum(fmt.Sprint(r.Value)) // no call returns such a value
}

// Symptom returns "" if no step has a wrong result.
func (o Outcome) Symptom() Symptom {
	spans := make([]span, len(o.Wrong))
	for i, d := range o.Wrong {
		spans[i] = span{d.Step + 1, d.Step + 1, resultSum(d.Got)}
	}
	return symptomOf(spans)
}

// WrongCalls returns the operation of each wrong step.
func (o Outcome) WrongCalls() (ops []string) {
	steps := o.Case.Sequence()
	for _, d := range o.Wrong {
		if d.Step == Constructor {
			return []string{o.Case.Constructor().Op}
		}
		ops = append(ops, steps[d.Step].Call.Op)
	}
	return ops
}

func symptomOf(spans []span) Symptom {
	parts := make([]string, len(spans))
	for i, s := range spans {
		parts[i] = s.String()
	}
	return Symptom(strings.Join(parts, ","))
}

// Check returns an error if the text is no symptom.
func (s Symptom) Check() error {
	if s != "" && len(s.spans()) != strings.Count(string(s), ",")+1 {
		return fmt.Errorf("%.40q is not a list of wrong steps that conform has written, such as 1=3f2a,5=77c0", s)
	}
	return nil
}

// spans leaves out the parts that are malformed.
func (s Symptom) spans() (spans []span) {
	for part := range strings.SplitSeq(string(s), ",") {
		if m := symptomForm.FindStringSubmatch(part); m != nil {
			from, _ := strconv.Atoi(m[1])
			to, _ := strconv.Atoi(m[2]) // 0 for a single step
			spans = append(spans, span{from, max(from, to), m[3]})
		}
	}
	return spans
}

// merge returns one span for all of these.
func merge(spans []span) span {
	if len(spans) == 1 {
		return spans[0]
	}
	return span{spans[0].from, spans[len(spans)-1].to, checksum(string(symptomOf(spans)))}
}

// mostSpans keeps a line of a list readable, because a case may have a thousand wrong steps.
const mostSpans = 6

// Short returns the symptom with a range for all but its first steps.
func (s Symptom) Short() Symptom {
	spans := s.spans()
	if len(spans) <= mostSpans {
		return s
	}
	return symptomOf(append(spans[:mostSpans-1], merge(spans[mostSpans-1:])))
}

// A Worsening is a wrong step that an earlier failure did not have.
type Worsening struct {
	Index int // among the wrong steps
	Step  int // its number
	Last  int // the end of the range if that has changed, and any of its steps may be the cause; otherwise Step
}

// Worsening returns the first step of now that s does not have with the same result, or nil.
func (s Symptom) Worsening(now Symptom) *Worsening {
	spans := now.spans()
	isSame, last := make([]bool, len(spans)), make([]int, len(spans))
	for _, listed := range s.spans() {
		from, to := listed.among(spans)
		matches := from < to && merge(spans[from:to]) == listed
		for i := from; i < to; i++ {
			isSame[i], last[i] = matches, listed.to
		}
	}
	for i, wrong := range spans {
		if !isSame[i] {
			return &Worsening{i, wrong.from, max(wrong.from, last[i])}
		}
	}
	return nil
}

// mendedIn returns the number of the first step of s that now does not have, and whether there is such a step.
func (s Symptom) mendedIn(now Symptom) (step int, found bool) {
	spans := now.spans()
	for _, listed := range s.spans() {
		if from, to := listed.among(spans); from == to {
			return listed.from, true
		}
	}
	return 0, false
}
