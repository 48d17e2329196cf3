package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// openForCreate opens the broker. It creates a missing broker only if the rest of the plan will work there, so that a
// wrong argument leaves no empty broker behind.
func (a *app) openForCreate(ctx context.Context, h home, f *createFlags, plan *createPlan) (*event.Broker, error) {
	o := eventbroker.Options{
		Capacity:    f.capacity,
		MaxPayload:  f.limits.MaxPayload,
		MaxBytes:    f.limits.MaxBytes,
		Timeout:     a.timeout,
		Credentials: a.security.Credentials,
		CA:          a.security.CA,
		Certificate: a.security.Certificate,
		Key:         a.security.Key,
		Logger:      a.logger(),
	}
	if f.given("binary") {
		o.Binary = &f.limits.Binary
	}
	if h.path == "memory:" || h.path == ":memory:" { // parseHome accepts these names if such a file exists
		return nil, usagef("%s is a broker in memory; for the file, put ./ before it", h)
	}
	refusal := plan.checkForNewBroker(h, f)
	o.NoCreate = refusal != nil || !plan.mayCreateTopic(f)
	b, err := eventbroker.At(ctx, cmp.Or(h.path, f.address), o)
	invalid, isInvalid := errors.AsType[*broker.ArgumentError](err)
	isMissing := isInvalid && invalid.Argument == "address" && (h.isCluster() || h.isMissing())
	switch {
	case isMissing && !plan.mayCreateTopic(f):
		return nil, fmt.Errorf("%w\nTo create the broker with the topic, %s", h.explain(err), createAdvice)
	case isMissing && refusal != nil:
		return nil, refusal
	}
	return b, h.explain(err)
}

// checkForNewBroker validates the plan with the limits that a new broker gets.
func (p *createPlan) checkForNewBroker(h home, f *createFlags) error {
	limits := f.limits
	limits.KafkaLimits = true
	limits.MaxBytes = cmp.Or(limits.MaxBytes, remote.ProductionMaxBytes)
	if f.retention.isGiven() {
		if _, err := f.retention.apply(h, limits, event.History{}); err != nil {
			return err
		}
	}
	return cmp.Or(broker.CheckRange("partitions", f.partitions, 1, event.MaxPartitions),
		checkNames(broker.Limits(limits), p.topic, p.groups), p.checkOrder(f))
}
