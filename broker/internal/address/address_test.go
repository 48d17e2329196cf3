package address

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParse_RefusesAQueryWithoutQuotingIt(t *testing.T) {
	_, err := Parse("nats://host/name?password=S3cret", "the address")
	require.ErrorContains(t, err, "has a query")
	assert.NotContains(t, err.Error(), "S3cret")
}
