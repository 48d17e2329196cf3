package program

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"text/template"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

var c = language{
	page: newPage("c.tmpl", template.FuncMap{
		"frame": func(s *surface.Struct) cFrame { return cFrames[s] },
		"put":   cPut,
		"read":  cRead,
		"name":  cName,
	}),
	construct: cNew,
	call:      cCall,
	literal:   cLiteral,
}

// A cFrame describes a struct in the buffer that a call fills: headers, then the bytes
// of each.
type cFrame struct {
	Header string
	Bytes  string            // number of bytes of a header h
	fields map[string]string // statements that print fields; others are fields of h with the same name
}

var cFrames = map[*surface.Struct]cFrame{
	surface.Record:     {"eb_event_record", "h->payload_len", cTopicAndPayload},
	surface.Delivery:   {"eb_message_header", "h->payload_len", with(cTopicAndPayload, "attempt", integerOf("h->attempts"))},
	surface.DeadLetter: {"eb_message_header", "h->payload_len", cTopicAndPayload},
	surface.Letter:     {"eb_pubsub_dead_letter", "h->payload_len + h->error_len", cTopicAndPayload},
	surface.SubscriptionStatus: {"eb_pubsub_subscription_status", "h->reason_len", map[string]string{
		"subscribed": "put_bool(count == 1);", "disconnected": "put_bool(h->reason_len > 0);"}},
}

// cTopicAndPayload takes the topic from the arguments, because frames do not have it.
var cTopicAndPayload = map[string]string{"topic": "put_text(topic, topic_len);", "payload": "put_text(bytes, h->payload_len);"}

func with(all map[string]string, name, statement string) map[string]string {
	more := map[string]string{name: statement}
	for k, v := range all {
		more[k] = v
	}
	return more
}

func integerOf(expression string) string {
	return fmt.Sprintf(`put("%%lld", (long long)%s);`, expression)
}

// cPut returns the statement that prints a field of the header h.
func cPut(f cFrame, name string) string {
	if s, ok := f.fields[name]; ok {
		return s
	}
	return integerOf("h->" + name)
}

// cName returns the name of a struct as one word.
func cName(s *surface.Struct) string { return strings.ReplaceAll(s.Name, " ", "_") }

// cRead returns the function that prints a value of a word frame.
func cRead(t surface.Type) string {
	switch t := t.(type) {
	case surface.Optional:
		return cRead(t.Of)
	case surface.List:
		if t.Of == surface.Field32 || t.Of == surface.Int32 {
			return "read_int32s"
		}
		return cRead(t.Of) + "_list"
	case *surface.Struct:
		return "read_" + cName(t)
	case surface.Scalar:
		if t.IsString() || t == surface.Bytes {
			return "read_text"
		}
	}
	return "read_number"
}

func cNew(c *corpus.Case) string {
	system, _ := surface.FindSystem(c.System)
	var args []string
	for i, v := range c.New {
		args = append(args, cLiteral(v, system.New[i].Type))
	}
	options := "NULL"
	if c.Options != nil {
		list := []string{fmt.Sprintf("sizeof(eb_%s_options)", c.System)}
		for _, p := range system.Options {
			if v, ok := c.Options[p.Name]; ok {
				list = append(list, "."+p.Name+" = "+cOption(p, v))
			}
		}
		options = fmt.Sprintf("&(eb_%s_options){%s}", c.System, strings.Join(list, ", "))
	}
	return fmt.Sprintf("eb_%s_new(%s)", c.System, strings.Join(append(args, options, "&broker"), ", "))
}

func cOption(p surface.Param, v any) string {
	if p.Name == "max_attempts" && v == int64(0) {
		return "EB_PUBSUB_NO_LIMIT"
	}
	return cLiteral(v, p.Type)
}

// cCall returns the expression that makes a call and prints its result.
func cCall(p *page, c call) string {
	if c.Name == "send" {
		return cSend(c)
	}
	args := p.literals(c)
	switch c.Name {
	case "calls_of":
		return fmt.Sprintf("calls_of(%s)", strings.Join(args, ", "))
	case "subscribe":
		n := p.handler(c)
		args[2] = fmt.Sprintf("add(handler_%d)", n)
		args = append(args, cSubscribeOptions(c), "NULL")
	case "create_topic":
		if p.Case.System == "pubsub" {
			args = append(args, cRetain(c))
		}
	case "create_group": // cases with an order have no programs
		args = append(args[:2], "0")
	case "drain":
		return "integer(drain())"
	case "wait_idle":
		args = append(args, "0") // no other thread works
	case "publish_many", "ack_many":
		return cBatch(c, args)
	}
	if !p.hasBroker() {
		return assignCall(c, args)
	}
	args = slices.Insert(args, 0, "broker")
	before := ""
	switch t := c.Returns.(type) {
	case surface.List:
		if t.Of == surface.Int32 {
			return fmt.Sprintf("partitions(eb_%s_%s(%s, owned, EB_EVENT_MAX_PARTITIONS))", p.Case.System, c.Name, strings.Join(args, ", "))
		}
		before = cName(t.Of.(*surface.Struct)) + "_list(" + args[1] + ", "
	case surface.Optional:
		before = cName(t.Of.(*surface.Struct)) + "_or_null(" + args[1] + ", "
	case *surface.Struct:
		before = cName(t) + "(" + args[1] + ", "
	default:
		return fmt.Sprintf("%s(eb_%s_%s(%s))", cScalars[c.Returns], p.Case.System, c.Name, strings.Join(args, ", "))
	}
	return fmt.Sprintf("%seb_%s_%s(%s, frame, sizeof frame))", before, p.Case.System, c.Name, strings.Join(args, ", "))
}

// cSend returns an expression that makes the call with a struct of options.
func cSend(c call) string {
	options := c.Args[2].(map[string]any)
	fields := []string{".size = sizeof(eb_event_send_options)"}
	timeout := int64(0)
	for _, p := range surface.SendOptions.Fields {
		switch v, isGiven := options[p.Name]; {
		case isGiven && p.Name == "timeout":
			timeout = v.(int64)
		case isGiven:
			fields = append(fields, cSendOption(p, v))
		}
	}
	if timeout < 0 { // only C gives some negative numbers a meaning
		timeout = math.MinInt64
	}
	return fmt.Sprintf("sent(eb_event_send(broker, %s, %s, &(eb_event_send_options){%s}, %s, &receipt))",
		cLiteral(c.Args[0], surface.Identifier), cLiteral(c.Args[1], surface.Text), strings.Join(fields, ", "), integer(timeout))
}

// cSendOption returns the initializers for one option. A length or a count follows its field without a name.
func cSendOption(p surface.Param, v any) string {
	switch p.Name {
	case "key", surface.ID:
		if v == nil { // NULL with the length 0 would mean that the option is missing
			return "." + p.Name + " = NULL, 1"
		}
		return "." + p.Name + " = " + cLiteral(v, p.Type)
	case "headers":
		headers := elements(v, surface.Header, func(header any, _ surface.Type) string {
			return "{" + strings.Join(named(header, surface.Header, cLiteral, unnamed), ", ") + "}"
		})
		if len(headers) == 0 {
			return ".headers = NULL, 0"
		}
		return fmt.Sprintf(".headers = (const eb_event_header[]){%s}, %d", strings.Join(headers, ", "), len(headers))
	case "partition":
		return ".has_partition = 1, .partition = " + integer(v)
	case "time":
		return ".has_time = 1, .time_ms = " + integer(v)
	case surface.Latest:
		if v == true {
			return ".latest = 1"
		}
		return ".latest = 0"
	}
	return "." + p.Name + "_ms = " + integer(v)
}

// cBatch returns an expression that writes the batch into a buffer and makes the call.
func cBatch(c call, args []string) string {
	last := len(args) - 1
	count := len(c.Args[last].([]any))
	names := strings.Join(args[:last], ", ")
	if c.Name == "publish_many" {
		return fmt.Sprintf("(%soffset_list(%d, eb_event_publish_many(broker, %s, batch, batch_len, %d, offsets)))", args[last], count, names, count)
	}
	return fmt.Sprintf("(%sacked_list(%d, eb_event_ack_many(broker, %s, (const void *)batch, %d, acked)))", args[last], count, names, count)
}

// cScalars are the functions that print results without a buffer.
var cScalars = map[surface.Type]string{
	surface.Bool: "truth", surface.Null: "nothing",
	surface.Int32: "integer", surface.Int64: "integer", surface.Time: "integer",
}

func cSubscribeOptions(c call) string {
	if c.Options == nil {
		return "NULL"
	}
	group, policy, filtered := "NULL, 0", "EB_PUBSUB_KEEP", 0
	if v, ok := c.Options["group"]; ok {
		group = cLiteral(v, surface.Identifier)
	}
	if v, ok := c.Options["policy"]; ok {
		policy = cLiteral(v, surface.Policy)
	}
	if c.Options["filter"] != nil {
		filtered = 1
	}
	return fmt.Sprintf("&(eb_pubsub_subscription){sizeof(eb_pubsub_subscription), %s, %s, %d}", group, policy, filtered)
}

func cRetain(c call) string {
	if c.Options == nil {
		return "0"
	}
	return cLiteral(c.Options["retain"], surface.Int32)
}

// assignCall returns a call whose argument and result are word frames or bytes.
func assignCall(c call, args []string) string {
	function, read := "eb_assign_"+c.Name, cRead(c.Returns)
	if c.Name == "range_assign" {
		function, read = "eb_assign_range", "read_assigned"
	}
	if c.Params[0].Type == surface.Bytes {
		return fmt.Sprintf("word_frame(%s, %s(%s, frame, sizeof frame))", read, function, args[0])
	}
	made := fmt.Sprintf("%s(input, input_len, frame, sizeof frame)", function)
	if c.Returns == surface.Bytes {
		made = "octets(" + made + ")"
	} else {
		made = fmt.Sprintf("word_frame(%s, %s)", read, made)
	}
	return fmt.Sprintf("(begin_frame(), %s%s)", strings.Join(args, ""), made)
}

// cLiteral returns a string as two arguments. Parts of a word frame or a batch are
// calls that write them, each with a comma after it.
func cLiteral(v any, t surface.Type) string {
	switch t := t.(type) {
	case surface.List:
		if t.Of == surface.Rule {
			return "" // replaced by a handler
		}
		if _, is := t.Of.(*surface.Tuple); is {
			list := elements(v, t.Of, cLiteral)
			return fmt.Sprintf("begin(%d), ", len(list)) + strings.Join(list, "")
		}
		return words(v, t)
	case *surface.Tuple:
		return t.Name + "(" + strings.Join(named(v, t, cLiteral, unnamed), ", ") + "), "
	case surface.Map, *surface.Struct:
		return words(v, t)
	case *surface.Choice:
		if i := word(v, t); i < len(t.Values) {
			return "EB_PUBSUB_" + strings.ToUpper(t.Values[i].(string))
		}
		return fmt.Sprint(len(t.Values))
	}
	if v == nil {
		return "NULL, 0"
	}
	s, ok := content(v)
	if !ok {
		return integer(v)
	}
	if unit, times := period(s); times > 0 {
		return fmt.Sprintf("repeat(%s, %d, %d), %d", ascii(unit), len(unit), times, len(s))
	}
	return fmt.Sprintf("%s, %d", ascii(s), len(s))
}

// cOrder has the order of fields in a word frame if it differs from the kit's table.
var cOrder = map[*surface.Struct][]string{surface.Member: {"id", "instance_id", "topics"}}

func words(v any, t surface.Type) string {
	switch t := t.(type) {
	case surface.Optional:
		return words(v, t.Of)
	case surface.List:
		if t.Of == surface.Field32 {
			return int32s(v.([]any))
		}
		return fmt.Sprintf("number(%d), ", len(v.([]any))) + strings.Join(elements(v, t.Of, words), "")
	case surface.Map:
		return fmt.Sprintf("number(%d), ", len(v.(map[string]any))) + strings.Join(entries(v, t.Of, words, "%s%s"), "")
	case *surface.Struct:
		return structWords(v.(map[string]any), t)
	}
	if t == surface.String || t == surface.Bytes {
		return fmt.Sprintf("text(%s), ", cLiteral(v, t))
	}
	return fmt.Sprintf("number(%s), ", integer(v))
}

func structWords(v map[string]any, t *surface.Struct) string {
	types := map[string]surface.Type{}
	var order []string
	for _, f := range t.Fields {
		types[f.Name] = f.Type
		order = append(order, f.Name)
	}
	if own := cOrder[t]; own != nil {
		order = own
	}
	var b strings.Builder
	for _, name := range order {
		b.WriteString(words(v[name], types[name]))
	}
	return b.String()
}

func int32s(list []any) string {
	if len(list) == 0 {
		return "number(0), "
	}
	var numbers []string
	for _, v := range list {
		numbers = append(numbers, integer(v))
	}
	return fmt.Sprintf("int32s((const int32_t[]){%s}, %d), ", strings.Join(numbers, ", "), len(list))
}
