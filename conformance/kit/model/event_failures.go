package model

import "unicode/utf8"

// An EventCause says why, by which member and when a record became a dead letter (EX-21).
type EventCause struct {
	Reason, Member string
	Time           int64
}

// settleWith is next_at with one settlement, a reason and max_records 0.
func (e *Event) settleWith(c eventCall) any {
	return e.nextAt(c).(map[string]any)["settled"].([]any)[0]
}

// failures returns an empty list if the group does not exist.
func (e *Event) failures(c eventCall) any {
	failures := []any{}
	if group := e.Topics[c.topic].Groups[c.group]; group != nil {
		for _, l := range group.DeadLetters {
			failures = append(failures, failureValue(c.topic, l))
		}
	}
	return failures
}

func failureValue(topic string, l EventLetter) map[string]any {
	return map[string]any{
		"record": letterValue(topic, l), "reason": l.Cause.Reason, "member": l.Cause.Member,
		"time": timeValue(l.Cause.Time),
	}
}

// wholeCharacters returns the whole characters within the first 512 bytes, with a ? for each byte
// that is not valid UTF-8.
func wholeCharacters(reason string) string {
	var kept []byte
	for len(kept) < len(reason) {
		character, size := utf8.DecodeRuneInString(reason[len(kept):])
		if len(kept)+size > 512 {
			break
		}
		if character == utf8.RuneError && size == 1 {
			character = '?'
		}
		kept = utf8.AppendRune(kept, character)
	}
	return string(kept)
}
