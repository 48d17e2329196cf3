package natscluster

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// An inbox is a client's connection, with the requests that wait for an answer. Request of nats.go
// would return the first reply, but any subscriber may reply: a stream that records the calls
// sends a receipt, usually before the replica answers.
type inbox struct {
	*nats.Conn
	prefix  string
	serial  atomic.Uint64
	waiting sync.Map // subject of the reply => chan *nats.Msg

	foreignReply lastRefusal // set when another program has replied
	refusal      lastRefusal // why the servers have refused a replica's request
}

func newInbox(conn *nats.Conn, name string) (*inbox, error) {
	in := &inbox{Conn: conn, prefix: conn.NewInbox() + "."}
	foreignReply := fmt.Errorf("another program replies on %s, for example a stream, and may hide that no replica runs",
		callSubject.of(name))
	_, replies := conn.Subscribe(in.prefix+"*", func(m *nats.Msg) {
		if !isAnswer(m) && !hasNoResponders(m) {
			in.foreignReply.set(foreignReply)
		} else if waiter, found := in.waiting.LoadAndDelete(m.Subject); found {
			waiter.(chan *nats.Msg) <- m
		}
	})
	_, refusals := conn.Subscribe(refusalSubject.of(name), func(m *nats.Msg) {
		if reason := readRefusal(m); reason != nil {
			in.refusal.set(reason)
		}
	})
	return in, errors.Join(replies, refusals)
}

// isAnswer reports whether the message begins like the answer of a replica to this client.
func isAnswer(m *nats.Msg) bool {
	return len(m.Data) > 0 && codec.First <= codec.Level(m.Data[0]) && codec.Level(m.Data[0]) <= codec.Latest
}

func hasNoResponders(m *nats.Msg) bool { return len(m.Data) == 0 && m.Header.Get("Status") == "503" }

// request returns the first answer, or [nats.ErrNoResponders].
func (in *inbox) request(ctx context.Context, subject string, data []byte) ([]byte, error) {
	reply := in.prefix + strconv.FormatUint(in.serial.Add(1), 36)
	answers := make(chan *nats.Msg, 1)
	in.waiting.Store(reply, answers)
	defer in.waiting.Delete(reply)
	if err := in.PublishRequest(subject, reply, data); err != nil {
		return nil, err
	}
	select {
	case m := <-answers:
		if hasNoResponders(m) {
			return nil, nats.ErrNoResponders
		}
		return m.Data, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
