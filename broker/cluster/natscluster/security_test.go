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
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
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

// selfSigned returns new files for the address 127.0.0.1. The certificate is its own authority.
func selfSigned(t *testing.T) Security {
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	self := &x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}, NotAfter: time.Now().AddDate(1, 0, 0)}
	certificate, err := x509.CreateCertificate(rand.Reader, self, self, public, private)
	require.NoError(t, err)
	key, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(t, err)
	ca := writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
	return Security{
		CA:          ca,
		Certificate: ca,
		Key:         writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
	}
}

func withTLS(s Security) string {
	return fmt.Sprintf("tls {ca_file: %q, cert_file: %q, key_file: %q, verify: true}", s.CA, s.Certificate, s.Key)
}

func TestSecurity_TLS(t *testing.T) {
	s := selfSigned(t)
	url := servers(t, 1, withTLS(s)).URL()
	startReplica(t, url, ReplicaOptions{Security: s})
	connect(t, url, s)
	untrusted := "unknown authority"
	if runtime.GOOS != "linux" { // the system verifies the certificate, and has words of its own
		untrusted = "failed to verify certificate"
	}
	assertRefused(t, url, Security{}, untrusted)
	assertRefused(t, url, Security{CA: s.CA}, "cannot connect")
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

// withOperator returns a credentials file, and the options of a server that accepts it.
func withOperator(t *testing.T) (Security, natstest.Options) {
	const unlimited = `"subs":-1,"data":-1,"payload":-1,`
	operator := issue(t, nil, nkeys.PrefixByteOperator, "")
	system := issue(t, operator, nkeys.PrefixByteAccount, "")
	account := issue(t, operator, nkeys.PrefixByteAccount, `"limits":{`+unlimited+`"conn":-1,"disk_storage":-1},`)
	user := issue(t, account, nkeys.PrefixByteUser, unlimited)
	seed, err := user.Seed()
	require.NoError(t, err)
	s := Security{Credentials: writeFile(t,
		fmt.Appendf(nil, "---BEGIN---\n%s\n---END---\n---BEGIN---\n%s\n---END---\n", user.jwt, seed))}
	return s, natstest.Options{
		Config: fmt.Sprintf("operator: %q\nresolver: MEMORY\nsystem_account: %s\nresolver_preload {%[2]s: %q, %s: %q}",
			operator.jwt, system.public, system.jwt, account.public, account.jwt),
		WithoutAccounts: true,
	}
}

func TestSecurity_Credentials(t *testing.T) {
	t.Parallel()
	s, o := withOperator(t)
	url := natstest.New(t, 1, o).URL()
	startReplica(t, url, ReplicaOptions{Security: s, TrustServers: true})
	connect(t, url, s)
	assertRefused(t, url, Security{}, "Authorization Violation")
}

// copyHere copies the files into the current folder, and returns their relative paths.
func copyHere(t *testing.T, s Security) Security {
	paths := map[string]*string{"creds": &s.Credentials, "ca": &s.CA, "cert": &s.Certificate, "key": &s.Key}
	for name, path := range paths {
		if *path != "" {
			content, err := os.ReadFile(*path)
			require.NoError(t, errors.Join(err, os.WriteFile(name, content, 0o600)))
			*path = name
		}
	}
	return s
}

// CL-22
func TestSecurity_AConnectionComesBackWithoutItsFiles(t *testing.T) {
	login, o := withOperator(t)
	files := selfSigned(t)
	files.Credentials = login.Credentials
	o.Config += "\n" + withTLS(files)
	c := natstest.New(t, 1, o)
	folder := t.TempDir()
	t.Chdir(folder)
	s := copyHere(t, files)
	t.Setenv("SECRETS", folder)
	s.Credentials = "$SECRETS/creds"
	startReplica(t, c.URL(), ReplicaOptions{Security: s, TrustServers: true})
	b := connect(t, c.URL(), s)

	for offset, change := range []func(){
		func() { // to a folder with other valid files of the same names
			other, _ := withOperator(t)
			wrong := selfSigned(t)
			wrong.Credentials = other.Credentials
			elsewhere := t.TempDir()
			t.Chdir(elsewhere)
			t.Setenv("SECRETS", elsewhere)
			copyHere(t, wrong)
		},
		func() { // as in the middle of a renewal
			for _, name := range []string{"creds", "ca", "key"} {
				require.NoError(t, os.Truncate(filepath.Join(folder, name), 20))
			}
		},
		func() { require.NoError(t, os.RemoveAll(folder)) },
	} {
		change()
		c.Servers[0].Kill()
		require.NoError(t, c.Servers[0].Start())
		require.Equal(t, offset, publish(t, b, "a"))
	}
	require.NoError(t, b.Close())
}

// CL-22
func TestSecurity_AConnectionUsesRenewedFiles(t *testing.T) {
	s := selfSigned(t)
	c := servers(t, 1, withTLS(s))
	startReplica(t, c.URL(), ReplicaOptions{Security: s})
	b := connect(t, c.URL(), s)
	renewed := selfSigned(t)
	c.Servers[0].Kill()
	require.NoError(t, errors.Join(os.Rename(renewed.CA, s.CA), os.Rename(renewed.Key, s.Key), c.Servers[0].Start()))
	require.Equal(t, 0, publish(t, b, "a"))
}

func TestSecurity_PrintedPermissions(t *testing.T) {
	t.Parallel()
	url := natstest.New(t, 1, natstest.Options{Logins: "orders"}).URL()
	as := func(user string) string { return strings.Replace(url, "//", "//"+user+"@", 1) }
	assertRefused(t, as("client:secret2"), Security{}, "Authorization Violation")

	r := startReplica(t, as("replica:secret"), ReplicaOptions{SnapshotBytes: 1})
	attacker := plainConnection(t, as("client:secret"))
	for _, reply := range []string{r.log.subject(logSubject), clientInbox.of("orders") + "."} {
		require.NoError(t, errors.Join(attacker.PublishRequest(callSubject.of("orders"), reply, nil), attacker.Flush()))
	}
	b := connect(t, as("client:secret"), Security{})
	entries, err := r.log.js.Stream(testContext(t), "EB_orders")
	require.NoError(t, err)
	// This needs flow control, snapshots and purging.
	for n := 0; n < 4 || stateOf(t, entries).FirstSeq < r.log.origin.sequence(2); n++ {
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
