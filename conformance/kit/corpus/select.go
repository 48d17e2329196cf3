package corpus

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Select returns the cases that match one of the patterns, or all cases if there is no
// pattern. A pattern is an id or system/id, with * and ? as in a shell, or the number
// of a clause. A pattern that matches no case is an error.
func Select(cases []Case, patterns []string) ([]Case, error) {
	if len(patterns) == 0 {
		return cases, nil
	}
	var problems []error
	chosen := make([]bool, len(cases))
	for _, pattern := range patterns {
		problems = append(problems, choose(cases, pattern, chosen))
	}
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	var selected []Case
	for i, c := range cases {
		if chosen[i] {
			selected = append(selected, c)
		}
	}
	return selected, nil
}

// LoadSelected returns the same as [Load] followed by [Select], but parses only the files whose text may match a pattern.
// It is for the built-in corpus, because it misses the mistakes in the other files, and ids that are written with escapes.
func LoadSelected(fsys fs.FS, patterns []string) ([]Case, error) {
	cases, err := load(fsys, func(name string) bool {
		text, err := fs.ReadFile(fsys, name)
		// The ids and clauses of derived cases stand in no file.
		hasDerived := bytes.Contains(text, []byte(wrongArguments)) || bytes.Contains(text, []byte(lanesClause))
		if err != nil || len(patterns) == 0 || hasDerived {
			return true
		}
		return slices.ContainsFunc(patterns, func(pattern string) bool { return mayMatch(text, pattern) })
	})
	if err != nil {
		return nil, err
	}
	return Select(cases, patterns)
}

// mayMatch reports whether the text of a file has all literal parts of the pattern.
func mayMatch(text []byte, pattern string) bool {
	if strings.ContainsAny(pattern, `[\`) {
		return true
	}
	parts := strings.FieldsFunc(pattern, func(r rune) bool { return strings.ContainsRune("*?/", r) })
	return !slices.ContainsFunc(parts, func(part string) bool { return !bytes.Contains(text, []byte(part)) })
}

func choose(cases []Case, pattern string, chosen []bool) error {
	if _, err := path.Match(pattern, ""); err != nil {
		return fmt.Errorf("pattern %q: %w", pattern, err)
	}
	found := false
	for i := range cases {
		if cases[i].matches(pattern) {
			chosen[i], found = true, true
		}
	}
	if !found {
		return fmt.Errorf("pattern %q matches no case", pattern)
	}
	return nil
}

func (c *Case) matches(pattern string) bool {
	return slices.Contains(c.Spec, pattern) || slices.ContainsFunc(c.IDs(), func(name string) bool {
		if strings.Contains(pattern, "/") {
			name = c.System + "/" + name
		}
		matched, _ := path.Match(pattern, name) // choose has checked the pattern
		return matched
	})
}
