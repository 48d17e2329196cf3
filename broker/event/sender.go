package event

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// A Sender sends a record or a batch for programs that must not wait in a call; others call [Broker.Send] or
// [Broker.SendMany]. The broker publishes as soon as there is room, unless the sender was stopped before.
type Sender struct {
	topic     Topic
	state     *topicState // of the topic when the record was sent
	record    entry
	partition int        // in which the record must be, or anyPartition, or manyPartitions
	batch     *sendBatch // in place of record and position, or nil

	position Position      // of the record, once it is published
	done     chan struct{} // closed when the wait ends; nil if there was room at once

	// The rest is for the queue.
	number    int           // tells which sender came first
	place     *list.Element // nil when the wait has ended
	published bool

	remote *queuedRecord // nil unless the queue is in a cluster
}

// Send publishes a record with a key, headers and a time, like [Broker.Send].
func (t *Topic) Send(ctx context.Context, payload string, o SendOptions) (Position, error) {
	if err := ctx.Err(); err != nil {
		return Position{}, err
	}
	position, s, err := t.startSend(ctx, payload, &o, o.Timeout != 0)
	if s != nil {
		s.waitAtMost(ctx, o.Timeout)
		position, err = s.Stop()
	}
	if err != nil {
		return Position{}, withEnd(ctx, err)
	}
	return position, nil
}

// withEnd adds the error of ctx to that of a call, if ctx has ended and nothing was published.
func withEnd(ctx context.Context, err error) error {
	if ended := ctx.Err(); ended != nil && !errors.Is(err, broker.ErrUnknownOutcome) {
		return fmt.Errorf("%w: %w", ended, err)
	}
	return err
}

// waitAtMost waits for room.
func (s *Sender) waitAtMost(ctx context.Context, timeout time.Duration) {
	switch {
	case s.done == nil || timeout == 0:
	case timeout == Forever:
		_ = s.Wait(ctx)
	default:
		limit, cancel := context.WithTimeout(ctx, timeout)
		_ = s.Wait(limit)
		cancel()
	}
}

// StartSend does the same as [Topic.Send], but does not wait: if there is no room, the record
// waits in a queue until you call [Sender.Stop], which returns the result. SendOptions.Timeout
// has no effect.
func (t *Topic) StartSend(payload string, o SendOptions) (*Sender, error) {
	position, s, err := t.startSend(context.Background(), payload, &o, true)
	if s == nil && err == nil {
		s = &Sender{position: position}
	}
	return s, err
}

// startSend allocates no Sender if a broker in memory has room. It then returns the position.
func (t *Topic) startSend(ctx context.Context, payload string, o *SendOptions, mayWait bool) (Position, *Sender, error) {
	if _, err := t.current(); err != nil {
		return Position{}, nil, err
	}
	if t.broker.remote != nil {
		s, err := t.broker.remote.startSend(ctx, t.Name(), payload, *o, mayWait)
		return Position{}, s, err
	}
	record, err := t.broker.newRecord(payload, o)
	if err != nil {
		return Position{}, nil, err
	}
	due, err := t.broker.dueAt(o)
	if err != nil {
		return Position{}, nil, err
	}
	s := Sender{topic: *t, record: record}
	if err := s.lock(func(state *topicState) (err error) {
		s.partition, err = o.partition(state)
		return err
	}); err != nil {
		return Position{}, nil, err
	}
	s.state.mu.quiet = true
	defer s.state.mu.unlockAndRing()
	if due != 0 {
		position, err := s.state.delay(s.partition, record, due)
		return position, nil, err
	}
	if s.state.send(&s) {
		return s.position, nil, nil
	}
	queued := new(s)
	s.state.enqueue(queued)
	return Position{}, queued, nil
}

// lock calls choose for the partitions, and locks the topic. If the topic was deleted just before it was
// locked, lock looks up the name again, because a deleted topic gets no room.
func (s *Sender) lock(choose func(*topicState) error) (err error) {
	for {
		if s.state, err = s.topic.current(); err != nil {
			return err
		}
		if err = choose(s.state); err != nil {
			return err
		}
		s.state.mu.Lock()
		if current, _ := s.topic.current(); current == s.state {
			return nil
		}
		s.state.mu.Unlock()
	}
}

// Wait waits until the record or batch is published, the sender stopped, the topic deleted or the broker
// closed. It returns the error of ctx if ctx ends first; the sender then keeps its place.
func (s *Sender) Wait(ctx context.Context) error {
	if s.done == nil {
		return nil
	}
	select {
	case <-s.done: // also if ctx has ended
		return nil
	default:
	}
	select {
	case <-s.done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Stop returns the position of the record if it was published. Otherwise it removes the record
// from the queue and returns an error, which matches [broker.ErrFull] if the topic still exists.
// For a batch, it returns the position of the first record.
func (s *Sender) Stop() (Position, error) {
	result, err := s.stop()
	if len(result.Positions) > 0 {
		return result.Positions[0], nil
	}
	return result.Position, err
}

// StopMany is [Sender.Stop], but returns the positions of all records.
func (s *Sender) StopMany() ([]Position, error) {
	result, err := s.stop()
	if err == nil && s.batch == nil {
		return []Position{result.Position}, nil
	}
	return result.Positions, err
}

func (s *Sender) result() sent {
	if s.batch != nil {
		return sent{Positions: s.batch.positions}
	}
	return sent{Position: s.position}
}

func (s *Sender) stop() (sent, error) {
	if s.remote != nil {
		return s.remote.stop()
	}
	if s.done == nil {
		return s.result(), nil
	}
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	if s.batch != nil && s.place != nil {
		defer s.state.sendWaiting() // later senders get the room that the batch has reserved
	}
	s.state.dequeue(s)
	if s.published {
		return s.result(), nil
	}
	current, err := s.topic.current()
	if err == nil && current != s.state {
		err = &broker.ArgumentError{Argument: "topic", Reason: strconv.Quote(s.state.name) + " was deleted"}
	}
	if err == nil {
		err = s.fullError()
	}
	return sent{}, err
}

// enqueue makes the sender wait for room.
func (t *topicState) enqueue(s *Sender) {
	if t.senders == nil {
		t.senders = map[int]*list.List{}
	}
	queue := t.senders[s.partition]
	if queue == nil {
		queue = list.New()
		t.senders[s.partition] = queue
	}
	t.hasBatches = t.hasBatches || s.batch != nil
	last := &t.lastSender
	if b := t.budget; b != nil {
		b.waiting[t], last = true, &b.lastSender
	}
	*last++
	s.number, s.place, s.done = *last, queue.PushBack(s), make(chan struct{})
}

// dequeue ends the wait of the sender, unless it has ended.
func (t *topicState) dequeue(s *Sender) {
	if s.place == nil {
		return
	}
	queue := t.senders[s.partition]
	queue.Remove(s.place)
	if queue.Len() == 0 {
		delete(t.senders, s.partition)
		t.hasBatches = t.hasBatches && s.batch == nil
	}
	s.place = nil
	close(s.done)
}

// sendWaiting publishes the records of all senders for which there is room now.
func (t *topicState) sendWaiting() {
	if t.budget != nil {
		t.budget.sendWaiting()
		return
	}
	for s := t.nextSender(); s != nil; s = t.nextSender() {
		s.publish()
	}
}

// publish ends the wait of a sender that has room.
func (s *Sender) publish() {
	if t := s.state; t.hasBatches {
		r := t.roomFor(s)
		t.place(s, &r)
	} else {
		t.send(s)
	}
	s.published = true
	s.state.dequeue(s)
}

// earlier returns the sender that came first. Either may be nil.
func earlier(a, b *Sender) *Sender {
	if a == nil || b != nil && b.number < a.number {
		return b
	}
	return a
}

// nextSender returns the earliest sender that has room, or nil.
func (t *topicState) nextSender() *Sender {
	if t.hasBatches {
		return t.nextAmongBatches()
	}
	var next *Sender
	for partition, queue := range t.senders {
		if _, found := t.findRoom(partition); found {
			next = earlier(next, queue.Front().Value.(*Sender))
		}
	}
	return next
}

// dequeueAll ends the wait of all senders, because the topic does not exist any more.
func (t *topicState) dequeueAll() {
	for _, queue := range t.senders {
		for queue.Len() > 0 {
			t.dequeue(queue.Front().Value.(*Sender))
		}
	}
}

func partitionName(partition int) string {
	if partition == anyPartition {
		return "every partition"
	}
	return "partition " + strconv.Itoa(partition)
}

// fullError says which group is behind in the partition. what begins the message.
func (t *topicState) fullError(partition int, what string) error {
	if b := t.budget; b != nil && b.stored.all >= b.max {
		return b.fullError()
	}
	partition = max(partition, 0)
	behind := "no group has joined, so it keeps all records"
	base := t.earliest(partition)
	for _, group := range slices.Sorted(maps.Keys(t.groups)) {
		if g := t.groups[group]; g.committed[partition] == base {
			behind = fmt.Sprintf("group %q has not acknowledged offset %d of partition %d", group, base, partition)
			if g.keyed != nil && t.opensAt(g, partition) == never {
				behind += fmt.Sprintf(", because %d earlier records are not settled", g.keyed.windows[partition].records)
			}
			break
		}
	}
	return fmt.Errorf("%w: %s of topic %q: %s", broker.ErrFull, what, t.name, behind)
}
