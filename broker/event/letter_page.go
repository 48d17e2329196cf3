package event

import (
	"cmp"
	"iter"
	"slices"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// FailuresAfter returns a page of [Broker.Failures]: the dead letters whose delivery numbers are above after, in the order
// of these numbers. Begin with 0, and go on with the number of the last letter until a page is empty. It has the limits
// and errors of [Broker.Peek].
func (b *Broker) FailuresAfter(topic, group string, after int64, maxRecords int) ([]Failure, error) {
	if b.remote != nil {
		return look[[]Failure](b.remote, call{Op: "failures_after", Topic: topic, Group: group, Delivery: after, Count: maxRecords})
	}
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return nil, err
	}
	defer t.mu.Unlock()
	if after < 0 {
		return nil, &broker.ArgumentError{Argument: "after", Reason: strconv.FormatInt(after, 10) + " is negative"}
	}
	if err := checkPage(maxRecords); err != nil || g == nil || g.work == nil {
		return nil, err
	}
	first := func(letters iter.Seq[Failure]) []Failure {
		return page(letters, maxRecords, func(f *Failure) *ConsumerRecord { return &f.Record })
	}
	listed := first(func(yield func(Failure) bool) {
		for letter := range g.work.dead.after(after) {
			if !yield(letter.Failure) {
				return
			}
		}
	})
	if g.work.shelved == nil {
		return listed, nil
	}
	both := slices.Concat(listed, first(g.work.shelved.after(after)))
	slices.SortFunc(both, func(a, b Failure) int { return cmp.Compare(a.Record.Delivery, b.Record.Delivery) })
	return first(slices.Values(both)), nil
}
