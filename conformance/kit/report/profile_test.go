package report_test

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestProfiles_Verdicts(t *testing.T) {
	for _, tc := range []struct {
		letters, system, needs string // the system and the needs of the last case
		want                   report.ProfileVerdict
	}{
		{"pn", "event", "null_strings", report.ProfilePassed},
		{"pn", "message", "binary", report.ProfilePassed},
		{"pn", "event", "binary", report.ProfilePartial},
		{"pn", "pubsub", "pubsub_threads", report.ProfileSerial},
		{"n", "event", "binary", report.ProfileAbsent},
		{"pk", "event", "", report.ProfileFailed},
		{"ic", "event", "", report.ProfileFailed},
		{"pi", "event", "", report.ProfileIncomplete},
		{"p!", "event", "", report.ProfileIncomplete},
	} {
		r := verdicts(tc.letters)
		r.Hello.Systems = []string{"event", "pubsub"}
		last := r.Outcomes[len(r.Outcomes)-1].Case
		last.System, last.Needs = tc.system, []string{tc.needs}
		d := document(r)
		assert.Equal(t, tc.want, d.Surfaces[0].Profiles[0].Verdict, tc)
		assert.Equal(t, tc.want == report.ProfileSerial, strings.Contains(d.Title, "threads"), d.Title)
		assert.Equal(t, tc.want == report.ProfileSerial, strings.Contains(report.Sum(runOf(runner.ExitOK, r)), "threads"), tc)
	}
}

func TestProfiles_AFailedExtensionLeavesTheCorePassed(t *testing.T) {
	r, other := verdicts("pff"), verdicts("ppp")
	other.Surface = "other"
	for _, o := range append(r.Outcomes[1:], other.Outcomes[1:]...) {
		o.Case.Profile = profile.Strict
	}
	const hint = "this belongs to the profile strict, not to the core; --profile core leaves it out"
	d := document(r, other)
	assert.Equal(t, []report.Profile{
		{Name: "core", Verdict: report.ProfilePassed, Passed: 1, Judged: 1},
		{Name: "strict", Verdict: report.ProfileFailed, Judged: 2},
	}, d.Surfaces[0].Profiles)
	assert.Equal(t, hint, d.Surfaces[0].Cases[1].Hint)
	assert.Regexp(t, `(?s)>core: pass<.*>strict: fail<`, written(t, d.Badge))
	assert.Contains(t, written(t, d.Markdown), "- core: `pass`\n- strict: `fail on mine; pass on other`\n")
	assert.Regexp(t, `(?s)`+hint+`.*on mine \(profile strict\): .*\n.*\nstrict +2/4 +fail on mine; pass on other`+
		`\n.*\nonly extensions failed on mine; --profile core leaves them out\nFAILED`,
		text(t, runOf(runner.ExitFailed, r, other), false))
}

func TestCompare_AnAliasIsNotGone(t *testing.T) {
	now := verdicts("p")
	now.Outcomes[0].Case.Aliases = []string{"case-1"}
	d := document(now)
	require.NoError(t, d.Compare(document(verdicts("ppp"))))
	assert.Equal(t, "0 newly failing, 0 mended, 1 gone", d.Title)

	now.Outcomes[0].Verdict = runner.Fail
	d = document(now)
	require.NoError(t, d.Compare(document(verdicts(" f"))))
	assert.Equal(t, "0 newly failing, 0 mended, 0 gone", d.Title)
}
