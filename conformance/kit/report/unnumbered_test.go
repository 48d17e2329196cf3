package report_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRead_UnnumberedReport(t *testing.T) {
	d, err := report.Read([]byte(`{"exit": 1, "summary": "FAILED", "stale": [], "surfaces": [{"name": "mine", "cases": [
		{"id": "a", "system": "event", "spec": ["EB-01"], "verdict": "fail", "step": 0, "expected": "a broker", "actual": "error E"},
		{"id": "b", "system": "event", "spec": ["EB-02"], "verdict": "crash", "detail": "it exited with status 3"},
		{"id": "c", "system": "event", "spec": ["EB-02"], "verdict": "pass", "known": "stale"}]}]}`))
	require.NoError(t, err)
	results := d.Surfaces[0].Cases
	assert.Equal(t, "The constructor should return a broker, but returned error E.", results[0].Sentence)
	assert.Equal(t, "It exited with status 3.", results[1].Sentence)
	assert.Empty(t, results[2].Known)
	assert.Equal(t, []report.Clause{{ID: "EB-01"}, {ID: "EB-02"}}, d.Clauses)
}

func TestRead_NewerFormatWithOtherTypes(t *testing.T) {
	_, err := report.Read([]byte(`{"date": 5, "surfaces": {}, "format": 2}`))
	assert.EqualError(t, err, "the report has format 2, and needs a newer conform")
}
