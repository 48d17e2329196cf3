//go:build nofile

package main

import (
	"log"

	"github.com/eventbroker/eventbroker/broker/event"
)

func openFile(string) *event.Broker {
	log.Fatal("this commit has no file")
	return nil
}
