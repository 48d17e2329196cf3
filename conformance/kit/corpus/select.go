package corpus

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
)

// Select returns the cases that match one of the patterns, or all cases if there is no
// pattern. A pattern is an id or system/id, with * and ? as in a shell. A pattern that
// matches no case is an error.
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

func choose(cases []Case, pattern string, chosen []bool) error {
	matches := make([]bool, len(cases))
	for i, c := range cases {
		name := c.ID
		if strings.Contains(pattern, "/") {
			name = c.System + "/" + c.ID
		}
		matched, err := path.Match(pattern, name)
		if err != nil {
			return fmt.Errorf("pattern %q: %w", pattern, err)
		}
		matches[i] = matched
		chosen[i] = chosen[i] || matched
	}
	if !slices.Contains(matches, true) {
		return fmt.Errorf("pattern %q matches no case", pattern)
	}
	return nil
}
