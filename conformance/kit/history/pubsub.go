package history

import (
	"errors"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// checkPubSub returns an error if a result can depend on when the handlers run. A thread may call calls_of, but the
// case must first wait at gates for all publishers, and then for the last message.
func checkPubSub(calls []corpus.Call) error {
	has := func(op string) bool {
		return slices.ContainsFunc(calls, func(c corpus.Call) bool { return c.Op == op })
	}
	awaitsHandlers := has("reached") && has(corpus.CallsOf)
	isRefused := func(c corpus.Call) bool {
		switch c.Op {
		case "publish":
			return false
		case "create_topic":
			return len(c.Args) > 1
		case "subscribe":
			rules, isList := c.Args[2].([]any)
			return len(c.Args) > 3 || !isList || slices.ContainsFunc(rules, hasEffect)
		case "unsubscribe":
			return awaitsHandlers
		}
		return !awaitsHandlers || (!isWait(c.Op) && c.Op != corpus.CallsOf)
	}
	if slices.ContainsFunc(calls, isRefused) {
		return errors.New("a history of pubsub may only have create_topic, publish, subscribe and unsubscribe, " +
			"without options; calls_of, drain and gates need both reached and calls_of, and no unsubscribe; " +
			"a rule may only use gates")
	}
	return nil
}

// hasEffect reports whether a rule fails or calls the broker.
func hasEffect(rule any) bool {
	fields, _ := rule.(map[string]any)
	calls, _ := fields["do"].([]any)
	return fields["ret"] != nil || slices.ContainsFunc(calls, func(call any) bool {
		words, _ := call.([]any)
		return len(words) == 0 || (words[0] != "gate" && words[0] != "open")
	})
}

func isWait(op string) bool { return slices.Contains([]string{"gate", "open", "reached", "drain"}, op) }

// WithoutWaits leaves out the calls that have only waited for handlers. They would seem to overlap with all others.
// It also leaves out a step reached that has failed, because calls_of shows the missing messages.
func (h History) WithoutWaits() History {
	h.Ops = slices.DeleteFunc(slices.Clone(h.Ops), func(o Op) bool {
		return o.Call.Op == "reached" || (isWait(o.Call.Op) && o.Error == "")
	})
	return h
}

func (o Op) readsCalls() bool { return o.Call.Op == corpus.CallsOf && o.Error == "" }

// judgeDeliveries compares each result of calls_of with the log that the results of publish describe. These must be
// linearizable. The search does not do this, because it would try each instant of a subscribe with all later calls.
func (h History) judgeDeliveries() Judgement {
	for _, op := range h.Ops {
		if !op.readsCalls() {
			continue
		}
		got, _ := profile.WithoutAttempts(op.Value).([]any)
		want := corpus.InFormOf(got, h.due(op, len(got))).([]any)
		if words := firstDifference(want, got); words != "" {
			a := Anomaly{Name: WrongDeliveries, Words: op.Call.String() + " " + words}
			return Judgement{Verdict: Illegal, Anomaly: a, Topic: op.topic(), Prefix: []Op{op}}
		}
	}
	return Judgement{Verdict: Linearizable}
}

// due returns the right result of calls_of. If the subscription has begun during calls of publish, several results are
// right, and due returns the one whose length is nearest to the count.
func (h History) due(callsOf Op, count int) []any {
	n := slices.IndexFunc(h.Ops, func(o Op) bool {
		return o.Call.Op == "subscribe" && o.Error == "" && wire.Equal(o.Call.Args[:2], callsOf.Call.Args)
	})
	if n < 0 {
		return []any{}
	}
	subscribe := h.Ops[n]
	published := slices.DeleteFunc(slices.Clone(h.Ops), func(o Op) bool {
		return o.Call.Op != "publish" || o.topic() != callsOf.topic() || o.Error != "" || o.Value == model.Absent
	})
	log := make([]any, len(published))
	earliest, latest := 0, len(log) // offsets at which the subscription may have begun
	for _, publish := range published {
		offset := int(publish.Value.(int64))
		log[offset] = []any{publish.Value, publish.Call.Args[1]}
		if publish.To < subscribe.From {
			earliest = max(earliest, offset+1)
		}
		if publish.From > subscribe.To {
			latest = min(latest, offset)
		}
	}
	return log[max(earliest, min(len(log)-count, latest)):]
}

// firstDifference describes how the calls of a handler differ from the right ones, or returns "".
func firstDifference(want, got []any) string {
	for i := range max(len(want), len(got)) {
		switch {
		case i == len(got):
			return fmt.Sprintf("lacks %s, and all later messages", wire.Short(want[i]))
		case i == len(want):
			return fmt.Sprintf("has %s after the last message", wire.Short(got[i]))
		case !wire.Equal(want[i], got[i]):
			return fmt.Sprintf("should have %s in result[%d], but has %s", wire.Short(want[i]), i, wire.Short(got[i]))
		}
	}
	return ""
}
