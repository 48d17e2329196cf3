package report_test

import (
	"io"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func baseline(t *testing.T, reports ...runner.Report) string {
	run := runOf(runner.Exit(reports, nil), reports...)
	return written(t, func(w io.Writer) error { return report.Baseline(w, run, "1.2") })
}

func readBaseline(t *testing.T, reports ...runner.Report) *report.Document {
	d, err := report.Read([]byte(baseline(t, reports...)))
	require.NoError(t, err)
	return d
}

// flaky returns a surface whose first case is listed as flaky.
func flaky(letters string) runner.Report {
	r := verdicts(letters)
	r.Outcomes[0].Known = &runner.Known{Verdict: runner.Flaky, Reason: "a race"}
	return r
}

func TestBaseline_EqualVerdictsGiveEqualBytes(t *testing.T) {
	want := baseline(t, flaky("ppn"))
	assert.NotContains(t, want, "case-2", "it does not apply")
	assert.Contains(t, want, `"id": "case-1", "verdict": "pass" }`+"\n")
	for _, letters := range []string{"fpn", "cpn", "tp"} {
		assert.Equal(t, want, baseline(t, flaky(letters)), letters)
	}

	other := verdicts("f")
	other.Hello.Runtime, other.Outcomes[0].Took = "newer", time.Second
	other.Outcomes[0].Detail, other.Outcomes[0].Stderr = "another", "a log"
	assert.Equal(t, baseline(t, verdicts("f")), baseline(t, other))
}

func TestBaseline_DiffFindsTheSame(t *testing.T) {
	var reports []runner.Report
	for _, letter := range "pfkctin " {
		reports = append(reports, verdicts(string(letter)+"p"))
	}
	for _, old := range reports {
		for _, now := range reports {
			short, full := document(now), document(now)
			require.NoError(t, short.Compare(readBaseline(t, old)))
			require.NoError(t, full.Compare(document(old)))
			assert.Equal(t, full.Summary, short.Summary)
		}
	}
}

func TestCompare_AFlakyCaseChangesNothing(t *testing.T) {
	for _, was := range []string{"pp", "fp", "cp"} {
		for _, now := range []runner.Report{flaky("pp"), flaky("fp"), flaky("cp"), verdicts("pp")} {
			for _, old := range []*report.Document{document(flaky(was)), readBaseline(t, flaky(was))} {
				d := document(now)
				require.NoError(t, d.Compare(old))
				assert.Equal(t, runner.ExitOK, d.Exit)
				assert.Equal(t, "0 newly failing, 0 mended, 0 gone", d.Title)
			}
		}
	}

	d := document(verdicts("fp"))
	require.NoError(t, d.Compare(readBaseline(t, flaky("pp"))))
	assert.Equal(t, runner.ExitFailed, d.Exit, "the case has left the list")

	d = document(flaky("pp"))
	require.NoError(t, d.Compare(document(verdicts("fp"))))
	assert.Empty(t, d.Diff.Changes, "a pass by chance mends nothing")

	old, d := document(verdicts("kp")), document(flaky("fp"))
	old.Surfaces[0].Cases[0].Profile = "strict"
	require.NoError(t, d.Compare(old))
	assert.Equal(t, runner.ExitOK, d.Exit, "it may fail any profile")
}
