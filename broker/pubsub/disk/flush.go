package disk

import (
	"slices"
	"time"
)

// flushSoon makes sure that the disk gets the last change, and that the header names it. The caller holds mu.
func (j *Journal) flushSoon() {
	if j.flushTimer == nil {
		j.flushTimer = time.AfterFunc(j.tuning.flushAfter, j.flush)
	}
}

func (j *Journal) flush() {
	j.maintaining.Lock()
	defer j.maintaining.Unlock()
	j.mu.Lock()
	j.flushTimer = nil
	j.mu.Unlock()
	_ = j.advanceHeader() // a failure ends the journal, unless the disk is full
}

// advanceHeader syncs the log, makes the header name its end, and frees the retired runs. A sync precedes each copy,
// so a loss of power can tear only one of them. The caller holds maintaining.
func (j *Journal) advanceHeader() error {
	l := j.log
	j.mu.Lock()
	h := header{l.first, l.length}
	isCurrent := h == l.header && l.retired == 0
	j.mu.Unlock()
	if isCurrent {
		return nil
	}
	for which := range int64(2) {
		if err := j.syncAll(); err != nil {
			return err
		}
		if err := j.locked(func() error { return l.writeHeader(which, h) }); err != nil {
			return err
		}
	}
	if l.retired == 0 { // only the holder of maintaining sets it
		return nil
	}
	// Each copy must be enough to open the file, in case the other one is damaged later.
	if err := j.syncAll(); err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	l.runs = slices.Delete(l.runs, 0, l.retired)
	l.retired = 0
	l.measure()
	return nil
}
