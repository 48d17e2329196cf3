package natscluster

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nkeys"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func writeFile(t *testing.T, data []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(path, data, 0o600))
	return path
}

// assertRefused checks that a client and a replica give up, and say why.
func assertRefused(t *testing.T, url string, s Security, reason string) {
	_, client := Connect(testContext(t), url, "orders", 1, Options{Timeout: time.Hour, Security: s})
	_, replica := tryReplica(t, url, ReplicaOptions{Security: s})
	for _, err := range []error{client, replica} {
		require.ErrorIs(t, err, broker.ErrUnreachable)
		assert.NotErrorIs(t, err, broker.ErrTimedOut)
		assert.ErrorContains(t, err, reason)
		assert.NotContains(t, err.Error(), "secret")
	}
}

func TestSecurity_TLS(t *testing.T) {
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	self := &x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}, NotAfter: time.Now().AddDate(1, 0, 0)}
	certificate, err := x509.CreateCertificate(rand.Reader, self, self, public, private)
	require.NoError(t, err)
	key, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(t, err)
	ca := writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
	s := Security{
		CA:          ca,
		Certificate: ca,
		Key:         writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
	}

	url := servers(t, 1,
		fmt.Sprintf("tls {ca_file: %q, cert_file: %[1]q, key_file: %q, verify: true}", ca, s.Key)).URL()
	startReplica(t, url, ReplicaOptions{Security: s})
	connect(t, url, s)
	untrusted := "unknown authority"
	if runtime.GOOS != "linux" { // the system verifies the certificate, and has words of its own
		untrusted = "failed to verify certificate"
	}
	assertRefused(t, url, Security{}, untrusted)
	assertRefused(t, url, Security{CA: ca}, "cannot connect")
}

// An identity is an operator, account or user of NATS.
type identity struct {
	nkeys.KeyPair
	public, jwt string
}

// issue returns a new identity. Without an issuer, it signs its own claims.
func issue(t *testing.T, issuer *identity, kind nkeys.PrefixByte, claims string) *identity {
	pair, err := nkeys.CreatePair(kind)
	require.NoError(t, err)
	public, err := pair.PublicKey()
	require.NoError(t, err)
	made := &identity{KeyPair: pair, public: public}
	if issuer == nil {
		issuer = made
	}
	encode := base64.RawURLEncoding.EncodeToString
	signed := encode([]byte(`{"typ":"JWT","alg":"ed25519-nkey"}`)) + "." +
		encode(fmt.Appendf(nil, `{"iss":%q,"sub":%q,"nats":{%s"type":%q,"version":2}}`, issuer.public,
			public, claims, kind))
	signature, err := issuer.Sign([]byte(signed))
	require.NoError(t, err)
	made.jwt = signed + "." + encode(signature)
	return made
}

func TestSecurity_Credentials(t *testing.T) {
	const unlimited = `"subs":-1,"data":-1,"payload":-1,`
	operator := issue(t, nil, nkeys.PrefixByteOperator, "")
	system := issue(t, operator, nkeys.PrefixByteAccount, "")
	account := issue(t, operator, nkeys.PrefixByteAccount, `"limits":{`+unlimited+`"conn":-1,"disk_storage":-1},`)
	user := issue(t, account, nkeys.PrefixByteUser, unlimited)
	seed, err := user.Seed()
	require.NoError(t, err)
	s := Security{Credentials: writeFile(t,
		fmt.Appendf(nil, "---BEGIN---\n%s\n---END---\n---BEGIN---\n%s\n---END---\n", user.jwt, seed))}

	url := servers(t, 1,
		fmt.Sprintf("operator: %q\nresolver: MEMORY\nsystem_account: %s\nresolver_preload {%[2]s: %q, %s: %q}",
			operator.jwt, system.public, system.jwt, account.public, account.jwt)).URL()
	startReplica(t, url, ReplicaOptions{Security: s})
	connect(t, url, s)
	assertRefused(t, url, Security{}, "Authorization Violation")
}

// Operators have copied these users from the guide of 0.1.0, so their permissions must stay sufficient.
const releasedUsers = `
    {user: client, password: $CLIENT_PASSWORD, permissions: {
      subscribe: "eventbroker.orders.answer.>"
      publish: "eventbroker.orders.call"
    }}
    {user: replica, password: $REPLICA_PASSWORD, permissions: {
      subscribe: "eventbroker.orders.>"
      publish: [
        "eventbroker.orders.>", "$JS.FC.>",
        "$JS.API.STREAM.*.EB_orders", "$JS.API.CONSUMER.CREATE.EB_orders.*",
        "$JS.API.STREAM.*.EBS_orders", "$JS.API.STREAM.MSG.GET.EBS_orders"
      ]
    }}
`

func TestSecurity_PermissionsOfTheGuide(t *testing.T) {
	url := servers(t, 1,
		"CLIENT_PASSWORD: secret\nREPLICA_PASSWORD: secret\nauthorization {users: ["+releasedUsers+"]}").URL()
	guide, err := os.ReadFile("../../docs/cluster-operations.md")
	require.NoError(t, err)
	assert.Contains(t, string(guide), releasedUsers)
	as := func(user string) string { return strings.Replace(url, "//", "//"+user+"@", 1) }
	assertRefused(t, as("client:secret2"), Security{}, "Authorization Violation")

	r := startReplica(t, as("replica:secret"), ReplicaOptions{SnapshotBytes: 1})
	attacker := plainConnection(t, as("client:secret"))
	for _, reply := range []string{logSubject.of("orders"), clientInbox.of("orders") + "."} {
		require.NoError(t, errors.Join(attacker.PublishRequest(callSubject.of("orders"), reply, nil), attacker.Flush()))
	}
	b := connect(t, as("client:secret"), Security{})
	entries, err := r.log.js.Stream(testContext(t), "EB_orders")
	require.NoError(t, err)
	for n := 0; n < 4 || stateOf(t, entries).FirstSeq < 2; n++ { // needs flow control, snapshots and purging
		publish(t, b, strings.Repeat("x", 1<<20))
	}
	peeked, err := b.Peek("t", "", 0, 0, 1) // a query with a long answer
	require.NoError(t, err)
	assert.Len(t, peeked[0].Payload, 1<<20)
	startReplica(t, as("replica:secret"), ReplicaOptions{})
	_, err = Status(t.Context(), as("replica:secret"), "orders", Security{})
	assert.NoError(t, err)

	_, err = Connect(testContext(t), as("client:secret"), "other", 1, Options{Timeout: time.Hour})
	assert.ErrorContains(t, err, "Permissions Violation")
	_, err = tryReplica(t, as("client:secret"), ReplicaOptions{})
	assert.ErrorContains(t, err, "Permissions Violation")
	assert.NoError(t, r.Close())
}
