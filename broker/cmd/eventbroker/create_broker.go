package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// openForCreate opens the broker. With --new-broker or --like-at it creates one, but only if the topic and the groups
// will fit in.
func (a *app) openForCreate(
	ctx context.Context, h home, f *createFlags, topic string, groups []string,
) (*event.Broker, error) {
	if !f.newBroker && !f.likeAt {
		b, err := a.open(ctx, h)
		if errors.Is(err, errNoBroker) || (errors.Is(err, broker.ErrInvalidArgument) && h.isMissing()) {
			err = fmt.Errorf("%w\nTo create the broker, add --like-at. "+
				`If your programs use "open" or "connect", add --new-broker instead`, err)
		}
		return b, err
	}
	switch {
	case f.likeAt && f.given("kafka-limits") && !f.limits.KafkaLimits:
		return nil, usagef("--like-at excludes --kafka-limits=false")
	case f.likeAt:
	case !f.given("partitions"):
		return nil, usagef("--new-broker needs --partitions; or use --like-at")
	case h.isCluster() && !f.given("capacity"):
		return nil, usagef("--new-broker needs --capacity for a cluster: the capacity that your programs ask for")
	}
	// Validate with the limits that a new broker would get, so that a wrong argument leaves no empty broker behind.
	limits := f.limits
	hasFileDefault := !h.isCluster() && !f.given("kafka-limits")
	limits.KafkaLimits = limits.KafkaLimits || f.likeAt || hasFileDefault
	if f.likeAt {
		limits.MaxBytes = cmp.Or(limits.MaxBytes, remote.ProductionMaxBytes)
	}
	if f.retention.isGiven() {
		if _, err := f.retention.apply(h, limits, event.History{}); err != nil {
			return nil, err
		}
	}
	if err := broker.CheckRange("partitions", f.partitions, 1, event.MaxPartitions); err != nil {
		return nil, err
	}
	if err := checkNames(broker.Limits(limits), topic, groups); err != nil {
		return nil, err
	}
	if f.likeAt {
		return a.openLikeAt(ctx, h, f)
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

// openLikeAt opens or creates the broker with [eventbroker.At].
func (a *app) openLikeAt(ctx context.Context, h home, f *createFlags) (*event.Broker, error) {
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
	b, err := eventbroker.At(ctx, cmp.Or(h.path, f.address), o)
	if err == nil && b.Home() == "memory" { // parseHome accepts that name if such a file exists
		_ = b.Close() // always nil in memory
		return nil, usagef("%s is a broker in memory for --like-at; for the file, put ./ before it", h)
	}
	return b, h.explain(err)
}
