//go:build linux

package outage

import (
	"context"
	"io"
	"log"
	"net"
	"net/rpc"
	"os"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"golang.org/x/sys/unix"
)

// TestMain turns the test program into another process if its arguments are "client SOCKET" or
// "worker JSON".
func TestMain(m *testing.M) {
	roles := map[string]func(string) error{"client": runClient, "worker": runWorker}
	if len(os.Args) != 3 || roles[os.Args[1]] == nil {
		os.Exit(m.Run())
	}
	if err := roles[os.Args[1]](os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

func runClient(socket string) error {
	if err := rpc.Register(&Clients{}); err != nil {
		return err
	}
	conn, err := net.Dial("unix", socket)
	if err == nil {
		rpc.ServeConn(conn)
	}
	return err
}

// Clients are the connections of a client process, by the number of the client. The test calls
// the methods with package rpc.
type Clients [clients]struct {
	broker     io.Closer
	operations map[string]any
}

// A Connection has the arguments of Connect.
type Connection struct {
	Client            int
	URL, Name, System string
	Limit             int // capacity, or number of attempts
	Lease             time.Duration
}

func (c *Clients) Connect(to Connection, _ *struct{}) error {
	return whenAccepted(func() error { return c.connect(to) })
}

func (c *Clients) connect(to Connection) error {
	client, options := &c[to.Client], natscluster.Options{Timeout: longTimeout, Lease: to.Lease}
	if to.System == "event" {
		b, err := natscluster.Connect(context.Background(), to.URL, to.Name, to.Limit, options)
		client.broker, client.operations = b, gocall.Methods(to.System, b)
		return err
	}
	b, err := natscluster.ConnectMessage(context.Background(), to.URL, to.Name, to.Limit, options)
	client.broker, client.operations = b, gocall.Methods(to.System, b)
	return err
}

func (c *Clients) Close(client int, _ *struct{}) error { return c[client].broker.Close() }

// A Call is one call on a broker. Package wire encodes Args.
type Call struct {
	Client int
	Op     string
	Args   []byte
}

// A Result is the result of a Call. Package wire encodes Value.
type Result struct {
	From, To int64
	Value    []byte
	Error    string
}

func (c *Clients) Call(call Call, r *Result) error {
	args, err := wire.Decode(call.Args)
	if err != nil {
		return err
	}
	r.From = now()
	value, err := gocall.Call(c[call.Client].operations[call.Op], args.([]any))
	r.To, r.Error = now(), gocall.KindOf(err)
	r.Value, err = wire.Encode(value)
	return err
}

// now reads the monotonic clock that all processes share.
func now() int64 {
	var t unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &t)
	return t.Nano()
}
