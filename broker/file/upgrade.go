package file

import (
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// A connection writes only the latest level. So the first connection to a file of an older level upgrades it (FI-08):
// it replays the journal by the levels of its frames, ends the sessions, and writes one checkpoint. Old blocks stay.
//
// The sessions of a killed file end by the old rules, as the last entries of the old journal. Those rules have decided
// which records ran together, so only they can tell which record is to blame. The file then has the dead letters that
// the old version would have found, and that a reader of the closed file shows.
//
// Invariants:
//   - The upgrade holds the open lock of the first connection, so no other connection of any version exists or begins.
//     A later connection that finds an old level has therefore met a process of an older version.
//   - The upgrade writes only into free space before its link. So a kill, a loss of power or a full disk leaves either
//     the old file, which the old version still opens, or the new one.

// upgrade raises the file to the latest level. It needs the open lock of the first connection, and the write lock.
func (c *client) upgrade() error {
	err := c.writeUpgraded(false)
	if errors.Is(err, broker.ErrDiskFull) { // as in change, the sessions end without what needs disk
		err = c.writeUpgraded(true)
	}
	if errors.Is(err, broker.ErrDiskFull) {
		const hint = "this version must upgrade the file, so free some space, or drain it with the old version"
		return fmt.Errorf("%w; %s", err, hint)
	}
	if err != nil {
		return err
	}
	// The header follows at once, because the reserve counts on the space of the old checkpoint. No call has changed
	// the file, so Close has nothing to write.
	h := header{ID: c.id}
	h.Epoch, h.End = c.shared.position()
	if err := c.store.setHeader(h); err != nil {
		return err
	}
	c.shared.setSynced(h.End)
	c.lastChange.Store(0)
	return runSteps(c.catchUpLocked, func() error { return c.updateSecondCopy(h.Epoch) })
}

// writeUpgraded commits the checkpoint of the upgrade. With noRoom, the sessions end as on a full disk.
func (c *client) writeUpgraded(noRoom bool) error {
	ep, end := c.shared.position()
	local, effect, err := stateWithoutSessions(c.store, ep, end, noRoom)
	if err != nil {
		return err
	}
	c.local = local
	if err := c.keepReserve(effect); err != nil {
		return err
	}
	return c.checkpointInAnyRoom(false)
}

// raise gives the local state the rules of the latest level. It must precede each checkpoint of an old or a new state.
// Otherwise the first call would raise the state, and a call without an effect would do that in only one process.
func (l *localState) raise() {
	l.machine.RaiseLevel(time.Now())
	l.level = codec.Latest
}

// olderError is for a file of an old level that this connection must not upgrade.
func (c *client) olderError() error {
	const reason = " is used by an older version of the library; stop all its processes, and then start the new version"
	return fmt.Errorf("%w: %q%s", broker.ErrInUse, c.path, reason)
}
