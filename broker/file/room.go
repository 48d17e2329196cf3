package file

import (
	"path/filepath"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Disk implements [remote.DiskUser]. It takes its locks itself.
func (c *client) Disk() (disk remote.Disk, err error) {
	err = c.attemptUntilTimeout(func() error {
		err := c.update()
		if err == nil && c.local == nil { // update has written a checkpoint
			err = c.locked(func() error { return nil })
		}
		if err == nil {
			disk = c.local.disk(&c.tuning, c.absolute, c.shared.size.Load())
		}
		return err
	})
	return disk, err
}

// Disk implements [remote.DiskUser].
func (v *viewer) Disk() (disk remote.Disk, err error) {
	c, err := v.read(func(local *localState) {
		if path, err := osfile.RealPath(v.path); err == nil { // a link may lead to another disk
			disk = local.disk(new(newTuning()), path, v.source.info.Size())
		}
	})
	if c != nil {
		return c.Disk()
	}
	return disk, err
}

// disk measures the room of the file with this path and size.
func (l *localState) disk(t *tuning, path string, size int64) remote.Disk {
	available, total := t.diskSpace(filepath.Dir(path))
	if total == 0 {
		return remote.Disk{}
	}
	// Retired space and dropped blocks count as free, because a call frees them before it fails.
	free := space{{0, size}}.without(l.occupied(nil))
	dropped := max(l.saved.Used.size()-l.machine.Stored(), 0)
	has := reserveIn(free, t)
	need := l.need(t, remote.Added)
	longest := int64(l.saved.Settings.Limits.MaxPayload)
	if has.extent < need.extent+longest { // without a gap of this size, the file must grow by the whole reserve
		has.usable = free.tail(size)
	}
	room := max(available+has.usable+dropped-need.usable, 0)
	return remote.Disk{
		Size:   total,
		Used:   l.machine.Stored() + l.machine.Unsaved(),
		Room:   room,
		IsFull: room < longest+t.block,
	}
}
