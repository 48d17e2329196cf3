// Package natstest starts real NATS servers with JetStream for tests, from the configuration that the command prints.
// The environment variables NATS_SERVER and EVENTBROKER_REPLICA have the paths of the programs; `ci/test 'Cluster*'`
// builds them and sets the variables.
package natstest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// A Cluster is one server, or several that know each other.
type Cluster struct {
	Servers []*Server

	dir   string
	ports []io.Closer // see reserve
}

// A Server keeps its ports and its files when it is killed and started again.
type Server struct {
	Process
	Name string
	URL  string
	Dir  string // has the files of JetStream

	clients, route, monitor, leaves string   // addresses
	routes                          []string // URLs of all servers
}

// New starts n servers, and stops them at the end of the test. It skips the test if
// NATS_SERVER is not set.
func New(t testing.TB, n int, o Options) *Cluster {
	t.Helper()
	if os.Getenv("NATS_SERVER") == "" {
		requireSelected(t)
		t.Skip("NATS_SERVER is not set: ci/test 'Cluster*' builds the server and runs this test")
	}
	c, err := Start(n, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Stop)
	return c
}

// Start starts n servers on free loopback ports, and waits until JetStream is ready. The
// caller must call Stop.
func Start(n int, o Options) (*Cluster, error) {
	if os.Getenv("NATS_SERVER") == "" {
		return nil, errors.New("NATS_SERVER must have the path of nats-server")
	}
	dir, err := os.MkdirTemp("", "natstest")
	if err != nil {
		return nil, err
	}
	c := &Cluster{dir: dir}
	if err := c.start(n, o); err != nil {
		c.Stop()
		return nil, err
	}
	return c, nil
}

func (c *Cluster) start(n int, o Options) (err error) {
	var routes []string
	for i := range n {
		s, host := &Server{Name: fmt.Sprint("server", i)}, "127.0.0.1"
		if o.LeafOf != nil {
			s.Name = fmt.Sprint("leaf", i)
		}
		s.Dir = filepath.Join(c.dir, s.Name)
		if o.Place != nil {
			host, s.Args = o.Place(i, s.Dir)
		}
		var ports [4]string
		for j := range ports {
			if ports[j], err = c.reserve(); err != nil {
				return err
			}
		}
		s.clients, s.route, s.monitor, s.leaves = host+ports[0], host+ports[1], host+ports[2], host+ports[3]
		if s.URL = "nats://" + s.clients; s.needsLogin() {
			s.URL = As("local", s.URL)
		}
		c.Servers, routes = append(c.Servers, s), append(routes, "nats://"+s.route)
	}
	for _, s := range c.Servers {
		s.routes = routes
		if err := s.Configure(o); err != nil {
			return err
		}
		s.Args, s.Log = append(s.Args, os.Getenv("NATS_SERVER"), "--config", s.Dir+".conf"), s.Dir+".log"
		if err := s.Start(); err != nil {
			return err
		}
	}
	return c.Ready()
}

// reserve returns a free port as ":1234", and keeps an idle connection on it until Stop. A server can
// still listen there, but the kernel gives the port to no other test, even while the
// server is down.
func (c *Cluster) reserve() (string, error) {
	syscall.ForkLock.RLock() // otherwise a child that is just starting could keep the listener open
	defer syscall.ForkLock.RUnlock()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	defer func() { _ = listener.Close() }()
	address := listener.Addr().String()
	port := strings.TrimPrefix(address, "127.0.0.1")
	if !listensBesideConnection {
		return port, nil
	}
	near, err := net.Dial("tcp", address)
	if err != nil {
		return "", err
	}
	far, err := listener.Accept()
	if err != nil {
		return "", errors.Join(err, near.Close())
	}
	c.ports = append(c.ports, near, far)
	return port, nil
}

// URL returns the URLs of all servers, with commas.
func (c *Cluster) URL() string {
	var urls []string
	for _, s := range c.Servers {
		urls = append(urls, s.URL)
	}
	return strings.Join(urls, ",")
}

// longTimeout is long enough for a busy machine. Servers are usually ready within seconds.
const longTimeout = 2 * time.Minute

// Ready waits until all servers are healthy and have caught up with their leaders.
func (c *Cluster) Ready() error {
	began := time.Now()
	for _, s := range c.Servers {
		for err := s.check(len(c.Servers)); err != nil; err = s.check(len(c.Servers)) {
			if !s.Running() || time.Since(began) > longTimeout {
				return fmt.Errorf("%s is not ready: %w\n%s", s.Name, err, s.Output())
			}
			time.Sleep(10*time.Millisecond + time.Since(began)/10) // the server logs each failed check
		}
	}
	return nil
}

// check returns nil if the server is healthy. A leader must also know all n servers, because
// otherwise it refuses a stream with n copies.
func (s *Server) check(n int) error {
	var state struct {
		Meta struct {
			Leader   string
			Replicas []struct{ Offline bool }
		} `json:"meta_cluster"`
	}
	if err := errors.Join(s.Monitor("healthz", &struct{}{}), s.Monitor("jsz", &state)); err != nil {
		return err
	}
	known := 1
	for _, other := range state.Meta.Replicas {
		if !other.Offline {
			known++
		}
	}
	if state.Meta.Leader == s.Name && known < n {
		return fmt.Errorf("it knows %d of %d servers", known, n)
	}
	return nil
}

// Monitor decodes a page of the server's monitoring port, for example "connz".
func (s *Server) Monitor(page string, into any) error {
	client := http.Client{Timeout: longTimeout, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Get("http://" + s.monitor + "/" + page)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s: %s", page, text)
	}
	return json.NewDecoder(response.Body).Decode(into)
}

// Configure writes the server's configuration anew. It counts from the next start.
func (s *Server) Configure(o Options) error {
	config, err := o.configure(s)
	if err != nil {
		return err
	}
	return os.WriteFile(s.Dir+".conf", []byte(config), 0o600)
}

// Edit takes pairs of a text in the server's configuration and its replacement. They count from its next start.
func (s *Server) Edit(changes ...string) error {
	before, err := os.ReadFile(s.Dir + ".conf")
	if err != nil {
		return err
	}
	after, err := replace(string(before), changes)
	if err != nil {
		return err
	}
	return os.WriteFile(s.Dir+".conf", []byte(after), 0o600)
}

// Reconfigure is Edit for a running server, and waits until the server has reloaded its configuration. It fails on
// Windows, which has no signal for that.
func (s *Server) Reconfigure(changes ...string) error {
	if err := s.Edit(changes...); err != nil {
		return err
	}
	began, before := time.Now(), len(s.WholeOutput())
	if err := s.cmd.Process.Signal(syscall.SIGHUP); err != nil {
		return err
	}
	for ; ; time.Sleep(10 * time.Millisecond) {
		news := s.WholeOutput()[before:]
		if strings.Contains(news, "Reloaded server configuration") {
			return nil
		}
		if strings.Contains(news, "Failed to reload") || time.Since(began) > longTimeout {
			return fmt.Errorf("%s has not reloaded its configuration:\n%s", s.Name, news)
		}
	}
}

// FlipBit damages the files of a stream where they have the text, and returns the number of these places. The server
// must be off, because it would read from its cache.
func (s *Server) FlipBit(t testing.TB, stream, text string) (places int) {
	t.Helper()
	paths, _ := filepath.Glob(filepath.Join(s.Dir, "jetstream", "*", "streams", stream, "msgs", "*.blk"))
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err == nil && bytes.Contains(data, []byte(text)) {
			places += bytes.Count(data, []byte(text))
			flipped := []byte(text)
			flipped[0] ^= 1
			err = os.WriteFile(path, bytes.ReplaceAll(data, []byte(text), flipped), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return places
}

// Stop kills the servers and removes their files.
func (c *Cluster) Stop() {
	for _, s := range c.Servers {
		s.Kill()
	}
	for _, port := range c.ports {
		_ = port.Close()
	}
	_ = os.RemoveAll(c.dir)
}
