package cluster

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// format is the first byte of every request, answer, entry and snapshot. It stands for their
// layout, which TestFormat pins, and for the behaviour of the brokers: a log must give the same state
// in every version that reads it.
const format = 1

// ErrFormat means that data comes from a version of this library with another format.
var ErrFormat = errors.New("unknown format")

func encode(value any) []byte { return codec.Append([]byte{format}, value) }

func decode(data []byte, pointer any) error {
	if len(data) == 0 {
		return io.ErrUnexpectedEOF
	}
	if err := checkFormat(data[0]); err != nil {
		return err
	}
	return codec.Decode(data[1:], pointer)
}

func checkFormat(found byte) error {
	if found == format {
		return nil
	}
	return fmt.Errorf("%w %d: this version of eventbroker reads only format %d", ErrFormat, found, format)
}

// newID returns the ID of a client or a replica. TestFormat replaces it.
var newID = rand.Uint64

const (
	maxPart   = MaxMessage / 2 // most data in a request or an answer; longer data is cut into parts
	smallPart = 64 << 10       // most data in the first answer; the slowest link carries it in attemptTime
)

type kind int

const (
	openRequest  kind = iota // Data is a hello
	partRequest              // Data is continued by the next request
	callsRequest             // Data ends a list of calls; an empty list only renews the lease
	closeRequest             // ends the session
	resetRequest             // ends all sessions and deletes the brokers
	watchRequest             // Data is a condition; gets no entry
)

type request struct {
	Kind    kind
	Client  uint64 // random, and new for each session
	Session remote.Session
	Number  uint64 // in the session, from 1
	Skip    int    // bytes of the results that the client already has
	Data    []byte
}

type answer struct {
	Error     *remote.Error
	Forgotten bool // the session has ended
	Session   remote.Session
	Position  uint64 // of the last entry that the replica has applied
	Data      []byte // a part of the list of results
	More      bool   // ask again, for the next part or because the condition does not hold yet
}

type hello struct {
	System   string // empty for a session without calls
	Settings settings
	Lease    time.Duration
}

// settings are the arguments of the constructor of a broker.
type settings struct {
	Limit  int
	Limits broker.Limits
}

type condition struct {
	Position uint64        // that the replica must have reached
	Wait     time.Duration // before it answers that the condition does not hold
	Data     []byte        // for [remote.Machine.Watch]
}

// A batch is the data of an entry. Without requests, it only lets the time advance.
type batch struct {
	Replica  uint64 // random number of the author, which answers the requests
	Serial   uint64 // counts the batches of the author
	Requests []request
}

// probe replaces the format in an entry with which a replica only tests the log. Such an entry is
// the same in all formats, so that starting another version harms no running replica.
const probe = 0

// decodeBatch decodes the data of an entry.
func decodeBatch(data []byte) (b batch, err error) {
	if len(data) > 0 && data[0] == probe {
		err = codec.Decode(data[1:], &b)
	} else {
		err = decode(data, &b)
	}
	return b, err
}
