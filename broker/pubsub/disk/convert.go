package disk

import (
	"log/slog"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// The files named convert* read the formats 1 and 2, which the releases up to 0.6.0 wrote. Those are databases of
// bbolt. They are read without that library, because it panics or silently loses records if a page is damaged.

// isOldFormat reports whether the header area has a valid meta page of bbolt.
func isOldFormat(area []byte) bool { return len(metas(area)) > 0 }

// convert turns an old file into a log. It works in the file itself, which thus keeps its lock, owner, permissions and
// links, and may be in a read-only folder.
//
// It writes a snapshot behind the last page. Then the copies of the header replace the two meta pages, last the one
// with the state. Until that write, the file has its old format, and the version that wrote it can still open it.
func (l *lock) convert(device wal.Device, area []byte) error {
	old, undone, err := findState(device, area, l.info.Size(), l.sizeOnDisk())
	if err != nil {
		return readError(l.path, err)
	}
	topics, err := old.load(device)
	if err == nil {
		err = checkState(topics) // before the file is changed
	}
	if err != nil {
		return readError(l.path, err)
	}
	h := header{First: newJump(int64(old.end) * pageSize)}
	if h.Length, err = writeSnapshot(device, h.First, topics, nil); err != nil {
		_ = device.Truncate(l.info.Size())
		return osfile.WriteError(l.path, err)
	}
	// The first sync also covers the old state. If its process was killed, the disk may have only the state before.
	for _, page := range []int64{1 - old.page(), old.page()} {
		if err = device.Sync(); err == nil {
			_, err = device.WriteAt(h.encode(), page*pageSize)
		}
		if err != nil {
			return osfile.WriteError(l.path, err)
		}
	}
	if undone {
		slog.Warn("the last call in the file is incomplete or damaged, and is undone", slog.String("path", l.path))
	}
	// Nothing shows whether the damaged page was the newer one. An earlier conversion replaces only the older one.
	if len(metas(area)) == 1 && !wal.HasMagic(area, wal.PubSubMagic) {
		slog.Warn("a header of the file is damaged, so its last call may be undone", slog.String("path", l.path))
	}
	return nil
}
