package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Query calls the function read at the given time and level, so that views hide what has expired since the last call.
// Only one replica gets a query, so read must change nothing.
func (r *Replicated) Query(now time.Time, level codec.Level, read func()) {
	defer func(last Call) { r.call = last }(r.call)
	r.setCall(&Call{Time: now, Level: level})
	if blocks := r.blocks; blocks != nil {
		defer func() { r.blocks = blocks }()
		r.blocks = &queryReader{from: blocks, kept: map[remote.Block]string{}}
	}
	read()
}

// maxQueryBytes bounds the blocks that a query keeps. Later blocks depend on the cache of the home.
const maxQueryBytes = 64 << 20

// A queryReader keeps the blocks that one query has read. A query merges the lists of many keys, partitions or groups,
// whose blocks could otherwise push each other out of the home's cache, so that each record would cost a fetch.
type queryReader struct {
	from  remote.BlockReader
	kept  map[remote.Block]string // block => its content
	bytes int64                   // in kept
}

var _ remote.BlockHolder = (*queryReader)(nil)

func (q *queryReader) Get(b remote.Block) (string, error) {
	if content, found := q.kept[b]; found {
		return content, nil
	}
	content, err := q.from.Get(b)
	if err == nil && q.bytes+b.Size <= maxQueryBytes {
		q.kept[b] = content
		q.bytes += b.Size
	}
	return content, err
}

func (q *queryReader) Hold(b remote.Block) (string, error) { return remote.Hold(q.from, b) }
