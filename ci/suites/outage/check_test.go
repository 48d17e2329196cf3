//go:build linux

package outage

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// requireDamage requires that a check finds one fault, in the copy of the first server, which does not lead.
func (s site) requireDamage(fault string) {
	s.t.Helper()
	for _, stream := range []string{"EB_orders", "EBS_orders"} {
		s.await(func() error { return s.prefer(stream, s.Servers[1]) })
	}
	s.awaitSoundCopies(s.Servers[1:]...)
	report, err := s.check()
	require.NoError(s.t, err)
	require.Len(s.t, report.Faults, 1)
	assert.Regexp(s.t, "^the copy on server server0: .*"+fault, report.Faults[0])
	assert.Empty(s.t, report.Losses)
}

// MV-06
func TestCheck_FindsADamagedPageOfAFollower(t *testing.T) {
	s := pagedSite(t)
	s.flipBit(s.Servers[0], "EBS_orders", padded(33, 100))
	s.replica()
	s.requireDamage("EBS_orders lacks 1 page")
}

// MV-06
func TestCheck_FindsADamagedEntryOfAFollower(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	s := newSite(t, 3, plainAccount)
	s.replica()
	s.publishPadded(s.client(), 0, 40, 100)
	s.flipBit(s.Servers[0], "EB_orders", padded(33, 100))
	s.requireDamage("EB_orders lacks entry")
}

// MV-06
func TestCheck_FailsUnlessItReadsAllCopies(t *testing.T) {
	skipInShortForm(t)
	s := pagedSite(t)
	replica := s.replica()
	s.awaitSoundCopies(s.Servers...)

	const permission = `, "$JS.API.CONSUMER.CREATE.EBS_orders.*",`
	s.reconfigure(permission, ", other,")
	_, err := s.check()
	require.ErrorContains(t, err, "allow the replica's user to publish to")
	s.reconfigure(", other,", permission)

	require.NoError(t, s.Servers[2].Pause())
	_, err = s.check()
	require.ErrorContains(t, err, "the check is incomplete")
	s.Servers[2].Kill()
	s.awaitSoundCopies(s.Servers[:2]...)
	_, err = s.check()
	require.ErrorContains(t, err, "could not read the copy on server server2: the server is down")
	require.True(t, replica.Running())
}

// Pages and snapshots come and go during each check.
func TestCheck_FindsNothingUnderLoad(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	s := newSite(t, 3, plainAccount)
	s.replica("--snapshot-bytes", "65536")
	l := startBacklog(s)
	for range 10 {
		report, err := s.check()
		require.NoError(t, err)
		require.Empty(t, report.Faults)
		require.Len(t, report.Copies, 3)
	}
	l.finish()
}
