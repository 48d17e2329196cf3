package machine

import (
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A callDecoder holds the current call of a file and its result. Each process decodes the calls of all others, so the
// calls that every record needs allocate only what the core keeps.
//
// These calls borrow their strings from the journal, so the core must copy each string that it keeps.
type callDecoder struct {
	current  protocol.Direct
	borrower *codec.Borrower // of current.Call
}

func newCallDecoder() *callDecoder {
	d := &callDecoder{}
	d.borrower = codec.NewBorrower(&d.current.Call)
	return d
}

// decode returns the operation and the call of an entry. The operation is nil if the call is malformed. The call may
// share memory with the entry, and is valid until forget.
func (d *callDecoder) decode(e *remote.Entry) (*protocol.Operation, *protocol.Direct) {
	if direct, _ := e.Direct.(*protocol.Direct); direct != nil {
		return protocol.Find(direct.Op, e.Level), direct
	}
	if d.borrower.Decode(e.Level, e.Call) != nil {
		return nil, nil
	}
	c := &d.current.Call
	op := protocol.Find(c.Op, e.Level)
	switch op {
	case protocol.Next, protocol.Send, protocol.StartSend, protocol.SendMany, protocol.StartSendMany:
		// The core keeps nothing of these, as [protocol.Direct] demands.
	case protocol.Poll, protocol.Ack, protocol.AckMany, protocol.Retry: // it only looks up their names
	case protocol.Publish:
		c.Payload = strings.Clone(c.Payload)
	case protocol.PublishMany:
		for i := range c.Messages {
			c.Messages[i].Payload = strings.Clone(c.Messages[i].Payload)
		}
	default: // it may keep anything, for example the name and the rules of a member
		_ = e.Level.Decode(e.Call, c) // the borrower has accepted the same bytes
	}
	return op, &d.current
}

// forget frees the texts of the call and of its result.
func (d *callDecoder) forget() {
	d.borrower.Release()
	clearRecords(&d.current.Next.Records)
	clearRecords(&d.current.Polled.Items)
	d.current.Sent.Positions = nil
}

// clearRecords empties a list, and keeps its memory. The core may have left a record that did not fit behind the end.
func clearRecords[Record base.Record | base.ConsumerRecord](list *[]Record) {
	clear((*list)[:min(len(*list)+1, cap(*list))])
	*list = (*list)[:0]
}
