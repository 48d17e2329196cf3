package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

func TestIndexSetSearchesAcrossTheEndOfAWord(t *testing.T) {
	var set indexSet
	for _, n := range []int{1, 63, 66, 128} {
		set.add(n)
	}
	for from, want := range map[int]int{0: 1, 63: 63, 64: 66, 65: 66, 67: 128, 128: 128} {
		member, found := set.next(from)
		assert.True(t, found, "from %d", from)
		assert.Equal(t, want, member, "from %d", from)
	}
}

func TestIndexSetAgreesWithAMap(t *testing.T) {
	// Numbers around the ends of the words of four levels.
	numbers := rapid.Custom(func(t *rapid.T) int {
		word := rapid.SampledFrom([]int{0, 1, 2, 64, 65, 66, 129, 4160, 4161, 4162}).Draw(t, "word")
		return 64*word + rapid.SampledFrom([]int{0, 1, 63}).Draw(t, "bit")
	})
	rapid.Check(t, func(t *rapid.T) {
		var set indexSet
		model := map[int]bool{}
		t.Repeat(map[string]func(*rapid.T){
			"add": func(t *rapid.T) {
				n := numbers.Draw(t, "number")
				set.add(n)
				model[n] = true
			},
			"remove": func(t *rapid.T) {
				n := numbers.Draw(t, "number")
				set.remove(n)
				delete(model, n)
			},
			"": func(t *rapid.T) {
				var members []int
				for n, found := set.next(0); found; n, found = set.next(n + 1) {
					members = append(members, n)
				}
				same(t, slices.Sorted(maps.Keys(model)), members)
			},
		})
	})
}
