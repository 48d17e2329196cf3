package client

import (
	"context"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// outlastsConnection reports whether a send with this timeout can wait for a late answer of a cluster (CL-02).
func (n *Connection) outlastsConnection(timeout time.Duration) bool {
	waiter, ok := n.client.(remote.DeadlineClient)
	return ok && (timeout == base.Forever || timeout > waiter.Timeout())
}

// startWithDeadline makes a call that sends, and waits for its answer until the timeout of the send is over. It returns
// by the connection's timeout like any call. After that, the sender does the waiting, so that the caller can stop it.
func (n *Connection) startWithDeadline(ctx context.Context, op *protocol.Operation, c *protocol.Call) (*Sender, error) {
	if err := n.prepare(op, c); err != nil {
		return nil, err
	}
	var until time.Time
	if c.Timeout != base.Forever {
		until = time.Now().Add(c.Timeout)
	}
	ctx = remote.WithAnswerDeadline(ctx, until)
	call := codec.Latest.Append(nil, c) // now, because the arguments are the caller's
	isBatch := c.Send == nil

	var started *Sender
	var err error
	answered := make(chan struct{})
	asking, giveUp := context.WithCancel(ctx)
	go func() {
		defer close(answered)
		defer giveUp()
		var sent base.Sent
		if sent, err = remote.Decode[base.Sent](n.client.Call(asking, call, false)); err == nil {
			started = n.newSender(ctx, sent, isBatch)
		}
	}()
	select {
	case <-answered:
		return started, err
	case <-time.After(n.client.(remote.DeadlineClient).Timeout()):
	}

	late := &Sender{done: make(chan struct{})}
	go func() {
		defer close(late.done)
		if <-answered; started != nil && started.done != nil {
			<-started.done
		}
	}()
	late.stop = sync.OnceValues(func() ([]base.Receipt, error) {
		giveUp()
		if <-answered; err != nil {
			return nil, err
		}
		return started.Stop()
	})
	return late, nil
}
