package model

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// noPartition says that the caller of send has chosen no partition.
const noPartition = -1

// validateSend checks the options of send, except for the partition, whose range depends on the
// topic. The limit max_payload also applies to the key, the headers and the id (EX-15, EX-35).
func (e *Event) validateSend(c *eventCall, value any) error {
	options, is := value.(map[string]any)
	if !is {
		return errors.New("send: the options are no map")
	}
	c.partition = noPartition
	if partition, given := options["partition"]; given {
		if err := e.validateArgument(c, "partition", partition); err != nil {
			return err
		}
	}
	if _, err := integer("timeout", cmp.Or[any](options["timeout"], int64(0)), e.Rules.Timeout); err != nil {
		return err
	}
	time, err := integer("time", cmp.Or[any](options["time"], Now), e.Rules.Now)
	if err != nil {
		return err
	}
	if c.due, err = e.validateDue(options); err != nil {
		return err
	}
	if err := e.validateIDOptions(c, options); err != nil {
		return err
	}
	if c.key, err = e.validateText("key", cmp.Or[any](options["key"], "")); err != nil {
		return err
	}
	headers, _ := options["headers"].([]any)
	size, err := e.validateHeaders(headers)
	if err != nil {
		return err
	}
	fields := map[string]any{"time": time, "key": textValue(c.key), "headers": append([]any{}, headers...)}
	if options["time"] == nil {
		fields["time"] = surface.Set()
	}
	if c.id != "" {
		fields["id"] = c.id
		size += 8 + inWords(c.id)
	}
	if size += inWords(c.key); int64(size+len(c.payload)) > e.MaxPayload {
		return &InvalidArgument{"headers", fmt.Sprintf("%d bytes, with a payload of %d bytes, exceed %d", size, len(c.payload), e.MaxPayload)}
	}
	attributes, err := wire.Encode(fields)
	c.time, c.attributes, c.attributesSize = time, string(attributes), attributesBytes+int64(size)
	return err
}

// validateHeaders returns how many bytes the headers count.
func (e *Event) validateHeaders(headers []any) (size int, err error) {
	for i, header := range headers {
		pair, err := named(surface.Header.Fields, header.([]any))
		if err != nil {
			return 0, err
		}
		name, err := text("name", pair["name"])
		if err == nil && !utf8.ValidString(name) {
			err = &InvalidArgument{"name", "is not UTF-8"}
		}
		value, wrong := e.validateText("value", pair["value"])
		if err = cmp.Or(err, wrong); err != nil {
			return 0, ofElement(err, "headers", fmt.Sprint("header ", i))
		}
		size += 16 + inWords(name) + inWords(value)
	}
	return size, nil
}

// inWords returns the length of a text rounded up to a multiple of 8.
func inWords(text string) int { return (len(text) + 7) / 8 * 8 }

// send publishes or delays a record with attributes. If there is no room, it fails at once,
// because no other call can make room meanwhile (EX-17, EX-27).
func (e *Event) send(c eventCall) (any, error) {
	topic := e.Topics[c.topic]
	if first, duplicate := e.firstSend(topic, c); duplicate {
		topic.Duplicates++
		return first.value(true), nil
	}
	hasRoom := e.HasRoom
	if c.due > 0 {
		hasRoom = e.hasRoomForDelayed
	}
	if c.partition == noPartition {
		c.partition = e.choose(topic, c.key, hasRoom)
	}
	if !hasRoom(topic, c.partition) {
		return nil, &NoRoom{fmt.Sprintf("partition %d of topic %s", c.partition, c.topic)}
	}
	if c.wanted == nil && c.key == "" {
		topic.Turn = (c.partition + 1) % len(topic.Partitions)
	}
	topic.forgetForLatest(c)
	if c.due == 0 {
		e.catchUp(topic, c.partition, 1)
	}
	return e.store(topic, c).value(false), nil
}

// store publishes or delays the record of a send that has a partition.
func (e *Event) store(t *EventTopic, c eventCall) EventReceipt {
	isQueued := c.due == 0 && t.Partitions[c.partition].hasDue(Now)
	if isQueued { // the records swap their places (EX-28)
		e.publishDelayed(t, c.partition)
		c.due = Now
	}
	e.evictHistory()
	if c.due > 0 {
		t.delay(c.partition, c.record())
		t.HasQueued = t.HasQueued || isQueued
		return delayedReceipt(c.partition)
	}
	return EventReceipt{Partition: c.partition, Offset: e.append(t, c.partition, c.record())}
}

// choose returns the partition for a key. Without a key, partitions take turns, and those that
// are full are left out (EX-16).
func (e *Event) choose(topic *EventTopic, key string, hasRoom func(*EventTopic, int) bool) int {
	n := len(topic.Partitions)
	if key != "" {
		return e.Rules.Choose(key, n)
	}
	for i := range n {
		if p := (topic.Turn + i) % n; hasRoom(topic, p) {
			return p
		}
	}
	return topic.Turn
}

// kafkaPartition is the default of Kafka's Java producer: 32 bits of MurmurHash2 without the sign,
// modulo the number of partitions (EX-16).
func kafkaPartition(key string, partitions int) int {
	const m = 0x5bd1e995
	hash := uint32(0x9747b28c) ^ uint32(len(key))
	data := []byte(key)
	for len(data) >= 4 {
		k := binary.LittleEndian.Uint32(data) * m
		hash = hash*m ^ (k^k>>24)*m
		data = data[4:]
	}
	for i := len(data) - 1; i >= 0; i-- {
		hash ^= uint32(data[i]) << (8 * i)
		if i == 0 {
			hash *= m
		}
	}
	hash = (hash ^ hash>>13) * m
	return int((hash^hash>>15)&0x7fffffff) % partitions
}
