package runner_test

import (
	"regexp"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRewriteKnown(t *testing.T) {
	const (
		bad    = "bad go fail EB-01: the rule\n"
		dead   = "dead go crash EB-01: the rule\n"
		racy   = "racy go flaky EB-01: the rule\n"
		others = dead + racy
		all    = bad + others
		kept   = "# mine\n\nunselected go fail r\nlate go fail r\nmisspelt go fail r\n" +
			"good python fail r\ngood go flaky r\n"
	)
	findings := outcomes()
	findings[0].Outcomes = append(findings[0].Outcomes, outcomeOf("racy", runner.Flaky))
	for old, want := range map[string]string{
		kept:                               kept + all,
		"# no line end":                    "# no line end\n" + all,
		"good go fail r\nnull go fail r\n": all,
		"event/bad go crash r\n# last\n":   "event/bad go fail r\n# last\n" + others,
		"message/bad go fail r\n":          "bad go fail r\n" + others,
		"bad go fail r\nbad go crash s\n":  "bad go fail r\n" + others,
		"racy go fail r\n":                 "racy go flaky r\n" + bad + dead,
		"* go flaky r\n":                   "* go flaky r\n",
		"*ad go fail r\n# last\n":          "*ad go fail r\ndead go crash r\n# last\n" + racy,
		"*d go fail r\n# last\n":           "dead go crash r\nbad go fail r\n# last\n" + racy,
		"*d go fail r\ng* go fail s\n":     "dead go crash r\nbad go fail r\n" + racy,
	} {
		text, err := runner.RewriteKnown(old, findings, allCases())
		require.NoError(t, err)
		assert.Equal(t, want, regexp.MustCompile(" +").ReplaceAllString(text, " "), old)
		again, err := runner.RewriteKnown(text, findings, allCases())
		require.NoError(t, err)
		assert.Equal(t, text, again, old)
	}

	const untidy = " bad\tgo FAIL two  blanks \n"
	text, err := runner.RewriteKnown(untidy, findings, allCases())
	require.NoError(t, err)
	assert.Regexp(t, "^"+untidy, text)
}
