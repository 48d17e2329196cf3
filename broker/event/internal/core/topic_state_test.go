package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// EX-51
func TestCreateWith_LeavesExistingGroupsOutOfItsCount(t *testing.T) {
	b, _ := newMember(t, 1)
	_, newGroups, _, err := b.CreateWith("t", 0, []string{"g", "new"}, base.ByPartition)
	require.NoError(t, err)
	assert.Equal(t, 1, newGroups)
}
