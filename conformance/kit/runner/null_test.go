package runner_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These adapters have no broker. A case that one of them passes proves little, so
// nearly all must fail.
func TestNullAdapters(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("very slow: ci/prove 'Go: slow tests' runs it")
	}
	all, err := corpus.Load(cases.FS)
	require.NoError(t, err)
	modelled := slices.DeleteFunc(slices.Clone(all), func(c corpus.Case) bool { return !c.IsModelled() }) // the stubs lack the others

	for _, tc := range []struct {
		stub    string
		timeout time.Duration
		judged  bool // it answers, so most cases must have a verdict
	}{
		{"silent", 300 * time.Millisecond, false},
		{"mute", time.Second, false},
		{"sleeps", time.Second, false},
		{"exits", ample, false},
		{"garbage", ample, false},
		{"prints", ample, false},
		{"true", ample, true},
		{"ten", ample, true},
		{"error", ample, true},
		{"errors", ample, false}, // it is refused, because every error looks right
		{"excuse", ample, true},
	} {
		t.Run(tc.stub, func(t *testing.T) {
			t.Parallel()
			began := time.Now()
			report, exit := run(t, runner.Process(tc.stub, adaptertest.Command(tc.stub), tc.timeout), all)
			passes := report.Count(func(o runner.Outcome) bool { return o.Verdict == runner.Pass })
			judged := report.Count(func(o runner.Outcome) bool { return o.Verdict.Judged() })

			assert.LessOrEqual(t, 100*passes, 5*len(all), "%d of %d pass", passes, len(all))
			assert.NotEqual(t, runner.ExitOK, exit)
			if tc.judged {
				assert.Greater(t, 100*judged, 90*len(modelled))
			}
			t.Logf("%d of %d pass, exit %d, %v", passes, judged, exit, time.Since(began))
		})
	}
}
