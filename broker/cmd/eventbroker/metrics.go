package main

import (
	"net"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin/metrics"
)

func (a *app) metricsCommand() *cobra.Command {
	var address string
	cmd := &cobra.Command{
		Use:   "metrics BROKER",
		Short: "serve /metrics for Prometheus, and /healthz",
		Long: `metrics serves /metrics and /healthz until SIGTERM or Ctrl-C. They need no token.
They show the names of topics and groups, but no payloads, keys or reasons.`,
		Example: `  eventbroker metrics orders.db
  eventbroker metrics orders.db --listen :9464   for other machines, too`,
		GroupID:           groupInspect,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withConnection(cmd.Context(), args[0], func(c *connection) error {
				listener, err := net.Listen("tcp", address)
				if err != nil {
					return err
				}
				url := "http://" + listener.Addr().String()
				a.report(map[string]string{"metrics": url + "/metrics", "health": url + "/healthz"},
					"Serving %s/metrics and %[1]s/healthz", url)
				return a.serve(cmd.Context(), listener, metrics.Handler(c.InspectAll, nil))
			})
		},
	}
	cmd.Flags().StringVar(&address, "listen", "127.0.0.1:9464", "listen on this `HOST:PORT`")
	return cmd
}
