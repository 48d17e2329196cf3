package protocol

import "time"

// A Condition is the data of a WatchRequest.
type Condition struct {
	Position uint64        // the position that the replica must have reached
	Wait     time.Duration // how long the replica waits before it answers that the condition does not hold
	Data     []byte        // the argument of [remote.Watchable.Watch]
}

// A Query reads the state of one replica, without an entry. The replica answers only if it is healthy,
// and has applied all calls for which the client has got an answer.
type Query struct {
	ID        uint64 // random; the same in all requests of one query
	Position  uint64 // the position that the replica must have reached
	System    string // the broker that gets Call; empty for a snapshot of the whole state
	Call      []byte // the argument of [remote.Machine.Query]
	Occupants bool   // asks only which brokers exist

	Source uint64 // identifies a long answer; copied from its first part
	Skip   int64  // bytes of the answer that the client already has

	Upload *Extent `level:"7"` // asks only for the size of its blocks, or 0 for no upload

	Paged bool   `level:"7"` // asks for a snapshot that refers to pages
	Page  string `level:"7"` // asks for the page with this name; it has the same ID as the Paged query
	Disk  bool   `level:"7"` // asks only for a [remote.Disk]; with Paged, for a check of the log

	Copies bool `level:"9"` // begins a check of each server's copy, or asks for its [CopyProgress]
}

// A CopyProgress says how far a replica is with the check of the copies.
type CopyProgress struct {
	Read   int64 // bytes
	IsDone bool
	Copies []Copy
}

// A Copy says what a check has found in the data of one server.
type Copy struct {
	Server string   `json:"server"`
	Leads  bool     `json:"-"`                // the replicas read their pages from this server
	Faults []string `json:"faults"`           // the damage
	Unread string   `json:"unread,omitempty"` // why the check could not read the whole copy
}

// An Extent has the facts about a broker from which the size of its blocks follows.
type Extent struct {
	Places int // see [remote.Paged.Readers]
	Bytes  int64
}
