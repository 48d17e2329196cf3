package file

import (
	"errors"
	"math/rand/v2"

	"github.com/eventbroker/eventbroker/broker"
)

// writeNew writes a file with the state of the view, over whatever the store has. It returns the anchor and the
// size. Until the end, the file counts as empty.
func writeNew(s *store, v *view, t *tuning, isBackup bool) (a anchor, size int64, err error) {
	to := &saver{store: s, tuning: t, copyFrom: v.store}
	err = runSteps(
		func() error { return s.writeAnchor(0, anchor{}) },
		s.sync,
		func() (err error) {
			to.size, err = s.fill(anchorSize, headerSize)
			return err
		},
		func() error { return s.writeAnchor(1, anchor{}) },
		func() (err error) {
			a.Base, err = to.save(v)
			return err
		},
	)
	if err != nil {
		return a, 0, err
	}
	a.ID = rand.Uint64() | 1
	a.End = a.Base.Start
	a.IsBackup = isBackup
	return a, to.size, s.setAnchor(a)
}

// A recovery finds the last call of a file that no connection has open.
type recovery struct {
	journal
	anchor  anchor
	cut     bool     // an incomplete call follows the last complete call
	written []extent // what was written after the header's end
}

// scan follows the frames and links from the anchor on. It changes nothing. Up to the anchor's end, each fault
// is damage; after that, it may come from a loss of power.
func scan(s *store, a anchor, size int64) (*recovery, error) {
	saved, _, err := s.readCheckpoint(a.Base)
	if err != nil {
		return nil, err
	}
	if end := max(saved.Used.end(), a.Base.extent().end()); size < end {
		return nil, damagedError(s.path, "the file is cut off: it has %d bytes instead of at least %d", size, end)
	}
	r := &recovery{journal: newJournal(s, a.Base), anchor: a}
	for linked := true; linked; {
		if linked, err = r.scanJournal(); err != nil {
			return nil, err
		}
		if r.at < a.End {
			return nil, r.damagedError()
		}
	}
	return r, nil
}

// scanJournal reports whether it has moved on to the next journal.
func (r *recovery) scanJournal() (linked bool, err error) {
	data, err := r.read(r.base.Start + r.base.Room)
	for err == nil {
		var body []byte
		var intact bool
		body, intact, err = r.peek(data)
		if err != nil || len(body) == 0 {
			r.cut = !intact
			break
		}
		if kind(body[0]) == linkFrame && r.at >= r.anchor.End {
			return r.followLink(body)
		}
		data = r.pass(data)
	}
	return false, err
}

func (r *recovery) followLink(body []byte) (linked bool, err error) {
	next, err := readLink(body)
	if err != nil || next.Start != r.base.Start+r.base.Room {
		return false, r.damagedError()
	}
	saved, _, err := r.store.readCheckpoint(next)
	for i := 0; err == nil && i < len(saved.Added); i++ {
		_, err = r.store.readBlock(saved.Added[i])
	}
	r.cut = errors.Is(err, broker.ErrDamaged)
	if r.cut {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	r.written = append(r.written, extent{r.base.offset(r.base.Start), r.at - r.base.Start + linkSize})
	for _, b := range append(saved.Added, next.Checkpoint) {
		r.written = append(r.written, extent{b.Offset, b.Size})
	}
	r.journal = newJournal(r.store, next)
	return true, nil
}

// finish makes the file end with the last call, and moves the anchor there. It returns the size of the file.
func (r *recovery) finish(size int64) (int64, error) {
	size, err := r.store.fill(size, r.base.extent().end()) // a loss of power may have undone its growth
	if err == nil {
		err = r.mark()
	}
	// After a failed sync, the system still has the bytes, but would never try to write them again.
	for _, e := range append(r.written, extent{r.base.offset(r.base.Start), r.at - r.base.Start}) {
		var data []byte
		if err == nil {
			data, err = r.store.read(make([]byte, e.Size), e.Offset)
		}
		if err == nil {
			err = r.store.write(data, e.Offset)
		}
	}
	if err != nil {
		return 0, err
	}
	r.anchor = anchor{r.anchor.ID, r.base, r.at, r.anchor.IsBackup && r.at == r.anchor.End}
	return size, r.store.setAnchor(r.anchor)
}
