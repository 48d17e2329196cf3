package base

// AddedMember is the result of a call that adds a member with a new name.
type AddedMember struct {
	Joined int64  // see [Member]; 0 in memory
	Owned  uint64 // set of the member's partitions

	Partitions int `level:"3"` // number of partitions of the topic

	Missed      Missed `level:"7"`
	IsNewGroup  bool   `level:"7"`
	HasUnlogged bool   `level:"7"` // see [Unlogged]
}

// An Assignment is the result of the specified join, whose caller has a limited buffer.
type Assignment struct {
	Items []int // the member's partitions
	Need  int   // the number of all partitions; if the buffer has less room, the member has not joined

	Missed Missed `level:"7"`
}

// AddedGroup is the result of a call that creates a group. Its first field alone has the bytes of a bool.
type AddedGroup struct {
	IsNew   bool
	Missed  Missed  `level:"7"`
	GivenUp GivenUp `level:"8"`
}

// Missed counts the records that new groups never get, although another group has not settled them (EX-57). It is
// zero if there are none, or if the call has created no group.
type Missed struct {
	Topic   string
	Groups  string // the names of the new groups, with commas between them
	Other   string // the group that has the most of these records
	Records int    // of that group
}
