package base

import (
	"math"
	"math/bits"
)

// A set of partitions is a mask of 64 bits, so a topic has at most 64 partitions (EB-02).

// AllPartitions is the set of all partitions.
const AllPartitions uint64 = math.MaxUint64

// FirstPartitions returns the set of the partitions 0 to n-1.
func FirstPartitions(n int) uint64 { return AllPartitions >> (MaxPartitions - n) }

// Bit returns the set that contains only this partition.
func Bit(partition int) uint64 { return 1 << partition }

// Partitions returns the partitions of a set in ascending order.
func Partitions(set uint64) []int {
	partitions := make([]int, 0, bits.OnesCount64(set))
	for ; set != 0; set &= set - 1 {
		partitions = append(partitions, bits.TrailingZeros64(set))
	}
	return partitions
}
