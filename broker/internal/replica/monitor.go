package replica

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"github.com/eventbroker/eventbroker/broker/admin/metrics"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/version"
)

var errNotReady = errors.New("the replica is starting, or cannot use the log")

// A monitor serves /metrics and /healthz.
type monitor struct {
	replica atomic.Pointer[natscluster.Replica] // nil while it starts
}

// listen serves in the background until stop is called.
func (m *monitor) listen(address string) (stop func(), err error) {
	if _, err := net.ResolveTCPAddr("tcp", address); err != nil { // the text could be a misplaced URL with a password
		return nil, usagef("--listen: must be an address of this machine, such as 127.0.0.1:9464 or :9464")
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("--listen: %w", err)
	}
	server := &http.Server{
		Handler:        metrics.Handler(m.inspect, m.healthy, m.collectors()...),
		ReadTimeout:    10 * time.Second,
		WriteTimeout:   10 * time.Second,
		IdleTimeout:    2 * time.Minute,
		MaxHeaderBytes: 64 << 10,
		ErrorLog:       slog.NewLogLogger(slog.Default().Handler(), slog.LevelWarn),
	}
	slog.Info("serving /metrics and /healthz", "address", listener.Addr())
	go func() {
		if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			slog.Error("cannot serve /metrics and /healthz", "error", err)
		}
	}()
	return func() { _ = server.Close() }, nil
}

func (m *monitor) inspect() (map[string]event.TopicStatus, error) {
	if r := m.replica.Load(); r != nil {
		return r.InspectAll()
	}
	return nil, errNotReady
}

func (m *monitor) vitals() natscluster.Vitals {
	if r := m.replica.Load(); r != nil {
		return r.Vitals()
	}
	return natscluster.Vitals{}
}

func (m *monitor) healthy() error {
	if !m.vitals().Healthy {
		return errNotReady
	}
	return nil
}

func (m *monitor) collectors() []prometheus.Collector {
	gauge := func(name, help string, value func(natscluster.Vitals) float64) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "eventbroker_replica_" + name, Help: help},
			func() float64 { return value(m.vitals()) })
	}
	flag := map[bool]float64{true: 1}
	return []prometheus.Collector{
		gauge("healthy", "1 if the replica can write to the log and read from it, otherwise 0.",
			func(v natscluster.Vitals) float64 { return flag[v.Healthy] }),
		gauge("serving", "1 if the replica answers the clients, otherwise 0.",
			func(v natscluster.Vitals) float64 { return flag[v.Serving] }),
		gauge("position", "Position of the last entry of the log that the replica has applied.",
			func(v natscluster.Vitals) float64 { return float64(v.Position) }),
		gauge("clients", "Connections that have a lease.",
			func(v natscluster.Vitals) float64 { return float64(v.Clients) }),
		gauge("snapshot_bytes", "Size of the last snapshot that the replica has saved or loaded.",
			func(v natscluster.Vitals) float64 { return float64(v.SnapshotSize) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name:        "eventbroker_replica_info",
			Help:        "Always 1; the label has the version.",
			ConstLabels: prometheus.Labels{"version": version.Number},
		}, func() float64 { return 1 }),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
	}
}
