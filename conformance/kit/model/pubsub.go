package model

import "slices"

// A PubSub is the model of the pub-sub broker. With lanes and pool, it delivers all messages
// at the end of each call. A real broker may deliver them later, so a case must first wait for
// the deliveries that it compares. The state is exported as in [Event].
type PubSub struct {
	Limits
	Rules       PubSubRules
	Dispatcher  string
	MaxAttempts int64          // attempts for a message; 0 is no limit
	Topics      []*PubSubTopic // in the order of their creation

	// Self performs the calls of handlers: this broker, or a faulty one around it.
	Self System
}

// A PubSubTopic has every payload that was ever published. Retention only decides which
// of them can be read.
type PubSubTopic struct {
	Name          string
	Retain        int64 // number of last messages that are kept for every subscription; 0 is all
	Log           []string
	Subscriptions []*PubSubSubscription    // in the order of their subscription
	Groups        map[string]*PubSubCursor // including groups without members
	Disconnected  []string                 // the names whose reason of disconnection is kept, oldest first
	Calls         map[string][]any         // name => what its handlers got: lists of offset, payload and attempt
}

// A PubSubSubscription has a handler, and a cursor that it may share with a group.
type PubSubSubscription struct {
	Name    string
	Cursor  *PubSubCursor
	Handler []*PubSubRule
	Filter  *PubSubFilter // nil for all messages
}

// A PubSubCursor is the position of a subscription or a group.
type PubSubCursor struct {
	Policy   string
	Next     int64           // offset of the next message
	Attempts int64           // failed attempts for that message
	Lost     int64           // messages that were removed before they were read (PS-13)
	Parked   []*PubSubLetter // dead letters, oldest first
	Again    []*PubSubLetter // dead letters to deliver again, before other messages (PS-17)

	Members []*PubSubSubscription // in the order of their subscription
	Turn    int                   // index of the member that gets the next message (PS-14)
	Seeks   int                   // number of seeks, so that a call notices one (PS-09)
	Busy    bool                  // a drain is working on it (PS-10)
	Running *PubSubDelivery       // the call of a filter or handler that has not returned, or nil
}

// A PubSubLetter is a message that failed on its last attempt.
type PubSubLetter struct {
	Offset   int64
	Payload  string
	Attempts int64
}

// Absent is the offset of an unknown subscription (PS-16).
const Absent = int64(-1)

// NewPubSub returns an empty broker.
func NewPubSub(args []any, options map[string]any) (*PubSub, error) {
	return NewPubSubWith(CorrectPubSubRules(), args, options)
}

// NewPubSubWith returns a broker with other rules than the contract's.
func NewPubSubWith(rules PubSubRules, args []any, options map[string]any) (*PubSub, error) {
	p := &PubSub{Rules: rules}
	p.Self = p
	if err := p.validateNew(args, options); err != nil {
		return nil, err
	}
	return p, nil
}

// CallThrough makes handlers call another system, which forwards to this broker.
func (p *PubSub) CallThrough(outer System) { p.Self = outer }

// Call validates the arguments and performs the operation, which cannot fail after
// that.
func (p *PubSub) Call(op string, args []any) (any, error) {
	c, err := p.validate(op, args)
	if err != nil {
		return nil, err
	}
	value := pubsubOperations[op](p, c)
	if p.Dispatcher != Synchronous {
		p.deliver()
	}
	return value, nil
}

var pubsubOperations = map[string]func(*PubSub, pubsubCall) any{
	"create_topic": (*PubSub).createTopic,
	"subscribe":    (*PubSub).subscribe,
	"unsubscribe":  (*PubSub).unsubscribe,
	"publish":      (*PubSub).publish,
	"drain":        (*PubSub).drain,
	"wait_idle":    func(*PubSub, pubsubCall) any { return nil }, // validatePlace refuses it if a message is left
	"seek":         (*PubSub).seek,
	"offset":       (*PubSub).offset,
	"dead_letters": (*PubSub).deadLetters,
	"redeliver":    (*PubSub).redeliver,
	"discard":      (*PubSub).discard,
	"status":       (*PubSub).status,
	"calls_of":     (*PubSub).callsOf,
}

// createTopic returns false if the topic exists, which does not change it (PS-01).
func (p *PubSub) createTopic(c pubsubCall) any {
	if c.at != nil {
		return false
	}
	p.Topics = append(p.Topics, &PubSubTopic{
		Name: c.topic, Retain: c.retain, Groups: map[string]*PubSubCursor{}, Calls: map[string][]any{},
	})
	return true
}

// subscribe begins at the end of the log, or at the position of the group (PS-02,
// PS-14). It clears the reason of an earlier disconnection (PS-17).
func (p *PubSub) subscribe(c pubsubCall) any {
	s := &PubSubSubscription{Name: c.name, Handler: c.handler, Filter: c.filter}
	s.Cursor = p.cursorFor(c)
	s.Cursor.Members = append(s.Cursor.Members, s)
	c.at.Subscriptions = append(c.at.Subscriptions, s)
	c.at.ClearReason(c.name)
	return nil
}

func (p *PubSub) cursorFor(c pubsubCall) *PubSubCursor {
	if kept := c.at.Groups[c.group]; kept != nil {
		kept.Policy = c.policy
		if len(kept.Members) == 0 {
			p.Rules.Resume(p, c.at, kept)
		}
		return kept
	}
	cursor := &PubSubCursor{Policy: c.policy, Next: p.Rules.Start(c.at)}
	if c.group != "" {
		c.at.Groups[c.group] = cursor
	}
	return cursor
}

// unsubscribe returns false for a disconnected subscription, but clears the reason
// (PS-08, PS-17).
func (p *PubSub) unsubscribe(c pubsubCall) any {
	if c.at == nil {
		return false
	}
	c.at.ClearReason(c.name)
	if c.of == nil {
		return false
	}
	p.remove(c.at, c.of)
	return true
}

// remove ends a subscription at once, even during a drain. The group keeps its position
// (PS-08, PS-14).
func (p *PubSub) remove(t *PubSubTopic, s *PubSubSubscription) {
	t.Subscriptions = without(t.Subscriptions, s)
	p.Rules.Leave(s.Cursor, s)
}

// publish returns the length of the log (PS-01).
func (p *PubSub) publish(c pubsubCall) any {
	if c.at == nil {
		return Absent
	}
	c.at.Log = append(c.at.Log, c.payload)
	return c.at.End() - 1
}

// seek moves the subscription. It also counts seeks, so that a delivery that is running
// notices the change (PS-09).
func (p *PubSub) seek(c pubsubCall) any {
	if c.of == nil {
		return false
	}
	p.Rules.Seek(c.of.Cursor, c.offset)
	return true
}

// offset returns the offset of the next message (PS-04, PS-16).
func (p *PubSub) offset(c pubsubCall) any {
	if c.of == nil {
		return Absent
	}
	return c.of.Cursor.Next
}

// deadLetters returns the current dead letters, oldest first (PS-16).
func (p *PubSub) deadLetters(c pubsubCall) any {
	letters := []any{}
	if c.of == nil {
		return letters
	}
	for _, l := range c.of.Cursor.Parked {
		letters = append(letters, map[string]any{
			"offset": l.Offset, "payload": textValue(l.Payload), "attempts": l.Attempts,
		})
	}
	return letters
}

// redeliver delivers all dead letters again, with new attempts, after those that are
// waiting already (PS-17).
func (p *PubSub) redeliver(c pubsubCall) any {
	if c.of == nil {
		return int64(0)
	}
	return p.Rules.Redeliver(c.of.Cursor)
}

// discard deletes the dead letters, except those that wait for redelivery (PS-17).
func (p *PubSub) discard(c pubsubCall) any {
	if c.of == nil {
		return int64(0)
	}
	return p.Rules.Discard(c.of.Cursor)
}

// status of an unknown subscription is empty, except for the reason of a disconnection
// (PS-17).
func (p *PubSub) status(c pubsubCall) any {
	status := map[string]any{
		"subscribed": false, "offset": Absent, "attempts": int64(0), "lost": int64(0),
		"disconnected": c.at != nil && slices.Contains(c.at.Disconnected, c.name),
	}
	if c.of != nil {
		cursor := c.of.Cursor
		status["subscribed"], status["offset"] = true, cursor.Next
		status["attempts"], status["lost"] = cursor.Attempts, cursor.Lost
	}
	return status
}

// callsOf returns what all handlers of this name got.
func (p *PubSub) callsOf(c pubsubCall) any {
	if c.at == nil {
		return []any{}
	}
	return append([]any{}, c.at.Calls[c.name]...)
}

// FirstHeld returns the offset of the first message that the topic keeps for any subscription (PS-13).
func (t *PubSubTopic) FirstHeld() int64 {
	first := earliestKept(t)
	for _, s := range t.Subscriptions {
		if s.Cursor.Policy == Keep {
			first = min(first, s.Cursor.Next)
		}
	}
	return first
}

// ClearReason forgets that the name was disconnected (PS-17).
func (t *PubSubTopic) ClearReason(name string) { t.Disconnected = without(t.Disconnected, name) }

// End returns the next offset.
func (t *PubSubTopic) End() int64 { return int64(len(t.Log)) }

// Topic returns nil if the topic does not exist.
func (p *PubSub) Topic(name string) *PubSubTopic {
	for _, t := range p.Topics {
		if t.Name == name {
			return t
		}
	}
	return nil
}

// Subscription returns nil if the subscription or the topic does not exist.
func (t *PubSubTopic) Subscription(name string) *PubSubSubscription {
	if t == nil {
		return nil
	}
	for _, s := range t.Subscriptions {
		if s.Name == name {
			return s
		}
	}
	return nil
}

// without returns a new list that lacks the element.
func without[E comparable](list []E, gone E) []E {
	var kept []E
	for _, e := range list {
		if e != gone {
			kept = append(kept, e)
		}
	}
	return kept
}
