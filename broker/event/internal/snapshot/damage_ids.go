package snapshot

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// salvageIDs follows the salvage of the topic's records, which has had these losses. firstKept is from before that.
//
// The topic forgets the ids of lost records, so that their senders can send them again. It gets the ids of a damaged
// block back from the records that it still keeps.
func (s *salvager) salvageIDs(losses []remote.Loss, firstKept []int64) {
	ids := s.topic.IDs
	if ids == nil {
		return
	}
	inDamaged, isIntact := s.checkIDs()
	hasLostRecords := make([]bool, len(s.topic.Partitions))
	for _, loss := range losses {
		if loss.Kind == remote.LostRecords || loss.Kind == remote.LostHeldBack {
			hasLostRecords[loss.Partition] = true
			isIntact = false
		}
		isIntact = isIntact && loss.Kind != remote.LostHistory // the retained records may have new offsets
	}
	if isIntact {
		return
	}
	s.readIDs(firstKept, func(b stored.IDBlock) bool { return s.isDamaged(b.Block) })
	lost, restored := relocateIDs(ids, s.keptIDs(), func(p stored.IDPlace) bool {
		return !p.Gone && hasLostRecords[p.Partition] && p.Offset >= firstKept[p.Partition]
	})
	s.addDelayedIDs()
	s.lose(remote.Loss{Kind: remote.LostIDs, Count: lost + max(inDamaged-restored, 0)})
}

// checkIDs reads all blocks of the ids, and returns how many ids the damaged ones had.
func (s *salvager) checkIDs() (inDamaged int64, isIntact bool) {
	isIntact = true
	runs := s.topic.IDs.Runs
	for _, node := range slices.Sorted(maps.Keys(runs)) {
		for _, run := range runs[node] {
			isIntact = !s.isDamaged(run.Filter) && isIntact
			for b := range run.AllBlocks {
				if s.isDamaged(b.Block) {
					inDamaged += int64(b.Len())
				}
			}
		}
	}
	return inDamaged, isIntact && inDamaged == 0
}

// addDelayedIDs adds the ids of the delayed records in runs to the recent ids, because readIDs has left them out.
func (s *salvager) addDelayedIDs() {
	if s.topic.Delays == nil {
		return
	}
	ids := s.topic.IDs
	var delayed []stored.ID
	for i, q := range s.topic.Delays.Partitions {
		for k := range q.Runs {
			for d := range runRecords(&q.Runs[k], s.from) {
				if hash := d.Record.IDHash(); !hash.IsZero() {
					delayed = append(delayed, ids.DelayedID(hash, i, &d))
				}
			}
		}
	}
	ids.Recent = newestIDs(append(delayed, ids.Recent...))
}
