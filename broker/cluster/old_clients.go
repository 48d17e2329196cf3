package cluster

// A replica serves the clients of the last release, [codec.OldestClient], so that a cluster can be upgraded without a
// stop. Their level chooses only the encoding of their requests and answers. It refuses them nothing but a copy of a
// state that their level cannot hold.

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
		Reason:   "is too old for this cluster, whose replicas serve only the release before theirs; " + upgradeStep,
	}
	errTooOldForState = &broker.ArgumentError{
		Argument: "client",
		Reason:   "is too old to back up, copy or check this cluster, because a newer client has connected; " + upgradeStep,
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
