// Package namelist lists the existing names in a message about an unknown name.
package namelist

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A list has at most this many names, and bytes of names. The longest valid name fits.
const (
	maxNames = 10
	maxBytes = 300
)

// Near returns the names, sorted and with commas. A long list keeps those that begin most like the wanted name, and
// counts the others. The result does not depend on the order of the names, so all replicas agree on it.
func Near(wanted string, names iter.Seq[string]) string {
	own := strings.Clone(wanted) // otherwise the names of successful calls would move to the heap, too
	nearest := func(a, b string) int {
		return cmp.Or(sharedPrefix(b, own)-sharedPrefix(a, own), strings.Compare(a, b))
	}
	var shown []string
	count := 0
	for name := range names {
		count++
		if len(shown) < maxNames || nearest(name, shown[maxNames-1]) < 0 {
			i, _ := slices.BinarySearchFunc(shown, name, nearest)
			shown = slices.Insert(shown, i, name)[:min(count, maxNames)]
		}
	}
	for len(strings.Join(shown, "")) > maxBytes {
		shown = shown[:len(shown)-1]
	}
	slices.Sort(shown)
	if count > len(shown) {
		shown = append(shown, "and "+figure.Number(count-len(shown))+" more")
	}
	return strings.Join(shown, ", ")
}

func sharedPrefix(a, b string) (n int) {
	for n < min(len(a), len(b)) && strings.EqualFold(a[n:n+1], b[n:n+1]) {
		n++
	}
	return n
}

// Existing returns for example "the groups are: billing, mail" or "there are no groups".
func Existing(noun, wanted string, names iter.Seq[string]) string {
	if list := Near(wanted, names); list != "" {
		return "the " + noun + "s are: " + list
	}
	return "there are no " + noun + "s"
}

// Unknown returns the error for a "topic" or "group" that does not exist.
func Unknown(noun, wanted string, names iter.Seq[string]) error {
	reason := strconv.Quote(wanted) + " does not exist; " + Existing(noun, wanted, names)
	return &broker.ArgumentError{Argument: noun, Reason: reason}
}
