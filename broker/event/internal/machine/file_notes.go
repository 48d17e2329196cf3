package machine

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call that cancels or replaces a delayed record in a block has a short frame, but is the slowest to replay. So a
// journal has only as many as take about the time that opening the file takes anyway. That grows with the checkpoint.
const (
	minSearches    = 48
	bytesPerSearch = 384 // of the saved state
)

// maxNoteBytes returns the size above which notes are not worth encoding: the journal has no room for them, or a
// checkpoint is cheaper. A journal's room grows with the saved state.
func (m *fileMachine) maxNoteBytes() int { return min(max(4*m.loadedSize, 256<<10), 4<<20) }

// openNotebook precedes each change.
func (m *fileMachine) openNotebook(e *remote.Entry, isReplay bool) {
	switch {
	case isReplay:
		m.notebook.Recall(e.Notes)
	case e.Level >= stored.NotesLevel:
		m.notebook.Take()
	}
}

// closeNotebook gives the outcome its notes. unsaved is the estimate from before the change.
func (m *fileMachine) closeNotebook(e *remote.Entry, isReplay bool, unsaved int64, out *remote.Outcome) {
	if out.Effect != remote.Nothing && e.Level >= stored.NotesLevel && !m.notebook.IsEmpty() {
		m.searches += m.notebook.DelayedSearches()
		if !isReplay {
			// A payload that moves from a block into memory must be saved again, so the estimate shows it.
			notes, isComplete := m.notebook.Encode(m.Unsaved() > unsaved, m.maxNoteBytes())
			out.Notes = notes
			out.NeedsCheckpoint = !isComplete || m.searches > minSearches+m.loadedSize/bytesPerSearch
		}
	}
	m.notebook.Close()
}
