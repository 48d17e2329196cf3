package main

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func main() {
	all := func(string, string) (bool, error) { return true, nil }
	testing.Main(all, []testing.InternalTest{{Name: "test", F: TestRetries}}, nil, nil)
}

// BLOCK
