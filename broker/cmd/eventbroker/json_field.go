package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"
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
	if strings.HasPrefix(strings.TrimSpace(payload), "[") {
		return "it begins like an array; " + arrayAdvice
	}
	syntax, isMalformed := errors.AsType[*json.SyntaxError](err)
	if !isMalformed {
		return "it is a single value"
	}
	// With a space at the end, an error in the last byte differs from an early end.
	padded := []byte(payload + " ")
	errors.As(json.Unmarshal(padded, new(json.RawMessage)), &syntax)
	_, size := utf8.DecodeLastRune(padded[:syntax.Offset]) // the offset is behind the wrong character
	before := payload[:int(syntax.Offset)-size]
	rest := payload[len(before):]
	place := fmt.Sprintf("column %d", 1+utf8.RuneCountInString(before[strings.LastIndex(before, "\n")+1:]))
	if lines := strings.Count(before, "\n"); lines > 0 {
		place = fmt.Sprintf("line %d, %s", lines+1, place)
	}
	return fmt.Sprintf("at %s, %s", place, syntaxCause(before, rest, syntax))
}

// syntaxCause names the mistake between the valid beginning of a JSON text and its rest.
func syntaxCause(before, rest string, syntax *json.SyntaxError) string {
	next, _ := utf8.DecodeRuneInString(rest)
	switch {
	case rest == "":
		return "it ends too early"
	case strings.HasPrefix(rest, "NaN") || strings.HasPrefix(rest, "Infinity"):
		return "JSON allows neither NaN nor Infinity; write null or a string"
	case strings.TrimSpace(rest) == ",",
		strings.HasSuffix(strings.TrimSpace(before), ",") && strings.ContainsRune("}]", next):
		return "JSON allows no trailing comma"
	}
	return syntax.Error()
}
