package report_test

import (
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/google/jsonschema-go/jsonschema"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write report.schema.json")

const green = "#1a7f37"

func document(reports ...runner.Report) *report.Document {
	return report.NewDocument(runOf(runner.Exit(reports, nil), reports...), report.Origin{Version: "1.2"})
}

// verdicts returns a surface with a case for each letter. k is a known failure, and a blank is no case.
// After an exclamation mark, the adapter is broken.
func verdicts(letters string) runner.Report {
	r := runner.Report{Surface: "mine"}
	for i, letter := range letters {
		o := runner.Outcome{Case: example(), Detail: "detail", Verdict: map[rune]runner.Verdict{
			'p': runner.Pass, 'f': runner.Fail, 'k': runner.Fail, 'c': runner.Crash, 't': runner.Timeout, 'i': runner.Incomplete, 'n': runner.NotApplicable,
		}[letter]}
		o.Case.ID = fmt.Sprint("case-", i)
		if letter == 'k' {
			o.Known = &runner.Known{Verdict: runner.Fail, Reason: "being mended"}
		}
		if letter == '!' {
			r.Broken = errors.New("exited with status 3")
		} else if letter != ' ' {
			r.Outcomes = append(r.Outcomes, o)
		}
	}
	return r
}

func written(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	var b strings.Builder
	require.NoError(t, write(&b))
	return b.String()
}

func enum[T ~string](values ...T) *jsonschema.Schema {
	s := &jsonschema.Schema{}
	for _, v := range values {
		s.Enum = append(s.Enum, string(v))
	}
	return s
}

func TestSchema(t *testing.T) {
	schema, err := jsonschema.For[report.Document](&jsonschema.ForOptions{TypeSchemas: map[reflect.Type]*jsonschema.Schema{
		reflect.TypeFor[runner.Verdict]():        enum(runner.Verdicts...),
		reflect.TypeFor[report.ProfileVerdict](): enum(report.ProfileVerdicts...),
		reflect.TypeFor[report.Kind]():           enum(report.Kinds...),
		reflect.TypeFor[report.Tone]():           enum(report.Good, report.Warning, report.Bad),
	}})
	require.NoError(t, err)
	schema.Schema, schema.Title = "https://json-schema.org/draft/2020-12/schema", "Report of conform"
	schema.Description = "Calls and answers are texts in the notation of the cases. Very long texts are cut off."
	loosen(schema)
	expected, err := json.MarshalIndent(schema, "", "  ")
	require.NoError(t, err)
	if *update {
		require.NoError(t, os.WriteFile("report.schema.json", append(expected, '\n'), 0o644))
	}
	actual, err := os.ReadFile("report.schema.json")
	require.NoError(t, err)
	assert.JSONEq(t, string(expected), string(actual), "go test ./conformance/kit/report -update writes it anew")

	resolved, err := schema.Resolve(nil)
	require.NoError(t, err)
	d := report.NewDocument(broken(), report.Origin{})
	require.NoError(t, d.Compare(document(failing(adapter.Result{}))))
	for _, text := range []string{written(t, d.JSON), baseline(t, broken().Reports...)} {
		var instance any
		require.NoError(t, json.Unmarshal([]byte(text), &instance))
		assert.NoError(t, resolved.Validate(instance))
	}
}

// loosen allows new fields. It also removes null from the types, because a report omits such fields.
func loosen(s *jsonschema.Schema) {
	if s == nil {
		return
	}
	s.AdditionalProperties = nil
	if len(s.Types) == 2 {
		s.Type, s.Types = s.Types[1], nil
	}
	loosen(s.Items)
	for _, property := range s.Properties {
		loosen(property)
	}
}

func TestJSON(t *testing.T) {
	run := broken()
	run.Seed = new(uint64)
	var got report.Document
	require.NoError(t, json.Unmarshal([]byte(written(t, report.NewDocument(run, report.Origin{}).JSON)), &got))
	assert.Equal(t, runner.ExitBroken, got.Exit)
	assert.NotNil(t, got.Seed)
	assert.Len(t, got.Stale, 1)
	require.Len(t, got.Surfaces, 4)
	first := got.Surfaces[0].Cases[0]
	assert.Equal(t, runner.Fail, first.Verdict)
	assert.Equal(t, 3, *first.Step)
	assert.Equal(t, "[0]", first.Expected)
	assert.Equal(t, `"\u0000\u2028"`, first.Actual)
	assert.Equal(t, "being mended", got.Surfaces[1].Cases[0].Known)
	assert.Equal(t, "no hello within 10s", got.Surfaces[2].Broken)
	assert.Equal(t, runner.Incomplete, got.Surfaces[2].Cases[0].Verdict)
}

func TestDocument_Sentences(t *testing.T) {
	long := strings.Repeat("long", 12)
	record := func(attempt int64) any { return map[string]any{"payload": long, "attempt": attempt} }
	taken := func(records ...any) any { return map[string]any{"records": records} }
	for sentence, tc := range map[string][2]adapter.Result{
		"return false, but returned true":                           {{Value: false}, {Value: true}},
		"return 0, but failed with KeyError":                        {{Value: int64(0)}, {Error: "KeyError"}},
		"fail with ValueError, but returned null":                   {{Error: "ValueError"}, {}},
		"return 2 in result.records[1].attempt, but returned 1":     {{Value: taken(record(1), record(2))}, {Value: taken(record(1), record(1))}},
		"return 1 record in result.records, but returned 0 records": {{Value: taken(record(1))}, {Value: taken()}},
		"return 1 in result.attempt, but returned nothing":          {{Value: record(1)}, {Value: map[string]any{"payload": long}}},
		"return 48 bytes, but returned 4 bytes":                     {{Value: long}, {Value: "long"}},
		"return the byte 0xff in result[48], but returned 0x00":     {{Value: wire.Bytes(long + "\xff")}, {Value: wire.Bytes(long + "\x00")}},
		"return 1, but returned 1.0 (no call returns such a value)": {{Value: int64(1)}, {Value: adapter.Unreadable("1.0")}},
	} {
		r := failing(tc[1])
		r.Outcomes[0].Divergence.Want = tc[0]
		result := document(r).Surfaces[0].Cases[0]
		assert.Equal(t, "Step 3 (join) should "+sentence+".", result.Sentence)
	}
}

func TestDocument_IsGreenOnlyIfNothingIsMissing(t *testing.T) {
	stale := runOf(runner.ExitStale, verdicts("p"))
	stale.Stale = []runner.Stale{{}}
	for _, tc := range []struct {
		d            *report.Document
		tone         report.Tone
		title, badge string
	}{
		{document(verdicts("ppn")), report.Good, "2 of 2 cases passed; 1 does not apply", "2/2 passed, 1 n/a"},
		{document(verdicts("pfct")), report.Bad, "3 of 4 cases failed", "1/4 passed"},
		{document(verdicts("pk")), report.Warning, "1 of 2 cases failed; 1 failure is known", "1/2 passed"},
		{document(verdicts("pi")), report.Warning, "1 of 1 case passed; 1 case has no result", "1/2 passed"},
		{document(verdicts("n")), report.Warning, "No case ran; 1 does not apply", "0/0 passed, 1 n/a"},
		{document(verdicts("p"), verdicts("n")), report.Warning, "1 of 1 case passed, counted over 2 surfaces; 1 does not apply; 1 surface ran no case", "1/1 passed, 1 n/a"},
		{report.NewDocument(stale, report.Origin{}), report.Warning, "1 of 1 case passed; 1 known failure is stale", "1/1 passed"},
		{document(verdicts("p!")), report.Bad, "1 of 1 case passed; 1 adapter is broken", "broken adapter"},
	} {
		assert.Equal(t, tc.title, tc.d.Title)
		assert.Equal(t, tc.tone, tc.d.Tone, tc.title)
		assert.Contains(t, written(t, tc.d.Badge), ">"+tc.badge+"<")
		assert.Equal(t, tc.tone == report.Good, strings.Contains(written(t, tc.d.Badge), green), tc.title)
	}
}

func TestCompare(t *testing.T) {
	for _, tc := range []struct {
		old, now, title string
		exit            int
		tone            report.Tone
	}{
		{"pn ", "ppp", "0 newly failing, 0 mended, 0 gone", runner.ExitOK, report.Good},
		{"p", "p!", "0 newly failing, 0 mended, 0 gone", runner.ExitBroken, report.Bad},
		{"kf", "ct", "2 newly failing, 0 mended, 0 gone", runner.ExitFailed, report.Bad},
		{"fkc", "ppc", "0 newly failing, 2 mended, 0 gone", runner.ExitOK, report.Warning},
		{"ct", "ff", "2 newly failing, 0 mended, 0 gone", runner.ExitFailed, report.Bad},
		{"pn p", "fct ", "3 newly failing, 0 mended, 1 gone; 1 profile is worse", runner.ExitFailed, report.Bad},
		{"p", "k", "1 newly failing, 0 mended, 0 gone; 1 new failure is known; 1 profile is worse", runner.ExitOK, report.Warning},
		{"n", "n", "0 newly failing, 0 mended, 0 gone", runner.ExitIncomplete, report.Warning},
		{"p", "pi", "0 newly failing, 0 mended, 0 gone; 1 profile is worse", runner.ExitIncomplete, report.Warning},
		{"ppfn", "pn  ", "0 newly failing, 0 mended, 2 gone", runner.ExitIncomplete, report.Warning},
	} {
		d := document(verdicts(tc.now))
		require.NoError(t, d.Compare(document(verdicts(tc.old))))
		assert.Equal(t, []any{tc.title, tc.exit, tc.tone}, []any{d.Title, d.Exit, d.Tone}, "%q to %q", tc.old, tc.now)
		assert.Equal(t, tc.tone == report.Good, strings.Contains(written(t, d.Badge), green), "%q to %q", tc.old, tc.now)
	}
}

func TestCompare_NewFailuresComeFirst(t *testing.T) {
	d := document(verdicts("fff"))
	require.NoError(t, d.Compare(document(verdicts("ffp"))))
	assert.Equal(t, []report.Name{{System: "event", ID: "case-2"}}, d.Groups[0].Cases)
	assert.Len(t, d.Groups[1].Cases, 2, "the page lists only failures that are in a group")
	assert.Contains(t, written(t, d.Markdown), "**Newly failing**\n\n- `event/case-2` on `mine`: `Detail.`<br>`EB-13: retry must not commit`\n\n")
}

func TestDocument_Clue(t *testing.T) {
	// clue shortens the cases after the first n to three steps, so that they do not call leave.
	clue := func(letters string, n int, got ...adapter.Result) string {
		r := verdicts(letters)
		for _, o := range r.Outcomes[n:] {
			o.Case.Steps = o.Case.Steps[:3]
		}
		for i := range got {
			r.Outcomes[i].Divergence = &runner.Divergence{Step: 2, Want: adapter.Result{Value: []any{int64(0)}}, Got: got[i]}
		}
		return document(r).Clue
	}
	empty, text := adapter.Result{Value: []any{}}, adapter.Result{Value: "@all"}
	assert.Equal(t, "2 of 2 failing cases call leave. The same is true of 1 of 6 passing cases in event.", clue("ffpppppp", 3))
	assert.Equal(t, "4 of 5 unexpected failures call leave. The same is true of 0 of 1 passing case in event.", clue("fffffkp", 4))
	assert.Empty(t, clue("ffpppppp", 8), "all cases make the same calls")
	assert.Empty(t, clue("ffpppppp", 4), "too many passing cases call leave")
	assert.Empty(t, clue("ffffp", 3), "too few failing cases call leave")
	assert.Equal(t, "In 2 of 3 failing cases, join wrongly returns [].", clue("fffp", 3, empty, empty, text), "they fail before leave")
	assert.Equal(t, "In 2 of 2 failing cases, the first wrong step is join.", clue("ff", 2, text, text))

	r := verdicts("ffffffffffp")
	slices.Reverse(r.Outcomes[10].Case.Steps)
	assert.Contains(t, document(r).Clue, "10 of 10 failing cases call leave after join.")
}

func TestDocument_SimplestFailureComesFirst(t *testing.T) {
	for why, complicate := range map[string]func(*runner.Outcome){
		"longer":         func(o *runner.Outcome) { o.Case.Steps = slices.Repeat(o.Case.Steps, 2) },
		"more clauses":   func(o *runner.Outcome) { o.Case.Spec = append(o.Case.Spec, "EB-17") },
		"needs features": func(o *runner.Outcome) { o.Case.Needs = []string{"batch"} },
		"a copy":         func(o *runner.Outcome) { o.Case.Copy = true },
		"a history": func(o *runner.Outcome) {
			o.Illegal = &runner.Illegal{Judgement: history.Judgement{Anomaly: history.Anomaly{Name: history.Lost}}}
		},
	} {
		r := verdicts("ff")
		complicate(&r.Outcomes[0])
		assert.Equal(t, "case-1", document(r).Groups[0].Cases[0].ID, why)
	}
}

func TestDocument_ClausesLackTheChangesOfOtherProfiles(t *testing.T) {
	contract := []corpus.Clause{{ID: "EB-13", Text: "A rule.", Changes: []corpus.Change{{Profile: profile.Strict, Text: "More."}}}}
	r := failing(adapter.Result{})
	text := func() string {
		run := runOf(runner.ExitFailed, r)
		run.Contract = contract
		return report.NewDocument(run, report.Origin{}).Clauses[0].Text
	}
	assert.Equal(t, "A rule.", text())
	r.Outcomes[0].Case.Profile = profile.Strict
	assert.Equal(t, "A rule.\n\nWith the profile `strict`: More.", text())
}

func TestDocument_LongCase(t *testing.T) {
	r := failing(adapter.Result{Error: strings.Repeat("E", 5000), Message: "no"})
	o := r.Outcomes[0]
	o.Case.Steps, o.Divergence.Step = slices.Repeat(o.Case.Steps, 100), 299
	run := runOf(runner.ExitFailed, r)
	run.Program = func(string, runner.Outcome) string { return strings.Repeat("x", 1<<20) }
	run.Contract = []corpus.Clause{{ID: "EB-01"}, {ID: "EB-13", Section: "Delivery", Text: "A rule."}}
	d := report.NewDocument(run, report.Origin{})
	result, steps := d.Surfaces[0].Cases[0], d.Cases[0].Timeline.Steps
	assert.Equal(t, []report.Clause{{ID: "EB-13", Section: "Delivery", Text: "A rule."}}, d.Clauses)
	assert.Equal(t, []int{300, 300}, []int{*result.Step, steps[len(steps)-1].Number})
	assert.Greater(t, steps[1].Number, 1, "early steps are left out")
	assert.Equal(t, "no", result.Message)
	assert.Contains(t, result.Actual, "E… (5006 bytes)")
	assert.Empty(t, result.Program)
}

// The last of many publishes returns the offset of the first.
func TestDocument_History(t *testing.T) {
	h := history.History{System: "message", New: []any{int64(1)}}
	h.Ops = []history.Op{{Call: corpus.Call{Op: "create_topic", Args: []any{"t"}}, Value: true}}
	for i := range int64(100) {
		h.Ops = append(h.Ops, history.Op{Thread: 1, Call: corpus.Call{Op: "publish", Args: []any{"t", "x"}}, From: i + 1, To: i + 1, Value: i % 99})
	}
	j, err := history.Judge(h, time.Minute)
	require.NoError(t, err)
	r := verdicts("f")
	r.Outcomes[0].Illegal = &runner.Illegal{History: h, Judgement: j}
	result := document(r).Surfaces[0].Cases[0]
	assert.Equal(t, "Offset reused: step 101 (publish) should return 99, but returned 0. This contradicts step 2 (publish).", result.Sentence)
	assert.Equal(t, history.OffsetReused, result.Anomaly)
	assert.Equal(t, 2, result.History.Steps[1].Number, "a timeline keeps the contradicting step")
}

func TestRead_RefusesOtherFiles(t *testing.T) {
	good := written(t, document(verdicts("pf")).JSON)
	for reason, text := range map[string]string{
		"not a report":       good[:100],
		`no "spec"`:          strings.ReplaceAll(good, `"spec"`, `"other"`),
		"no results":         "{}",
		"a newer conform":    strings.Replace(good, `"format": 1`, `"format": 2`, 1),
		"unknown verdict":    strings.ReplaceAll(good, `"fail"`, `"failed"`),
		`missing in "cases"`: strings.Replace(good, "case-0", "other", 1),
		"lacks steps":        strings.Replace(good, `"steps"`, `"other"`, 1),
		"two results":        strings.ReplaceAll(good, "case-0", "case-1"),
	} {
		_, err := report.Read([]byte(text))
		assert.ErrorContains(t, err, reason)
	}
}

func TestMarkdown(t *testing.T) {
	r := verdicts("pptnnn" + strings.Repeat("f", 11))
	r.Hello.Implementation = "a|b `@all`\n#"
	other := verdicts("ppcnnn" + strings.Repeat("f", 11) + "!")
	other.Surface = "other"
	got := written(t, document(r, other).Markdown)
	assert.Contains(t, got, "\n| `mine: a\\|b '@all'\\u{a}#` | 2 | 11 | 0 | 1 | 0 | 3 |\n")
	assert.Contains(t, got, "\n- `event/case-2` on `mine`: `The adapter hung: detail.`<br>")
	assert.Contains(t, got, "\n- `event/case-2` on `other`: `The adapter crashed: detail.`<br>")
	assert.Contains(t, got, "\n- `event/case-6` on `mine, other`: ")
	assert.Contains(t, got, "\n- and 3 more\n")
	assert.Contains(t, got, "**Broken adapter** of `other`: `exited with status 3`")
}

// Random text cannot be compressed.
func TestHTML_LeavesOutTheLastDetailsToStaySmall(t *testing.T) {
	r := verdicts(strings.Repeat("c", 400))
	for i := range r.Outcomes {
		noise := make([]byte, 6000)
		_, _ = rand.Read(noise)
		r.Outcomes[i].Stderr = base64.StdEncoding.EncodeToString(noise)
	}
	d := document(r)
	page := written(t, d.HTML)
	assert.Less(t, len(page), 2_000_000)
	assert.NotEmpty(t, d.Surfaces[0].Cases[399].Stderr, "the document keeps everything")

	shown := unpacked(t, page)
	assert.Equal(t, r.Outcomes[0].Stderr, shown.Surfaces[0].Cases[0].Stderr)
	assert.Equal(t, report.Evidence{Abridged: true}, shown.Surfaces[0].Cases[399].Evidence)
}

// unpacked returns the document in a page.
func unpacked(t *testing.T, page string) *report.Document {
	t.Helper()
	_, data, _ := strings.Cut(page, `type="application/gzip">`)
	packed, err := base64.StdEncoding.DecodeString(data[:strings.IndexByte(data, '<')])
	require.NoError(t, err)
	z, err := gzip.NewReader(bytes.NewReader(packed))
	require.NoError(t, err)
	var shown report.Document
	require.NoError(t, json.NewDecoder(z).Decode(&shown))
	return &shown
}
