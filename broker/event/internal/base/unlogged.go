package base

import "slices"

// Unlogged lists dead letters that no worker has settled, and that no service has logged yet (SV-31).
type Unlogged struct {
	Deliveries []int64 // in the order in which they were added
	LeftOut    int     // how many more the list had no room for
}

// Clone returns a copy that shares no memory.
func (u Unlogged) Clone() Unlogged {
	u.Deliveries = slices.Clone(u.Deliveries)
	return u
}
