package core

import (
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
)

// Topics must not share cache lines, because calls on one would slow down the
// other.
func TestStructuresAreWholeCacheLines(t *testing.T) {
	const line = lineWords * unsafe.Sizeof(uintptr(0))
	for name, size := range map[string]uintptr{
		"topic": unsafe.Sizeof(topicState{}), "group": unsafe.Sizeof(group{}),
		"member": unsafe.Sizeof(member{}), "partition": unsafe.Sizeof(partition{}),
		"partitionGroups": unsafe.Sizeof(partitionGroups{}),
	} {
		assert.Zero(t, size%line, "a %s has %d bytes", name, size)
	}
}

func TestSlicesHaveRoomForWholeCacheLines(t *testing.T) {
	for _, partitions := range []int{1, 7, 8, 9, 63, 64} {
		_, c := newMember(t, partitions)
		topic := c.topic.state
		assert.Zero(t, cap(topic.groups["g"].committed)%lineWords, "%d partitions", partitions)
		for i := range topic.partitions {
			assert.Zero(t, cap(topic.partitions[i].atEnd)%lineWords, "partition %d of %d", i, partitions)
		}
	}
}
