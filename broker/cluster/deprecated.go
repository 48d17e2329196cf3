package cluster

import (
	"bytes"
	"context"
	"io"

	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Export returns the brokers at one instant, and the number of clients that they had.
//
// Deprecated: Use [Move.Download], which holds no records in memory.
func (m *Move) Export(ctx context.Context, read remote.Meter) (a *archive.Archive, clients int, err error) {
	var data bytes.Buffer
	clients, err = m.Download(ctx, func() (io.Writer, error) {
		data.Reset()
		return read.Writer(&data), nil
	})
	if err == nil {
		a, err = archive.Read(&data, codec.Latest)
	}
	return a, clients, err
}
