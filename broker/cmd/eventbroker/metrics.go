package main

import (
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin/metrics"
)

func (a *app) metricsCommand() *cobra.Command {
	var address string
	cmd := &cobra.Command{
		Use:   "metrics BROKER",
		Short: "serve /metrics for Prometheus, and /healthz",
		Long: `metrics serves /metrics and /healthz until SIGTERM or Ctrl-C. They need no token.
They show the names of topics and groups, but no payloads, keys or reasons.

/healthz answers 200 if the broker can be read within 5 seconds, and otherwise 503.
After a failure, metrics keeps opening the broker again, so it follows a restore.`,
		Example: `  eventbroker metrics orders.db
  eventbroker metrics orders.db --listen :9464   for other machines, too`,
		GroupID: groupInspect,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withConnection(cmd.Context(), args[0], func(c *connection) error {
				listener, err := net.Listen("tcp", address)
				if err != nil {
					return err
				}
				url := "http://" + listener.Addr().String()
				a.report(map[string]string{"metrics": url + "/metrics", "health": url + "/healthz"},
					"Serving %s/metrics and %[1]s/healthz", url)
				return a.serve(cmd.Context(), listener, metricsHandler(c))
			})
		},
	}
	cmd.Flags().StringVar(&address, "listen", "127.0.0.1:9464", "listen on this `HOST:PORT`")
	return cmd
}

// metricsHandler serves the metrics of the connection's current broker, and of its disk.
func metricsHandler(c *connection) http.Handler {
	return metrics.Handler(c.InspectAll, nil, diskCollector{c})
}

var (
	diskRoom = prometheus.NewDesc("eventbroker_disk_room_bytes",
		"Bytes that senders can still add to the file: free on its disk and inside it, without its reserve.", nil, nil)
	diskLowRoom = prometheus.NewDesc("eventbroker_disk_low_room_bytes",
		"Room below which the disk of the file counts as nearly full.", nil, nil)
)

// A diskCollector has no metrics for a cluster, and for a file that cannot be read.
type diskCollector struct{ *connection }

func (diskCollector) Describe(to chan<- *prometheus.Desc) {
	to <- diskRoom
	to <- diskLowRoom
}

func (c diskCollector) Collect(to chan<- prometheus.Metric) {
	if disk := c.disk.Load(); disk.Size > 0 {
		to <- prometheus.MustNewConstMetric(diskRoom, prometheus.GaugeValue, float64(disk.Room))
		to <- prometheus.MustNewConstMetric(diskLowRoom, prometheus.GaugeValue, float64(disk.LowRoom()))
	}
}
