package client

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// Disk returns the result of [remote.DiskUser], or zero values if the client has none. n may be nil.
func (n *Connection) Disk() (remote.Disk, error) {
	if n != nil {
		if user, ok := n.client.(remote.DiskUser); ok {
			return user.Disk()
		}
	}
	return remote.Disk{}, nil
}
