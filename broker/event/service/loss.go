package service

import (
	"context"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// If a process ends while its handlers run, the group counts a failed attempt for their records, because one of them
// may have crashed it. But a deployment also ends processes, and should not turn slow, healthy records into dead
// letters. So a service tells its group when it is told to stop (CL-12).
//
// For example, a process gets SIGTERM, and SIGKILL 30 seconds later, while a handler needs a minute. The service
// announces its stop at the first signal. After the kill, another process gets the record with the same attempt number,
// and logs why the record comes again.
//
// Invariants:
//
//   - A service announces its stop at most once, and only in a file or on a cluster.
//   - A service that has failed announces nothing, because the cause of its failure may yet crash the process.

// A StoppingMember is a [Member] of a file or a cluster, which can distinguish a stop from a crash (CL-12).
type StoppingMember interface {
	Member
	// SetStopping makes the loss of the process cost the member's records no attempt. In an outage, the connection
	// repeats the call.
	SetStopping(ctx context.Context) error
}

// announceStop tells the group that a kill may follow, if handlers run. The caller holds the lock.
func (s *Service) announceStop() {
	member, ok := s.member.(StoppingMember)
	if !ok || s.group.Home == "" || s.wasToldToStop || s.closed || s.reason != nil {
		return
	}
	s.wasToldToStop = true
	if len(s.held)+len(s.limits.overdue) == 0 {
		return
	}
	s.announcesStop = true
	go func() { // because a stop returns at once
		_ = member.SetStopping(s.membership) // the workers' own calls report errors
		s.locked(func() { s.announcesStop = false })
	}()
}

// KeepsReturning is the [Record.LastLoss] of a record that may end each of its workers (CL-18).
const KeepsReturning = "three connections in a row have given it back as their workers ended; it may stop other keys"

// describeLoss returns the log entry for a record whose last delivery has ended with its process or its worker, or nil.
// The worker logs it before it calls the handler, which may end this process, too.
func (s *Service) describeLoss(r *Record) *notice.Entry {
	if r.LastLoss == "" || !s.admit(lossLine) {
		return nil
	}
	e := s.describeRecord("record comes again after a lost process", r)
	e.Attributes = append(e.Attributes, slog.String("detail", r.LastLoss),
		slog.String("home", s.group.Address)) // in a loop of crashes, the entry of a run may come too late
	if r.LastLoss == KeepsReturning {
		e.Message = "record keeps coming back without an attempt"
		name := remote.RecordName{Partition: r.Partition, Offset: r.Offset}
		reject := remote.RejectCommand(s.group.Address, s.group.Topic, s.group.Name, name)
		e.Attributes = append(e.Attributes, slog.String("advice", "if it ends its worker, run: "+reject))
	}
	return e
}
