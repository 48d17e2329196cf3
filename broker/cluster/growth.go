package cluster

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
)

// drainFactor is how many times fewer records make a new snapshot worth its cost. All snapshots during a drain are
// then smaller together than the one before it.
const drainFactor = 4

// A growth counts what the log has gained since the last snapshot, and what the snapshots hold.
type growth struct {
	entryBytes   int             // of the entries since the last snapshot or checkpoint
	callBytes    int64           // of the calls since the last checkpoint
	snapshotSize int             // the bytes of the last snapshot
	kept         [2]keptSnapshot // as far as this replica knows; the newer one first
}

// A keptSnapshot describes one of the two snapshots that the log keeps.
type keptSnapshot struct{ bytes, records int }

// addEntry counts an entry, and returns the bytes of its calls.
func (g *growth) addEntry(e *protocol.Entry) (calls int64) {
	g.entryBytes += overhead + len(e.Data)
	for i := range e.Requests {
		calls += int64(max(len(e.Requests[i].Data)-1, 0)) // a renewal has one byte
	}
	g.callBytes += calls
	return calls
}

// addCheckpoint follows a checkpoint of the state. Its snapshot's true size is known only when it is stored.
func (g *growth) addCheckpoint(s *state.State, isFirst bool) {
	g.addSnapshot(g.snapshotSize+g.entryBytes, s.Records())
	if isFirst { // the size of a snapshot without pages would delay the next checkpoint
		g.snapshotSize = 0
	}
	g.snapshotSize = max(g.snapshotSize, s.PagedSize)
	g.restart()
}

func (g *growth) addSnapshot(bytes, records int) {
	g.kept = [2]keptSnapshot{{bytes, records}, g.kept[0]}
}

func (g *growth) restart() {
	g.entryBytes = 0
	g.callBytes = 0
}

// isDrained reports whether a snapshot of the state would replace a much larger one, of more than leastBytes.
// A drain adds little to the log, so the log's growth would leave the large snapshots on the servers for long. This is
// for the message broker, whose records are inside the snapshots; [pager.hasGarbage] is for those in pages.
func (g *growth) isDrained(s *state.State, leastBytes int) bool {
	return slices.ContainsFunc(g.kept[:], func(kept keptSnapshot) bool {
		return kept.bytes > leastBytes && kept.records > drainFactor*s.Records()
	})
}

// A byteCount counts the bytes that are written to it.
type byteCount int

func (c *byteCount) Write(p []byte) (int, error) {
	*c += byteCount(len(p))
	return len(p), nil
}
