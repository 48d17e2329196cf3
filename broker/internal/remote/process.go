package remote

import (
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// process is random, because processes in other containers have the same process id. It is short, because each send
// carries it. If two processes draw the same number, they wait for each other's suspects, and share their crashes.
var process = sync.OnceValue(func() int64 { return 1 + random.System.Int64N(1<<40) })

// Process returns the number by which a file or a cluster knows that several connections crash together (SV-38). It
// returns 0 if a new connection must count as a process of its own.
func Process() int64 {
	if simulated.ConnectionsAreProcesses {
		return 0
	}
	return process()
}
