package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker/internal/payloads"
)

// fieldOf returns a field of a JSON object as an id or a key. flag is the flag that names the field. A number keeps its
// spelling, because a float would merge long numbers.
func fieldOf(payload, field, flag string) (string, error) {
	var object map[string]json.RawMessage
	if err := json.Unmarshal([]byte(payload), &object); err != nil || object == nil {
		return "", fmt.Errorf("it is not a JSON object, so it has no field %q for %s: %s", field, flag,
			whyNoObject(payload, err))
	}
	value, found := object[field]
	if !found {
		return "", fmt.Errorf("it lacks the field %q for %s", field, flag)
	}
	var text string
	var number json.Number
	if json.Unmarshal(value, &text) != nil && json.Unmarshal(value, &number) == nil {
		text = number.String()
	}
	switch {
	case text == "":
		return "", fmt.Errorf("its field %q must be a number, or a string that is not empty", field)
	case strings.ContainsRune(text, utf8.RuneError): // replaces each broken character, so two values could become one
		return "", fmt.Errorf("its field %q has a character that is broken, or was replaced with U+FFFD", field)
	}
	return text, nil
}

// whyNoObject explains the result of decoding a payload as an object.
func whyNoObject(payload string, err error) string {
	if !errors.As(err, new(*json.SyntaxError)) {
		return "it is an array or a single value"
	}
	m := payloads.FindMistake(payload)
	if m.Line > 1 {
		return fmt.Sprintf("at line %d, column %d, %s", m.Line, m.Column, m.Cause)
	}
	return fmt.Sprintf("at column %d, %s", m.Column, m.Cause)
}
