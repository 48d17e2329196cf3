package file

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A salvage rebuilds the state of a file from the parts that can be trusted. It writes nothing. FORMAT.md explains the
// steps.
type salvage struct {
	store  *store
	size   int64
	header header // zero if both copies are lost; for a file in use, it has the current position
	isLive bool   // connections go on writing behind the header's end
	damage remote.Damage

	lastCall time.Time // of the last call that was read; zero if that is unknown
	inGap    bool      // the last gap has no end yet

	dropsEarly bool // the damaged blocks are removed before the calls of the undone period, because these need one
}

func (s *salvage) fault(format string, arguments ...any) {
	if text := fmt.Sprintf(format, arguments...); !slices.Contains(s.damage.Faults, text) {
		s.damage.Faults = append(s.damage.Faults, text)
	}
}

// readHeader fails only if the file cannot be salvaged for another reason than damage.
func (s *salvage) readHeader() error {
	headers, err := s.store.readHeaders()
	switch {
	case errors.Is(err, broker.ErrDamaged):
		s.fault("both copies of the header are damaged")
		return nil
	case err != nil:
		return err
	case headers[0].ID == 0:
		return hopelessError(s.store.path)
	case len(headers) == 1:
		s.fault("one of the two copies of the header is damaged; the next program that opens the file repairs it")
	}
	s.header = headers[0]
	return nil
}

// runFor calls use with the state without sessions and damaged blocks. It panics like a state machine.
func (s *salvage) runFor(use func(*Instant) error, info fs.FileInfo) error {
	base, err := s.findBase()
	if err != nil {
		return err
	}
	local, err := s.replay(base)
	if err != nil {
		return err
	}
	local.endSessions(closeFrame, time.Now(), false)
	local.machine.DropDamaged(&s.damage)
	local.raise()
	return use(local.instant(info))
}

// findBase returns the last checkpoint at which a replay can begin.
func (s *salvage) findBase() (base *foundCheckpoint, err error) {
	if s.header.ID != 0 {
		base, err = s.restoreCheckpoint(s.header.Epoch)
	}
	if base == nil && err == nil {
		base, err = s.searchCheckpoint()
	}
	if err != nil {
		return nil, err
	}
	if cut := s.store.checkSize(&base.saved, base.epoch, s.size); cut != nil {
		s.damage.Faults = slices.Insert(s.damage.Faults, 0, cut.Cause) // it explains the others
	}
	// The header may lag behind by several checkpoints. The last usable one loses least, because the call that has
	// caused a checkpoint is in no journal.
	for {
		found, err := s.readJournal(base.epoch)
		if err != nil || found.next == nil {
			return base, err
		}
		next, err := s.restoreCheckpoint(*found.next)
		if err == nil && next != nil {
			next, err = s.ifComplete(next)
		}
		if err != nil || next == nil {
			return base, err
		}
		base = next
	}
}

// ifComplete returns nil if a loss of power may have torn a new block of the checkpoint, because then only the calls
// before the checkpoint have the records of that block. One flipped bit has another cause.
func (s *salvage) ifComplete(c *foundCheckpoint) (*foundCheckpoint, error) {
	for _, b := range c.saved.Added {
		data, err := s.readUpToEnd(b.Offset, b.Size)
		if err != nil {
			return nil, err
		}
		if !isIntact(b, data) && !correctBlock(b, data) {
			s.fault("a new block at byte %d is incomplete%s", b.Offset, afterPowerLoss)
			return nil, nil
		}
	}
	return c, nil
}

// afterPowerLoss ends the description of a fault behind the header's end.
const afterPowerLoss = "; that is normal after a loss of power, and opening the file undoes the calls from there on"

// replay applies the calls after the checkpoint. If a call needs a damaged block, it begins again, and treats that
// call like the first after a gap. If a call after a gap needs one, it begins again, and removes the damaged blocks at
// the gap. That is the last resort, because the report then also lists records that later calls have cancelled.
func (s *salvage) replay(base *foundCheckpoint) (*localState, error) {
	faults := s.damage.Faults
	for firstUndone := -1; ; {
		s.damage = remote.Damage{Faults: faults}
		s.lastCall = time.Time{}
		if base.saved.Time != 0 {
			s.lastCall = time.UnixMilli(base.saved.Time)
		}
		s.inGap = false
		local, err := newLocalState(&cache{store: s.store}, base.epoch, base.copySaved(), base.level)
		if err != nil {
			return nil, err
		}
		applied := 0
		err = catching(s.store.path, func() error {
			return s.eachCall(base.epoch, func(e *entry) {
				if applied == firstUndone {
					s.beginUndone(local)
				}
				s.apply(local, e)
				applied++
			})
		})
		if !errors.Is(err, broker.ErrDamaged) || s.dropsEarly {
			return local, err
		}
		s.dropsEarly = firstUndone >= 0 || s.damage.Undone != nil
		if firstUndone < 0 {
			faults = append(faults, "a call since the last checkpoint needs a damaged block")
			firstUndone = applied
		}
	}
}

// eachCall passes the intact calls from the epoch on to apply, and records the gaps between them.
func (s *salvage) eachCall(ep epoch, apply func(*entry)) error {
	for {
		found, err := s.readJournal(ep)
		if err != nil {
			return err
		}
		for _, e := range found.entries {
			if e == nil {
				s.beginGap()
			} else {
				apply(e)
			}
		}
		switch {
		case found.next != nil:
			ep = *found.next
		case ep.Start < s.header.Epoch.Start:
			ep = s.header.Epoch
		default:
			return nil
		}
		s.beginGap() // the call that did not fit into the journal is only in the checkpoint
	}
}

func (s *salvage) beginGap() {
	if !s.inGap {
		s.inGap = true
		s.damage.Gaps = append(s.damage.Gaps, remote.Period{From: s.lastCall})
	}
}

func (s *salvage) beginUndone(local *localState) {
	if s.damage.Undone != nil {
		return
	}
	s.damage.Undone = &remote.Period{From: s.lastCall}
	s.damage.Dropped = local.machine.BeginAdditions()
	if s.dropsEarly {
		// Not at the current time, because a later call may keep a history from expiring.
		local.endSessions(closeFrame, s.lastCall, false)
		local.machine.DropDamaged(&s.damage)
		local.machine.BeginAdditions() // because DropDamaged has restored the limits
	}
}

func (s *salvage) apply(local *localState, e *entry) {
	if s.inGap {
		s.inGap = false
		s.damage.Gaps[len(s.damage.Gaps)-1].Until = e.Time
		s.beginUndone(local)
	}
	s.lastCall = e.Time
	if s.damage.Undone == nil {
		local.replay(e)
		return
	}
	s.damage.Undone.Until = e.Time
	if e.kind == callFrame {
		s.damage.Dropped += local.machine.ReplayAdditions(e.Entry)
		local.track(e)
	}
}
