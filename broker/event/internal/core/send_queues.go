package core

import (
	"container/list"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// senderQueues has the senders that wait for room in a topic. The zero value is empty.
type senderQueues struct {
	byPartition map[int]*list.List // Sender.partition => its queue of *Sender, which is never empty
	batches     *list.List         // the queue of manyPartitions, or nil; each send asks for it, so it saves a lookup
}

func (q *senderQueues) isEmpty() bool { return len(q.byPartition) == 0 }

func (q *senderQueues) hasBatches() bool { return q.batches != nil }

func (q *senderQueues) add(s *Sender) {
	if q.byPartition == nil {
		q.byPartition = map[int]*list.List{}
	}
	queue := q.byPartition[s.partition]
	if queue == nil {
		queue = list.New()
		q.byPartition[s.partition] = queue
	}
	if s.batch != nil {
		q.batches = queue
	}
	s.element = queue.PushBack(s)
}

func (q *senderQueues) remove(s *Sender) {
	queue := q.byPartition[s.partition]
	queue.Remove(s.element)
	if queue.Len() == 0 {
		delete(q.byPartition, s.partition)
		if s.batch != nil {
			q.batches = nil
		}
	}
	s.element = nil
}

// dequeueAll ends the wait of all senders, because the topic does not exist any more.
func (q *senderQueues) dequeueAll() {
	for _, queue := range q.byPartition {
		for queue.Len() > 0 {
			queue.Front().Value.(*Sender).dequeue()
		}
	}
}

// nextAmongBatches is [topicState.nextSender] for a topic in which batches wait. r is the free room.
func (q *senderQueues) nextAmongBatches(r room) *Sender {
	singles := make([]*Sender, 0, base.MaxPartitions+1) // the first sender of each queue
	for partition, queue := range q.byPartition {
		if partition != manyPartitions {
			singles = append(singles, queue.Front().Value.(*Sender))
		}
	}
	slices.SortFunc(singles, compareSenders)
	batches := q.batches.Front()
	for r.all > 0 && (batches != nil || len(singles) > 0) {
		var s *Sender
		if batches == nil || (len(singles) > 0 && singles[0].number < batches.Value.(*Sender).number) {
			s = singles[0]
			singles = singles[1:]
		} else {
			s = batches.Value.(*Sender)
			batches = batches.Next()
		}
		if r.fits(s) {
			return s
		}
		if s.batch != nil {
			r.reserve(s.batch)
		}
	}
	return nil
}

// nextDuringReplay is [topicState.nextSender] without batches. It gets the free room, because during a replay each call
// of hasRoom may read all partitions.
func (q *senderQueues) nextDuringReplay(r room) (next *Sender) {
	for partition, queue := range q.byPartition {
		if r.fitsOne(partition) {
			next = earlier(next, queue.Front().Value.(*Sender))
		}
	}
	return next
}

// firstInTheWay returns the batch whose reservation keeps the sender from free room, or nil. If that batch waits
// only for another reservation, it returns the batch at the start of this chain. Some batch must be waiting.
func (q *senderQueues) firstInTheWay(s *Sender, free room) (first *Sender) {
	for batch := q.reservedAgainst(s, free); batch != nil; batch = q.reservedAgainst(batch, free) {
		first = batch
	}
	return first
}

// reservedAgainst returns the first batch after whose reservation the sender no longer fits. It returns nil if the
// sender does not even fit without reservations, or fits in spite of them.
func (q *senderQueues) reservedAgainst(s *Sender, r room) *Sender {
	if !r.fits(s) {
		return nil
	}
	for e := q.batches.Front(); e != nil && e != s.element; e = e.Next() {
		other := e.Value.(*Sender)
		r.reserve(other.batch)
		if !r.fits(s) {
			return other
		}
	}
	return nil
}
