package main

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// A namedNumber is a macro or a member of an enum.
type namedNumber struct {
	name  string // "EB_EVENT_ACK"
	value int64
}

// An enum is an enum as the header declares it.
type enum struct {
	name    string // "eb_event_outcome"
	members []namedNumber
}

var (
	macroDefinition = regexp.MustCompile(`(?m)^#define (EB_\w+) +([^"\s].*)$`)
	enumDefinition  = regexp.MustCompile(`enum (eb_\w+) \{([^}]*)\}`)
	singleBit       = regexp.MustCompile(`^\(UINT64_C\(1\) << (\d+)\)$`)
)

// parseMacros returns the macros of a header without comments, except those that are strings.
func parseMacros(code string) ([]namedNumber, error) {
	var macros []namedNumber
	for _, match := range macroDefinition.FindAllStringSubmatch(code, -1) {
		macro, err := parseNumber(match[1], match[2])
		if err != nil {
			return nil, err
		}
		macros = append(macros, macro)
	}
	return macros, nil
}

// parseEnums returns the enums of a header without comments. Each member must state its value.
func parseEnums(code string) ([]enum, error) {
	var enums []enum
	for _, match := range enumDefinition.FindAllStringSubmatch(code, -1) {
		e := enum{name: match[1]}
		for text := range strings.SplitSeq(match[2], ",") {
			name, value, _ := strings.Cut(text, "=")
			member, err := parseNumber(strings.TrimSpace(name), value)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", e.name, err)
			}
			e.members = append(e.members, member)
		}
		enums = append(enums, e)
	}
	return enums, nil
}

func parseNumber(name, text string) (namedNumber, error) {
	text = strings.TrimSpace(text)
	if match := singleBit.FindStringSubmatch(text); match != nil {
		bit, err := strconv.Atoi(match[1])
		return namedNumber{name, 1 << bit}, err
	}
	value, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return namedNumber{}, fmt.Errorf("%s has the value %q, which this command cannot read", name, text)
	}
	return namedNumber{name, value}, nil
}
