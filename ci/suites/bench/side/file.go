//go:build !nofile

package main

import (
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func openFile(path string) *event.Broker {
	return must(file.Open(path, file.Options{Capacity: capacity}))
}
