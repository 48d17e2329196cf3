package machine

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Export returns the result of [core.Broker.Snapshot] in the form that the state machine of a file imports. It has no
// blocks.
func Export(b *core.Broker) (remote.Settings, remote.Streamed, error) {
	state, err := b.Snapshot()
	if err != nil {
		return remote.Settings{}, nil, err
	}
	file := &stored.File{Image: state, Shelved: map[string]stored.TopicBlocks{}}
	return remote.Settings{Limit: b.Capacity(), Limits: *b.Limits()}, &snapshot.Streamed{File: file}, nil
}
