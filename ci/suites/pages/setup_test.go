package pages_test

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// A setup follows a page in a folder of its own, and changes only addresses and folders. The three machines of the
// operator's page are at 127.1.0.1 to 127.1.0.3.
type setup struct {
	t        *testing.T
	dir      string
	page     string
	local    *strings.Replacer // from the page's addresses and folders to those of the test
	prelude  string            // the commands so far that change the shell
	ports    [2]string         // for clients and for routes
	servers  []*natstest.Process
	replicas []*natstest.Process
}

func newSetup(t *testing.T, page string) *setup {
	if os.Getenv("NATS_SERVER") == "" {
		t.Skip("NATS_SERVER is not set")
	}
	s := &setup{t: t, dir: t.TempDir(), page: page, ports: [2]string{reservePort(t), reservePort(t)}}
	s.local = strings.NewReplacer("10.0.0.", "127.1.0.", ":4222", s.ports[0], ":6222", s.ports[1], "/var/lib/nats", "data")
	require.NoError(t, os.Symlink(os.Getenv("NATS_SERVER"), filepath.Join(s.dir, "nats-server")))
	s.prelude = fmt.Sprintf("set -eu\ncd %q\nPATH=$PWD:%q\n", s.dir, tutorialPath(t))
	return s
}

// commands returns the lines of a terminal, without remarks.
func (s *setup) commands(starts string) (all []string) {
	for line := range strings.Lines(s.block(starts)) {
		all = append(all, remark.ReplaceAllString(strings.TrimSpace(line[2:]), ""))
	}
	return all
}

// checkFirstExample follows the guide from nothing to a first record, which takes four commands.
func checkFirstExample(t *testing.T) {
	t.Parallel()
	s := newSetup(t, "broker/docs/cluster.md")
	address := "127.1.0.1" + s.ports[0]
	s.prelude += "export NATS_URL=" + address + "\n"
	lines := s.commands("$ nats-server")
	require.Len(t, lines, 3)
	s.start(s.dir, strings.Replace(lines[0], "--print-config", "--print-config | sed s/127.0.0.1:4222/"+address+"/", 1))
	s.run(lines[1])
	s.start(s.dir, lines[2], "INFO ready")
	program := command(t, filepath.Join(root(t), "build/venv/bin/python"), "-c",
		strings.Replace(s.block("from eventbroker"), "127.0.0.1"+s.ports[0], address, 1))
	assert.Equal(t, "0", strings.TrimSpace(program.prints(t)))
}

// startThreeMachines follows "Survive the loss of a machine", with two replicas. It calls prepare for the folder of each
// machine.
func startThreeMachines(t *testing.T, prepare func(dir string)) *setup {
	s := newSetup(t, "broker/docs/cluster-operations.md")
	s.run(s.block("umask"))
	lines := s.commands("$ source")
	require.Len(t, lines, 3)
	s.prelude += lines[0] + "\n"
	for machine := 1; machine <= 3; machine++ {
		dir, host := t.TempDir(), fmt.Sprint("127.1.0.", machine)
		prepare(dir)
		s.run(fmt.Sprintf("cp server.pem server.key ca.pem %q\ncd %[1]q\n%s", dir, strings.Replace(lines[1], "127.1.0.1", host, 1)))
		config, err := os.ReadFile(filepath.Join(dir, "nats.conf"))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "nats.conf"), []byte(s.local.Replace(string(config))), 0o600))
		// The server must listen only on the address of its machine.
		s.servers = append(s.servers, s.start(dir, lines[2], "client connections on "+host, "route connections on "+host))
	}
	for _, line := range s.commands("$ export NATS_URL") {
		switch {
		case strings.HasPrefix(line, "export "):
			s.prelude += line + "\n"
		case strings.HasSuffix(line, " &"):
			s.replicas = append(s.replicas, s.start(s.dir, line, "INFO ready"), s.start(s.dir, line, "INFO ready"))
		default:
			s.run(line)
		}
	}
	return s
}

// as returns the URL of the three servers with the login of a user.
func (s *setup) as(user string) string {
	line := fmt.Sprintf(`echo tls://%s:$%s_PASSWORD@10.0.0.{1,2,3}:4222 | tr ' ' ,`, user, strings.ToUpper(user))
	return strings.TrimSpace(s.run(s.local.Replace(line)))
}

func (s *setup) security() natscluster.Security {
	return natscluster.Security{CA: filepath.Join(s.dir, "ca.pem")}
}

func checkSetup(t *testing.T) {
	t.Parallel()
	s := startThreeMachines(t, func(string) {})
	for _, port := range s.ports {
		assert.Contains(t, s.connectAsStranger("127.1.0.1"+port), "Authorization Violation")
	}
	o := natscluster.Options{Timeout: 2 * time.Minute, Security: s.security()}
	b, err := natscluster.Connect(t.Context(), s.as("client"), "orders", 1, o)
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "a record")
	require.NoError(t, err)
	assert.NoError(t, b.Close())
	s.checkQuota()

	s.page = "broker/docs/cluster-recovery.md"
	assert.Regexp(t, `^(The copy on server 127\.1\.0\.[123] is sound\.\n){3}nats:///orders is sound`,
		s.run("export NATS_URL="+s.as("client")+"\n"+s.block("eventbroker check")))
}

// checkQuota compares the account's quota with the rule in "Room".
func (s *setup) checkQuota() {
	const defaultMaxBytes = 256 << 20
	conn, err := nats.Connect(s.as("admin"), nats.Timeout(2*time.Minute), nats.RootCAs(s.security().CA))
	require.NoError(s.t, err)
	defer conn.Close()
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(2*time.Minute))
	require.NoError(s.t, err)
	account, err := js.AccountInfo(s.t.Context())
	require.NoError(s.t, err)
	assert.GreaterOrEqual(s.t, account.Limits.MaxStore, int64(3*(2*defaultMaxBytes+100e6)))
}

// reservePort returns a port as ":1234". It stays in use on 127.0.0.1, so no other test gets it.
func reservePort(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	return strings.TrimPrefix(listener.Addr().String(), "127.0.0.1")
}

func (s *setup) block(starts string) string {
	all := blocks(s.t, s.page)
	i := slices.IndexFunc(all, func(b block) bool { return strings.HasPrefix(b.text, starts) })
	require.GreaterOrEqual(s.t, i, 0, "no block begins with %q", starts)
	return s.local.Replace(all[i].text)
}

func (s *setup) run(text string) string {
	return command(s.t, "bash", "-c", s.prelude+text).prints(s.t)
}

// start runs a command that ends with &, and waits until it has printed all texts.
func (s *setup) start(dir, line string, ready ...string) *natstest.Process {
	script := fmt.Sprintf("%scd %q\nexec %s", s.prelude, dir, strings.TrimSuffix(line, " &"))
	p := &natstest.Process{Log: filepath.Join(s.t.TempDir(), "log"), Args: []string{"bash", "-c", script}}
	require.NoError(s.t, p.Start())
	s.t.Cleanup(func() {
		p.Kill()
		if s.t.Failed() {
			s.t.Logf("%s\n%s", line, p.Output())
		}
	})
	require.EventuallyWithT(s.t, func(c *assert.CollectT) {
		for _, want := range ready {
			assert.Contains(c, p.WholeOutput(), want)
		}
	}, 2*time.Minute, 10*time.Millisecond)
	return p
}

// connectAsStranger returns the answer of a server to a connection without a password, even if it has a certificate.
func (s *setup) connectAsStranger(address string) string {
	plain, err := net.Dial("tcp", address)
	require.NoError(s.t, err)
	defer func() { _ = plain.Close() }()
	require.NoError(s.t, plain.SetDeadline(time.Now().Add(2*time.Minute)))
	if strings.HasSuffix(address, s.ports[0]) { // a route begins with the handshake
		greeting, err := bufio.NewReader(plain).ReadString('\n')
		require.NoError(s.t, err)
		require.Contains(s.t, greeting, `"tls_required":true`)
	}

	certificate, err := tls.LoadX509KeyPair(filepath.Join(s.dir, "server.pem"), filepath.Join(s.dir, "server.key"))
	require.NoError(s.t, err)
	config := &tls.Config{ServerName: "127.1.0.1", RootCAs: x509.NewCertPool(), Certificates: []tls.Certificate{certificate}}
	config.RootCAs.AddCert(certificate.Leaf)
	conn := tls.Client(plain, config)
	_, err = fmt.Fprint(conn, "CONNECT {\"cluster\":\"main\",\"verbose\":false}\r\nPING\r\n")
	require.NoError(s.t, err)
	lines := bufio.NewScanner(conn)
	for lines.Scan() {
		if !strings.HasPrefix(lines.Text(), "INFO") {
			break
		}
	}
	return lines.Text()
}
