package file

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCreate_WarnsOnceOfOtherPartitions(t *testing.T) {
	path := tempPath(t)
	var logged bytes.Buffer
	o := Options{Logger: logTo(&logged)}
	first := openTuned(t, path, o, newTuning())
	require.True(t, must(first.Create("jobs", 2)))
	require.NoError(t, first.Close())

	b := openTuned(t, path, o, newTuning())
	assert.False(t, must(b.Create("jobs", 2)))
	_, err := b.Create("jobs", 65)
	require.Error(t, err)
	assert.Empty(t, logged.String())

	for _, partitions := range []int{12, 12, 1, 12, 1} {
		assert.False(t, must(b.Create("jobs", partitions)))
	}
	lines := strings.Split(strings.TrimSpace(logged.String()), "\n")
	require.Len(t, lines, 2)
	assert.Regexp(t, "WARN .*topic=jobs partitions=2 wanted=12 .*eventbroker copy --partitions", lines[0])
	assert.Contains(t, lines[1], "partitions=2 wanted=1 ")
	assert.Equal(t, 2, must(b.Inspect("jobs")).Partitions)
}
