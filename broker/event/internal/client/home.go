package client

import (
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// Home returns "file" or "cluster".
func (n *Connection) Home() string {
	if _, onlyReads := n.client.(remote.FileViewer); n.file != nil || onlyReads {
		return "file"
	}
	return "cluster"
}

// Address returns the result of [remote.Addresser], or the result of Home if the client has none.
func (n *Connection) Address() string {
	if addresser, ok := n.client.(remote.Addresser); ok && addresser.Address() != "" {
		return addresser.Address()
	}
	return n.Home()
}

// LogCreation logs it if this connection has created its file.
func (n *Connection) LogCreation() {
	if creator, ok := n.client.(remote.Creator); ok && creator.HasCreated() {
		path := slog.String("path", n.Address())
		n.Log(&notice.Entry{Level: slog.LevelWarn, Message: remote.NewFileMessage, Attributes: []slog.Attr{path}})
	}
}

// Backup writes a backup of the broker. Its home must be a file.
func (n *Connection) Backup(path string) error {
	if n.file == nil {
		return base.Invalid("broker", "only reads its file, so it has no backup")
	}
	return n.file.Backup(path)
}

// AwaitSends returns when the disk has the earlier sends with a context from [remote.WithSyncLater].
func (n *Connection) AwaitSends() error {
	if n.file == nil {
		return nil
	}
	return n.file.AwaitChanges()
}

// AwaitTaken returns when the disk has reached [base.Batch.Unsynced].
func (n *Connection) AwaitTaken(position int64) error { return n.file.AwaitTaken(position) }

// Downloader returns the client. Its home must be a cluster.
func (n *Connection) Downloader() remote.Downloader { return n.client.(remote.Downloader) }

// Interruptions returns a number that has risen when a call returns that may have revoked a delivery, changed the
// members of a group, or paused it. On a cluster, only the calls of this connection count. It makes no call.
func (n *Connection) Interruptions() uint64 {
	if n.file != nil {
		return n.file.Interruptions()
	}
	return n.interruptions.Load()
}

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
