package model

// A PubSubOutcome says how a handler or a filter ended.
type PubSubOutcome int

// Outcomes.
const (
	Confirmed PubSubOutcome = iota
	Failed                  // the handler or the filter failed (PS-12)
	Filtered                // the filter skipped the message, and the handler was not called
)

// A PubSubEnd says what happened to the message.
type PubSubEnd int

// Ends.
const (
	ByConfirming PubSubEnd = iota
	ByFiltering
	ByFailing          // the attempt counts
	ByFailingAfterSeek // the attempt does not count (PS-09)
	ByParking          // the last attempt: it is a dead letter now (PS-07)
)

// A PubSubDelivery is one message for one subscription.
type PubSubDelivery struct {
	Topic  *PubSubTopic
	Cursor *PubSubCursor
	To     *PubSubSubscription

	Letter  *PubSubLetter // nil for a message of the log
	Offset  int64
	Payload string
	Attempt int64 // from 1
	Seeks   int   // of the cursor, at the beginning
}

// drain goes through all topics, and through the subscriptions of each. It returns the
// number of confirmed messages. A drain inside a handler has its own count (PS-05).
// With the other dispatchers, drain does nothing (PS-11).
func (p *PubSub) drain(pubsubCall) any {
	if p.Dispatcher != Synchronous {
		return int64(0)
	}
	return p.turns()
}

func (p *PubSub) turns() int64 {
	confirmed := int64(0)
	for topic := range p.Rules.Topics(p) {
		for cursor := range p.Rules.Cursors(topic) {
			confirmed += p.turn(topic, cursor)
		}
	}
	return confirmed
}

// mostOffers is how often workers offer a message in the model while a publisher waits. A
// handler that always fails would otherwise never end.
const mostOffers = 5

// deliver does what workers do (PS-11).
func (p *PubSub) deliver() {
	for range mostOffers {
		p.turns()
	}
}

// mostPerTurn limits the deliveries in a turn. The contract has no such limit, but without it the
// model would fill the memory if a case has a handler that publishes to itself for ever.
const mostPerTurn = 100_000

// turn delivers messages to a cursor until there are no more, one fails, or the
// subscription ends. It skips a cursor that another drain is working on (PS-10).
func (p *PubSub) turn(t *PubSubTopic, c *PubSubCursor) int64 {
	confirmed := int64(0)
	if !p.Rules.MayServe(c) {
		return confirmed
	}
	c.Busy = true
	for range mostPerTurn {
		d := p.next(t, c)
		if d == nil {
			break
		}
		c.Running = d
		outcome := p.offer(d)
		c.Running = nil
		end := p.settle(d, outcome)
		if p.Rules.Counts(d, end) {
			confirmed++
		}
		if !p.Rules.GoesOn(d, end) {
			break
		}
	}
	c.Busy = false
	return confirmed
}

// next returns the next delivery, or nil. Dead letters to deliver again come first
// (PS-17). Only messages of the log may have been removed (PS-13).
func (p *PubSub) next(t *PubSubTopic, c *PubSubCursor) *PubSubDelivery {
	if len(c.Again) == 0 {
		p.fallBehind(t, c)
	}
	if !p.Rules.Waits(t, c) {
		return nil
	}
	d := &PubSubDelivery{Topic: t, Cursor: c, To: c.Members[c.Turn], Seeks: c.Seeks}
	if len(c.Again) > 0 {
		d.Letter = c.Again[0]
		d.Offset, d.Payload, d.Attempt = d.Letter.Offset, d.Letter.Payload, d.Letter.Attempts+1
		return d
	}
	d.Offset, d.Payload, d.Attempt = c.Next, t.Log[c.Next], c.Attempts+1
	return d
}

// fallBehind applies the policy if the next message is no longer among the last ones (PS-13).
func (p *PubSub) fallBehind(t *PubSubTopic, c *PubSubCursor) {
	earliest := p.Rules.Earliest(t)
	switch {
	case c.Next >= earliest || len(c.Members) == 0 || p.Rules.Keeps(t, c):
	case c.Policy == Disconnect:
		p.Rules.Disconnect(t, c)
		t.Disconnected = t.Disconnected[max(0, len(t.Disconnected)-p.Rules.MostReasons):]
	default:
		p.Rules.Drop(c, earliest)
	}
}

// offer asks the filter, and then calls the handler. Only calls of the handler are
// recorded (PS-12).
func (p *PubSub) offer(d *PubSubDelivery) PubSubOutcome {
	if d.To.Filter != nil {
		if outcome := p.Rules.Filter(d.To.Filter, d.Payload); outcome != Confirmed {
			return outcome
		}
	}
	d.Topic.Calls[d.To.Name] = append(d.Topic.Calls[d.To.Name], []any{d.Offset, textValue(d.Payload), d.Attempt})
	return p.Rules.Outcome(p.handle(d))
}

// settle applies the outcome. In a group, the next member gets the next message.
func (p *PubSub) settle(d *PubSubDelivery, outcome PubSubOutcome) PubSubEnd {
	p.Rules.Rotate(d.Cursor, d.To)
	switch {
	case outcome != Failed:
		p.Rules.Take(d)
		return endOf[outcome]
	case p.Rules.Overruled(d):
		return ByFailingAfterSeek
	case !p.Rules.GivesUp(d, p.MaxAttempts):
		p.Rules.Miss(d)
		return ByFailing
	}
	p.Rules.Take(d)
	p.Rules.Park(d)
	return ByParking
}

var endOf = map[PubSubOutcome]PubSubEnd{Confirmed: ByConfirming, Filtered: ByFiltering}
