package client

import (
	"context"
	"sync"

	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// mayHaveSenders maps a *Connection to its HomeID if one of its senders has begun to wait since the last call of
// Overfill, or was left by that call. It belongs to the process, because a handler may send through another connection
// than that of its service.
var mayHaveSenders sync.Map

// Overfill publishes the records that this process's connections to the same home have waiting, although they have no
// room (SV-35). It reports whether there may have been any, and whether some may still wait.
func (n *Connection) Overfill(ctx context.Context) (hadSenders, someWait bool) {
	home := n.HomeID()
	for key, itsHome := range mayHaveSenders.Range {
		other := key.(*Connection)
		if other != n && (itsHome != home || home == 0) {
			continue
		}
		hadSenders = true
		mayHaveSenders.Delete(other) // before the call, so that no later sender is missed
		areLeft, err := AskUntil[bool](ctx, other, protocol.Overfill, protocol.Call{})
		if areLeft || (err != nil && other.CheckOpen() == nil) {
			someWait = true
			other.expectSenders()
		}
	}
	return hadSenders, someWait
}

// expectSenders makes the next call of Overfill concern the connection.
func (n *Connection) expectSenders() {
	mayHaveSenders.Store(n, n.HomeID())
	if n.CheckOpen() != nil { // Close may have come first
		mayHaveSenders.Delete(n)
	}
}
