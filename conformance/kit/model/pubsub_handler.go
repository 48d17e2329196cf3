package model

import "slices"

// A PubSubRule says what a handler does with some messages. Fields are nil if the case
// does not set them.
type PubSubRule struct {
	Match *string       // the payload; nil matches all
	Times *int64        // how many times it may still apply; nil is no limit
	Do    []HandlerCall // calls that the handler makes
	Ret   any           // true, false or "throw"
}

// A HandlerCall is an operation that a handler performs.
type HandlerCall struct {
	Op   string
	Args []any
}

// A PubSubFilter accepts the payloads in Pass, throws for those in Throw, and skips all
// others (PS-12).
type PubSubFilter struct{ Pass, Throw []string }

// handle applies the first rule that matches. It ignores the errors of the calls in the
// rule.
func (p *PubSub) handle(d *PubSubDelivery) any {
	for _, rule := range d.To.Handler {
		if !rule.acts(d.Payload) {
			continue
		}
		for _, call := range rule.Do {
			_, _ = p.Self.Call(call.Op, call.Args)
		}
		return rule.Ret
	}
	return true
}

// acts reports whether the rule applies to this payload, and counts it.
func (r *PubSubRule) acts(payload string) bool {
	if r.Match != nil && *r.Match != payload {
		return false
	}
	if r.Times == nil {
		return true
	}
	if *r.Times == 0 {
		return false
	}
	*r.Times--
	return true
}

// filtered applies the filter. Confirmed accepts the payload.
func filtered(f *PubSubFilter, payload string) PubSubOutcome {
	switch {
	case slices.Contains(f.Throw, payload):
		return Failed
	case slices.Contains(f.Pass, payload):
		return Confirmed
	}
	return Filtered
}
