package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALoneSendMustWaitForItsSync(t *testing.T) {
	require.NoError(t, tally{sent: 10, syncs: 10, took: 10 * syncTime}.checkEachWaited())
	require.ErrorContains(t, tally{sent: 10, syncs: 9, took: 20 * syncTime}.checkEachWaited(), "the row is void")
	require.ErrorContains(t, tally{sent: 10, syncs: 10, took: 9 * syncTime}.checkEachWaited(), "the row is void")
}
