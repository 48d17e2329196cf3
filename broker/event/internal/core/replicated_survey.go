package core

import "github.com/eventbroker/eventbroker/broker/event/internal/block"

// Survey adds all blocks in use to the survey. It reads none.
func (r *Replicated) Survey(s *block.Survey) {
	for _, t := range r.Broker.topics.all() {
		records := 0 // as in snapshot's keptCount
		for i := range t.partitions {
			p := &t.partitions[i]
			records += p.retained()
			if p.onDisk != nil { // the blocks of a log show in results, for example in where a history begins
				s.AddFixedQueue(p.onDisk)
			}
			if t.delays == nil {
				continue
			}
			records += t.delays.partitions[i].inMemory.count
			for _, run := range t.delays.partitions[i].runs {
				records += run.Records.Len()
				run.Survey(s)
			}
		}
		for _, g := range t.groupList {
			g.deliveries.deadOnDisk.Survey(s)
			isStopped := g.isPaused() || len(g.byName) == 0
			for i := range g.keys.allWindows() {
				records += g.window(i).records
				g.window(i).survey(s, isStopped)
			}
		}
		if t.ids != nil {
			t.ids.Survey(s, int64(records))
		}
	}
}

// survey lets only the entries that may stay for long cause a rewrite. Workers will soon settle the others.
func (w *window) survey(s *block.Survey, isStopped bool) {
	log := w.source.onDisk
	for _, e := range w.entries {
		mayStay := isStopped || e.Failures > 0 || e.Rests != 0 || e.Letter
		isInLog := log != nil && log.First <= e.Offset && e.Offset < log.End
		if e.Stored != nil && !isInLog {
			e.Survey(s, mayStay)
		}
		if e.backlog != nil {
			s.AddQueue(&e.backlog.onDisk, mayStay)
		}
	}
}
