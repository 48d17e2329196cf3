package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"context"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
)

//export shim_go_event_connect
func shim_go_event_connect(
	url, name string, capacity C.int64_t, options C.eb_connect_options, handle *C.uint64_t,
) C.int64_t {
	return connect(withLimit(natscluster.Connect, capacity), url, name, &options, handle)
}

//export shim_go_message_connect
func shim_go_message_connect(
	url, name string, maxAttempts C.int64_t, options C.eb_connect_options, handle *C.uint64_t,
) C.int64_t {
	return connect(withLimit(natscluster.ConnectMessage, maxAttempts), url, name, &options, handle)
}

//export shim_go_event_connect_existing
func shim_go_event_connect_existing(
	url, name string, options C.eb_connect_options, adopted *C.eb_event_options, handle *C.uint64_t,
) C.int64_t {
	return connect(adopting(natscluster.ConnectExisting, adopted), url, name, &options, handle)
}

//export shim_go_message_connect_existing
func shim_go_message_connect_existing(
	url, name string, options C.eb_connect_options, adopted *C.eb_event_options, handle *C.uint64_t,
) C.int64_t {
	return connect(adopting(natscluster.ConnectExistingMessage, adopted), url, name, &options, handle)
}

// A connector returns a broker in a cluster.
type connector[Broker any] func(ctx context.Context, url, name string, o natscluster.Options) (Broker, error)

// withLimit returns a connector that passes the capacity or max_attempts to open.
func withLimit[Broker any](
	open func(context.Context, string, string, int, natscluster.Options) (Broker, error), limit C.int64_t,
) connector[Broker] {
	return func(ctx context.Context, url, name string, o natscluster.Options) (Broker, error) {
		return open(ctx, url, name, int(limit), o)
	}
}

// adopting returns a connector that also writes the options of the broker to *adopted.
func adopting[Broker interface{ Options() broker.Options }](
	open connector[Broker], adopted *C.eb_event_options,
) connector[Broker] {
	return func(ctx context.Context, url, name string, o natscluster.Options) (Broker, error) {
		b, err := open(ctx, url, name, o)
		if err == nil {
			putOptions(adopted, b.Options())
		}
		return b, err
	}
}

// connect connects to a broker in a cluster and writes its handle to *handle.
func connect[Broker any](
	open connector[Broker], url, name string, o *C.eb_connect_options, handle *C.uint64_t,
) (result C.int64_t) {
	defer recoverPanic(&result)
	refreshEnvironment()
	common, err := readOptions(o.max_payload, o.binary, o.kafka_limits, o.max_bytes)
	var kept keptStrings
	url = kept.add("url", url)
	name = kept.add("name", name)
	security := natscluster.Security{
		Credentials: kept.add("credentials", optionalString(o.credentials, o.credentials_len)),
		CA:          kept.add("ca", optionalString(o.ca, o.ca_len)),
		Certificate: kept.add("certificate", optionalString(o.certificate, o.certificate_len)),
		Key:         kept.add("key", optionalString(o.key, o.key_len)),
	}
	if err := cmp.Or(err, kept.err); err != nil {
		return report(err)
	}
	var warnings connectionLog
	var opened uint64
	defer func() { warnings.endOpening(opened, o.log) }()
	b, err := open(context.Background(), url, name, natscluster.Options{
		MaxPayload:  common.MaxPayload,
		Binary:      common.Binary,
		KafkaLimits: common.KafkaLimits,
		MaxBytes:    common.MaxBytes,
		Timeout:     duration(o.timeout),
		Lease:       duration(o.lease),
		Security:    security,
		Logger:      warnings.logger(),
	})
	if err != nil {
		return report(err)
	}
	opened = handles.addMarked(b, connected)
	*handle = C.uint64_t(opened)
	return C.EB_OK
}

// keptStrings copies the strings of a connection, which needs them again when it reconnects.
type keptStrings struct {
	err error // about the first string that is too long
}

func (k *keptStrings) add(argument, text string) string {
	if len(text) > broker.MaxMaxPayload && k.err == nil {
		k.err = &broker.ArgumentError{Argument: argument, Reason: "is too long"}
	}
	return copyString(text)
}

// optionalString borrows a string of the caller. It returns "" for NULL.
func optionalString(text *C.char, length C.int64_t) string {
	if text == nil {
		return ""
	}
	return unsafe.String((*byte)(unsafe.Pointer(text)), length)
}
