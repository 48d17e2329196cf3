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

// AT-01
func TestParse_RefusesWhatWouldBeIgnoredAfterAServer(t *testing.T) {
	for _, text := range []string{
		"nats://host/test/orders", "tls://me:S3cret@host:4222?token=S3cret/orders", "nats://host#S3cret/orders",
		"nats://a/orders,nats://b/orders",
	} {
		_, err := ParseStrictly(text)
		require.ErrorContains(t, err, "would be ignored", text)
		assert.NotContains(t, err.Error(), "S3cret")
	}
	for _, servers := range []string{
		"nats://a:1,b:2", "NATS://a/,tls://b", "nats://a nats://b", "tls://me:a%2Fb@[::1]:4222", "wss://a/proxy?x=1",
	} {
		a, err := ParseStrictly(servers + "/orders")
		require.NoError(t, err, servers)
		assert.Equal(t, servers, a.Servers)
	}
}
