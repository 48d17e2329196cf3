package main

import (
	"fmt"
	"os"
	"strings"
)

// lastMarker ends a generated part of a page.
const lastMarker = "<!-- end -->\n"

// marker returns the line before the table of a separate group, or for "" before the common table.
func marker(group string) string {
	if group == "" {
		return "<!-- ci/bench --write -->\n"
	}
	return "<!-- ci/bench --only " + group + " --write -->\n"
}

// writeBetween replaces the text between the markers.
func writeBetween(path, firstMarker, text string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	changed, err := between(string(data), firstMarker, text)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return os.WriteFile(path, []byte(changed), 0o644)
}

func between(document, firstMarker, text string) (string, error) {
	before, rest, found := strings.Cut(document, firstMarker)
	if !found {
		return "", fmt.Errorf("the line %q is missing", strings.TrimSpace(firstMarker))
	}
	_, after, found := strings.Cut(rest, lastMarker)
	if !found {
		return "", fmt.Errorf("the line %q is missing behind %q", strings.TrimSpace(lastMarker), strings.TrimSpace(firstMarker))
	}
	return before + firstMarker + text + lastMarker + after, nil
}
