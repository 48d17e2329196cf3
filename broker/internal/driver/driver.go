// Package driver lets package eventbroker connect to a cluster without importing NATS, like a driver of database/sql.
package driver

import (
	"context"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A Request has the arguments of Connect of package natscluster.
type Request struct {
	URL, Name string
	Capacity  int // 0 means ConnectExisting
	Limits    broker.Options

	Timeout, Lease                    time.Duration
	Credentials, CA, Certificate, Key string
	Logger                            *slog.Logger
}

// Connect is nil unless the program imports package natscluster.
var Connect func(context.Context, Request) (*event.Broker, error)
