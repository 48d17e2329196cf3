package file

import (
	"context"
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Check is for package transfer. It reads the whole state of a file, which may be in use. If the file is closed, Check
// needs no right to write. It calls use with the intact part of the state, and returns the damage. It fails with
// [broker.ErrDamaged] only if nothing can be salvaged.
func Check(path string, o Options, read remote.Meter, use func(*Instant) error) (damage remote.Damage, err error) {
	err = readClosed(path, func(f *closedFile) (err error) {
		if damage, err = f.salvage(read, use); len(damage.Faults) > 0 && f.isDisturbed() {
			return errBusy
		}
		return err
	})
	if !errors.Is(err, errBusy) {
		return damage, err
	}
	damage, err = checkOpen(path, o, read, use)
	if !errors.Is(err, broker.ErrDamaged) {
		return damage, err
	}
	// The damage keeps this process from connecting. So it reads without a pin, and may report blocks that the other
	// connections have just reused.
	f, err := openForReading(path)
	if err != nil {
		return damage, err
	}
	defer f.close()
	return f.salvage(read, use)
}

// checkOpen checks one instant of a file that is in use.
func checkOpen(path string, o Options, read remote.Meter, use func(*Instant) error) (remote.Damage, error) {
	c, err := openForBackup(path, o)
	if err != nil {
		return remote.Damage{}, err
	}
	defer func() { _ = c.Close(context.Background()) }() // a check changes nothing
	defer c.users.Done()
	return salvageWith(c.store, read, func(s *salvage) error {
		s.isLive = true
		err := s.readHeader()
		if len(s.damage.Faults) > 0 { // another connection may have been writing it
			s.damage.Faults = nil
			err = c.attemptUntilTimeout(func() error { return c.locked(s.readHeader) })
		}
		if err != nil {
			return err
		}
		return c.whilePinned(func(ep epoch, end int64) error {
			s.header = header{ID: c.id, Epoch: ep, End: end}
			s.size = c.shared.size.Load()
			return s.runFor(use, c.info)
		})
	})
}

// Salvage is for package transfer. It is [Check] for a file that no process has open, and otherwise fails with
// [broker.ErrInUse], because the new broker would lack the later calls. [Instant.Write] fails likewise if a process has
// opened the file meanwhile.
func Salvage(path string, read remote.Meter, use func(*Instant) error) (damage remote.Damage, err error) {
	err = readClosed(path, func(f *closedFile) (err error) {
		damage, err = f.salvage(read, func(i *Instant) error {
			if !f.store.isBackup() { // as in ReadInstant
				i.local.dropExpired()
			}
			i.salvaged = f
			return use(i)
		})
		return err
	})
	if errors.Is(err, errBusy) {
		err = stillOpenError(path)
	}
	return damage, err
}

func stillOpenError(path string) error {
	return fmt.Errorf("%w: %q is open; stop its senders and workers, and `eventbroker web` or `metrics`, first",
		broker.ErrInUse, path)
}

func (f *closedFile) salvage(read remote.Meter, use func(*Instant) error) (remote.Damage, error) {
	return salvageWith(f.store, read, func(s *salvage) error {
		s.size = f.info.Size()
		if err := s.readHeader(); err != nil {
			return err
		}
		return s.runFor(use, f.info)
	})
}

// salvageWith calls do with a new salvage of the store. It begins again if the disk loses a page that it has read.
func salvageWith(from *store, read remote.Meter, do func(*salvage) error) (remote.Damage, error) {
	disk := &tolerantDevice{device: from.metered(read).device}
	for {
		lost := disk.lost.size()
		s := &salvage{store: &store{disk, from.path}}
		err := catching(from.path, func() error { return do(s) })
		if !errors.Is(err, broker.ErrDamaged) || disk.lost.size() == lost {
			return s.damage, err
		}
	}
}
