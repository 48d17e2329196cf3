// Command eventbroker-replica is `eventbroker replica` as a program of its own. See --help.
package main

import (
	"os"

	"github.com/eventbroker/eventbroker/broker/internal/replica"
)

func main() { os.Exit(replica.Main("eventbroker-replica", os.Args[1:])) }
