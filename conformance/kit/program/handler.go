package program

import (
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A handler is the function of a subscription. It is named by its number, which begins
// at 1.
type handler struct {
	Number int
	Of     string // name of the subscription, for a comment
	Name   string // the same as a literal
	Rules  []rule
	Filter *filter
}

type rule struct {
	Match string // a literal; "" matches every payload
	Times int64  // 0 is no limit
	Do    []string
	Ends  string // true, false or throw
}

// Always reports whether the rules after this one never apply.
func (r rule) Always() bool { return r.Match == "" && r.Times == 0 }

// A filter has the payloads that it accepts and throws for, as literals.
type filter struct{ Pass, Throw []string }

// Counts reports whether a rule has a limit.
func (h handler) Counts() bool {
	for _, r := range h.Rules {
		if r.Times > 0 {
			return true
		}
	}
	return false
}

// Falls reports whether there may be no rule for a message.
func (h handler) Falls() bool {
	return len(h.Rules) == 0 || !h.Rules[len(h.Rules)-1].Always()
}

// handler adds the handler of a subscribe call, and the handlers that this handler subscribes.
// It returns the number of the handler.
func (p *page) handler(c call) int {
	n := len(p.Handlers)
	p.Handlers = append(p.Handlers, handler{}) // reserve the number
	name, _ := content(c.Args[1])              // null is refused before the handler is called
	h := handler{Number: n + 1, Of: quote(name), Name: p.language.literal(name, surface.Text)}
	rules, _ := c.Args[2].([]any)
	for _, r := range rules {
		h.Rules = append(h.Rules, p.rule(r.(map[string]any)))
		if h.Rules[len(h.Rules)-1].Always() {
			break
		}
	}
	if f, ok := c.Options["filter"].(map[string]any); ok {
		h.Filter = &filter{p.texts(f["pass"]), p.texts(f["throw"])}
	}
	p.Handlers[n] = h
	return n + 1
}

func (p *page) rule(fields map[string]any) rule {
	r := rule{Ends: "true"}
	if match, ok := fields["match"]; ok {
		r.Match = p.language.literal(match, surface.Text)
	}
	r.Times, _ = fields["times"].(int64)
	do, _ := fields["do"].([]any)
	for _, inner := range do {
		list := inner.([]any)
		r.Do = append(r.Do, p.language.call(p, p.parse(corpus.Call{Op: list[0].(string), Args: list[1:]})))
	}
	switch fields["ret"] {
	case false:
		r.Ends = "false"
	case "throw":
		r.Ends = "throw"
	}
	return r
}

func (p *page) texts(v any) []string {
	list, _ := v.([]any)
	literals := make([]string, len(list))
	for i, text := range list {
		literals[i] = p.language.literal(text, surface.Text)
	}
	return literals
}

// MostRules returns the length of the longest list of rules, at least 1.
func (p *page) MostRules() int {
	most := 1
	for _, h := range p.Handlers {
		most = max(most, len(h.Rules))
	}
	return most
}
