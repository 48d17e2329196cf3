package released_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// An api maps each name to the facts on which a program may rely, such as a type or a value.
// A later version may add names and facts.
type api map[string][]string

func (a api) add(name, fact string) {
	if !slices.Contains(a[name], fact) {
		a[name] = append(a[name], fact)
	}
}

// parseAPI reads lines that have a name, a tab and a fact.
func parseAPI(text string) api {
	a := api{}
	for line := range strings.Lines(text) {
		name, fact, _ := strings.Cut(strings.TrimSpace(line), "\t")
		a.add(name, fact)
	}
	return a
}

// breaks returns a message for each name that is gone today or has lost a fact.
func (a api) breaks(today api) map[string]string {
	messages := map[string]string{}
	for name, facts := range a {
		lost := slices.DeleteFunc(slices.Clone(facts), func(fact string) bool { return slices.Contains(today[name], fact) })
		if today[name] == nil {
			messages[name] = "is gone"
		} else if len(lost) > 0 {
			messages[name] = fmt.Sprintf("has changed\n  released: %s\n  today:    %s", strings.Join(lost, "; "), strings.Join(today[name], "; "))
		}
	}
	return messages
}

// keptIn returns an error that lists the breaks, or nil if there are none.
func (a api) keptIn(today api) (err error) {
	breaks := a.breaks(today)
	for _, name := range slices.Sorted(maps.Keys(breaks)) {
		err = errors.Join(err, fmt.Errorf("%s %s", name, breaks[name]))
	}
	return err
}

func TestAPI_Breaks(t *testing.T) {
	released := api{"f": {"a", "b"}}
	assert.NoError(t, released.keptIn(api{"f": {"c", "b", "a"}, "g": {"a"}}))
	assert.EqualError(t, released.keptIn(api{"g": {"a", "b"}}), "f is gone")
	assert.EqualError(t, released.keptIn(api{"f": {"a", "c"}}), "f has changed\n  released: b\n  today:    a; c")
}
