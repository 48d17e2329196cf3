package membername

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

func TestNew(t *testing.T) {
	for host, beginning := range map[string]string{
		"web_3":                  "web_3",
		"web-2":                  "web-2",
		"web.example.org":        "web-example-org",
		"Jörg's laptop\n\xff":    "J--rg-s-laptop--",
		"":                       "unknown",
		strings.Repeat("a", 255): strings.Repeat("a", 43),
	} {
		name := New(host, 4194304)
		assert.Regexp(t, "^"+beginning+"-4194304-[a-z2-7]{12}$", name)
		assert.NoError(t, new(broker.Limits).CheckName("member", name))
		written, process, ok := Parse(name)
		assert.Equal(t, []any{beginning, 4194304, true}, []any{written, process, ok})
	}
}

func TestParse_RefusesOtherNames(t *testing.T) {
	for _, name := range []string{"", "-", "billing-1", "web-1-worker", "web-x-vvuqw6ascwty", "web--vvuqw6ascwty",
		"4711-vvuqw6ascwty", "-4711-vvuqw6ascwty", "web-4711-vvuqw9ascwty", "web-4711-vvuqw6ascwtyy"} {
		_, _, ok := Parse(name)
		assert.False(t, ok, name)
	}
}
