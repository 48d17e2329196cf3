package progress

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A quitter is a record that ends its process cleanly, so that it comes back without an attempt. It may stop other keys
// until the operator finds and rejects it.

// returns counts from how many connections in a row a record has come back without an attempt.
type returns struct {
	count     int
	last      *process // that has given it back
	attempt   int      // the number that the record had in all of them
	crashes   int      // of the whole run until the first of them
	isOverdue bool     // a handler has got the record after maxReturns
}

// begin notes a call of the handler. Any crash ends the row, because the ledger may not know all that it has cost.
func (r *returns) begin(attempt, crashes int) {
	if attempt != r.attempt || crashes != r.crashes {
		*r = returns{attempt: attempt, crashes: crashes}
	}
	r.isOverdue = r.count >= maxReturns
}

func (r *returns) add(p *process) {
	if p != r.last { // another loop of the process may have taken the record before the exit
		r.last = p
		r.count++
	}
}

// quit ends the process in the way of the quitter k, and returns the error of its handler.
func (p *process) quit(a *attempt, k *task) error {
	defer p.ledger.addRestart(a.began)
	switch k.behavior {
	case leaving:
		return errLeaves
	case stalling:
		p.stop()
		sleep(p.life, time.Second)
		p.crash(nil)
	default:
		p.exit()
	}
	return errSick
}

// sendQuitters returns when the operator has rejected them all.
func (s *simulation) sendQuitters(t trouble, b behavior) {
	s.sendBurst(t, record{behavior: b, takes: 200 * time.Millisecond})
	const interval = 3*time.Second + 7*time.Microsecond // odd, so that no call is under way
	for left := t.count; left > 0 && sleep(s.ctx, interval); {
		if k, at := s.ledger.findQuitter(b); k != nil {
			s.checkNamed(k, at)
			if s.reject(k, at) {
				left--
			}
		}
	}
}

// checkNamed has the eighth sentence.
func (s *simulation) checkNamed(k *task, at event.Position) {
	problems, err := s.operator.Problems()
	s.check(problems, err)
	isShown := slices.ContainsFunc(problems, func(p event.Problem) bool {
		if p.Group != k.stage.group() || p.Record == nil || !strings.Contains(p.Advice, "reject") {
			return false
		}
		return p.Record.Record.Partition == at.Partition && p.Record.Record.Offset == at.Offset
	})
	l := s.ledger
	l.mu.Lock()
	defer l.mu.Unlock()
	isLogged := slices.ContainsFunc(l.log, func(line string) bool {
		return strings.Contains(line, "key="+k.key) && strings.Contains(line, "keeps coming back")
	})
	if !isShown || !isLogged {
		l.unnamed = append(l.unnamed, fmt.Sprintf("%v at %v, after %d returns: in the problems %v, in the log %v",
			k, rounded(l.now()), k.returns.count, isShown, isLogged))
	}
}

// findQuitter returns a quitter that the broker must have named by now, or nil.
func (l *ledger) findQuitter(b behavior) (*task, event.Position) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, k := range l.tasks {
		if k.behavior == b && !k.isRejected && k.returns.isOverdue && k.returns.crashes == len(l.crashes) {
			return k, k.position
		}
	}
	return nil, event.Position{}
}

// Write gets a line of the log.
func (l *ledger) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.log = append(l.log, string(line))
	l.trace("%s", strings.TrimSpace(string(line)))
	return len(line), nil
}
