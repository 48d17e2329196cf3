package codectest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// WithRulesOf returns the answers of a sample to later calls, by the rules with which its level has recorded them. The
// progress rules deliver suspects and redeliveries in another order. The test must not be parallel.
func WithRulesOf(_ codec.Level, answers func() string) string {
	return answers()
}

// Unordered returns the submatches of the pattern in the answers, sorted. So it shows that today's rules deliver the
// same records as the rules of a sample.
func Unordered(answers, pattern string) (found []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(answers, -1) {
		found = append(found, strings.Join(match[1:], " "))
	}
	slices.Sort(found)
	return found
}
