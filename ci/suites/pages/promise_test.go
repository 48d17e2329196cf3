package pages_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var quotedPromise = regexp.MustCompile(`= quote\(".*", "(.*)",\s+(".*")\)`)

// Otherwise package promises would go on checking a sentence that users no longer read.
func TestPromises_AreOnTheirPages(t *testing.T) {
	source := read(t, "ci/suites/promises/promise_test.go")
	found := quotedPromise.FindAllStringSubmatch(source, -1)
	require.Len(t, found, strings.Count(source, "= quote("))
	for _, promise := range found {
		page := promise[1]
		if page != "README.md" {
			page = "broker/docs/" + page
		}
		sentence, err := strconv.Unquote(promise[2])
		require.NoError(t, err)
		text := strings.Join(strings.Fields(read(t, page)), " ")
		assert.Positive(t, strings.Count(text, sentence), "%s does not say: %s", page, sentence)
	}
}
