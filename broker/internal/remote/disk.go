package remote

// A Disk says how much a broker in a file can still grow. The zero value stands for a broker in memory, and for
// a system that does not tell.
type Disk struct {
	Size int64 // of the file system
	Used int64 // by the state of the broker
	// Room is what senders can still add: the free bytes of the file system and inside the file, without the reserve.
	Room   int64
	IsFull bool // the longest record may be refused

	IsCluster bool // it stands for the servers of a cluster, of which only IsFull is known
}

// LowRoom returns the room below which the disk is nearly full. A share of the disk alone would warn of a huge disk
// with terabytes left, and a fixed size alone would always warn of a small disk. A large broker grows in large steps,
// so it gets an earlier warning.
func (d Disk) LowRoom() int64 { return min(d.Size/5, max(1<<30, d.Used/10)) }

// A DiskUser is a [Client] that keeps its broker on a disk.
type DiskUser interface {
	// Disk changes nothing, and fails like a call that only reads.
	Disk() (Disk, error)
}
