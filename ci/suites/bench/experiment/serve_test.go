package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASideMustHandleEveryRecordOnce(t *testing.T) {
	s, r := &side{sent: 10}, &stretch{}
	require.NoError(t, s.parse("12 12 4 700 900\n", r))
	assert.Equal(t, &stretch{records: 2, allocations: 4, delays: []float64{700, 900}}, r)
	require.EqualError(t, s.parse("14 13 0\n", r), "14 records were sent, but 13 handled")
	require.EqualError(t, s.parse("14 15 0\n", r), "14 records were sent, but 15 handled")
	require.ErrorContains(t, s.parse("14\n", r), "too short")
}
