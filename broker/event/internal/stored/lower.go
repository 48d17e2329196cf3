package stored

import (
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// LowerTo removes the counts of level 8 if the level is lower. Otherwise one crash, stop or rewrite would keep the
// clients of that level from making a backup or a check.
func (s *State) LowerTo(level codec.Level) {
	if level >= codec.Incidents {
		return
	}
	for name, t := range s.Topics {
		t.Overfilled = 0
		s.Topics[name] = t
		if t.IDs != nil {
			shared := t.IDs.Runs // with the broker
			t.IDs.Runs = map[int64][]IDRun{}
			for node, runs := range shared {
				for _, run := range runs {
					run.ThinnedAt = 0
					t.IDs.Runs[node] = append(t.IDs.Runs[node], run)
				}
			}
		}
		for _, g := range t.Groups {
			for i := range g.Places {
				g.Places[i].Retries.Incidents = nil
				g.Places[i].LetterRetries.Incidents = nil
			}
			for _, w := range g.Windows {
				for i := range w.Slots {
					w.Slots[i].State.Retries.Incidents = nil
				}
			}
		}
	}
}
