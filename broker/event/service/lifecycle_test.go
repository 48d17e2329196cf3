package service

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

// The table has every trigger in every phase.
func TestLifecycle_Steps(t *testing.T) {
	const stays phase = -1
	triggers := [...]trigger{joinBegins, joinSucceeds, joinFails, stopComes, workEnds, leaveBegins, leaveEnds}
	for from, want := range map[phase]struct {
		hasJoined, hasStopped bool
		next                  [len(triggers)]phase
	}{
		created:        {false, false, [...]phase{joining, stays, stays, stoppedCreated, stays, stays, stays}},
		joining:        {false, false, [...]phase{stays, running, created, stoppedJoining, stays, stays, stays}},
		stoppedCreated: {false, true, [...]phase{stoppedJoining, stays, stays, stays, stays, stays, stays}},
		stoppedJoining: {false, true, [...]phase{stays, stopping, stoppedCreated, stays, stays, stays, stays}},
		running:        {true, false, [...]phase{stays, stays, stays, stopping, stays, stays, stays}},
		stopping:       {true, true, [...]phase{stays, stays, stays, stays, finished, leaving, stays}},
		finished:       {true, true, [...]phase{stays, stays, stays, stays, stays, leaving, stays}},
		leaving:        {true, true, [...]phase{stays, stays, stays, stays, stays, stays, left}},
		left:           {true, true, [...]phase{stays, stays, stays, stays, stays, stays, stays}},
	} {
		for i, trigger := range triggers {
			l := lifecycle{phase: from}
			assert.Equal(t, want.hasJoined, l.hasJoined(), "phase %d", from)
			assert.Equal(t, want.hasStopped, l.hasStopped(), "phase %d", from)
			got := stays
			if l.step(trigger) || l.phase != from {
				got = l.phase
			}
			assert.Equal(t, want.next[i], got, "phase %d, trigger %d", from, trigger)
		}
	}
}

// SV-10.
func TestLifecycle_ALostMemberIsAFailureOnlyWhileTheServiceRuns(t *testing.T) {
	for name, test := range map[string]struct {
		before  lifecycle
		err     error
		want    error
		mustLog bool
	}{
		"it runs":              {lifecycle{phase: running}, errFirst, errFirst, true},
		"it has stopped":       {lifecycle{phase: stopping}, errFirst, nil, false},
		"the broker is closed": {lifecycle{phase: running}, broker.ErrClosed, nil, false},
		"it has failed before": {lifecycle{phase: running, reason: errFirst}, errSecond, errFirst, false},
	} {
		l := test.before
		l.loseMember(test.err)
		assert.Equal(t, test.want, l.reason, name)
		assert.Equal(t, test.mustLog, l.takeUnlogged(), name)
		assert.False(t, l.takeUnlogged(), "%s: the entry is logged once", name)
	}
}

// CL-12.
func TestLifecycle_AnnouncesOnlyTheFirstStopOfAHealthyService(t *testing.T) {
	for name, test := range map[string]struct {
		before       lifecycle
		runsHandlers bool
		want         announcement
	}{
		"handlers run":    {lifecycle{}, true, announcing},
		"no handler runs": {lifecycle{}, false, announced},
		"a second stop":   {lifecycle{announcement: announced}, true, announced},
		"it is closed":    {lifecycle{closed: true}, true, notTold},
		"it has failed":   {lifecycle{reason: errFirst}, true, notTold},
	} {
		l := test.before
		assert.Equal(t, test.want == announcing, l.tellToStop(test.runsHandlers), name)
		assert.Equal(t, test.want, l.announcement, name)
	}
}
