package model

// A Message is the model of the message broker. Its state is exported as in
// [Event].
type Message struct {
	Limits
	Rules       MessageRules
	MaxAttempts int64 // deliveries of a message to one group, including the first
	Topics      map[string]*MessageTopic
}

// A MessageTopic has payloads by offset, and groups by name (MB-09).
type MessageTopic struct {
	Log    []string
	Groups map[string]*MessageGroup
}

// A MessageGroup is the position of a group in the log, with its dead letters.
type MessageGroup struct {
	Offset      int64 // of the next message to deliver
	Attempts    int64 // deliveries of that message so far, including the one in flight
	InFlight    bool
	DeadLetters []MessageDeadLetter // oldest first
}

// A MessageDeadLetter is a message that was rejected on its last attempt.
type MessageDeadLetter struct {
	Offset   int64
	Payload  string
	Attempts int64
}

// NewMessage returns an empty broker (MB-01).
func NewMessage(args []any, options map[string]any) (*Message, error) {
	return NewMessageWith(CorrectMessageRules(), args, options)
}

// NewMessageWith returns a broker with other rules than the contract's.
func NewMessageWith(rules MessageRules, args []any, options map[string]any) (*Message, error) {
	m := &Message{Rules: rules, Topics: map[string]*MessageTopic{}}
	if err := m.validateNew(args, options); err != nil {
		return nil, err
	}
	return m, nil
}

// Call validates the arguments and performs the operation, which can then only fail
// because the broker is full (OP-03).
func (m *Message) Call(op string, args []any) (any, error) {
	c, err := m.validate(op, args)
	if err != nil {
		return nil, err
	}
	if op == "publish" && m.isFull() {
		return nil, &NoRoom{"the broker stores max_bytes"}
	}
	return messageOperations[op](m, c), nil
}

var messageOperations = map[string]func(*Message, messageCall) any{
	"create_topic": (*Message).createTopic,
	"publish":      (*Message).publish,
	"poll":         (*Message).poll,
	"ack":          (*Message).ack,
	"nack":         (*Message).nack,
	"dead_letters": (*Message).deadLetters,
}

// createTopic returns false if the topic exists, which does not change it (MB-02).
func (m *Message) createTopic(c messageCall) any {
	if m.Topics[c.topic] != nil {
		return false
	}
	m.Topics[c.topic] = &MessageTopic{Groups: map[string]*MessageGroup{}}
	return true
}

// publish returns the length of the log, because messages are never removed (MB-03).
func (m *Message) publish(c messageCall) any {
	topic := m.Topics[c.topic]
	topic.Log = append(topic.Log, c.payload)
	return int64(len(topic.Log)) - 1
}

// poll returns the delivery in flight again, with the same attempt (MB-05), or the next
// message, or null at the end of the log (MB-04).
func (m *Message) poll(c messageCall) any {
	topic := m.Topics[c.topic]
	if topic.Groups[c.group] == nil {
		topic.Groups[c.group] = &MessageGroup{Offset: m.Rules.Start(topic)}
	}
	group := topic.Groups[c.group]
	if group.Offset >= int64(len(topic.Log)) {
		return nil
	}
	*group = m.Rules.Polled(*group)
	return map[string]any{
		"topic": c.topic, "offset": group.Offset, "attempt": group.Attempts,
		"payload": textValue(topic.Log[group.Offset]),
	}
}

// ack needs the offset and attempt in flight, and moves the group to the next message
// (MB-06).
func (m *Message) ack(c messageCall) any {
	group := m.Topics[c.topic].Groups[c.group]
	if group == nil || !m.Rules.MayAck(*group, c.offset, c.attempt) {
		return false
	}
	*group = m.Rules.Acked(*group)
	return true
}

// nack needs the offset and attempt in flight. The message is delivered again (MB-07),
// or becomes a dead letter after the last attempt (MB-08).
func (m *Message) nack(c messageCall) any {
	topic := m.Topics[c.topic]
	group := topic.Groups[c.group]
	if group == nil || !m.Rules.MayNack(*group, c.offset, c.attempt) {
		return false
	}
	if !m.Rules.GivesUp(*group, m.MaxAttempts) {
		*group = m.Rules.Nacked(*group)
		return true
	}
	letter := MessageDeadLetter{group.Offset, topic.Log[group.Offset], group.Attempts}
	group.DeadLetters = append(group.DeadLetters, letter)
	*group = m.Rules.Parked(*group)
	return true
}

// deadLetters returns the dead letters of the group, oldest first. It does not create
// an unknown group (MB-10).
func (m *Message) deadLetters(c messageCall) any {
	letters := []any{}
	group := m.Topics[c.topic].Groups[c.group]
	if group == nil {
		return letters
	}
	for _, letter := range group.DeadLetters {
		letters = append(letters, map[string]any{
			"topic": c.topic, "offset": letter.Offset, "attempts": letter.Attempts,
			"payload": textValue(letter.Payload),
		})
	}
	return letters
}
