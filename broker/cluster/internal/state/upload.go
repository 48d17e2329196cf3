package state

// A client may only make requests, so an import into pages goes through the log, too. The client sends the event
// broker's blocks. Its session holds them until the next checkpoint puts them into pages, and keeps these pages alive.
// The last request has the state that refers to them. If the session ends before that, the pages become garbage.

import (
	"bytes"
	"errors"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An Upload has the blocks that a session has sent, in their order. The lists are only appended to, or replaced.
type Upload struct {
	Paged   []remote.UploadedBlock
	Unpaged [][]byte // those since the last checkpoint
}

var errUploadLost = errors.New("the servers have lost a page of the copy; check them, and copy again")

func (u *Upload) isEmpty() bool { return len(u.Paged) == 0 && len(u.Unpaged) == 0 }

// applyUpload applies a request of an upload. The data may be malformed.
func (s *State) applyUpload(c *Session, level codec.Level, k protocol.Kind, data []byte) error {
	if k == protocol.CommitRequest {
		defer func() { c.Upload = Upload{} }()
		return s.commitUpload(&c.Upload, level, data)
	}
	var blocks [][]byte
	if c.System != "" || level.Decode(data, &blocks) != nil {
		return refusal(remote.ErrMalformed)
	}
	c.Upload.Unpaged = append(c.Upload.Unpaged, blocks...)
	return nil
}

// commitUpload is importArchive for an upload. It reads no page.
func (s *State) commitUpload(u *Upload, level codec.Level, data []byte) error {
	var b protocol.UploadedBroker
	rest := bytes.NewReader(data)
	if level.Read(rest, &b) != nil || b.Settings.Limits.MaxPayload == 0 || s.Pages == nil || len(u.Unpaged) > 0 {
		return refusal(remote.ErrMalformed)
	}
	if err := s.ExistingBrokers()[archive.Event].CheckReplace(archive.Event, b.Settings); err != nil {
		return err
	}
	others, err := s.checkArchive(level, rest)
	switch {
	case err != nil:
		return err
	case others.Snapshots[archive.Event] != nil:
		return refusal(remote.ErrMalformed)
	case slices.ContainsFunc(u.Paged, func(b remote.UploadedBlock) bool { return s.Reader.HasLost(b.Block) }):
		return refusal(errUploadLost)
	}
	if err := s.importBlocks(level, b, u.Paged); err != nil {
		return refusal(err)
	}
	s.addBrokers(others)
	return nil
}

// importBlocks changes nothing if it fails.
func (s *State) importBlocks(level codec.Level, b protocol.UploadedBroker, blocks []remote.UploadedBlock) error {
	isNew := s.Paged() == nil
	err := s.ensureMachine(archive.Event, b.Settings)
	if err == nil {
		err = s.Paged().(remote.BlockImporter).ImportBlocks(level, b.State, blocks)
	}
	if err != nil && isNew {
		delete(s.Machines, archive.Event)
		delete(s.Settings, archive.Event)
	}
	return err
}

// writeUploads is the part of a checkpoint that keeps the blocks of the sessions. The writer never fails.
func (s *State) writeUploads(w *pages.Writer) {
	for _, client := range slices.Sorted(maps.Keys(s.Sessions)) {
		u := &s.Sessions[client].Upload
		if u.isEmpty() {
			continue
		}
		for _, b := range u.Paged {
			_, _ = w.Keep(b.Block)
		}
		m, _ := private.NewMachine(1, broker.Options{}) // the cluster may have no event broker yet
		for _, content := range u.Unpaged {
			b, _ := w.Put(content)
			form := m.(remote.BlockImporter).FormOf(s.Level, content)
			u.Paged = append(u.Paged, remote.UploadedBlock{Block: b, Form: form})
		}
		u.Unpaged = nil
	}
}

// StoredBytes returns the size of the blocks that the event broker and the sessions need.
func (s *State) StoredBytes() (size int64) {
	if m := s.Paged(); m != nil {
		size = m.Stored()
	}
	for _, c := range s.Sessions {
		for i := range c.Upload.Paged {
			size += c.Upload.Paged[i].Block.Size
		}
	}
	return size
}
