package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// openForCreate opens the broker. With --new-broker it creates one, but only if the topic and the groups will fit in.
func (a *app) openForCreate(
	ctx context.Context, h home, f *createFlags, topic string, groups []string,
) (*event.Broker, error) {
	if !f.newBroker {
		b, err := a.open(ctx, h)
		if errors.Is(err, errNoBroker) || errors.Is(err, broker.ErrInvalidArgument) && h.isMissing() {
			err = fmt.Errorf("%w\nTo create a broker, add --new-broker", err)
		}
		return b, err
	}
	switch {
	case !f.given("partitions"):
		return nil, usagef("--new-broker needs --partitions")
	case h.isCluster() && !f.given("capacity"):
		return nil, usagef("--new-broker needs --capacity for a cluster: the capacity that your programs ask for")
	}
	if f.retention.isGiven() {
		if _, err := f.retention.apply(h, event.History{}); err != nil {
			return nil, err
		}
	}
	limits := broker.Limits{KafkaLimits: f.limits.KafkaLimits || !h.isCluster() && !f.given("kafka-limits")}
	if err := broker.CheckRange("partitions", f.partitions, 1, event.MaxPartitions); err != nil {
		return nil, err
	}
	if err := checkNames(limits, topic, groups); err != nil {
		return nil, err
	}
	if h.isCluster() {
		o := a.clusterOptions()
		o.MaxPayload = f.limits.MaxPayload
		o.MaxBytes = f.limits.MaxBytes
		o.Binary = f.limits.Binary
		o.KafkaLimits = f.limits.KafkaLimits
		b, err := natscluster.Connect(ctx, h.servers, h.name, f.capacity, o)
		return b, h.explain(err)
	}
	o := a.fileOptions()
	o.NoCreate = false
	o.Capacity = f.capacity
	o.MaxPayload = f.limits.MaxPayload
	o.MaxBytes = f.limits.MaxBytes
	if f.given("binary") {
		o.Binary = &f.limits.Binary
	}
	if f.given("kafka-limits") {
		o.KafkaLimits = &f.limits.KafkaLimits
	}
	return file.Open(h.path, o)
}
