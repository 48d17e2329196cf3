package core

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-51
func TestCreateWith_LeavesExistingGroupsOutOfItsCount(t *testing.T) {
	b, _ := newMember(t, 1)
	_, newGroups, _, err := b.CreateWith("t", 0, []string{"g", "new"}, base.ByPartition)
	require.NoError(t, err)
	assert.Equal(t, 1, newGroups)
}

func TestMember_IsFoundWithTheLongestNames(t *testing.T) {
	r := newEmptyReplica(t, 1, broker.Options{KafkaLimits: true})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	name := strings.Repeat("n", broker.MaxKafkaName)
	r.join(1, name, name, base.Rules{})
	assert.NotNil(t, r.topic.member(name, name))
}
