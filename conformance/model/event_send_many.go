package model

import (
	"cmp"
	"fmt"
)

// judgeRecords validates each record of send_many like the arguments of send (EX-33).
func (e *Event) judgeRecords(value any) ([]eventCall, error) {
	list, err := e.judgeLength("records", value)
	if err != nil {
		return nil, err
	}
	batch := make([]eventCall, len(list))
	for i, element := range list {
		record, _ := element.(map[string]any)
		err := e.judgeArgument(&batch[i], "payload", record["payload"])
		if err == nil {
			err = e.judgeSend(&batch[i], record)
		}
		if err != nil {
			return nil, ofElement(err, "records", fmt.Sprint("record ", i))
		}
	}
	return batch, nil
}

func (e *Event) judgeSendManyOptions(value any) error {
	options, _ := value.(map[string]any)
	_, err := integer("timeout", cmp.Or[any](options["timeout"], int64(0)), e.Rules.Timeout)
	return err
}

// judgeFit chooses the partitions for the keys, and refuses a batch that can never fit.
func (e *Event) judgeFit(c eventCall, topic *EventTopic) error {
	var bytes int64
	room := make([]int64, len(topic.Partitions))
	for p := range room {
		room[p] = e.Capacity
	}
	for i := range c.batch {
		if e.MaxBytes > 0 && bytes >= e.MaxBytes {
			return &InvalidArgument{"records", "exceed max_bytes"}
		}
		r := &c.batch[i]
		if bytes += r.record().size(); r.partition == noPartition && r.key != "" {
			r.partition = e.Rules.Choose(r.key, len(room))
		}
	}
	if !takeRoom(room, c.batch) {
		return &InvalidArgument{"records", "exceed the capacity"}
	}
	return nil
}

// takeRoom takes the room for the records that have a partition. It reports whether the whole batch fits.
func takeRoom(room []int64, batch []eventCall) bool {
	var all int64
	for _, n := range room {
		all += n
	}
	for _, r := range batch {
		if r.partition != noPartition {
			if room[r.partition]--; room[r.partition] < 0 {
				return false
			}
		}
	}
	return int64(len(batch)) <= all
}

// sendMany publishes all records, or fails at once like send.
func (e *Event) sendMany(c eventCall) (any, error) {
	topic := e.Topics[c.topic]
	room := make([]int64, len(topic.Partitions))
	for p, partition := range topic.Partitions {
		if e.HasRoom(topic, p) {
			room[p] = e.Capacity - int64(len(partition.Retained))
		}
	}
	if !takeRoom(room, c.batch) {
		return nil, &NoRoom{fmt.Sprintf("topic %s, for %d records", c.topic, len(c.batch))}
	}
	positions := []any{}
	for _, r := range c.batch {
		if r.partition == noPartition {
			r.partition = e.choose(topic, "", func(_ *EventTopic, p int) bool { return room[p] > 0 })
			room[r.partition]--
			topic.Turn = (r.partition + 1) % len(room)
		}
		positions = append(positions, map[string]any{"partition": int64(r.partition), "offset": topic.Partitions[r.partition].append(r.record())})
	}
	return positions, nil
}
