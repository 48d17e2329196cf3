package main

import (
	"context"
	"errors"
	"strconv"

	"github.com/eventbroker/eventbroker/broker/assign"
	"github.com/eventbroker/eventbroker/broker/message"
	"github.com/eventbroker/eventbroker/broker/pubsub"
)

// specifiedStates returns the states of the message broker, of pub-sub and of range assignment.
func specifiedStates() (states []state) {
	add := func(system string, build func(w *stopwatch, kind string, n int) plan, kinds ...string) {
		for _, kind := range kinds {
			states = append(states, state{system + "/" + kind, 1000 * *scale, func(w *stopwatch, n int) plan {
				return build(w, kind, n)
			}})
		}
	}
	add("message", buildMessage, "topics", "groups", "waiting", "dead-letters")
	add("pubsub", buildPubSub, "topics", "subscriptions", "group-members", "waiting", "dead-letters")
	add("assign", buildAssign, "topics", "members", "partitions")
	return states
}

func buildMessage(w *stopwatch, kind string, n int) plan {
	b := must(message.New(1, message.Options{}))
	must(b.CreateTopic("t"))
	publish := func() { w.time("Publish", func() { must(b.Publish("t", "payload")) }) }
	answer := func(call, group string, do func(topic, group string, offset int64, attempt int) (bool, error)) {
		var d message.Delivery
		w.time("Poll", func() { d, _, _ = b.Poll("t", group) })
		w.time(call, func() { want(must(do("t", group, d.Offset, d.Attempt))) })
	}
	names := 0
	name := func() string { names++; return strconv.Itoa(names) }
	add := map[string]func(){
		"topics":       func() { w.time("CreateTopic", func() { want(must(b.CreateTopic(name()))) }) },
		"groups":       func() { answer("Ack, new group", name(), b.Ack) },
		"waiting":      publish,
		"dead-letters": func() { publish(); answer("Nack", "g", b.Nack) },
	}
	publish()
	for range n {
		add[kind]()
	}
	return plan{[]func(){
		func() { w.timeItems("DeadLetters", func() int { return len(must(b.DeadLetters("t", "g"))) }) },
		func() { publish(); answer("Ack", "g", b.Ack) },
		add["topics"], add["groups"], add["dead-letters"],
	}, func() { w.timeItems("Close", func() int { check(b.Close()); return n }) }}
}

func buildPubSub(w *stopwatch, kind string, n int) plan {
	b := must(pubsub.New(pubsub.Options{MaxAttempts: 1}))
	handler := func(_ context.Context, m pubsub.Message) error {
		if m.Payload == "bad" {
			return errors.New("bad")
		}
		return nil
	}
	names := 0
	name := func() string { names++; return strconv.Itoa(names) }
	subscribe := func(topic, name string, o ...pubsub.SubscribeOption) {
		w.time("Subscribe", func() { check(b.Subscribe(topic, name, handler, o...)) })
	}
	publish := func(payload string) { w.time("Publish", func() { must(b.Publish("t", payload)) }) }
	drain := func() { w.timeItems("Drain", func() int { return must(b.Drain()) }) }
	createTopic := func(topic string) {
		w.time("CreateTopic", func() { want(must(b.CreateTopic(topic))) })
		subscribe(topic, "s")
	}
	add := map[string]func(){
		"topics":        func() { createTopic(name()) },
		"subscriptions": func() { subscribe("t", name()) },
		"group-members": func() { subscribe("t", name(), pubsub.InGroup("g")) },
		"waiting":       func() { publish("payload") },
		"dead-letters":  func() { publish("bad"); drain() },
	}
	createTopic("t")
	for range n {
		add[kind]()
	}
	return plan{[]func(){
		func() {
			var offset int64
			w.time("Status", func() { must(b.Status("t", "s")) })
			w.time("Offset", func() { offset = must(b.Offset("t", "s")) })
			w.time("Seek", func() { must(b.Seek("t", "s", offset)) })
			subscribe("t", "new")
			w.time("Unsubscribe", func() { want(must(b.Unsubscribe("t", "new"))) })
		},
		func() { w.timeItems("DeadLetters", func() int { return len(must(b.DeadLetters("t", "s"))) }) },
		func() { w.timeItems("State", func() int { must(b.State()); return n }) },
		func() { publish("payload"); drain(); w.time("WaitIdle", func() { check(b.WaitIdle(ctx)) }) },
		add["topics"],
	}, func() {
		w.timeItems("Redeliver", func() int { must(b.Redeliver("t", "s")); return n })
		drain()
		w.timeItems("Discard", func() int { must(b.Discard("t", "s")); return n })
		w.timeItems("Close", func() int { check(b.Close()); return n })
	}}
}

func buildAssign(w *stopwatch, kind string, n int) plan {
	sizes := map[string]int{"topics": 1, "members": 1, "partitions": 1}
	sizes[kind] = n
	partitions := map[string]int{}
	var subscription assign.Subscription
	var assignment assign.Assignment
	for i := range sizes["topics"] {
		topic := "t" + strconv.Itoa(i)
		partitions[topic] = max(sizes["partitions"], sizes["members"])
		subscription.Topics = append(subscription.Topics, topic)
		owned := assign.TopicPartitions{Topic: topic, Partitions: make([]int32, partitions[topic])}
		assignment.Partitions = append(assignment.Partitions, owned)
	}
	members := make([]assign.Member, sizes["members"])
	for i := range members {
		members[i] = assign.Member{ID: strconv.Itoa(i), Topics: subscription.Topics}
	}
	return plan{[]func(){func() {
		var bytes []byte
		whole := func(call string, do func()) { w.timeItems(call, func() int { do(); return n }) }
		whole("Range", func() { must(assign.Range(partitions, members)) })
		whole("EncodeSubscription", func() { bytes = must(assign.EncodeSubscription(subscription)) })
		whole("DecodeSubscription", func() { must(assign.DecodeSubscription(bytes)) })
		whole("EncodeAssignment", func() { bytes = must(assign.EncodeAssignment(assignment)) })
		whole("DecodeAssignment", func() { must(assign.DecodeAssignment(bytes)) })
	}}, func() {}}
}
