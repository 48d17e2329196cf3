package natscluster

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

// WithMove is for package transfer, which copies brokers. It is [cluster.WithMove] with the timeout, the security and
// the logger of the options. use gets a context that also ends if the servers refuse the connection.
func WithMove(ctx context.Context, url, name string, o Options, use func(context.Context, *cluster.Move) error) error {
	return withTransport(ctx, url, name, o, func(ctx context.Context, t cluster.Transport) error {
		return cluster.WithMove(ctx, t, o.Timeout, func(m *cluster.Move) error { return use(ctx, m) })
	})
}
