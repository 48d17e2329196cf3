package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// publish_many and ack_many.
var batches = []fault{
	{What: "ack_many accepts at most 1,023 items.", Around: faults.Refuses(hasItems("positions", 1024), "ack_many")},
	{What: "publish_many refuses an empty batch.", Around: faults.Refuses(hasItems("messages", 0), "publish_many")},
	{What: "ack_many refuses an empty batch.", Around: faults.Refuses(hasItems("positions", 0), "ack_many")},
	{What: "ack_many does not validate names if the batch is empty.", Around: faults.InsteadOfError([]any{}, hasItems("positions", 0), "ack_many")},
	{What: "A publish_many that fails creates the topic.", Around: faults.AfterError(makeTopic, "publish_many")},
	{What: "ack_many creates the group.", Around: faults.Before(makeGroup, "ack_many")},
	{What: "publish_many cuts partitions to 32 bits.", Hears: inItems("messages", 0, cutTo32)},
	{What: "ack_many cuts offsets to 32 bits.", Hears: inItems("positions", 1, cutTo32)},
	{
		What: "A payload in publish_many ends at its first NUL.",
		Hears: inItems("messages", 1, func(payload any) any {
			if s, ok := payload.(string); ok {
				return beforeNUL(s)
			}
			return payload
		}),
	}, {
		What: "publish_many ignores max_payload.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				defer func(limit int64) { e.MaxPayload = limit }(e.MaxPayload)
				if c.Op == "publish_many" {
					e.MaxPayload = 1024
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What: "publish_many accepts payloads that are not UTF-8.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				defer func() { e.Rules.Payload = correct.Payload }()
				if c.Op == "publish_many" {
					e.Rules.Payload = func(payload string, limit int64) bool { return int64(len(payload)) <= limit }
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What: "publish_many stops at the first full partition.",
		Around: oneByOne("publish_many", func(e *model.Event, calls []call) (answers []any) {
			full := false
			for _, c := range calls {
				answer := any(model.Full)
				if !full {
					answer, _ = faults.Do(e, c)
				}
				full = full || answer == model.Full
				answers = append(answers, answer)
			}
			return answers
		}),
	}, {
		What: "ack_many accepts records that were not delivered yet.",
		Around: oneByOne("ack_many", func(e *model.Event, calls []call) (answers []any) {
			for _, c := range calls {
				answer, _ := faults.Do(e, c)
				if at := placeOf(e, c); answer == true {
					if _, waits := at.log.At(at.cursor.Committed); waits {
						at.cursor.InFlight = at.cursor.Committed
					}
				}
				answers = append(answers, answer)
			}
			return answers
		}),
	}, {
		What: "ack_many accepts deliveries of other members.",
		Around: oneByOne("ack_many", func(e *model.Event, calls []call) (answers []any) {
			for _, c := range calls {
				if at := placeOf(e, c); at.cursor != nil && isMember(e, c) {
					c = c.With("member", at.cursor.Owner)
				}
				answer, _ := faults.Do(e, c)
				answers = append(answers, answer)
			}
			return answers
		}),
	},
}

func itemsOf(c call, batch string) []any {
	items, _ := c.Args[batch].([]any)
	return items
}

func hasItems(batch string, n int) func(*model.Event, call) bool {
	return func(_ *model.Event, c call) bool { return len(itemsOf(c, batch)) == n }
}

// inItems changes a field of each item.
func inItems(batch string, field int, change func(any) any) func(*call) {
	return func(c *call) {
		items := slices.Clone(itemsOf(*c, batch))
		for i, item := range items {
			fields := slices.Clone(item.([]any))
			fields[field] = change(fields[field])
			items[i] = fields
		}
		*c = c.With(batch, items)
	}
}

func cutTo32(n any) any {
	if n, is := n.(int64); is {
		return int64(int32(n))
	}
	return n
}

// oneByOne performs a valid batch as single calls.
func oneByOne(op string, do func(*model.Event, []call) []any) func(*model.Event) perform {
	return func(e *model.Event) perform {
		return func(c call) (any, error) {
			if _, err := faults.Do(e.Copy(), c); c.Op != op || err != nil {
				return faults.Do(e, c)
			}
			var calls []call
			for _, item := range append(itemsOf(c, "messages"), itemsOf(c, "positions")...) {
				fields := item.([]any)
				single := c.As(map[string]string{"publish_many": "publish", "ack_many": "ack"}[op])
				single.Args = map[string]any{
					"topic": c.Args["topic"], "group": c.Args["group"], "member": c.Args["member"],
					"partition": fields[0], "payload": fields[1], "offset": fields[1],
				}
				calls = append(calls, single)
			}
			return append([]any{}, do(e, calls)...), nil
		}
	}
}
