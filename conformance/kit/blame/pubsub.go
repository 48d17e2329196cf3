package blame

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// inPubSub adds the situations of a valid call, from the state before it.
func (c *call) inPubSub(p *model.PubSub, before past) {
	topic := &model.PubSubTopic{}
	if i := slices.IndexFunc(p.Topics, func(t *model.PubSubTopic) bool { return t.Name == c.text("topic") }); i >= 0 {
		topic = p.Topics[i]
	}
	switch c.Call.Op {
	case "create_topic":
		c.is(true, "PS-01", "")
		c.is(c.Returns == false, "PS-01", "again")
	case "publish":
		c.is(true, "PS-01", "")
		c.is(c.Returns == model.Absent, "PS-01", "no topic")
		c.is(len(topic.Subscriptions) > 0, "PS-01", "with subscriptions")
	case "subscribe":
		isAgain := before.use(topic.Name, c.text("name")) != ""
		c.is(true, "PS-02", "")
		c.is(len(topic.Log) > 0, "PS-02", "after messages")
		c.is(isAgain, "PS-02", "a free name")
		c.is(before.use("", c.text("name")) != "" && !isAgain, "PS-02", "the name of another topic")
		c.withRules()
	case "unsubscribe":
		c.is(true, "PS-08", "")
		c.is(c.Returns == false, "PS-08", "no subscription")
	case "seek":
		c.is(true, "PS-09", "")
	case "offset":
		c.is(true, "PS-04", "")
	case "drain":
		c.is(true, "PS-05", "")
	case "calls_of":
		c.is(true, "PS-03", "")
		c.is(len(p.Topics) > 1, "PS-05", "several topics")
		c.is(len(topic.Subscriptions) > 1, "PS-05", "several subscriptions")
	}
}

// inHandler has the clause for each call that a handler may make.
var inHandler = map[any]string{"create_topic": "PS-03", "publish": "PS-05", "subscribe": "PS-02", "unsubscribe": "PS-08"}

// withRules adds the situations of a new handler. A case gives it only rules that will apply.
func (c *call) withRules() {
	rules, _ := c.args["rules"].([]any)
	for _, rule := range rules {
		fields, _ := rule.(map[string]any)
		c.is(fields["ret"] == false, "PS-03", "false")
		c.is(fields["ret"] == "throw", "PS-03", "an exception")
		c.is(fields["ret"] != nil && fields["ret"] != true, "PS-06", "a failure")
		calls, _ := fields["do"].([]any)
		for _, inner := range calls {
			op := inner.([]any)[0].(string)
			c.is(inHandler[op] != "", inHandler[op], "a handler calls "+op)
		}
	}
}
