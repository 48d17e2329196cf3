package cluster

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// A drain adds little to the log, so the log's growth would leave the large snapshots on the servers for long. This
// file is for the records inside snapshots; [Replica.hasGarbage] is for those in pages.

// drainFactor is how many times fewer records make a new snapshot worth its cost. All snapshots during a drain are
// then smaller together than the one before it.
const drainFactor = 4

// A keptSnapshot describes one of the two snapshots that the log keeps.
type keptSnapshot struct{ bytes, records int }

// records returns about how many records the next snapshot would contain.
func (s *state) records() (n int) {
	for _, m := range s.machines {
		_, isPaged := m.(remote.Paged)
		if counter, ok := m.(remote.Counter); ok && (!isPaged || s.Pages == nil) {
			n += counter.Records()
		}
	}
	return n
}

// trackSnapshot also follows a snapshot that has failed; otherwise a drain would repeat it every second. The caller
// holds r.mu.
func (r *Replica) trackSnapshot(bytes, records int) {
	r.kept = [2]keptSnapshot{{bytes, records}, r.kept[0]}
}

// checkDrain asks for a snapshot if that would replace a much larger one. The snapshot follows an entry of this
// replica, because each needs a position of its own.
func (r *Replica) checkDrain() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.saving || r.state.unstored != nil || !r.answeredLastBatch {
		return
	}
	for _, kept := range r.kept {
		if kept.bytes > r.options.SnapshotBytes && kept.records > drainFactor*r.state.records() {
			r.isDrained = true
			r.queued.raise()
		}
	}
}
