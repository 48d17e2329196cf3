package machine

import (
	"cmp"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// apply hands a call to the core. It has a case for each operation of the table. The type of a result is stored
// in logs, and is the type that the client asks for.
func (m *stateMachine) apply(op *protocol.Operation, direct *protocol.Direct) (_ any, err error) {
	c := &direct.Call
	r := m.core
	b := &r.Broker
	switch op { // it compares from the top, so the frequent operations come first
	case protocol.Next:
		direct.Next, err = m.next(c, base.Taken{Settled: direct.Next.Settled[:0], Records: direct.Next.Records[:0]})
		return &direct.Next, err
	case protocol.Poll:
		direct.Polled, err = m.poll(c, direct.Polled.Items[:0])
		return &direct.Polled, err
	case protocol.Ack, protocol.Retry:
		return r.Settle(c.NamedMember(), c.Partition, c.Offset, op == protocol.Ack)
	case protocol.AckMany:
		return m.ackMany(c)

	case protocol.Publish:
		direct.Published, err = m.publish(c)
		return &direct.Published, err
	case protocol.PublishMany:
		return m.publishMany(c)
	case protocol.Send, protocol.StartSend:
		direct.Sent, err = m.send(c, op == protocol.StartSend)
		return &direct.Sent, err
	case protocol.SendMany, protocol.StartSendMany:
		direct.Sent, err = r.SendMany(c.Topic, c.Records, op == protocol.StartSendMany)
		m.limitWait(c, direct.Sent)
		return &direct.Sent, err
	case protocol.StopSend:
		return m.stopSend(c)
	case protocol.ExpireSends:
		return true, nil
	case protocol.Overfill:
		return r.Overfill(), nil
	case protocol.Cancel:
		return b.Cancel(c.Topic, c.ID)
	case protocol.CancelKeepingID:
		return b.CancelKeepingID(c.Topic, c.ID)
	case protocol.Forget:
		return b.Forget(c.Topic, c.ID)
	case protocol.EndDelay:
		return b.EndDelay(c.Topic, c.ID)
	case protocol.EndDelays:
		return b.EndDelays(c.Topic, *cmp.Or(c.Ending, &base.DelayEnding{}))
	case protocol.SetIDWindow:
		return b.SetIDWindow(c.Topic, c.Window)

	case protocol.Create:
		isNew, err := b.Create(c.Topic, c.Count)
		return protocol.Created{IsNew: isNew, Partitions: r.Partitions(c.Topic)}, err
	case protocol.CreateWith:
		isNew, newGroups, missed, err := b.CreateWith(c.Topic, c.Count, c.Groups, c.Order)
		topic := protocol.Created{IsNew: isNew, Partitions: r.Partitions(c.Topic)}
		return protocol.CreatedWith{Topic: topic, NewGroups: newGroups, Missed: missed}, err
	case protocol.DeleteTopic:
		return b.DeleteTopic(c.Topic)
	case protocol.CreateGroup:
		return b.CreateGroup(c.Topic, c.Group, c.Order)
	case protocol.DeleteGroup:
		return b.DeleteGroup(c.Topic, c.Group)
	case protocol.Seek:
		return b.Seek(c.Topic, c.Group, c.Partition, c.Offset)
	case protocol.Redeliver:
		return b.Redeliver(c.Topic, c.Group, c.Deliveries)
	case protocol.Discard:
		return b.Discard(c.Topic, c.Group, c.Deliveries)

	case protocol.Pause, protocol.Resume:
		return b.SetPaused(c.Topic, c.Group, op == protocol.Pause)
	case protocol.RetryNow:
		return b.RetryNow(c.Topic, c.Group, nil)
	case protocol.RetryRecordNow:
		return b.RetryNow(c.Topic, c.Group, &base.Position{Partition: c.Partition, Offset: c.Offset})
	case protocol.Reject:
		return b.Reject(c.Topic, c.Group, c.Partition, c.Offset)
	case protocol.RejectID:
		return b.RejectID(c.Topic, c.Group, c.ID)
	case protocol.Retain:
		return b.Retain(c.Topic, *cmp.Or(c.Retention, &base.Retention{}))
	case protocol.CreateGroupAt:
		return b.CreateGroupAt(c.Topic, c.Group, c.Offset, c.Order)
	case protocol.SeekTo:
		return b.SeekTo(c.Topic, c.Group, c.Offset)

	case protocol.Join:
		return r.Join(c.NamedMember(), c.Room)
	case protocol.JoinNew:
		added, err := m.joinNew(c, nil)
		return protocol.JoinedNew{Joined: added.Joined, Missed: added.Missed}, err
	case protocol.JoinWith:
		return m.joinNew(c, cmp.Or(c.Rules, &base.Rules{}))
	case protocol.Leave:
		return r.Leave(c.NamedMember(), c.Reason)

	case protocol.GiveBack:
		r.GiveBack(c.Topic, c.Group, c.Stamp)
		return true, nil
	case protocol.SetOverdue:
		return true, r.Crashes.SetOverdue(c.NamedMember(), c.Positions)
	case protocol.SetStopping:
		r.Crashes.SetStopping(c.NamedMember())
		return true, nil
	case protocol.TakeUnlogged:
		return r.TakeUnlogged(c.NamedMember(), c.Count)
	case protocol.Quarantine:
		return r.Quarantine(core.BlockUse{Topic: c.Topic, Group: c.Group, Partition: c.Partition, Entry: c.Offset}), nil
	case protocol.ShedHistory:
		return r.ShedHistory(), nil
	case protocol.CountDuplicates:
		r.CountDuplicates(c.Topic, c.Count)
		return true, nil

	case protocol.PlanSeek, protocol.RepairSeek:
		return r.RepairSeek(c.Topic, c.Group, cmp.Or(c.Seek, &remote.Seek{}), op == protocol.PlanSeek)
	case protocol.FindStart:
		return inspect.FindStart(b, c.Topic, c.Group, c.Partition, c.Offset)
	case protocol.PlanDelete:
		return r.PlanDelete(c.Topic, c.Group)
	case protocol.RepairDelete:
		return r.RepairDelete(c.Topic, c.Group, c.Loss)
	case protocol.SetMaxBytes:
		return r.SetMaxBytes(c.Offset)

	case protocol.Topic:
		_, err := b.Topic(c.Topic)
		return true, err
	case protocol.Topics:
		return b.Topics()
	case protocol.Groups:
		return b.Groups(c.Topic)
	case protocol.Describe:
		return inspect.Describe(b, c.Topic)
	case protocol.Details:
		return inspect.Details(b, c.Topic)
	case protocol.DeadLetters:
		return b.DeadLetters(c.Topic, c.Group)
	case protocol.Failures:
		if direct.ReadFailures != nil {
			return true, b.ReadFailures(c.Topic, c.Group, direct.ReadFailures)
		}
		return b.Failures(c.Topic, c.Group)
	case protocol.Backlog:
		return r.Backlog(c.Topic, c.Group, c.Blockers())
	case protocol.Ownership:
		return r.Ownership(c.NamedMember(), c.Stamp)
	case protocol.Paused:
		return r.Paused(c.Topic, c.Group, c.Partition, c.Delivery), nil
	case protocol.Progress:
		return b.Progress(c.Topic, c.Group)

	case protocol.Inspect:
		return inspect.Status(b, c.Topic)
	case protocol.InspectAll:
		return inspect.StatusOfAll(b)
	case protocol.Pending:
		if len(c.Positions) > 0 { // this needs no level, because no log has a query, and the whole list will also do
			return inspect.OutlinePending(b, c.Topic, c.Group, c.Count, c.Positions[0], c.ID)
		}
		return inspect.Pending(b, c.Topic, c.Group, c.Count)
	case protocol.Peek:
		return inspect.Peek(b, c.Topic, c.Group, c.Partition, c.Offset, c.Count)
	case protocol.FailuresAfter:
		return inspect.FailuresAfter(b, c.Topic, c.Group, c.Delivery, c.Count)
	case protocol.Delayed:
		return inspect.Delayed(b, c.Topic, c.Now, c.Offset, c.Count)
	case protocol.IsPaused:
		return b.IsPaused(c.Topic, c.Group)
	case protocol.History:
		return inspect.History(b, c.Topic)
	case protocol.WaitingSends:
		return b.WaitingSends(c.Topic)
	case protocol.Suspects:
		return r.Isolation.Suspects(), nil
	case protocol.Queued:
		return b.Queued(c.Topic)
	case protocol.HoldsUp:
		return b.HoldsUp(c.Topic, c.Group, c.Partition, c.Offset)
	case protocol.FindRecord:
		return inspect.Find(b, c.Topic, c.ID)
	}
	_, err = b.Topic(c.Topic) // the replicas of every release report an unknown topic first
	return nil, cmp.Or[error](err, remote.ErrMalformed)
}

func (m *stateMachine) joinNew(c *protocol.Call, rules *base.Rules) (base.AddedMember, error) {
	added, err := m.core.JoinNew(c.NamedMember(), rules)
	if err == nil {
		m.undo = undo{op: protocol.Leave, topic: c.Topic, group: c.Group, member: c.Member, joined: added.Joined}
	}
	return added, err
}

func (m *stateMachine) publish(c *protocol.Call) (int64, error) {
	t, err := m.core.Broker.Topic(c.Topic)
	if err != nil {
		return 0, err
	}
	return t.Publish(c.Partition, c.Payload)
}

func (m *stateMachine) publishMany(c *protocol.Call) ([]int64, error) {
	t, err := m.core.Broker.Topic(c.Topic)
	if err != nil {
		return nil, err
	}
	return t.PublishMany(nil, c.Messages)
}

func (m *stateMachine) send(c *protocol.Call, mayWait bool) (base.Sent, error) {
	if c.Send == nil {
		return base.Sent{}, remote.ErrMalformed
	}
	sent, err := m.core.Send(c.Topic, c.Payload, *c.Send, mayWait)
	m.limitWait(c, sent)
	return sent, err
}

// limitWait sets the deadline and the undo of a call that waits for room.
func (m *stateMachine) limitWait(c *protocol.Call, sent base.Sent) {
	if sent.Waiting != 0 {
		m.core.LimitWait(c.Timeout)
		m.undo = undo{op: protocol.StopSend, stamp: sent.Waiting}
	}
}

// stopSend returns a receipt, or a list of receipts for a batch.
func (m *stateMachine) stopSend(c *protocol.Call) (any, error) {
	receipts, isBatch, err := m.core.StopSend(c.Stamp)
	if err != nil || isBatch {
		return receipts, err
	}
	return receipts[0], nil
}

func (m *stateMachine) poll(c *protocol.Call, dst []base.Record) (protocol.Sized[base.Record], error) {
	records, need, err := m.core.Poll(dst, c.NamedMember(), c.Count, c.Room)
	if len(records) > 0 {
		m.undoDeliveries(c)
	}
	return protocol.Sized[base.Record]{Items: records, Need: need}, err
}

func (m *stateMachine) ackMany(c *protocol.Call) ([]bool, error) {
	consumer, err := m.core.Broker.Consumer(c.Topic, c.Group, c.Member)
	if err != nil {
		return nil, err
	}
	return consumer.AckMany(nil, c.Positions)
}

func (m *stateMachine) next(c *protocol.Call, dst base.Taken) (base.NextResult, error) {
	o := base.NextOptions{Room: c.Room, Now: c.Now, Reason: c.Reason}
	batch := base.Batch{State: c.Batch, Failed: c.Shared}
	result, err := m.core.Next(dst, c.NamedMember(), c.Settlements, c.Count, o, batch)
	if len(result.Records) > 0 {
		m.undoDeliveries(c)
	}
	return result, err
}

// undoDeliveries sets the undo that gives back the records of the current call.
func (m *stateMachine) undoDeliveries(c *protocol.Call) {
	m.undo = undo{op: protocol.GiveBack, topic: c.Topic, group: c.Group, stamp: m.core.Number()}
}
