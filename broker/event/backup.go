package event

import "github.com/eventbroker/eventbroker/broker"

// Backup writes the state of a broker of package file to another file, while the broker is in use. The
// backup has the state of one instant, without members and deliveries in flight. When Backup returns nil, the
// backup is on the disk. If path names an earlier backup, the new one replaces it when it is complete.
//
// It fails with [broker.ErrInvalidArgument] if the broker is not in a file, if no file can be created at
// path, or if the file there is no unchanged backup; with [broker.ErrInUse] if the file at path
// is open; and like the other calls of package file.
func (b *Broker) Backup(path string) error {
	if err := b.topics.checkOpen(); err != nil {
		return err
	}
	if b.home() != "file" {
		return &broker.ArgumentError{Argument: "broker", Reason: "is not in a file, so it has no backup"}
	}
	return b.remote.client.(fileClient).Backup(path)
}

// A fileClient is the client of package file.
type fileClient interface{ Backup(path string) error }

// home returns "file", "cluster", or "" for a broker in this process.
func (b *Broker) home() string {
	if b.remote == nil {
		return ""
	}
	if _, found := b.remote.client.(fileClient); found {
		return "file"
	}
	return "cluster"
}
