package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
)

// DeadLetters returns the records that workers of the group have rejected, in the order in
// which they were rejected, each as it was last delivered. The result is empty if the group
// does not exist.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or the name is
// malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) DeadLetters(topic, group string) ([]ConsumerRecord, error) {
	if b.remote != nil {
		return ask[[]ConsumerRecord](b.remote, call{Op: "dead_letters", Topic: topic, Group: group})
	}
	letters, err := b.letters(topic, group)
	return recordsOf(letters), err
}

// letters returns the dead letters of a group in their order.
func (b *Broker) letters(topic, group string) (letters []*listedLetter, err error) {
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return nil, err
	}
	if g != nil && g.work != nil {
		letters = append(g.work.dead.all(), g.work.shelved.all()...)
	}
	t.mu.Unlock()
	return inOrder(letters), nil
}

func recordsOf(letters []*listedLetter) []ConsumerRecord {
	records := slices.Grow([]ConsumerRecord(nil), len(letters))
	for _, letter := range letters {
		records = append(records, letter.Record)
	}
	return records
}

// letterBytes returns what the dead letters count for the budget, including those that are offered again.
func (w *work) letterBytes() int {
	bytes := w.shelved.bytes()
	for _, letter := range w.dead.all() {
		bytes += letterSize(&letter.Record)
	}
	for _, p := range w.places {
		for i := range p.offered {
			bytes += letterSize(&p.offered[i])
		}
	}
	return bytes
}

// Redeliver makes [Consumer.Next] return the dead letters with these delivery numbers again,
// before other records of their partitions, and returns how many it has found. Their attempts
// are counted from 1 again. [Consumer.Poll] does not return them. [Deliveries] returns the
// numbers of a list of dead letters.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the name is
// malformed, a number is below 1 or there are more than [MaxDeadLetters], and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Redeliver(topic, group string, deliveries []int64) (int, error) {
	if b.remote != nil {
		return ask[int](b.remote, call{Op: "redeliver", Topic: topic, Group: group, Deliveries: deliveries})
	}
	return b.removeLetters(topic, group, deliveries, offer)
}

// Discard deletes the dead letters with these delivery numbers, and returns how many it has
// found. It fails like [Broker.Redeliver].
func (b *Broker) Discard(topic, group string, deliveries []int64) (int, error) {
	if b.remote != nil {
		return ask[int](b.remote, call{Op: "discard", Topic: topic, Group: group, Deliveries: deliveries})
	}
	return b.removeLetters(topic, group, deliveries, discard)
}

// removeLetters takes dead letters off the group's list, calls then with each of them, and
// returns their number.
func (b *Broker) removeLetters(topic, name string, deliveries []int64, then func(*topicState, *group, ConsumerRecord)) (int, error) {
	if err := b.topics.checkOpen(); err != nil {
		return 0, err
	}
	if err := broker.CheckCount("deliveries", len(deliveries), MaxDeadLetters); err != nil {
		return 0, err
	}
	for i, number := range deliveries {
		if err := checkDelivery(number); err != nil {
			return 0, batchError(err, "deliveries", "element", i)
		}
	}
	t, g, err := b.lockGroup(topic, name)
	if err != nil {
		return 0, err
	}
	defer t.mu.Unlock()
	if g == nil || g.work == nil {
		return 0, nil
	}
	letters := append(g.work.shelved.remove(deliveries), g.work.dead.remove(deliveries)...)
	for _, letter := range letters {
		then(t, g, letter.Record)
	}
	t.finish(g)
	return len(letters), nil
}

// offer makes Next deliver a dead letter again.
func offer(t *topicState, g *group, letter ConsumerRecord) {
	t.machine.countLetter(&letter, 0)
	letter.Attempt = 0
	p := &g.work.places[letter.Partition]
	p.offered = append(p.offered, letter)
	g.work.offered |= bit(letter.Partition)
	g.wake(letter.Partition)
}

func discard(t *topicState, g *group, letter ConsumerRecord) {
	g.work.places[letter.Partition].letters--
	t.countLetters(-letterSize(&letter))
}
