package problem

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// checkReturning returns the problem of the records that keep ending their workers, if there is one (CL-18).
func (f *finder) checkReturning(t *topic, g *base.GroupStatus) []base.Problem {
	s := f.suspectsOf(t, g)
	if s.Returning == 0 {
		return nil
	}
	first := remote.RecordName{Partition: s.ReturningPartition, Offset: s.ReturningOffset}
	p := base.Problem{
		Kind:    base.ProblemStuck,
		Records: s.Returning,
		Text: "A record has come back without an attempt from three connections in a row. It may end its worker " +
			"each time, and so stop other keys.",
		Advice: "Look for an exit, a break or a hang in its handler; but a healthy job may also outlast each stop. " +
			"If the record is at fault, make it a dead letter: " + remote.RejectCommand(t.name, g.Name, first),
	}
	if s.Returning > 1 {
		p.Text += fmt.Sprintf(" That holds for %s, and the others may only have run beside the cause.",
			figure.Count(s.Returning, "record"))
	}
	if found := read(f, func() ([]base.PendingRecord, error) { return f.pendingAt(t, g, first) }); len(found) > 0 {
		p.Record = &found[0]
		p.Reason = found[0].Reason
	}
	return []base.Problem{p}
}
