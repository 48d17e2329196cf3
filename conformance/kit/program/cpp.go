package program

import (
	"fmt"
	"math"
	"strings"
	"text/template"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

var cpp = language{
	page: newPage("cpp.tmpl", template.FuncMap{
		"type":  func(s *surface.Struct) string { return cppTypes[s] },
		"class": func(system string) string { return cppTypes[system] },
		"field": cppField,
	}),
	construct: cppNew,
	call:      cppCall,
	literal:   cppLiteral,
}

// cppTypes maps structs and systems to classes.
var cppTypes = map[any]string{
	surface.Record: "eventbroker::BrokerRecord", surface.Delivery: "eventbroker::Delivery", surface.DeadLetter: "eventbroker::DeadLetter",
	surface.Message: "eventbroker::BrokerMessage", surface.Position: "eventbroker::BrokerPosition",
	surface.Settlement: "eventbroker::Settlement", surface.Taken: "eventbroker::Taken", surface.ConsumerRecord: "eventbroker::ConsumerRecord",
	surface.TopicDescription: "eventbroker::TopicDescription", surface.PartitionDescription: "eventbroker::PartitionDescription",
	surface.GroupDescription: "eventbroker::GroupDescription", surface.GroupPartition: "eventbroker::GroupPartition",
	surface.Header: "eventbroker::Header",
	surface.Sent:   "eventbroker::Receipt", surface.Attributes: "eventbroker::Attributes",
	surface.Letter: "eventbroker::DeadLetter", surface.SubscriptionStatus: "eventbroker::Status",
	surface.TopicPartitions: "eventbroker::assign::TopicPartitions", surface.Member: "eventbroker::assign::Member",
	surface.Subscription: "eventbroker::assign::Subscription", surface.Assignment: "eventbroker::assign::Assignment",
	"event": "eventbroker::EventBroker", "message": "eventbroker::MessageBroker", "pubsub": "eventbroker::PubSub",
}

func cppField(name string) string {
	switch name {
	case "disconnected":
		return "!v.reason.empty()"
	case "attributes":
		return "v.attributes.empty() ? std::nullopt : std::optional(v.attributes)"
	case "time":
		return "v.time().time_since_epoch().count()"
	case "key", "headers", "id":
		return "v." + name + "()"
	case "since":
		return "v.since.count()"
	}
	return "v." + name
}

// cppNew returns statements, because options are set one by one.
func cppNew(c *corpus.Case) string {
	system, _ := surface.FindSystem(c.System)
	var b strings.Builder
	var args []string
	for i, v := range c.New {
		args = append(args, cppLiteral(v, system.New[i].Type))
	}
	if c.Options != nil {
		args = append(args, "options")
		fmt.Fprintf(&b, "%s options; ", map[string]string{
			"event": "eventbroker::BrokerOptions", "message": "eventbroker::MessageBroker::Options", "pubsub": "eventbroker::PubSubOptions"}[c.System])
		for _, p := range system.Options {
			if v, ok := c.Options[p.Name]; ok {
				fmt.Fprintf(&b, "options.%s = %s; ", p.Name, cppLiteral(v, p.Type))
			}
		}
	}
	fmt.Fprintf(&b, "broker.emplace(%s);", strings.Join(args, ", "))
	return b.String()
}

// cppCall returns the body of a lambda.
func cppCall(p *page, c call) string {
	args := p.literals(c)
	switch name := c.Name; {
	case name == "calls_of":
		return fmt.Sprintf("return calls_of(%s);", strings.Join(args, ", "))
	case name == "subscribe":
		n := p.handler(c)
		args[2] = fmt.Sprintf("handler_%d()", n)
		if c.Options != nil {
			args = append(args, cppSubscribeOptions(c, n))
		}
		return fmt.Sprintf("broker->subscribe(%s); return nullptr;", strings.Join(args, ", "))
	case name == "create_topic" && c.Options != nil:
		args = append(args, fmt.Sprintf("eventbroker::TopicOptions{%s}", cppLiteral(c.Options["retain"], surface.Int32)))
	case name == "set_id_window":
		return fmt.Sprintf("return broker->set_id_window(%s).count();", strings.Join(args, ", "))
	case name == "send":
		return fmt.Sprintf("%sreturn broker->send(%s, %s, options);", cppSendOptions(c.Args[2].(map[string]any)), args[0], args[1])
	case name == "dead_letters" && p.Case.System == "event":
		return fmt.Sprintf("return records_of(broker->failures(%s));", strings.Join(args, ", "))
	case name == "next":
		return fmt.Sprintf("return broker->topic(%s).consumer(%s, %s).next(%s, %s, %s);", args[0], args[1], args[2], args[3], args[4], args[5])
	case name == "next_at":
		return fmt.Sprintf("return broker->topic(%s).consumer(%s, %s).next_at(%s, %s, %s);", args[0], args[1], args[2], args[5], args[3], args[4])
	case name == "wait_idle":
		args = append(args, fmt.Sprintf("std::chrono::seconds(%d)", p.idleTimeout()))
		return fmt.Sprintf("broker->wait_idle(%s); return nullptr;", strings.Join(args, ", "))
	case name == "range_assign":
		return fmt.Sprintf("return eventbroker::assign::range_assign(%s);", strings.Join(args, ", "))
	case !p.hasBroker():
		return "return " + method(c, args, cppTypes, "::") + ";"
	}
	return fmt.Sprintf("return broker->%s(%s);", c.Name, strings.Join(args, ", "))
}

// cppSendOptions returns statements.
func cppSendOptions(options map[string]any) string {
	list := given(options, surface.SendOptions.Fields, cppLiteral, func(name, value string) string {
		return "options." + name + " = " + cppSendOption(name, value) + "; "
	})
	return "eventbroker::SendOptions options; " + strings.Join(list, "")
}

// cppSendOption turns the options that are points in time from durations into such.
func cppSendOption(name, value string) string {
	if name == "time" || name == surface.NotBefore {
		return "std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds>(" + value + ")"
	}
	return value
}

func cppSubscribeOptions(c call, n int) string {
	group, filter, policy := "std::nullopt", "nullptr", "eventbroker::Policy::keep"
	if v, ok := c.Options["group"]; ok {
		group = cppLiteral(v, surface.String)
	}
	if c.Options["filter"] != nil {
		filter = fmt.Sprintf("filter_%d", n)
	}
	if v, ok := c.Options["policy"]; ok {
		policy = cppLiteral(v, surface.Policy)
	}
	return fmt.Sprintf("eventbroker::SubscribeOptions{%s, %s, %s}", group, filter, policy)
}

func cppLiteral(v any, t surface.Type) string {
	switch t := t.(type) {
	case surface.Optional:
		if v == nil {
			return "std::nullopt"
		}
		return cppLiteral(v, t.Of)
	case surface.List:
		if t.Of == surface.Rule {
			return "" // replaced by a handler
		}
		return cppType(t) + "{" + strings.Join(elements(v, t.Of, cppLiteral), ", ") + "}"
	case surface.Map:
		return cppType(t) + "{" + strings.Join(entries(v, t.Of, cppLiteral, "{%s, %s}"), ", ") + "}"
	case *surface.Struct:
		return cppTypes[t] + "{" + strings.Join(fields(v, t, cppLiteral, unnamed), ", ") + "}"
	case *surface.Tuple:
		return cppTypes[t] + "{" + strings.Join(named(v, t, cppLiteral, unnamed), ", ") + "}"
	case *surface.Choice:
		class := "eventbroker::" + camel(t.Name)
		if t == surface.SettlementOutcome {
			class = "eventbroker::Outcome"
		}
		if i := word(v, t); i < len(t.Values) {
			return class + "::" + t.Values[i].(string)
		}
		return fmt.Sprintf("static_cast<%s>(%d)", class, len(t.Values))
	}
	if v == nil {
		return "nullptr"
	}
	if t == surface.Time {
		return fmt.Sprintf("std::chrono::milliseconds(%s)", integer(v))
	}
	s, ok := content(v)
	if !ok {
		return integer(v)
	}
	if unit, times := period(s); times > 0 {
		return fmt.Sprintf("repeat(%s, %d)", cppLiteral(unit, t), times)
	}
	if scalar, _ := t.(surface.Scalar); (scalar == surface.Identifier || scalar == surface.Text) && !strings.Contains(s, "\x00") {
		return ascii(s)
	}
	return fmt.Sprintf("std::string(%s, %d)", ascii(s), len(s))
}

// integer returns an integer literal. The smallest integer has none.
func integer(v any) string {
	if v == int64(math.MinInt64) {
		return "INT64_MIN"
	}
	return fmt.Sprint(v)
}

func cppType(t surface.Type) string {
	switch t := t.(type) {
	case surface.List:
		return "std::vector<" + cppType(t.Of) + ">"
	case surface.Map:
		return "std::map<std::string, " + cppType(t.Of) + ">"
	case *surface.Tuple, *surface.Struct:
		return cppTypes[t]
	}
	switch t {
	case surface.Int32, surface.Int64:
		return "std::int64_t"
	case surface.Field32:
		return "std::int32_t"
	}
	return "std::string"
}
