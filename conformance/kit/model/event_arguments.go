package model

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// An eventCall has the validated arguments of one call. Those that the operation does
// not take are zero.
type eventCall struct {
	op                              string
	topic, group, member, payload   string
	wanted                          any // the partition, before the topic is known
	partition                       int
	partitionCount, maxRecords      int64
	offset, after                   int64
	batch                           []eventCall // the items of a batch
	listed                          string      // the name of the argument with the batch
	delivery, backoff, now, timeout int64
	outcome, reason                 string
	deliveries                      []int64
	key, attributes                 string // of send
	attributesSize, time, due       int64
	rules                           MemberRules
	order                           string
	id                              string
	latest                          bool
	hasReplaced                     bool // it has cancelled a delayed record
	window, afterDue, start         int64
	retention                       EventRetention
}

// record returns the record of a publish or send, without an offset.
func (c eventCall) record() EventRecord {
	return EventRecord{
		Payload: c.payload, Key: c.key, Time: c.time, Attributes: c.attributes, AttributesSize: c.attributesSize,
		ID: c.id, Due: c.due,
	}
}

// validateNew checks the capacity (EB-01) and max_payload.
func (e *Event) validateNew(args []any, options map[string]any) error {
	values, err := named(eventSystem.New, args)
	if err != nil {
		return fmt.Errorf("new: %w", err)
	}
	capacity := e.Rules.Capacity
	if options["kafka_limits"] == true {
		capacity.Max = math.MaxInt32
	}
	e.Capacity, err = integer("capacity_per_partition", values["capacity_per_partition"], capacity)
	if err != nil {
		return err
	}
	return e.validateLimits(options, e.Rules.MaxPayload, DefaultEventPayload)
}

// validate checks each argument, then that the topic exists (EB-03), and last
// the partition, whose range depends on the topic.
func (e *Event) validate(op string, args []any) (eventCall, error) {
	c := eventCall{op: op}
	values, params, err := arguments(eventSystem, op, args)
	if err != nil {
		return c, err
	}
	for _, param := range params {
		if err := e.validateArgument(&c, param.Name, values[param.Name]); err != nil {
			return c, err
		}
	}
	if _, takes := values["topic"]; !takes || op == "create" || op == "delete_topic" {
		return c, nil
	}
	topic := e.Topics[c.topic]
	if topic == nil {
		return c, &InvalidArgument{"topic", strconv.Quote(c.topic) + " does not exist"}
	}
	if c.wanted != nil {
		err = e.validatePartition(&c, topic)
	} else {
		err = e.validatePartitions(c.listed, c.batch, topic)
	}
	if err != nil {
		return c, err
	}
	return c, e.validateState(c, topic)
}

// validateState checks arguments whose valid values depend on the state of the topic.
func (e *Event) validateState(c eventCall, topic *EventTopic) error {
	switch c.op {
	case "next_at", "next", "settle_with":
		if group := topic.Groups[c.group]; group == nil || !slices.Contains(group.Members, c.member) {
			return &InvalidArgument{"member", strconv.Quote(c.member) + " is not in the group"}
		}
		return validateFail(c, topic.Groups[c.group])
	case "join_with":
		if group := topic.Groups[c.group]; group != nil && slices.Contains(group.Members, c.member) {
			return &InvalidArgument{"member", strconv.Quote(c.member) + " is already in the group"}
		}
		return sameOrder("order", c.order, topic.Groups[c.group])
	case "join":
		if group := topic.Groups[c.group]; group != nil && !slices.Contains(group.Members, c.member) {
			return sameOrder("group", "partition", group)
		}
	case "create_group", "create_group_at":
		return sameOrder("order", c.order, topic.Groups[c.group])
	case "wait_idle", "pause", "resume", "is_paused", "retry_now", "retry_record_now", "reject", "reject_id":
		return validateGroup(c, topic)
	case "forget":
		if _, _, found := topic.delayedByID(c.id); found {
			return &InvalidArgument{"id", "belongs to a delayed record; use cancel"}
		}
	case "seek_to":
		return e.validateSeekTo(c, topic)
	case "send_many":
		return e.validateFit(c, topic)
	case "seek":
		log := topic.Partitions[c.partition]
		if _, found := log.At(c.offset); !found && c.offset != log.Next {
			return &InvalidArgument{"offset", fmt.Sprintf("%d is neither in the log nor the next one", c.offset)}
		}
	}
	return nil
}

// validateGroup refuses a group that does not exist.
func validateGroup(c eventCall, topic *EventTopic) error {
	if topic.Groups[c.group] == nil {
		return &InvalidArgument{"group", strconv.Quote(c.group) + " does not exist"}
	}
	return nil
}

func (e *Event) validateArgument(c *eventCall, name string, value any) (err error) {
	switch name {
	case "topic":
		c.topic, err = e.identifier(name, value, e.Rules.Identifier)
	case "group":
		if c.op != "peek" || value != "" {
			c.group, err = e.identifier(name, value, e.Rules.Identifier)
		}
	case "member":
		c.member, err = e.identifier(name, value, e.Rules.Identifier)
	case "payload":
		c.payload, err = e.payload(name, value, e.Rules.Payload)
	case "partition_count":
		c.partitionCount, err = integer(name, value, e.Rules.PartitionCount)
	case "max_records":
		c.maxRecords, err = integer(name, value, e.maxRecordsOf(c.op))
	case "after", "after_sequence":
		c.after, err = integer(name, value, e.Rules.Offset)
	case "after_due":
		c.afterDue, err = integer(name, value, e.Rules.Now)
	case "id":
		c.id, err = validateID(value, Range{1, e.Rules.MaxID})
	case "window":
		c.window, err = integer(name, value, e.Rules.IDWindow)
	case "duration":
		c.retention.Duration, err = integer(name, value, e.Rules.HistoryDuration)
	case "max_bytes":
		c.retention.MaxBytes, err = e.validateHistoryBytes(value, c.retention.Duration)
	case "start":
		c.start, err = validateStart(value)
	case "offset":
		c.offset, err = integer(name, value, e.Rules.Offset)
	case "partition":
		c.wanted = value
		_, err = integer(name, value, anyPartition)
	case "options":
		if c.op == "send_many" {
			return e.validateSendManyOptions(value)
		}
		err = e.validateSend(c, value)
	case "records":
		c.listed = name
		c.batch, err = e.validateRecords(value)
	case "messages":
		c.listed = name
		c.batch, err = e.validateBatch(name, value, surface.Message)
	case "positions":
		c.listed = name
		c.batch, err = e.validateBatch(name, value, surface.Position)
	default:
		err = e.validateWork(c, name, value)
	}
	return err
}

func (e *Event) maxRecordsOf(op string) Range {
	switch op {
	case "poll":
		return e.Rules.MaxRecords
	case "next_at", "next":
		return e.Rules.MaxTaken
	}
	return e.Rules.MaxPage
}

// validateWork checks the arguments that only operations for workers have.
func (e *Event) validateWork(c *eventCall, name string, value any) (err error) {
	switch name {
	case "settlements":
		c.listed = name
		c.batch, err = e.validateBatch(name, value, surface.Settlement)
	case "settlement":
		c.listed = name
		c.batch, err = e.validateBatch(name, []any{value}, surface.Settlement)
	case "reason":
		c.reason, err = text(name, value)
	case "rules":
		c.rules, err = e.validateMemberRules(value)
		if err == nil {
			c.order, err = validateOrder(cmp.Or[any](value.(map[string]any)["order"], ""))
		}
	case "order":
		c.order, err = validateOrder(value)
	case "delivery":
		c.delivery, err = integer(name, value, e.Rules.Delivery)
	case "outcome":
		c.outcome, err = text(name, value)
		if err == nil && !slices.Contains(surface.SettlementOutcome.Values, any(c.outcome)) {
			err = &InvalidArgument{name, strconv.Quote(c.outcome) + " is unknown"}
		}
	case "rest":
		limits := e.Rules.SettleBackoff
		if c.outcome == "keep" || c.outcome == "fail" {
			limits = Range{0, 0}
		}
		c.backoff, err = integer(name, value, limits)
	case "timeout":
		c.timeout, err = integer(name, value, e.Rules.Timeout)
	case "now":
		if c.op == "settle_with" && value == nil {
			value = Now
		}
		c.now, err = integer(name, value, e.Rules.Now)
	case "deliveries":
		list, is := value.([]any)
		if !is {
			return fmt.Errorf("%s: %T is not a list", name, value)
		}
		for _, element := range list {
			n, err := integer(name, element, e.Rules.Delivery)
			if err != nil {
				return err
			}
			c.deliveries = append(c.deliveries, n)
		}
	}
	return err
}

// validateOrder also accepts the empty order, which stands for a missing order (EX-22).
func validateOrder(value any) (string, error) {
	order, err := text("order", value)
	if err == nil && !slices.Contains(surface.GroupOrder.Values, any(order)) {
		err = &InvalidArgument{"order", strconv.Quote(order) + " is unknown"}
	}
	return order, err
}

// sameOrder refuses a given order if the group exists and has another order (EX-22).
func sameOrder(argument, order string, group *EventGroup) error {
	if group != nil && order != "" && group.Order() != order {
		return &InvalidArgument{argument, fmt.Sprintf("the group is ordered by %s, not by %s", group.Order(), order)}
	}
	return nil
}

var eventSystem, _ = surface.FindSystem("event")
