package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
)

// lastMarker ends a generated part of a page.
const lastMarker = "<!-- end -->\n"

// marker returns the line before a generated part.
func marker(name string) string { return "<!-- ci/bench: " + name + " -->\n" }

// writePages replaces the tables that have a page, and the lines about their runs.
func (r results) writePages(tables []table) (err error) {
	runs := map[string]bool{}
	for _, t := range tables {
		if t.Page == "" {
			continue
		}
		err = errors.Join(err, writeBetween(t.Page, marker(t.Name), r.markdown(t)))
		if slices.Contains(separateGroups, t.Group) {
			runs["run of "+t.Group] = true
		} else {
			runs["run"] = true
		}
	}
	for run := range runs {
		err = errors.Join(err, writeBetween(figuresFile, marker(run), r.about()+"\n"))
	}
	return err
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
