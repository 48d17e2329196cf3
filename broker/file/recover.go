package file

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// writeNew writes a file with the local state, over whatever the store has. It returns the header and the
// size. Until the end, the file counts as empty.
func writeNew(s *store, local *localState, t *tuning, isBackup bool) (h header, size int64, err error) {
	to := &saver{store: s, tuning: t, copyFrom: local.store}
	var secondCopySpace space
	err = runSteps(
		func() error { return s.writeHeader(0, header{}) },
		s.sync,
		func() (err error) {
			state, err := local.machine.Save(dryRun{to})
			if err == nil {
				to.size, err = s.fill(headerSize, secondCopyEnd(int64(len(state))))
			}
			secondCopySpace = space{{headerAreaSize, to.size - headerAreaSize}}
			return err
		},
		func() error { return s.writeHeader(1, header{}) },
		func() (err error) {
			h.Epoch, err = to.save(local)
			return err
		},
		func() error { return s.writeSecondCopy(h.Epoch, secondCopySpace) },
	)
	if err != nil {
		return h, 0, err
	}
	h.ID = random.System.Uint64() | 1
	h.End = h.Epoch.Start
	h.IsBackup = isBackup
	return h, to.size, s.setHeader(h)
}

// A recovery finds the last call of a file that no connection has open.
type recovery struct {
	journal
	header  header
	last    int64    // position of the last complete call
	isTorn  bool     // an incomplete call or end marker follows the last complete call
	written []extent // what was written after the header's end
}

// scan follows the frames and links from the header on. It changes nothing. Up to the header's end, each fault
// is damage; after that, it may come from a loss of power.
func scan(s *store, h header, size int64) (*recovery, error) {
	saved, _, err := s.readCheckpoint(h.Epoch)
	if err != nil {
		return nil, err
	}
	if cut := s.checkSize(&saved, h.Epoch, size); cut != nil {
		return nil, cut
	}
	r := &recovery{journal: newJournal(s, h.Epoch), header: h}
	for linked := true; linked; {
		if linked, err = r.scanJournal(); err != nil {
			return nil, err
		}
		if r.at < h.End {
			return nil, r.damagedError()
		}
	}
	return r, nil
}

// checkSize returns an error if the file is too short for the checkpoint.
func (s *store) checkSize(saved *checkpoint, ep epoch, size int64) *remote.DamageError {
	end := max(saved.Used.end(), ep.extent().end())
	if size >= end {
		return nil
	}
	cause := fmt.Sprintf("the file is cut off: it has %d bytes instead of at least %d", size, end)
	return &remote.DamageError{Path: s.path, Cause: cause}
}

// scanJournal reports whether it has moved on to the next journal.
func (r *recovery) scanJournal() (linked bool, err error) {
	data, err := r.read(r.epoch.Start + r.epoch.Room)
	for err == nil {
		var body []byte
		var intact bool
		body, intact, err = r.peek(data)
		if err != nil || len(body) == 0 {
			r.isTorn = !intact
			break
		}
		if kind(body[0]) == linkFrame && r.at >= r.header.End {
			return r.followLink(body)
		}
		r.last = r.at
		data = r.skip(data)
	}
	return false, err
}

func (r *recovery) followLink(body []byte) (linked bool, err error) {
	next, err := readLink(body)
	if err != nil || next.Start != r.epoch.Start+r.epoch.Room {
		return false, r.damagedError()
	}
	saved, _, err := r.store.readCheckpoint(next)
	for i := 0; err == nil && i < len(saved.Added); i++ {
		_, err = r.store.readBlock(saved.Added[i])
	}
	r.isTorn = errors.Is(err, broker.ErrDamaged)
	if r.isTorn {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	r.written = append(r.written, extent{r.epoch.offset(r.epoch.Start), r.at - r.epoch.Start + linkSize})
	for _, b := range append(saved.Added, next.Checkpoint) {
		r.written = append(r.written, extent{b.Offset, b.Size})
	}
	r.journal = newJournal(r.store, next)
	return true, nil
}

func (r *recovery) warnOfTear(log *slog.Logger) {
	log.Warn("the last calls before a crash are incomplete, and are undone",
		slog.String("path", r.store.path), slog.Int64("byte", r.epoch.offset(r.at)))
}

// finish makes the file end with the last call, and advances the header to it. It returns the size of the file.
func (r *recovery) finish(size int64) (int64, error) {
	size, err := r.store.fill(size, r.epoch.extent().end()) // a loss of power may have undone its growth
	if err == nil {
		err = r.writeEndMarker()
	}
	// After a failed sync, the system still has the bytes, but would never try to write them again.
	for _, e := range append(r.written, extent{r.epoch.offset(r.epoch.Start), r.at - r.epoch.Start}) {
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
	r.header = header{r.header.ID, r.epoch, r.at, r.header.IsBackup && r.at == r.header.End}
	return size, r.store.setHeader(r.header)
}
