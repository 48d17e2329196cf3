package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFindGaps(t *testing.T) {
	var counts, source strings.Builder
	for i, line := range []struct {
		count          int
		function, code string
	}{
		{1, "try_plain", "if closed:"},
		{0, "try_plain", "    raise ClosedError"},
		{1, "try_plain", "if time is None:"},
		{0, "try_plain", "    if full: raise FullError"},
		{0, "try_plain", "    return position"},
		{1, "try_plain", "return quick(record) if is_plain else None"},
		{0, "try_plain", "except OSError:"},
		{0, "try_plain", "    return None"},
		{0, "quick", "return record"},
		{0, "asend_bytes", "return 1"},
		{0, "__repr__", "return name"},
	} {
		fmt.Fprintln(&counts, line.count, "f.py", i+1, line.function)
		fmt.Fprintln(&source, line.code)
	}
	counts.WriteString("0 f.py 1 try_plain\n0 f.py 0 Topic.ajoin\n") // from another process
	functions, err := readFunctions(counts.String(), fstest.MapFS{"f.py": {Data: []byte(source.String())}})
	require.NoError(t, err)
	gaps := findGaps(functions)
	assert.Equal(t, []gap{
		{0, "f.py Topic.ajoin: "},
		{10, "f.py asend_bytes: return 1"},
		{9, "f.py quick: return record"},
		{4, "f.py try_plain: if time is None: if full: raise FullError return position"},
	}, gaps)
	require.NoError(t, check(gaps, []string{"Topic.ajoin", "return "}))
	require.ErrorContains(t, check(gaps, []string{"return "}), "Topic.ajoin")
}
