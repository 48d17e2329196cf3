package file

import (
	"cmp"
	"errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods in this file need the write lock.

// change carries out an entry, and commits it if it has an effect. It may drop the view.
func (c *client) change(e *entry) (result remote.Result, effect remote.Effect, err error) {
	for squeezed := false; ; {
		if err := c.current(); err != nil {
			return remote.Result{}, remote.Nothing, err
		}
		err = c.recovering(func() error {
			if result, effect = c.view.apply(e); effect == remote.Nothing {
				return nil
			}
			return c.commit(e, effect)
		})
		if err == nil {
			return result, effect, nil
		}
		c.view = nil // it is ahead of the file
		if !errors.Is(err, broker.ErrDiskFull) {
			return remote.Result{}, remote.Nothing, c.failed(err)
		}
		if err := c.current(); err != nil {
			return remote.Result{}, remote.Nothing, err
		}
		switch {
		case effect != remote.Added && c.isPinned():
			return remote.Result{}, remote.Nothing, busyError("the disk is full, and a backup keeps the file from reusing its space")
		case !squeezed && (effect < remote.Buried || c.hasGarbage()):
			squeezed = true
			if err := c.squeeze(); err != nil && !errors.Is(err, broker.ErrDiskFull) {
				return remote.Result{}, remote.Nothing, finalError{err}
			}
		case effect == remote.Buried && !e.Cramped:
			e.Cramped = true
		default:
			return remote.Result{}, remote.Nothing, err
		}
	}
}

// failed returns the error of a change that was not committed. Damage concerns only the calls that need the block.
// Other faults end the connection; otherwise a settlement would be dropped, and its partition would wait for ever.
func (c *client) failed(err error) error {
	if !errors.Is(err, broker.ErrDamaged) {
		return finalError{err}
	}
	return cmp.Or(c.inspect(), err)
}

// commit writes an entry that the view has applied: as a frame, or as part of a checkpoint if the journal has
// no room for it. So a long record is written only once.
func (c *client) commit(e *entry, effect remote.Effect) error {
	v := c.view
	if err := c.reserve(effect); err != nil {
		return err
	}
	isWanted := c.options.Sync && effect != remote.Took && e.kind == callFrame
	if !v.fits(e) || v.machine.Unsaved() > 2*v.base.Room {
		err := c.checkpoint(c.newSaver(), isWanted)
		if errors.Is(err, broker.ErrDiskFull) {
			err = c.checkpoint(c.newThriftySaver(), isWanted)
		}
		return err
	}
	if err := v.append(e); err != nil {
		return err
	}
	c.advance(v.at, isWanted)
	return nil
}

// advance commits everything up to this position.
func (c *client) advance(end int64, isWanted bool) {
	if isWanted {
		c.board.wanted.Store(end)
	}
	c.board.end.Store(end)
	c.wrote = true
	c.written.raise()
}

// checkpoint commits the state of the view as a new checkpoint. If it succeeds, it drops the view, whose records are in
// blocks now. Otherwise it changes nothing.
func (c *client) checkpoint(to *saver, isWanted bool) error {
	v, kept := c.view, to.kept
	next, err := to.save(v)
	if err == nil {
		err = v.link(next, v.level)
	}
	if err != nil {
		return err
	}
	c.board.prepare(next)
	c.advance(next.Start, isWanted)
	c.view = nil
	waiting := int64(0)
	for _, r := range kept {
		waiting += r.Space.size()
	}
	if waiting > c.tuning.retired {
		c.crowded.raise()
	}
	return nil
}

func (c *client) isPinned() bool { return c.pinned.Load() || c.system.probe(backupLock) == held }

// newSaver returns a saver with the space that is free now.
func (c *client) newSaver() *saver {
	kept := c.view.saved.Retired
	if !c.isPinned() {
		kept = c.view.retiredAfter(c.board.anchor.Load())
	}
	size := c.board.size.Load()
	return &saver{store: c.store, source: c.store, tuning: &c.tuning, kept: kept, size: size, grown: c.board.size.Store,
		free: space{{0, size}}.without(c.view.taken(kept))}
}

func (c *client) newThriftySaver() *saver {
	s := c.newSaver()
	s.thrifty = true
	return s
}

// A spare is the size of the largest free extent, with the values from which it follows.
type spare struct{ largest, start, size int64 }

// need returns the size of the free extent that must be left after a change. It is enough for the next checkpoint, which
// frees the one before; so workers can go on for ever. Publishers also leave room for dead letters.
func (c *client) need(effect remote.Effect) int64 {
	v := c.view
	state := v.base.Checkpoint.Size
	need := v.machine.Unsaved() + 3*state + c.tuning.roomFor(state) + c.tuning.block
	if effect == remote.Added {
		need += c.tuning.letters + min(int64(c.settings.Limits.MaxPayload), 4*c.tuning.letters)
	}
	return need
}

// reserve makes the file grow if a change that adds something would leave too little free space.
func (c *client) reserve(effect remote.Effect) error {
	if effect < remote.Buried {
		return nil
	}
	need := c.need(effect)
	if s := c.spare; s.largest >= need && s.start == c.view.base.Start && s.size <= c.board.size.Load() {
		return nil
	}
	var err error
	s := c.newSaver()
	if s.free.largest() < need {
		err = s.grow(need)
	}
	c.spare = spare{s.free.largest(), c.view.base.Start, s.size}
	return err
}

// hasGarbage reports whether squeeze may free some space. Otherwise a publisher that tries again and again would
// hold up the workers with its syncs.
func (c *client) hasGarbage() bool {
	v := c.view
	return !c.isPinned() && (v.machine.Unsaved() > 0 || v.machine.Stored() < v.saved.Used.size() || len(v.retiredAfter(c.board.anchor.Load())) > 0)
}

// squeeze frees all space that the state does not need. It syncs with the write lock, so it is only for a full disk.
func (c *client) squeeze() error {
	now := func(step func() error) error { return step() }
	if err := c.moveAnchor(now); err != nil || c.view.at == c.view.base.Start {
		return err
	}
	return inOrder(func() error { return c.checkpoint(c.newThriftySaver(), false) }, func() error { return c.moveAnchor(now) })
}
