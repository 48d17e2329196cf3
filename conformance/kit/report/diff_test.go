package report_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withCore returns a document with a case for each letter, and with this verdict of the core.
func withCore(letters string, verdict report.ProfileVerdict) *report.Document {
	d := document(verdicts(letters))
	d.Surfaces[0].Profiles[0].Verdict = verdict
	return d
}

func TestCompare_Profiles(t *testing.T) {
	const pass, serial, partial = report.ProfilePassed, report.ProfileSerial, report.ProfilePartial
	for why, tc := range map[string]struct {
		old, now *report.Document
		exit     int
		isWorse  bool
	}{
		"the broker has lost threads":       {withCore("pp", pass), withCore("pn", serial), runner.ExitFailed, true},
		"it has lost a feature":             {withCore("pp", serial), withCore("pn", partial), runner.ExitFailed, true},
		"it has lost the profile":           {withCore("p", partial), withCore("n", report.ProfileAbsent), runner.ExitFailed, true},
		"a loss, and a missing result":      {withCore("ppp", pass), withCore("pn", partial), runner.ExitFailed, true},
		"a loss with the same verdict":      {withCore("ppn", partial), withCore("pnn", partial), runner.ExitIncomplete, false},
		"a case fails":                      {withCore("pp", pass), withCore("pf", report.ProfileFailed), runner.ExitFailed, true},
		"the failure is known":              {withCore("pp", pass), withCore("pk", report.ProfileFailed), runner.ExitOK, true},
		"a pattern leaves out a case":       {withCore("pp", pass), withCore("p", partial), runner.ExitIncomplete, true},
		"a new case has no result":          {withCore("p", pass), withCore("pi", report.ProfileIncomplete), runner.ExitIncomplete, true},
		"a pattern selects the same cases":  {withCore("pp", pass), withCore("pp", partial), runner.ExitOK, false},
		"a newer kit has cases for threads": {withCore("p", pass), withCore("pn", serial), runner.ExitOK, false},
		"the broker has gained threads":     {withCore("pn", serial), withCore("pp", pass), runner.ExitOK, false},
		"the old report has no verdict":     {withCore("pp", ""), withCore("pn", serial), runner.ExitIncomplete, false},
	} {
		require.NoError(t, tc.now.Compare(tc.old))
		assert.Equal(t, tc.exit, tc.now.Exit, why)
		assert.Equal(t, tc.isWorse, tc.now.Diff.Worse != nil, why)
		assert.Equal(t, tc.exit == runner.ExitFailed, tc.now.Tone == report.Bad, why)
	}
}

func TestCompare_SaysWhichProfileIsWorse(t *testing.T) {
	d := withCore("pn", report.ProfileSerial)
	require.NoError(t, d.Compare(withCore("pp", report.ProfilePassed)))
	const change = `core on mine: was "pass", is now "pass without threads"`
	assert.Contains(t, written(t, d.WriteChanges), "WORSE  profile "+change+"\n\nFAILED: 0 newly failing, 0 mended, 1 gone; 1 profile is worse. ")
	assert.Contains(t, written(t, d.Markdown), "**Worse profiles**\n\n- `"+change+"`\n")
	assert.Equal(t, d.Diff.Worse, unpacked(t, written(t, d.HTML)).Diff.Worse)
}

// The core has another failure in both reports, so its verdict stays the same.
func TestCompare_AFailureReachesAnEarlierProfile(t *testing.T) {
	// In profiles, the second case's profile comes first. Its result's profile may follow after a comma.
	failed := func(letters, profiles string) *report.Document {
		d := document(verdicts(letters))
		d.Cases[1].Profile, d.Surfaces[0].Cases[1].Profile, _ = strings.Cut(profiles, ",")
		return d
	}
	for _, tc := range []struct {
		old, now string
		isWorse  bool
	}{
		{"core,subscriptions", "core", true},
		{"strict,subscriptions", "strict", true},
		{"subscriptions", "core", true},
		{"core", "core,subscriptions", false},
		{"core,subscriptions", "core,strict", false}, // --profile differs
		{"admin", "workers", false},                  // the kit has moved the case
		{"", "core", false},                          // from before the profiles
		{"strict", "", false},
	} {
		d := failed("ff", tc.now)
		require.NoError(t, d.Compare(failed("ff", tc.old)))
		assert.Equal(t, tc.isWorse, d.Exit == runner.ExitFailed, tc)
		assert.Equal(t, tc.isWorse, slices.ContainsFunc(d.Diff.Changes, func(c report.Change) bool { return c.Kind == report.NewlyFailing }), tc)
	}

	d := failed("fk", "core")
	require.NoError(t, d.Compare(failed("fk", "core,subscriptions")))
	assert.Equal(t, runner.ExitFailed, d.Exit, "only the extension's failure is known")

	d = failed("fk", "core")
	require.NoError(t, d.Compare(failed("ff", "core,subscriptions")))
	assert.Equal(t, runner.ExitOK, d.Exit)
	assert.Contains(t, written(t, d.WriteChanges), "  Fails the profile core, and before only subscriptions. Detail. Known: being mended\n")
}
