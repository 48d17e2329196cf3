package client

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// HomeID returns the result of [remote.Identifier], or 0 if the client has none.
func (n *Connection) HomeID() uint64 {
	if identifier, ok := n.client.(remote.Identifier); ok {
		return identifier.HomeID()
	}
	return 0
}

// Contact returns the result of [remote.Monitor], or zero values if the client has none.
func (n *Connection) Contact() (answered time.Time, err error) {
	if monitor, ok := n.client.(remote.Monitor); ok {
		return monitor.Contact()
	}
	return time.Time{}, nil
}
