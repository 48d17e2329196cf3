package cluster

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
)

// The caller of these methods holds p.mu.

// uploadBlockSize returns 0 if the broker should come as an archive. A small one then takes space only in the log.
func (p *pager) uploadBlockSize(e protocol.Extent) int64 {
	if e.Bytes < int64(p.options.SnapshotBytes)/4 {
		return 0
	}
	return p.options.blockSizeFor(e)
}

// delaysUpload reports whether the request has blocks that must wait until the last checkpoint is stored. Otherwise the
// memory would grow as long as the log is faster than the pages.
func (p *pager) delaysUpload(q *protocol.Request) bool {
	return q.Kind == protocol.BlocksRequest && p.healthy.Load() && p.isBehind(2*uploadBatch)
}

// checkpointImports orders a checkpoint for the last blocks of an upload, and after a large import of either form.
func (p *pager) checkpointImports(b *protocol.Batch) {
	needsOne := slices.ContainsFunc(b.Requests, func(q protocol.Request) bool {
		if q.Kind == protocol.ImportRequest {
			c := p.state.Find(&q)
			return c != nil && len(c.Parts) >= p.options.SnapshotBytes
		}
		return q.Kind == protocol.LastBlocksRequest || q.Kind == protocol.CommitRequest
	})
	if needsOne { // in the same entry, because the commit relies on it
		b.BlockSize = p.blockSize()
	}
}
