package problem

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// checkReturning returns a problem for each of the first records that keep returning (CL-18). The broker cannot tell
// which of them ends its worker, so it must not show just one.
func (f *finder) checkReturning(t *topic, g *base.GroupStatus) (found []base.Problem) {
	s := f.suspectsOf(t, g)
	text := "A record has come back without an attempt from three connections in a row. It may end its worker each " +
		"time, and so stop other keys."
	if s.Returning > 1 {
		text += fmt.Sprintf(" But it is one of %s, so it may only have run beside the cause; pending lists them.",
			figure.Count(s.Returning, "such record"))
	}
	for _, name := range s.FirstReturning {
		command := remote.RejectCommand(s.Address, t.name, g.Name, name)
		p := base.Problem{
			Kind:    base.ProblemStuck,
			Records: 1,
			Text:    text,
			Advice: "Look for an exit, a break or a hang in its handler; but a healthy job may also outlast each " +
				"stop. If the record is at fault, make it a dead letter: " + command,
		}
		records := read(f, func() ([]base.PendingRecord, error) { return f.pendingAt(t, g, name) })
		if len(records) > 0 {
			p.Record = &records[0]
			p.Reason = records[0].Reason
		}
		found = append(found, p)
	}
	return found
}
