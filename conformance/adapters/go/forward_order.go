package main

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// An orderWriter rewrites a case for the specified constructor, which orders a new group by partition, so that it has
// the same results on a broker from at, which orders it by key.
//
// A step that omits the order gets the order partition, unless its group exists and is ordered by key. To know that, the
// writer repeats each call that creates or deletes a topic or a group on a broker in memory. It takes the steps of
// handlers and threads in their written order. So a case whose threads race for a group's order may fail wrongly.
type orderWriter struct {
	memory *event.Broker
	calls  system  // of memory
	added  [][]int // for each list of results, the positions of the steps that the case does not have
}

// writeOrders changes the steps of a request whose constructor is the specified one.
func writeOrders(request object) (*orderWriter, error) {
	w := &orderWriter{}
	inMemory := offer{constructors: object{"event": func(capacity int, o event.Options) (s system, err error) {
		w.memory, err = event.New(capacity, o)
		return system{operations: methodsByName(w.memory)}, err
	}}}
	var err error
	if w.calls, err = inMemory.construct("event", request["new"].([]any)); err != nil {
		return nil, err
	}
	if before, ok := request["before"].([]any); ok {
		request["before"] = w.thread(before)
	}
	threads := request["threads"].([]any)
	for i, thread := range threads {
		threads[i] = w.thread(thread.([]any))
	}
	return w, nil
}

// thread returns the steps with their orders. create_with takes no order, so added steps replace each of its new groups.
func (w *orderWriter) thread(steps []any) []any {
	written, added := []any{}, []int(nil)
	for _, s := range steps {
		step := s.([]any)
		if step[0] != surface.CreateWith {
			written = append(written, w.step(step))
			continue
		}
		written = append(written, step)
		topic := step[1]
		before := w.orders(topic)
		w.repeat(step...)
		for group := range w.orders(topic) {
			if before[group] == "" {
				added = append(added, len(written), len(written)+1)
				written = append(written, []any{"delete_group", topic, group}, []any{"create_group", topic, group, byPartition})
			}
		}
	}
	w.added = append(w.added, added)
	return written
}

const byPartition = string(event.ByPartition)

// step returns the step with its order. It also changes the steps inside it.
func (w *orderWriter) step(step []any) []any {
	switch step[0] {
	case "create", "join", "delete_group", "delete_topic":
		w.repeat(step...)
	case "create_group":
		step = w.withOrderAt(step, 3)
		w.repeat(step...)
	case surface.CreateGroupAt:
		step = w.withOrderAt(step, 4)
		w.repeat(step...)
	case surface.JoinWith:
		if rules, ok := step[4].(object); ok {
			w.setOrder(rules, step[1], step[2])
		}
		w.repeat(step...)
	case "serve", "consume":
		if len(step) == rulesOfServe+1 {
			step = append(step, object{})
		}
		topic, group, options := step[2], step[3], step[rulesOfServe+1].(object)
		w.setOrder(options, topic, group)
		if order, ok := options[surface.Order]; ok {
			w.repeat("create_group", topic, group, order)
		}
		rules, _ := step[rulesOfServe].([]any)
		w.handlers(slices.Concat(rules, []any{options["on_assigned"], options["on_revoked"], options["on_error"]}))
	case "start", "until":
		step[1] = w.step(step[1].([]any))
	case "note":
		step[2] = w.step(step[2].([]any))
	}
	return step
}

// handlers changes the steps of rules and callbacks. An item may be nil.
func (w *orderWriter) handlers(handlers []any) {
	for _, handler := range handlers {
		fields, _ := handler.(object)
		steps, _ := fields["do"].([]any)
		for i, step := range steps {
			steps[i] = w.step(step.([]any))
		}
	}
}

// withOrderAt is for a step that begins with a topic and a group, and may have an order at this position.
func (w *orderWriter) withOrderAt(step []any, position int) []any {
	isOmitted := len(step) == position || step[position] == ""
	if isOmitted && !w.isByKey(step[1], step[2]) {
		return append(step[:position], byPartition)
	}
	return step
}

func (w *orderWriter) setOrder(options object, topic, group any) {
	if order, isGiven := options[surface.Order]; (!isGiven || order == "") && !w.isByKey(topic, group) {
		options[surface.Order] = byPartition
	}
}

// repeat makes a call in memory. If the call fails there, it also fails in the case.
func (w *orderWriter) repeat(step ...any) { _, _ = w.calls.prepare(step[0].(string), step[1:])() }

func (w *orderWriter) isByKey(topic, group any) bool {
	name, _ := group.(string)
	return w.orders(topic)[name] == event.ByKey
}

// orders returns group => its order. The map is empty if the topic is missing or invalid.
func (w *orderWriter) orders(topic any) map[string]event.Order {
	name, _ := topic.(string)
	status, _ := w.memory.Inspect(name)
	orders := map[string]event.Order{}
	for _, group := range status.Groups {
		orders[group.Name] = group.Order
	}
	return orders
}

// removeAddedSteps removes the results of the added steps. They fail unless the binding's create_with has made the group.
func (w *orderWriter) removeAddedSteps(results []any) error {
	for i, added := range w.added {
		for _, position := range slices.Backward(added) {
			list := results[i].([]any)
			if list[position].(object)["ok"] != true {
				return fmt.Errorf("replacing a group of create_with has the result %s", wire.Format(list[position]))
			}
			results[i] = slices.Delete(list, position, position+1)
		}
	}
	return nil
}
