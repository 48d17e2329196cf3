package program

import (
	"fmt"
	"slices"
	"strings"
	"text/template"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

var python = language{
	page: newPage("python.tmpl", template.FuncMap{
		"type":  func(s *surface.Struct) string { return pythonTypes[s] },
		"field": pythonField,
		"quote": pythonText,
	}),
	construct: pythonNew,
	call:      pythonCall,
	literal:   pythonLiteral,
}

// pythonTypes maps structs and systems to classes.
var pythonTypes = map[any]string{
	surface.Record: "eventbroker.BrokerRecord", surface.Delivery: "eventbroker.Delivery", surface.DeadLetter: "eventbroker.DeadLetter",
	surface.Settlement: "eventbroker.Settlement", surface.Taken: "eventbroker.Taken", surface.ConsumerRecord: "eventbroker.ConsumerRecord",
	surface.TopicDescription: "eventbroker.TopicDescription", surface.PartitionDescription: "eventbroker.PartitionDescription",
	surface.GroupDescription: "eventbroker.GroupDescription", surface.GroupPartition: "eventbroker.GroupPartition",
	surface.Sent:   "eventbroker.Position",
	surface.Letter: "eventbroker.DeadLetter", surface.SubscriptionStatus: "eventbroker.Status",
	surface.TopicPartitions: "eventbroker.assign.TopicPartitions", surface.Member: "eventbroker.assign.Member",
	surface.Subscription: "eventbroker.assign.Subscription", surface.Assignment: "eventbroker.assign.Assignment",
	"event": "eventbroker.EventBroker", "message": "eventbroker.MessageBroker", "pubsub": "eventbroker.PubSub",
}

func pythonField(name string) string {
	switch name {
	case "disconnected":
		return `value.reason != ""`
	case "attributes":
		return "Attributes(value)"
	case "since":
		return "round(value.since * 1000)"
	}
	return "value." + name
}

func pythonNew(c *corpus.Case) string {
	system, _ := surface.FindSystem(c.System)
	var args []string
	for i, v := range c.New {
		args = append(args, pythonLiteral(v, system.New[i].Type))
	}
	return fmt.Sprintf("%s(%s)", pythonTypes[c.System], strings.Join(append(args, keywords(c.Options, system.Options)...), ", "))
}

// keywords returns options as keyword arguments.
func keywords(options map[string]any, known []surface.Param) []string {
	return given(options, known, pythonLiteral, func(name, value string) string { return name + "=" + value })
}

func pythonCall(p *page, c call) string {
	args := p.literals(c)
	switch c.Name {
	case "calls_of":
		return fmt.Sprintf("calls[%s]", strings.Join(args, ", "))
	case "subscribe":
		n := p.handler(c)
		args[2] = fmt.Sprintf("handler_%d()", n)
		if c.Options["filter"] != nil {
			args = append(args, fmt.Sprintf("filter=filter_%d", n))
		}
	case "next":
		return fmt.Sprintf("broker.topic(%s).consumer(%s, %s).next(%s, %s, %s)", args[0], args[1], args[2], args[3], args[4], args[5])
	case "next_at":
		return fmt.Sprintf("broker.topic(%s).consumer(%s, %s).next_at(%s, %s, %s)", args[0], args[1], args[2], args[5], args[3], args[4])
	case "dead_letters":
		if p.Case.System == "event" {
			return fmt.Sprintf("[failure.record for failure in broker.failures(%s)]", strings.Join(args, ", "))
		}
	case "cancel_keeping_id":
		return fmt.Sprintf("broker.cancel(%s, keep_id=True)", strings.Join(args, ", "))
	case "set_id_window":
		return fmt.Sprintf("round(broker.set_id_window(%s) * 1000)", strings.Join(args, ", "))
	case "wait_idle":
		args = append(args, fmt.Sprint(p.idleTimeout()))
	case "range_assign":
		return fmt.Sprintf("eventbroker.assign.range_assign(%s)", strings.Join(args, ", "))
	}
	if !p.hasBroker() {
		return method(c, args, pythonTypes, ".")
	}
	return fmt.Sprintf("broker.%s(%s)", c.Name, strings.Join(append(args, keywords(c.Options, c.Operation.Options)...), ", "))
}

// method returns a call of decode or encode, which are methods of the result or the
// argument.
func method(c call, args []string, types map[any]string, dot string) string {
	if verb, _, _ := strings.Cut(c.Name, "_"); verb == "encode" {
		return args[0] + ".encode()"
	}
	return fmt.Sprintf("%s%sdecode(%s)", types[c.Returns], dot, args[0])
}

func pythonLiteral(v any, t surface.Type) string {
	if v == nil {
		return "None"
	}
	switch t := t.(type) {
	case surface.Optional:
		return pythonLiteral(v, t.Of)
	case surface.List:
		if t.Of == surface.Rule {
			return "" // replaced by a handler
		}
		return "[" + strings.Join(elements(v, t.Of, pythonLiteral), ", ") + "]"
	case surface.Map:
		return "{" + strings.Join(entries(v, t.Of, pythonLiteral, "%s: %s"), ", ") + "}"
	case *surface.Options:
		return strings.Join(keywords(v.(map[string]any), t.Fields), ", ")
	case *surface.Tuple:
		return pythonTypes[t] + "(" + strings.Join(named(v, t, pythonLiteral, unnamed), ", ") + ")"
	case *surface.Struct:
		form := func(name, value string) string { return name + "=" + value }
		return pythonTypes[t] + "(" + strings.Join(fields(v, t, pythonLiteral, form), ", ") + ")"
	}
	if t == surface.Bool {
		return camel(fmt.Sprint(v))
	}
	if t == surface.Time {
		return fmt.Sprintf("%v / 1000", v)
	}
	s, ok := content(v)
	if !ok {
		return fmt.Sprint(v)
	}
	write := pythonText
	if t == surface.Bytes {
		write = func(s string) string { return "b" + ascii(s) }
	}
	if unit, times := period(s); times > 0 {
		return fmt.Sprintf("%s * %d", write(unit), times)
	}
	return write(s)
}

// pythonText returns a string literal. It has characters, while ascii has bytes.
func pythonText(s string) string {
	var b strings.Builder
	for _, r := range s {
		switch {
		case r > 0xffff:
			fmt.Fprintf(&b, `\U%08x`, r)
		case r > 0x7e || r < ' ':
			fmt.Fprintf(&b, `\u%04x`, r)
		case slices.Contains([]rune(`"\`), r):
			b.WriteString(`\` + string(r))
		default:
			b.WriteRune(r)
		}
	}
	return `"` + b.String() + `"`
}
