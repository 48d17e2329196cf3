package machine

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var _ remote.BlockImporter = (*stateMachine)(nil)

func (*stateMachine) FormOf(level codec.Level, content []byte) remote.BlockForm {
	return stored.FormOf(level, unsafe.String(unsafe.SliceData(content), len(content)))
}

func (m *stateMachine) ImportBlocks(level codec.Level, state []byte, blocks []remote.UploadedBlock) error {
	b := &m.core.Broker
	file, err := snapshot.AdoptUpload(level, state, blocks, remote.Settings{Limit: b.Capacity(), Limits: *b.Limits()})
	if err != nil {
		return err
	}
	m.core.RestoreFile(file)
	m.restartRedo()
	return nil
}
