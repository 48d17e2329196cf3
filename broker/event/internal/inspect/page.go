package inspect

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
)

// pageBytes is the size of records with which a page ends.
const pageBytes = 4 << 20

// Peek returns a page of the partition's records from the offset on: all of them if group is empty, and
// otherwise those that the group has not settled (EX-31).
func Peek(b *core.Broker, topic, group string, partition int, offset int64, limit int) ([]base.ConsumerRecord, error) {
	v, err := b.View(topic)
	if err != nil {
		return nil, err
	}
	defer v.Close()
	if group != "" {
		if err := b.Limits().CheckName("group", group); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(v.CheckPosition(partition, offset), checkLimit(limit)); err != nil {
		return nil, err
	}
	records := v.Records(partition, offset)
	if group != "" {
		g, found := v.Group(group)
		if !found {
			return nil, nil
		}
		records = g.Unsettled(partition, offset)
	}
	return page(records, limit, func(r *base.ConsumerRecord) *base.ConsumerRecord { return r }), nil
}

// Delayed returns a page of the delayed records that come after this place (EX-41).
func Delayed(
	b *core.Broker, topic string, afterDue time.Time, afterSequence int64, limit int,
) ([]base.DelayedRecord, error) {
	v, err := b.View(topic)
	if err != nil {
		return nil, err
	}
	defer v.Close()
	if err := cmp.Or(base.CheckTime("after_due", afterDue), checkLimit(limit)); err != nil {
		return nil, err
	}
	if afterSequence < 0 {
		return nil, base.Invalid("after_sequence", "%d is negative", afterSequence)
	}
	records := v.Delayed(afterDue.UnixMilli(), afterSequence, limit)
	return page(records, limit, func(d *base.DelayedRecord) *base.ConsumerRecord { return &d.Record }), nil
}

// FailuresAfter returns a page of the dead letters whose delivery numbers are above after (EX-32).
func FailuresAfter(b *core.Broker, topic, group string, after int64, limit int) ([]base.Failure, error) {
	invalid := checkLimit(limit)
	if after < 0 {
		invalid = base.Invalid("after", "%d is negative", after)
	}
	return readGroup(b, topic, group, invalid, func(g core.GroupView) []base.Failure {
		first := func(failures iter.Seq[base.Failure]) []base.Failure {
			return page(failures, limit, func(f *base.Failure) *base.ConsumerRecord { return &f.Record })
		}
		inMemory, onDisk := g.DeadLettersAfter(after)
		both := append(first(inMemory), first(onDisk)...)
		slices.SortFunc(both, func(a, b base.Failure) int { return cmp.Compare(a.Record.Delivery, b.Record.Delivery) })
		return first(slices.Values(both))
	})
}

// readGroup returns the list that read makes, or nil if the group does not exist. invalid is the error about the
// call's other arguments, or nil; an error about the topic or the group comes first.
func readGroup[Item any](
	b *core.Broker, topic, group string, invalid error, read func(core.GroupView) []Item,
) ([]Item, error) {
	v, err := b.View(topic)
	if err != nil {
		return nil, err
	}
	defer v.Close()
	if err := cmp.Or(b.Limits().CheckName("group", group), invalid); err != nil {
		return nil, err
	}
	if g, found := v.Group(group); found {
		return read(g), nil
	}
	return nil, nil
}

// FillsPage reports whether the records reach a limit with which every page ends.
func FillsPage(records []base.PendingRecord) bool {
	size := 0
	for i := range records {
		size += base.BudgetSize(&records[i].Record)
	}
	return size >= pageBytes || len(records) >= base.MaxPage
}

func checkLimit(limit int) error { return broker.CheckRange("max_records", limit, 1, base.MaxPage) }

// page returns the first items, up to the limit or pageBytes. It asks for no further item.
func page[Item any](items iter.Seq[Item], limit int, recordOf func(*Item) *base.ConsumerRecord) []Item {
	var first []Item
	size := 0
	for item := range items {
		first = append(first, item)
		size += base.BudgetSize(recordOf(&first[len(first)-1]))
		if len(first) == limit || size >= pageBytes {
			break
		}
	}
	return first
}

// FindStart returns the offset from which [Peek] shows the records of this start.
func FindStart(b *core.Broker, topic, group string, partition int, start int64) (int64, error) {
	v, err := b.View(topic)
	if err != nil {
		return 0, err
	}
	defer v.Close()
	if err := cmp.Or(v.CheckPosition(partition, 0), base.CheckStart(start)); err != nil {
		return 0, err
	}
	return v.FindStart(group, partition, start), nil
}
