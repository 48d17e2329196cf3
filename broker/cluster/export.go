package cluster

import (
	"context"
	"errors"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
)

// Download writes an archive with the brokers at one instant, and returns the number of clients that they had. It holds
// no records in memory. It calls begin for an empty destination, and again if the answering replica stops.
func (m *Move) Download(ctx context.Context, begin func() (io.Writer, error)) (clients int, err error) {
	for {
		destination, err := begin()
		if err != nil {
			return 0, err
		}
		err = m.readAnswer(ctx, protocol.Query{}, func(from io.Reader) (err error) {
			clients, err = state.ToArchive(from, destination)
			return err
		})
		if !errors.Is(err, errAnswerLost) {
			return clients, ctxerr.Add(ctx, err)
		}
	}
}

// readAnswer calls read with the answer to a query while it arrives. The reader fails with the query's error.
func (m *Move) readAnswer(ctx context.Context, q protocol.Query, read func(io.Reader) error) error {
	from, to := io.Pipe()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		to.CloseWithError(m.sender.query(ctx, q, m.timeout, to))
	}()
	err := read(from)
	_ = from.Close()
	<-ended
	return err
}

// Download implements [remote.Downloader].
func (c *client) Download(begin func() (io.Writer, error)) error {
	_, err := (&Move{c.sender, c.timeout}).Download(c.open, begin)
	if err != nil && c.open.Err() != nil {
		return broker.ErrClosed
	}
	return err
}
