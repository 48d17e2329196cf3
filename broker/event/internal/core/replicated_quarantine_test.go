package core

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A file repeats its call only while a quarantine changes something.
func TestQuarantine_ReportsEachChange(t *testing.T) {
	r := newReplica(t, 4, 2)
	quarantine := func(entry int64) (changed bool) {
		r.call(1, func() { changed = r.Quarantine(BlockUse{"t", "g", 0, entry}) })
		return changed
	}
	rules := base.Rules{Order: base.ByKey, MaxAttempts: 1}
	lost := r.join(2, "g", "lost", rules)
	r.send(0, "a", "b")
	r.send(1, "c")
	r.take(lost, 3)
	assert.True(t, quarantine(1))
	assert.True(t, quarantine(1), "the delivery ends")
	assert.False(t, quarantine(1))

	r.setPresence(2, remote.Absent)
	assert.True(t, quarantine(2), "the record is no suspect any more")
	assert.False(t, quarantine(2))
}

// A join lifts the quarantine of the delayed records, which all groups share.
func TestQuarantine_AJoinWakesTheMembersOfOtherGroups(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.sendLater(5000)
	r.call(1, func() { require.True(t, r.Quarantine(BlockUse{Topic: "t"})) })
	watch := r.RecordStatus(m, true)
	require.Equal(t, never, watch.Due)
	r.TakeChanges()

	r.call(2, func() {
		r.Confine(ReachesMember, "t", "other", "n")
		block.Must(r.JoinNew(base.Member{Topic: "t", Group: "other", Name: "n"}, &base.Rules{}))
	})
	require.EqualValues(t, 5000, r.RecordDue(m))
	changes := r.TakeChanges()
	isMarked := func(s remote.Subject) bool { return slices.Contains(changes.Subjects, s) }
	assert.True(t, changes.All || slices.ContainsFunc(watch.Subjects[:], isMarked))
}
