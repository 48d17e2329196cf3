package cluster

import (
	"bytes"
	"maps"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// uploadBatch is the size at which a list of blocks is sent. It has several parts, so that most of them are full.
const uploadBatch = 4 * protocol.MaxPart

// An uploadSender sends an archive whose event broker goes into pages.
type uploadSender struct {
	*partSender
	source    remote.Uploadable
	blockSize int64

	blocks [][]byte // not sent yet
	size   int      // of these blocks
}

// newUploadSender returns nil if the archive must be sent whole.
func newUploadSender(to *partSender, a *archive.Archive) (*uploadSender, error) {
	source, ok := a.Snapshots[archive.Event].(remote.Uploadable)
	if !ok {
		return nil, nil //nolint:nilnil // see above
	}
	var answer bytes.Buffer
	q := protocol.Query{Upload: &protocol.Extent{Places: source.Places(), Bytes: a.Size}}
	if err := to.sender.query(to.ctx, q, to.timeout, &answer); err != nil {
		return nil, ctxerr.Add(to.ctx, err)
	}
	u := &uploadSender{partSender: to, source: source}
	if err := to.sender.level.Decode(answer.Bytes(), &u.blockSize); err != nil || u.blockSize == 0 {
		return nil, err
	}
	return u, nil
}

// sendAll sends all but the CommitRequest.
func (u *uploadSender) sendAll(a *archive.Archive, written remote.Meter) error {
	level := u.sender.level
	state, err := u.source.Upload(level, u.blockSize, func(data []byte) error {
		u.blocks = append(u.blocks, bytes.Clone(data))
		u.size += len(data)
		if err := written(int64(len(data))); err != nil || u.size < uploadBatch {
			return err
		}
		return u.flush(protocol.BlocksRequest)
	})
	if err != nil {
		return err
	}
	if err := u.flush(protocol.LastBlocksRequest); err != nil {
		return err
	}
	u.sent = 0 // the blocks cost the commit no time
	uploaded := protocol.UploadedBroker{Settings: a.Settings[archive.Event], State: state}
	if _, err := u.Write(level.Append(nil, uploaded)); err != nil {
		return err
	}
	others := *a
	others.Settings = maps.Clone(a.Settings)
	delete(others.Settings, archive.Event)
	return u.sendArchive(&others, written)
}

func (u *uploadSender) flush(k protocol.Kind) error {
	data := u.sender.level.Append(make([]byte, 0, u.size+u.size/16), u.blocks)
	u.blocks = nil
	u.size = 0
	last := (len(data) - 1) / protocol.MaxPart * protocol.MaxPart
	if _, err := u.Write(data[:last]); err != nil {
		return err
	}
	return u.send(k, data[last:])
}
