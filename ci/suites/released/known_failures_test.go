package released_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// storedLists maps a release to the entries of its sample known/known.txt.
var storedLists = map[string][]runner.Known{
	"cb97c13": {
		{Line: 2, Case: "retry-of-the-previous-offset-is-false", Surface: "mine", Verdict: runner.Fail, Reason: "retry accepts any offset"},
		{Line: 4, Case: "ack-in-another-group-is-false", Surface: "mine", Verdict: runner.Fail, Reason: "ack ignores the group"},
	},
	"a5c96e7": {
		{Line: 2, System: "event", Case: "retry-of-the-previous-*", Surface: "mine", Verdict: runner.Fail, Reason: "retry accepts any offset, see #7"},
		{Line: 4, Case: "retry-of-one-*", Surface: "mine", Verdict: runner.Flaky, Reason: "für zwölf Äpfel"},
		{Line: 5, Case: "ack-twice-is-false", Surface: "mine", Verdict: runner.Fail, Reason: "EB-13: the first ack has ended the delivery"},
	},
}

func TestKnownFailures_Load(t *testing.T) {
	paths, err := filepath.Glob("testdata/*/known/known.txt")
	require.NoError(t, err)
	loaded := map[string][]runner.Known{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		loaded[filepath.Base(filepath.Dir(filepath.Dir(path)))], err = runner.ParseKnown(string(text))
		require.NoError(t, err, path)
	}
	assert.Equal(t, storedLists, loaded)
}

func TestKnownFailures_BaselineLoads(t *testing.T) {
	baseline := readStoredReport(t, "testdata/a5c96e7/known/baseline.json")
	require.Len(t, baseline.Surfaces, 1)
	var results [][]any
	for _, r := range baseline.Surfaces[0].Cases {
		results = append(results, []any{r.String(), r.Verdict, r.Known, r.Flaky})
	}
	assert.Equal(t, [][]any{
		{"event/ack-twice-is-false", runner.Fail, "EB-13: the first ack has ended the delivery", false},
		{"event/example-publish-poll-retry-ack", runner.Pass, "", false},
		{"event/retry-of-the-delivery-in-flight", runner.Pass, "", false},
		{"event/retry-of-the-previous-offset-is-false", runner.Fail, "retry accepts any offset, see #7", false},
		{"event/retry-of-one-partition-keeps-the-others-in-flight", runner.Fail, "für zwölf Äpfel", true},
	}, results)
}

// Today's conform uses the lists and the baseline with the faulty adapter for which they were written.
func TestKnownFailures_Run(t *testing.T) {
	t.Parallel()
	releaseTrees(t)
	today := todaysTree(t)
	conform, adapter := today.build(t, conformFolder), today.build(t, "conformance/adapters/go")
	sample := func(name string) string { return today.path("ci/suites/released/testdata/" + name) }
	run := []string{"run", "--adapter=mine='" + adapter + "' | sed -u s/false/true/", "example-publish-*", "retry-of-the-previous-*"}

	assert.Contains(t, today.run(t, conform, slices.Concat(run, []string{"--known-failing", sample("cb97c13/known/known.txt")})...),
		"1 failed, 1 known")

	fresh := filepath.Join(t.TempDir(), "new.json")
	assert.Contains(t, today.run(t, conform, slices.Concat(run, []string{
		"retry-of-the-delivery-*", "retry-of-one-*", "ack-twice-*", "--known-failing", sample("a5c96e7/known/known.txt"), "--json", fresh,
	})...), "2 failed, 2 known")
	assert.Contains(t, today.run(t, conform, "diff", sample("a5c96e7/known/baseline.json"), fresh), "ok: 0 newly failing")
}
