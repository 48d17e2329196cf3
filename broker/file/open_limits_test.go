package file

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// No case can set KafkaLimits when it opens a file, because At lacks that option.
func TestOpen_KeepsKafkaLimits(t *testing.T) {
	for hasLimits, capacity := range map[bool]int{true: DefaultCapacity, false: 1000} {
		path := tempPath(t)
		for _, o := range []Options{{KafkaLimits: &hasLimits}, {}, {KafkaLimits: &hasLimits, Capacity: capacity}} {
			b, err := Open(path, o)
			require.NoError(t, err)
			assert.Equal(t, hasLimits, b.Options().KafkaLimits)
			require.NoError(t, b.Close())
		}
		_, err := Open(path, Options{KafkaLimits: new(!hasLimits)})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.ErrorContains(t, err, "kafka_limits")
	}
}
