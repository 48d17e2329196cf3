package progress

import (
	"slices"
	"sync"
	"time"
)

// cycleLead is how long before its stop a process begins to send records back to billing. A full cycle stands still,
// so it must end with the process.
const cycleLead = 3 * time.Second

// A deployment replaces some processes. The new ones start when all old ones have ended, so a handler may wait for room
// in a topic that no process serves.
type deployment struct {
	stopped chan struct{} // closed when the old processes have ended
}

func (s *simulation) deploy(t trouble) {
	for range t.count {
		var old []*process
		for p := range s.alive.Range {
			old = append(old, p.(*process))
		}
		size := max(len(old), 1)
		if s.isRolling {
			size = 1
		}
		for processes := range slices.Chunk(old, size) {
			s.replace(processes, t.length)
		}
		sleep(s.ctx, s.restart+20*time.Second)
	}
}

// replace stops the processes, and returns when they have ended. It kills those that outlast the grace period, except
// in memory.
func (s *simulation) replace(processes []*process, grace time.Duration) {
	began := s.ledger.now()
	d := &deployment{stopped: make(chan struct{})}
	defer close(d.stopped)
	for _, p := range processes {
		p.deployment.Store(d)
	}
	sleep(s.ctx, cycleLead)
	var stops sync.WaitGroup
	for _, p := range processes {
		stops.Go(func() {
			s.ledger.addStop(p)
			p.stop()
			if sleep(p.life, grace) && s.canCrash {
				p.crash(nil)
			}
			<-p.life.Done()
		})
	}
	stops.Wait()
	s.ledger.addRestart(began)
}
