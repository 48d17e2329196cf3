package event

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

func TestMemberName(t *testing.T) {
	for host, beginning := range map[string]string{
		"web_3":                  "web_3",
		"web.example.org":        "web-example-org",
		"Jörg's laptop\n\xff":    "J--rg-s-laptop--",
		"":                       "unknown",
		strings.Repeat("a", 255): strings.Repeat("a", 43),
	} {
		name := memberName(host, 4194304)
		assert.Regexp(t, "^"+beginning+"-4194304-[a-z2-7]{12}$", name)
		assert.NoError(t, new(broker.Limits).CheckName("member", name))
	}
	assert.Contains(t, defaultMemberName(), "-"+strconv.Itoa(os.Getpid())+"-")
	first := defaultMemberName()
	assert.NotEqual(t, first, defaultMemberName())
}
