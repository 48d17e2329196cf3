package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Backup writes the state of the broker to a file, while the broker is in use. The backup has the state of one instant,
// without members and deliveries in flight. It opens read-only, and `eventbroker restore` makes a broker from it. When
// Backup returns nil, the backup is on the disk. If path names an earlier backup, the new one replaces it when it is
// complete. For a cluster, the disk needs room for a download beside the backup.
//
// It fails with [broker.ErrInvalidArgument] if the broker is neither from At of package eventbroker nor in a file, if
// no file can be created at path, or if the file there is no backup; with [broker.ErrInUse] if the file at
// path is open; and like the other calls of package file and of the broker's home.
func (b *Broker) Backup(path string) error {
	if err := b.checkOpen(); err != nil {
		return err
	}
	if b.backups != nil {
		if err := b.backups.CheckPath(path); err != nil {
			return err
		}
	}
	switch {
	case b.Home() == "file":
		return b.remote.Backup(path)
	case b.backups == nil:
		return base.Invalid("broker", "is not in a file, so it has no backup")
	case b.remote != nil:
		return b.backups.WriteDownload(path, b.remote.Downloader())
	}
	return b.backups.WriteSnapshot(path, func() (remote.Settings, remote.Streamed, error) {
		return machine.Export(&b.local)
	})
}

// Home returns where the broker is: "memory", "file" or "cluster".
func (b *Broker) Home() string {
	if b.remote == nil {
		return "memory"
	}
	return b.remote.Home()
}
