package cluster

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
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
			clients, err = snapshotToArchive(from, destination)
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

// snapshotToArchive converts a stored snapshot, and returns its number of clients. The bytes of the brokers are the
// same in both. It fails like readState, or with the writer's error.
func snapshotToArchive(from io.Reader, to io.Writer) (clients int, err error) {
	sum := crc32.NewIEEE()
	watched := &archive.Source{Reader: from}
	r := bufio.NewReaderSize(io.TeeReader(watched, sum), 64<<10)
	damaged := func() error { return cmp.Or(watched.Err, errBrokenSnapshot) }
	first, err := r.ReadByte()
	if err != nil {
		return 0, damaged()
	}
	level := codec.Level(first) // at least the level of the session
	if err := protocol.CheckLevel(codec.Latest, level); err != nil {
		return 0, err
	}
	var meta metadata
	if level.Read(r, &meta) != nil {
		return 0, damaged()
	}
	head := meta.head()
	return meta.users(), head.WriteAround(to, level, func(w io.Writer) error {
		for isLast := false; !isLast; {
			data, _ := r.Peek(r.Size()) // watched keeps the error
			isLast = len(data) < r.Size()
			brokers := data[:max(len(data)-crc32.Size, 0)] // the last bytes may be the checksum
			if _, err := w.Write(brokers); err != nil {
				return err
			}
			_, _ = r.Discard(len(brokers)) // they are in the buffer
		}
		if watched.Err != nil || sum.Sum32() != crcResidue {
			return damaged()
		}
		return nil
	})
}

// users returns the number of connections that use a broker. It leaves out sessions whose lease has ended, and the
// sessions in which replicas drop expired data.
func (m *metadata) users() (n int) {
	for _, c := range m.Sessions {
		if c != nil && c.System != "" && !c.Absent && c.Lease != expiryLease {
			n++
		}
	}
	return n
}

func (m *metadata) head() archive.Head {
	head := archive.Head{Time: m.Time, Settings: map[string]remote.Settings{}}
	for name, s := range m.Settings {
		head.Settings[name] = remote.Settings(s)
	}
	return head
}
