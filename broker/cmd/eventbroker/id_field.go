package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"
)

// idOf returns a field of a JSON object as an id. A number keeps its spelling, because a float would merge long
// numbers.
func idOf(payload, field string) (string, error) {
	var object map[string]json.RawMessage
	if json.Unmarshal([]byte(payload), &object) != nil || object == nil {
		return "", fmt.Errorf("it is not a JSON object, so it has no field %q for --id-field", field)
	}
	value, found := object[field]
	if !found {
		return "", fmt.Errorf("it lacks the field %q for --id-field", field)
	}
	var id string
	var number json.Number
	if json.Unmarshal(value, &id) != nil && json.Unmarshal(value, &number) == nil {
		id = number.String()
	}
	switch {
	case id == "":
		return "", fmt.Errorf("its field %q must be a number, or a string that is not empty", field)
	case strings.ContainsRune(id, utf8.RuneError): // replaces each broken character, so two ids could become one
		return "", fmt.Errorf("its field %q has a character that is broken, or was replaced with U+FFFD", field)
	}
	return id, nil
}
