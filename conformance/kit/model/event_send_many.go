package model

import (
	"cmp"
	"fmt"
	"slices"
)

// validateRecords checks each record of send_many like the arguments of send (EX-33).
func (e *Event) validateRecords(value any) ([]eventCall, error) {
	list, err := e.validateLength("records", value)
	if err != nil {
		return nil, err
	}
	batch := make([]eventCall, len(list))
	for i, element := range list {
		record, _ := element.(map[string]any)
		err := e.validateArgument(&batch[i], "payload", record["payload"])
		if err == nil {
			err = e.validateSend(&batch[i], record)
		}
		if err == nil && batch[i].latest && repeatsID(batch, i) {
			err = &InvalidArgument{"latest", "an earlier record has the same id"}
		}
		if err != nil {
			return nil, ofElement(err, "records", fmt.Sprint("record ", i))
		}
	}
	return batch, nil
}

func (e *Event) validateSendManyOptions(value any) error {
	options, _ := value.(map[string]any)
	_, err := integer("timeout", cmp.Or[any](options["timeout"], int64(0)), e.Rules.Timeout)
	return err
}

// validateFit chooses the partitions for the keys, and refuses a batch that can never fit. Duplicates count, too
// (EX-40).
func (e *Event) validateFit(c eventCall, topic *EventTopic) error {
	var bytes int64
	for i := range c.batch {
		if e.MaxBytes > 0 && bytes >= e.MaxBytes {
			return &InvalidArgument{"records", "exceed max_bytes"}
		}
		r := &c.batch[i]
		if bytes += r.record().size(); r.partition == noPartition && r.key != "" {
			r.partition = e.Rules.Choose(r.key, len(topic.Partitions))
		}
	}
	all := slices.Repeat([]int64{e.Capacity}, len(topic.Partitions))
	if !(room{all, slices.Clone(all)}).take(c.batch) {
		return &InvalidArgument{"records", "exceed the capacity"}
	}
	return nil
}

// room says how many records each partition takes in its log, and how many delayed ones (EX-40).
type room struct{ log, delayed []int64 }

func (e *Event) roomOf(topic *EventTopic) room {
	free := room{make([]int64, len(topic.Partitions)), make([]int64, len(topic.Partitions))}
	for p, partition := range topic.Partitions {
		if e.HasRoom(topic, p) {
			free.log[p] = e.Capacity - e.occupied(topic, p)
		}
		if e.hasRoomForDelayed(topic, p) {
			free.delayed[p] = e.Capacity - int64(len(partition.Delayed))
		}
	}
	return free
}

// of returns the room for a record like this one.
func (r room) of(record eventCall) []int64 {
	if record.due > 0 {
		return r.delayed
	}
	return r.log
}

// take takes the room for the records that have a partition. It reports whether the whole batch fits.
func (r room) take(batch []eventCall) bool {
	whole := room{[]int64{0}, []int64{0}} // the topic, as if it had one partition
	for p := range r.log {
		whole.log[0] += r.log[p]
		whole.delayed[0] += r.delayed[p]
	}
	for _, record := range batch {
		whole.of(record)[0]--
		if record.partition != noPartition {
			r.of(record)[record.partition]--
		}
	}
	return slices.Min(slices.Concat(r.log, r.delayed, whole.log, whole.delayed)) >= 0
}

// sendMany publishes or delays all records that are no duplicates, or fails at once like send.
func (e *Event) sendMany(c eventCall) (any, error) {
	topic := e.Topics[c.topic]
	var fresh []eventCall
	for i, r := range c.batch {
		if _, duplicate := e.firstSend(topic, r); !duplicate && !repeatsID(c.batch, i) {
			fresh = append(fresh, r)
		}
	}
	free := e.roomOf(topic)
	if !free.take(fresh) {
		return nil, &NoRoom{fmt.Sprintf("topic %s, for %d records", c.topic, len(fresh))}
	}
	topic.forgetForLatest(fresh...)
	forLog := slices.DeleteFunc(fresh, func(r eventCall) bool { return r.due > 0 })
	hasCaughtUp := map[int]bool{} // by partition
	results := []any{}
	for _, r := range c.batch {
		if first, duplicate := e.firstSend(topic, r); duplicate {
			topic.Duplicates++
			results = append(results, first.value(true))
			continue
		}
		if r.partition == noPartition {
			r.partition = e.choose(topic, "", func(_ *EventTopic, p int) bool { return free.of(r)[p] > 0 })
			free.of(r)[r.partition]--
			topic.Turn = (r.partition + 1) % len(topic.Partitions)
		}
		if r.due == 0 && !hasCaughtUp[r.partition] {
			e.catchUp(topic, r.partition, int64(len(forLog)))
			hasCaughtUp[r.partition] = true
		}
		results = append(results, e.store(topic, r).value(false))
	}
	return results, nil
}

// repeatsID reports whether an earlier record of the batch has the id of record i (EX-40).
func repeatsID(batch []eventCall, i int) bool {
	id := batch[i].id
	return id != "" && slices.ContainsFunc(batch[:i], func(r eventCall) bool { return r.id == id })
}
