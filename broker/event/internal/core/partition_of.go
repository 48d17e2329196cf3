package core

// PartitionOf returns the partition that Send chooses for the key.
func PartitionOf(key string, partitions int) int { return partitionOf(key, partitions) }
