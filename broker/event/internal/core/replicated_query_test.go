package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// readOffsets is a reader of empty blocks that notes each read.
type readOffsets []int64

func (r *readOffsets) Get(b remote.Block) (string, error) {
	*r = append(*r, b.Offset)
	return "", nil
}

func TestQueryReader_KeepsALimitedNumberOfBytes(t *testing.T) {
	var read readOffsets
	q := &queryReader{from: &read, kept: map[remote.Block]string{}}
	for _, offset := range []int64{1, 2, 3, 1, 2, 3} {
		_, _ = q.Get(remote.Block{Offset: offset, Size: maxQueryBytes / 2})
	}
	assert.Equal(t, readOffsets{1, 2, 3, 3}, read)
}
