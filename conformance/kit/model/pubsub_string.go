package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// String returns the state. It omits default values, so a case of the core shows only logs and positions.
func (p *PubSub) String() string {
	var b strings.Builder
	b.WriteString(p.Dispatcher)
	if p.MaxAttempts != DefaultMaxAttempts {
		fmt.Fprintf(&b, ", %d attempts", p.MaxAttempts)
	}
	if p.MaxPayload != DefaultMaxPayload {
		fmt.Fprintf(&b, ", payloads of at most %d bytes", p.MaxPayload)
	}
	b.WriteString("\n")
	for _, t := range p.Topics {
		fmt.Fprintf(&b, "topic %s: messages %d through %d\n", t.Name, t.FirstHeld(), t.End()-1)
		b.WriteString(t.String())
	}
	return b.String()
}

func (t *PubSubTopic) String() string {
	var b strings.Builder
	for _, s := range t.Subscriptions {
		if !slices.Contains(t.groups(), s.Cursor) {
			fmt.Fprintf(&b, "  %s: %s\n", s.Name, s.Cursor)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		group := t.Groups[name]
		fmt.Fprintf(&b, "  group %s: %s, %s\n", name, group, group.members())
	}
	for _, name := range t.Disconnected {
		fmt.Fprintf(&b, "  %s: disconnected\n", name)
	}
	return b.String()
}

func (t *PubSubTopic) groups() []*PubSubCursor { return slices.Collect(maps.Values(t.Groups)) }

func (c *PubSubCursor) members() string {
	if len(c.Members) == 0 {
		return "no members"
	}
	var names []string
	for _, s := range c.Members {
		names = append(names, s.Name)
	}
	return fmt.Sprintf("members %s, next %s", names, names[c.Turn])
}

func (c *PubSubCursor) String() string {
	text := fmt.Sprint("at ", c.Next)
	if c.Attempts > 0 {
		text += fmt.Sprintf(", failed %d times", c.Attempts)
	}
	if c.Policy != Keep || c.Lost > 0 {
		text += fmt.Sprintf(", %s, lost %d", c.Policy, c.Lost)
	}
	if len(c.Parked)+len(c.Again) > 0 {
		text += fmt.Sprintf(", dead letters %d, again %d", offsets(c.Parked), offsets(c.Again))
	}
	return text
}

func offsets(letters []*PubSubLetter) []int64 {
	var list []int64
	for _, l := range letters {
		list = append(list, l.Offset)
	}
	return list
}
