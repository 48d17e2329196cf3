package natscluster

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func TestAddress_Lists(t *testing.T) {
	for list, want := range map[string]string{
		"a":                                  "[nats://a]",
		" a:1 , tls://b, ":                   "[nats://a:1 tls://b]",
		"nats://a, nats://b":                 "[nats://a nats://b]",
		"a nats://u:p@b\n\tTLS://c wss://d,": "[nats://a nats://u:p@b tls://c wss://d]",
		"t@a,t@[::1]:1,nats://c,nats://t@d":  "[nats://t@a nats://t@[::1]:1 nats://c nats://t@d]",
		"nats://a/b c":                       "[nats://a/b%20c]",
	} {
		addresses, err := parseAddresses(list)
		assert.NoError(t, err, list)
		assert.Equal(t, want, fmt.Sprint(addresses))
	}
	for _, list := range []string{"", " , ", ",a", "a,,b", "a,,", "a b", "http://host", "nats://secret/1@host",
		"nats://secret word@host", "nats://secret,en@host", "nats://me:secret10.0.0.1:4222"} {
		_, err := parseAddresses(list)
		require.ErrorIs(t, err, broker.ErrInvalidArgument, list)
		assert.NotContains(t, err.Error(), "secret")
	}
}

// checkAddress returns what is logged about a URL, or the error. It does not connect.
func checkAddress(url string, options ...nats.Option) (string, error) {
	var logged strings.Builder
	_, err := newDialer(url, "orders", clientInbox, Security{NATS: options},
		slog.New(slog.NewTextHandler(&logged, nil)))
	return logged.String(), err
}

func TestAddress_RefusesIgnoredSecurity(t *testing.T) {
	for way, urls := range map[string][]string{
		"tls://host": {"a?tls=true", "a?TLS", "a?x=secret&Use_SSL=1", "a?x=%;sslmode=require", "a/tls",
			"a#secure=yes", "a?%74ls=1",
			"a,b?tls=true", "ws://a?tls=true", "u:secret@a?tls=false&tls=true"},
		"tls://token@host": {"a?token=secret", "tls://a?user=u&password=secret", "a/auth_token=secret",
			"wss://a#token=secret", "t@a,b?token=secret"},
		"option credentials":  {"tls://a?creds=/secret", "a?jwt=secret"},
		"option ca":           {"tls://a?ca=/secret", "a?sslrootcert=secret"},
		"certificate and key": {"tls://a?tls_cert=secret", "a?key-file=secret"},
	} {
		for _, url := range urls {
			logged, err := checkAddress(url)
			var wrong *broker.ArgumentError
			require.ErrorAs(t, err, &wrong, url)
			assert.Equal(t, "url", wrong.Argument)
			assert.Contains(t, wrong.Reason, way, url)
			assert.NotContains(t, logged+wrong.Reason, "secret")
		}
	}
}

func TestAddress_RefusesOtherIgnoredParts(t *testing.T) {
	files := func(o *nats.Options) error { // as Security.apply leaves them
		o.Secure = true
		o.RootCAsCB = func() (*x509.CertPool, error) { return nil, nil }
		o.TLSCertCB = func() (tls.Certificate, error) { return tls.Certificate{}, nil }
		o.UserJWT = func() (string, error) { return "", nil }
		return nil
	}
	for _, c := range []struct {
		url, part string
		options   []nats.Option
	}{
		{"u:secret@a/secret?secret#secret,b?x=secret", "path after a", nil},
		{"a,b#secret", "fragment after b", nil},
		{"a?tls=False&ssl=0&sslmode=disable&token=&tls_insecure=true&dir=/etc/ssl", "query after a", nil},
		{"a/user", "path after a", nil},
		{"a?tls=true,tls://b", "query after a", nil},
		{"secret@a?token=secret", "query after a", nil},
		{"a?token=secret", "query after a", []nats.Option{nats.Token("secret")}},
		{"a?tls=true&ca=secret&cert=secret&creds=secret", "query after a", []nats.Option{files}},
		{"a?ca=secret&key=secret", "query after a",
			[]nats.Option{nats.Secure(&tls.Config{RootCAs: x509.NewCertPool(), Certificates: []tls.Certificate{{}}})}},
		{"ws://a/secret#secret", "path after a", []nats.Option{nats.ProxyPath("other")}},
		{"nats://a/,tls://u:secret@b?", "", nil},
		{"ws://a/secure?token=secret", "", nil}, // a proxy gets these parts
	} {
		logged, err := checkAddress(c.url, c.options...)
		assert.Empty(t, logged, c.url)
		if c.part == "" {
			assert.NoError(t, err, c.url)
		} else {
			assert.EqualError(t, err, "invalid argument: url: the "+c.part+" would be ignored; remove it", c.url)
		}
	}
}

func TestAddress_NeverConnectsWithoutTheTLSThatItAsksFor(t *testing.T) {
	c := servers(t, 1, "")
	_, client := Connect(testContext(t), c.URL()+"?tls=true", "orders", 1, Options{})
	_, replica := tryReplica(t, c.URL()+"?tls=true", ReplicaOptions{})
	for _, err := range []error{client, replica} {
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.ErrorContains(t, err, "write tls://host")
	}
	var seen struct {
		Connections *int `json:"total_connections"`
	}
	require.NoError(t, c.Servers[0].Monitor("varz", &seen))
	assert.Equal(t, new(int), seen.Connections)
	assertRefused(t, strings.Replace(c.URL(), "nats://", "tls://", 1), Security{}, "secure connection")

	startReplica(t, c.URL()+", ", ReplicaOptions{})
	assert.Zero(t, publish(t, connect(t, c.URL()+" "+c.URL(), Security{}), "x"))
}
