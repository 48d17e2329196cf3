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
			return remote.Result{}, remote.Nothing, cmp.Or(c.inspect(), err) // what looks like damage may be another file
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

// commit writes an entry that the view has applied: as a frame, or as part of a checkpoint if the journal has
// no room for it. So a long record is written only once.
func (c *client) commit(e *entry, effect remote.Effect) error {
	v := c.view
	if err := c.keepReserve(effect); err != nil {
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
