//go:build linux || darwin || windows

package crash

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A reminderLedger knows the possible states of each id. There are several, because a killed call may have had its
// effect, and a record that is due may have been published. Each answer must fit one of them.
type reminderLedger struct {
	*ledger
	reminders map[string]*reminder // by id
	answers   map[string]int       // for example "cancel true" => how often
	published int
}

type reminder struct {
	states   []reminderState
	call     *reminderCall     // has no answer yet
	notified map[string]string // the payloads that notifiers have got => the positions of their records
}

// A reminderState without a payload stands for an id that the topic does not remember.
type reminderState struct {
	payload   string
	published bool
	earlier   string // the payloads that were published before a later record took the id, each with a blank after it
}

// fits reports whether exactly this payload is delayed, and exactly those are published.
func (s reminderState) fits(delayed string, notified map[string]string) bool {
	published := strings.Fields(s.earlier)
	if s.published {
		published, s.payload = append(published, s.payload), ""
	}
	slices.Sort(published)
	return s.payload == delayed && slices.Equal(published, slices.Sorted(maps.Keys(notified)))
}

type reminderCall struct{ verb, payload string }

func newReminderLedger(base *ledger) *reminderLedger {
	l := &reminderLedger{ledger: base, reminders: map[string]*reminder{}, answers: map[string]int{}}
	l.verbs = map[string]func([]string){
		"calls":    func(words []string) { l.calls(words[0], reminderCall{words[1], words[2]}) },
		"got":      func(words []string) { l.got(words[0], words[1] == "true") },
		"notifies": func(words []string) { l.notifies(words[0], words[1], words[2]) },
	}
	return l
}

// apply returns the state after the call, and whether the call changes it (EX-35, EX-39, EX-52).
func (c reminderCall) apply(s reminderState) (after reminderState, changed bool) {
	switch {
	case s.published && c.verb == "replace":
		return reminderState{payload: c.payload, earlier: s.earlier + s.payload + " "}, true
	case s.published, c.verb == "send" && s.payload != "":
		return s, false
	case c.verb == "cancel":
		return reminderState{earlier: s.earlier}, s.payload != ""
	default:
		return reminderState{payload: c.payload, earlier: s.earlier}, true
	}
}

// allow adds a possible state, and the state that follows from it when the record is due.
func (r *reminder) allow(s reminderState) {
	if !slices.Contains(r.states, s) {
		r.states = append(r.states, s)
	}
	if strings.HasPrefix(s.payload, soon) && !s.published {
		r.allow(reminderState{s.payload, true, s.earlier})
	}
}

// abandonCall allows the effect of a call that has got no answer, if there is such a call.
func (r *reminder) abandonCall() {
	if r.call == nil {
		return
	}
	for _, s := range r.states {
		after, _ := r.call.apply(s)
		r.allow(after)
	}
	r.call = nil
}

func (l *reminderLedger) calls(id string, call reminderCall) {
	if l.reminders[id] == nil {
		l.reminders[id] = &reminder{states: []reminderState{{}}, notified: map[string]string{}}
	}
	l.reminders[id].abandonCall()
	l.reminders[id].call = &call
}

func (l *reminderLedger) got(id string, changed bool) {
	r := l.reminders[id]
	before, call := r.states, *r.call
	r.states, r.call = nil, nil
	for _, s := range before {
		if after, changes := call.apply(s); changes == changed {
			r.allow(after)
		}
	}
	if len(r.states) == 0 {
		l.complain("%s: %v has answered %v, but the state was one of %v", id, call, changed, before)
	}
	l.answers[fmt.Sprint(call.verb, " ", changed)]++
}

// notifies allows a record to come again, because notifiers are killed.
func (l *reminderLedger) notifies(id, payload, position string) {
	switch r := l.reminders[id]; {
	case r == nil:
		l.complain("invented: %s %s", id, payload)
	case r.notified[payload] == "":
		r.notified[payload] = position
		l.published++
	case r.notified[payload] != position:
		l.complain("%s was published twice: %s at %s and at %s", id, payload, r.notified[payload], position)
	}
}

// balance checks the state of each id when no record is due or left. delayed maps ids to payloads.
func (l *reminderLedger) balance(delayed map[string]string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for id, r := range l.reminders {
		r.abandonCall()
		if !slices.ContainsFunc(r.states, func(s reminderState) bool { return s.fits(delayed[id], r.notified) }) {
			l.complain("%s has %q delayed and %v published, not one of %v", id, delayed[id], r.notified, r.states)
		}
	}
	for id, payload := range delayed {
		if l.reminders[id] == nil {
			l.complain("invented: %s %s", id, payload)
		}
	}
}
