package pages_test

import (
	"bufio"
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

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// A setup is the operator's page, with its three machines at 127.1.0.1 to 127.1.0.3.
type setup struct {
	t       *testing.T
	dir     string
	local   *strings.Replacer // from the page's addresses and folders to those of the test
	prelude string            // the commands so far that change the shell
}

// checkSetup follows "Survive the loss of a machine", and changes only addresses and folders.
func checkSetup(t *testing.T) {
	if os.Getenv("NATS_SERVER") == "" {
		t.Skip("NATS_SERVER is not set")
	}
	t.Parallel()
	s, clients, routes := &setup{t: t, dir: t.TempDir()}, reservePort(t), reservePort(t)
	s.local = strings.NewReplacer("10.0.0.", "127.1.0.", ":4222", clients, ":6222", routes, "/var/lib/nats", "data")
	s.prelude = fmt.Sprintf("set -eu\ncd %q\n", s.dir)
	require.NoError(t, os.Symlink(os.Getenv("NATS_SERVER"), filepath.Join(s.dir, "nats-server")))
	require.NoError(t, command(t, "go", "build", "-o", s.dir, "./broker/cmd/eventbroker").quietly())
	s.prelude += "PATH=$PWD:$PATH\n"

	s.run(s.block("umask"))
	for line := range strings.Lines(s.block("$ source") + s.block("$ export NATS_URL")) {
		text, background := strings.CutSuffix(remark.ReplaceAllString(strings.TrimSpace(line[2:]), ""), " &")
		switch program, _, _ := strings.Cut(text, " "); {
		case program == "source" || program == "export":
			s.prelude += text + "\n"
		case program == "nats-server":
			for machine := 1; machine <= 3; machine++ {
				s.startServer(machine, text)
			}
		case background:
			s.start(s.dir, text, "INFO ready")
		default:
			s.run(text)
		}
	}

	for _, port := range []string{clients, routes} {
		assert.Contains(t, connectAsStranger(t, "127.1.0.1"+port), "Authorization Violation")
	}
	url := s.run(s.local.Replace(`echo nats://client:$CLIENT_PASSWORD@10.0.0.{1,2,3}:4222`))
	b, err := natscluster.Connect(t.Context(), url, "orders", 1, natscluster.Options{Timeout: 2 * time.Minute})
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "a record")
	require.NoError(t, err)
	assert.NoError(t, b.Close())
	report, err := transfer.Check(t.Context(), url+"/orders", transfer.Options{Timeout: 2 * time.Minute})
	require.NoError(t, err)
	assert.Regexp(t, "^n[123]$", report.Server)
	s.checkQuota()
}

// checkQuota compares the account's quota with the rule in "Room".
func (s *setup) checkQuota() {
	const defaultMaxBytes = 256 << 20
	conn, err := nats.Connect(s.run(s.local.Replace(`echo nats://admin:$ADMIN_PASSWORD@10.0.0.1:4222`)),
		nats.Timeout(2*time.Minute))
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
	all := blocks(s.t, "broker/docs/cluster-operations.md")
	i := slices.IndexFunc(all, func(b block) bool { return strings.HasPrefix(b.text, starts) })
	require.GreaterOrEqual(s.t, i, 0, "no block begins with %q", starts)
	return s.local.Replace(all[i].text)
}

func (s *setup) run(text string) string {
	return command(s.t, "bash", "-c", s.prelude+text).prints(s.t)
}

// start runs a command in the background, and waits until it has printed all texts.
func (s *setup) start(dir, text string, ready ...string) {
	p := &natstest.Process{Log: filepath.Join(dir, "log"), Args: []string{"bash", "-c", fmt.Sprintf("%scd %q\nexec %s", s.prelude, dir, text)}}
	require.NoError(s.t, p.Start())
	s.t.Cleanup(p.Kill)
	require.EventuallyWithT(s.t, func(c *assert.CollectT) {
		printed, _ := os.ReadFile(p.Log)
		for _, want := range ready {
			assert.Contains(c, string(printed), want)
		}
	}, 2*time.Minute, 10*time.Millisecond)
}

// startServer also checks that the server listens only on the address of its machine.
func (s *setup) startServer(machine int, text string) {
	dir, host := s.t.TempDir(), fmt.Sprint("127.1.0.", machine)
	config := strings.NewReplacer("n1", fmt.Sprint("n", machine), "127.1.0.1", host).Replace(s.block("server_name"))
	require.NoError(s.t, os.WriteFile(filepath.Join(dir, "nats.conf"), []byte(config), 0o600))
	s.start(dir, text, "client connections on "+host, "route connections on "+host)
}

// connectAsStranger returns the answer of a server to a connection without a password.
func connectAsStranger(t *testing.T, address string) string {
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer func() { _ = conn.Close() }()
	require.NoError(t, conn.SetDeadline(time.Now().Add(2*time.Minute)))
	_, err = fmt.Fprint(conn, "CONNECT {\"cluster\":\"main\",\"verbose\":false}\r\nPING\r\n")
	require.NoError(t, err)
	lines := bufio.NewScanner(conn)
	for lines.Scan() {
		if !strings.HasPrefix(lines.Text(), "INFO") {
			break
		}
	}
	return lines.Text()
}
