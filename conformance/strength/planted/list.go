package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"gopkg.in/yaml.v3"
)

// A fault replaces one expression in a file of a binding. A list maps files to their faults.
type fault struct {
	// What is the unique name of the fault. The cases that contain its words run first.
	What string

	// At is source text with the expression between « and ». White space matches any other white
	// space. Without After, the text must occur once in the file.
	At string

	// After is text that occurs once in the file. At then means its first occurrence from there on.
	After string

	// To is the wrong expression, of the same type. In it, «» stands for the right one.
	To string

	// On is the surface whose cases must notice the fault. The default is the language.
	On string

	// Test names a test of the binding that must notice the fault, if no case can see it.
	Test string

	file   string
	number int // the value of the variable PLANTED that switches the fault on
}

var surfaces = slices.Concat(surface.Surfaces, surface.BindingsOnFile)

func findSurface(name string) *surface.Surface {
	i := slices.IndexFunc(surfaces, func(s surface.Surface) bool { return s.Name == name })
	if i < 0 {
		return nil
	}
	return &surfaces[i]
}

func listOf(language string) string { return "conformance/strength/planted/" + language + ".yaml" }

// readList returns the faults of a language, sorted by file.
func readList(language string) ([]fault, error) {
	text, err := os.ReadFile(listOf(language))
	if err != nil {
		return nil, err
	}
	return parseList(text, language)
}

func parseList(text []byte, language string) ([]fault, error) {
	name := listOf(language)
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	var byFile map[string][]fault
	if err := decoder.Decode(&byFile); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	var all []fault
	var problems []error
	for _, source := range slices.Sorted(maps.Keys(byFile)) {
		for _, f := range byFile[source] {
			f.file = source
			f.number = len(all) + 1
			f.On = cmp.Or(f.On, language)
			if err := f.validate(all); err != nil {
				problems = append(problems, fmt.Errorf("%s: %q: %w", name, f.What, err))
			}
			all = append(all, f)
		}
	}
	return all, errors.Join(problems...)
}

func (f fault) validate(earlier []fault) error {
	switch {
	case f.What == "" || f.At == "" || f.To == "":
		return errors.New("a fault needs what, at and to")
	case slices.ContainsFunc(earlier, func(other fault) bool { return other.What == f.What }):
		return errors.New("another fault has this name")
	case findSurface(f.On) == nil:
		return fmt.Errorf("there is no surface %q in memory or in a file", f.On)
	}
	return nil
}

// choose returns the faults that match a pattern, or all if there is no pattern.
func choose(all []fault, patterns []string) ([]fault, error) {
	if len(patterns) == 0 {
		return all, nil
	}
	matches := map[int]bool{}
	for _, pattern := range patterns {
		found := false
		for _, f := range all {
			if ok, _ := path.Match(pattern, f.What); ok || pattern == f.What {
				matches[f.number] = true
				found = true
			}
		}
		if !found {
			return nil, fmt.Errorf("no fault is called %q", pattern)
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(f fault) bool { return !matches[f.number] }), nil
}
