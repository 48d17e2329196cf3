package natscluster

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/driver"
)

func init() {
	driver.Connect = func(ctx context.Context, r driver.Request) (*event.Broker, error) {
		o := Options{
			MaxPayload:  r.Limits.MaxPayload,
			Binary:      r.Limits.Binary,
			KafkaLimits: r.Limits.KafkaLimits,
			MaxBytes:    r.Limits.MaxBytes,
			Timeout:     r.Timeout,
			Lease:       r.Lease,
			Security:    Security{Credentials: r.Credentials, CA: r.CA, Certificate: r.Certificate, Key: r.Key},
			Logger:      r.Logger,
		}
		if r.Capacity == 0 {
			return ConnectExisting(ctx, r.URL, r.Name, o)
		}
		return Connect(ctx, r.URL, r.Name, r.Capacity, o)
	}
}
