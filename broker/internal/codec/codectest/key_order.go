package codectest

import (
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// CheckOrderOfKeys compares two lists of deliveries key by key. want was recorded before [codec.Progress], when dead
// letters came again in the order of their deaths. So a key's records must come in that order, or else by offset.
//
// The pattern matches a delivery. Its submatches are the group and the partition, the offset, and the key.
func CheckOrderOfKeys(t *testing.T, delivery *regexp.Regexp, want, got string) {
	t.Helper()
	recorded, delivered := offsetsByKey(t, delivery, want), offsetsByKey(t, delivery, got)
	assert.Len(t, delivered, len(recorded))
	for key, offsets := range recorded {
		if !slices.Equal(offsets, delivered[key]) {
			assert.Equal(t, slices.Sorted(slices.Values(offsets)), delivered[key], key)
		}
	}
}

func offsetsByKey(t *testing.T, delivery *regexp.Regexp, text string) map[string][]int {
	offsets := map[string][]int{}
	for _, match := range delivery.FindAllStringSubmatch(text, -1) {
		offset, err := strconv.Atoi(match[2])
		require.NoError(t, err)
		key := match[1] + " " + match[3]
		offsets[key] = append(offsets[key], offset)
	}
	require.NotEmpty(t, offsets)
	return offsets
}
