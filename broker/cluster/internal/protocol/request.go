package protocol

import (
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The limits of messages, in bytes.
const (
	MaxMessage = 512 << 10      // of an entry, a request or an answer
	MaxPart    = MaxMessage / 2 // most data in a request or an answer; longer data is cut into parts
	SmallPart  = 64 << 10       // most data in the first answer; the slowest link carries it in a second
)

// A Kind says what a request asks for.
type Kind int

// The kinds of requests. Their numbers are part of the stored format.
const (
	OpenRequest   Kind = iota // Data is a Hello
	PartRequest               // Data is continued by the next request
	CallsRequest              // Data ends a list of calls; an empty list only renews the lease
	CloseRequest              // ends the session
	ResetRequest              // ends all sessions and deletes the brokers
	WatchRequest              // Data is a Condition; gets no entry
	QueryRequest              // Data is a Query; gets no entry
	ImportRequest             // Data ends an archive; the results are one remote.Result

	// From level 7 on; the results are as for ImportRequest.
	BlocksRequest     // Data ends a list of blocks of an upload
	LastBlocksRequest // likewise, and its entry orders a checkpoint
	CommitRequest     // Data ends an UploadedBroker and an archive with the other brokers

	// Only replicas make these, from a PartRequest and a CallsRequest. Data replaces the whole list of calls.
	CutPartRequest
	CutCallsRequest
)

// A Request goes from a client to a replica, and from there into a [Batch], unless it only reads.
type Request struct {
	Kind    Kind
	Client  uint64 // random, and new for each session
	Session remote.Session
	Number  uint64 // counts the requests of the session, from 1
	Skip    int    // bytes of the results that the client already has
	Data    []byte

	Log uint64 `level:"3"` // ID of the log that the client knows, or 0
}

// IsCut reports whether a replica has made the request.
func (r *Request) IsCut() bool { return r.Kind == CutPartRequest || r.Kind == CutCallsRequest }

// An Answer goes from a replica to a client.
type Answer struct {
	Error     *remote.Error
	Forgotten bool // the session has ended, or the replica lacks the rest of a long answer
	Session   remote.Session
	Position  uint64 // the position of the last entry that the replica has applied
	Data      []byte // a part of the list of results
	More      bool   // ask again, for the next part or because the condition does not hold yet

	Welcome  *Welcome `level:"3"` // set only in the answer to an OpenRequest
	Mismatch string   `level:"3"` // how the log differs from the log that the client knows, or ""

	Source uint64 `level:"4"` // identifies a long answer to a query
	Busy   bool   `level:"4"` // the replica has no memory for a long answer, or for more blocks
}

// A Welcome tells a client what it has connected to.
type Welcome struct {
	Log      uint64
	Settings remote.Settings
}

// A Hello is the data of an OpenRequest.
type Hello struct {
	System   string // empty for a session without calls
	Settings remote.Settings
	Lease    time.Duration

	Existing bool `level:"3"` // the broker must exist; only the settings that are not zero must match
}

// An UploadedBroker is the event broker of an upload.
type UploadedBroker struct {
	Settings remote.Settings
	State    []byte // the result of [remote.Uploadable.Upload]
}

// DiskFull returns the error of a refused call.
func DiskFull() *remote.Error {
	return &remote.Error{
		Text: broker.ErrDiskFull.Error() + ": the cluster's servers have no room for more records; " +
			"work off the backlog, or raise their max_file or max_file_store",
		DiskFull: true,
	}
}
