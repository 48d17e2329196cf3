package cluster

// A replica also serves the clients of the last release, [codec.OldestClient], so that a cluster can be upgraded
// without a stop. Once a newer client has raised the log, their level chooses only the encoding. They then get no copy
// of the state, because their level cannot hold it. This code names no level, so a release only raises OldestClient.

import (
	"errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/version"
)

const upgradeStep = "upgrade this command or library to version " + version.Number

var (
	errTooOld = &broker.ArgumentError{
		Argument: "client",
		Reason:   "is too old for the replicas of this cluster; " + upgradeStep,
	}
	errTooOldForState = &broker.ArgumentError{
		Argument: "client",
		Reason:   "is too old to back up, copy or check a cluster that newer clients use; " + upgradeStep,
	}
)

// refuseOldClient answers at the client's own level, so that every release can decode and show the error.
func (r *Replica) refuseOldClient(p pending) {
	r.faults.warn("refused a client that is too old; upgrade it", "format", int(p.level))
	var err error = errTooOld
	if k := p.request.Kind; k != protocol.OpenRequest && k != protocol.QueryRequest {
		// An old replica may have applied the same request. So the client gets only the text, which it takes for an
		// unknown outcome. It then opens a new session, and gets the definite error.
		err = errors.New(err.Error())
	}
	p.answer(&protocol.Answer{Error: remote.NewError(err)})
}
