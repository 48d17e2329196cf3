package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"context"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/message"
)

//export shim_go_message_connect
func shim_go_message_connect(
	url, name string, maxAttempts C.int64_t, options C.eb_connect_options, handle *C.uint64_t,
) C.int64_t {
	return connect(url, name, &options, handle, func(url, name string, o natscluster.Options) (*message.Broker, error) {
		return natscluster.ConnectMessage(context.Background(), url, name, int(maxAttempts), o)
	})
}

//export shim_go_message_connect_existing
func shim_go_message_connect_existing(
	url, name string, options C.eb_connect_options, adopted *C.eb_message_options, handle *C.uint64_t,
) C.int64_t {
	return connect(url, name, &options, handle, func(url, name string, o natscluster.Options) (*message.Broker, error) {
		b, err := natscluster.ConnectExistingMessage(context.Background(), url, name, o)
		if err == nil && adopted != nil {
			has := b.Options()
			binary, _ := boolResult(has.Binary, nil)
			*adopted = C.eb_message_options{
				size: adopted.size, max_payload: C.int64_t(has.MaxPayload), binary: C.int64_t(binary),
				max_bytes: C.int64_t(has.MaxBytes),
			}
		}
		return b, err
	})
}

// connect calls open with copies of the arguments, and writes the handle of the broker to *handle.
func connect(
	url, name string, o *C.eb_connect_options, handle *C.uint64_t,
	open func(url, name string, o natscluster.Options) (*message.Broker, error),
) (result C.int64_t) {
	defer recoverPanic(&result)
	refreshEnvironment()
	common, err := readOptions(o.max_payload, o.binary, 0, o.max_bytes)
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
	b, err := open(url, name, natscluster.Options{
		MaxPayload: common.MaxPayload,
		Binary:     common.Binary,
		MaxBytes:   common.MaxBytes,
		Timeout:    duration(o.timeout),
		Lease:      duration(o.lease),
		Security:   security,
	})
	if err != nil {
		return report(err)
	}
	*handle = C.uint64_t(handles.addMarked(b, connected))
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
