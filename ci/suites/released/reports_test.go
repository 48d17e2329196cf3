package released_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

func readStoredReport(t *testing.T, name string) *report.Document {
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	d, err := report.Read(data)
	require.NoError(t, err, name)
	return d
}

// Each stored report has five results, of which one is a known failure.
func TestReports_Load(t *testing.T) {
	for _, commit := range releaseNames(t) {
		name := filepath.Join("testdata", commit, "reports/report.json")
		d := readStoredReport(t, name)
		require.Len(t, d.Cases, 5, name)
		failed := d.Surfaces[0].Cases[slices.IndexFunc(d.Surfaces[0].Cases, func(r report.Result) bool { return r.Verdict == runner.Fail })]
		assert.Equal(t, "retry accepts any offset", failed.Known, name)
		assert.Regexp(t, `^Step 9 .*should return false, but returned true\.$`, failed.Sentence, name)

		require.NoError(t, d.Compare(readStoredReport(t, name)))
		assert.Equal(t, "0 newly failing, 0 mended, 0 gone", d.Title, name)
	}
}

// conform diff compares each stored report with a run in which its known failure is mended.
func TestReports_Diff(t *testing.T) {
	t.Parallel()
	releases, today := releaseTrees(t), todaysTree(t)
	conform, adapter := today.build(t, conformFolder), today.build(t, "conformance/adapters/go")
	for _, release := range releases {
		stored := today.path("ci/suites/released/testdata/" + release.name + "/reports/report.json")
		args := []string{"run", "--adapter=mine='" + adapter + "'", "--json=-"}
		for _, c := range readStoredReport(t, stored).Cases {
			args = append(args, c.ID)
		}
		fresh := temporaryFile(t, "new.json", today.run(t, conform, args...))
		assert.Contains(t, today.run(t, conform, "diff", stored, fresh), "ok: 0 newly failing, 1 mended, 0 gone", release.name)
	}
}
