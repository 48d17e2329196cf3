package progress

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

const (
	topic   = "orders"
	group   = "billing"
	workers = 10

	healthyJob     = 5 * time.Millisecond
	slowFailure    = time.Second
	handlerTimeout = 2 * time.Second
	maxBackoff     = 3 * time.Second // as the default of a minute is to a failure of 20 seconds
)

// The payloads.
const (
	healthy = "healthy"
	failing = "failing"
	hanging = "hanging"
)

var (
	serveFlag      = flag.String("serve", "", "be a worker of the broker at this address, and run no test")
	serveTwiceFlag = flag.String("serve-twice", "", "the same with two connections; a space separates their addresses")
)

func TestMain(m *testing.M) {
	flag.Parse()
	if *serveFlag != "" {
		fmt.Println("the service has ended:", serve(*serveFlag))
		os.Exit(1)
	}
	if *serveTwiceFlag != "" {
		fmt.Println("the services have ended:", serveTwice(strings.Fields(*serveTwiceFlag)))
		os.Exit(1)
	}
	m.Run()
}

func serve(address string) error {
	slog.SetLogLoggerLevel(slog.LevelError)
	b, err := eventbroker.At(context.Background(), address, eventbroker.Options{})
	if err != nil {
		return err
	}
	o := event.ServeOptions{Workers: workers, HandlerTimeout: handlerTimeout, MaxBackoff: maxBackoff}
	service, err := b.Serve(topic, group, handle, o)
	if err != nil {
		return err
	}
	return service.Wait(context.Background())
}

// handle prints a line for each attempt. Like a plain function in Python, it runs on after its timeout.
func handle(_ context.Context, r *event.HeldRecord) error {
	fmt.Println(r.Payload, r.Key(), time.Now().UnixMilli())
	switch r.Payload {
	case healthy:
		time.Sleep(healthyJob)
		return nil
	case failing:
		time.Sleep(slowFailure)
	case hanging:
		time.Sleep(24 * time.Hour)
	}
	return errors.New("the record is sick")
}

// A worker is a process that runs serve.
type worker struct{ *natstest.Process }

func startWorker(t *testing.T, address string) worker {
	program, err := os.Executable()
	require.NoError(t, err)
	return worker{start(t, program, "-serve", address)}
}

func start(t *testing.T, arguments ...string) *natstest.Process {
	p := &natstest.Process{Args: arguments, Log: filepath.Join(t.TempDir(), "log")}
	require.NoError(t, p.Start())
	t.Cleanup(p.Kill)
	return p
}

// begun returns when the worker began its last attempt of each key with this payload.
func (w worker) begun(payload string) map[string]time.Time {
	times := map[string]time.Time{}
	for line := range strings.Lines(w.WholeOutput()) {
		var key string
		var at int64
		if _, err := fmt.Sscanf(line, payload+" %s %d", &key, &at); err == nil && strings.HasSuffix(line, "\n") {
			times[key] = time.UnixMilli(at)
		}
	}
	return times
}

// await waits until the worker has begun count keys with this payload.
func (w worker) await(t *testing.T, count int, payload string) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for begun := 0; begun < count; begun = len(w.begun(payload)) {
		if !w.Running() || time.Now().After(deadline) {
			t.Fatalf("the worker has begun only %d of %d %s records:\n%s", begun, count, payload, w.Output())
		}
		time.Sleep(100 * time.Millisecond)
	}
}
