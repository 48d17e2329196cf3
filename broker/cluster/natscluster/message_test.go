package natscluster

import (
	"io"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// flipBit damages the message with this text in the stream of snapshots, and returns a new log.
func flipBit(t *testing.T, c *natstest.Cluster, text string) *streamLog {
	s := c.Servers[0]
	require.NoError(t, s.Terminate())
	s.ExitCode()
	require.Equal(t, 1, s.FlipBit(t, "EBS_orders", text))
	require.NoError(t, s.Start())
	require.NoError(t, c.Ready())
	return testLog(t, c.URL())
}

func requireUnreadable(t *testing.T, err error) {
	t.Helper()
	require.ErrorContains(t, err, "nats stream cluster step-down EBS_orders")
	require.NotErrorIs(t, err, broker.ErrDamaged)
}

func readAll(r io.Reader) error {
	_, err := io.ReadAll(r)
	return err
}

func TestIndex_UnreadableIsNotAbsent(t *testing.T) {
	t.Parallel()
	for name, hasForeign := range map[string]bool{"last message": false, "before a foreign message": true} {
		t.Run(name, func(t *testing.T) {
			c := servers(t, 1, "")
			l := testLog(t, c.URL())
			save(t, l, 1, "a")
			save(t, l, 77, "b")
			if hasForeign {
				require.NoError(t, l.store(t.Context(), l.indexSubject(), []byte("hello")))
			}
			require.NoError(t, l.PutPage(t.Context(), "1-a", []byte("a later message")))
			l = flipBit(t, c, `"through":77`)
			_, err := l.Snapshots(t.Context())
			requireUnreadable(t, err)
			requireUnreadable(t, l.Load(t.Context(), readAll))
			requireUnreadable(t, l.saveNext(t.Context(), 78, text("c")))
		})
	}
}

func TestLoad_UnreadableChunkIsNotAbsent(t *testing.T) {
	t.Parallel()
	chunk := strings.Repeat("x", chunkSize)
	for name, content := range map[string]string{"first": "victim" + chunk, "last": chunk + "victim"} {
		t.Run(name, func(t *testing.T) {
			c := servers(t, 1, "")
			save(t, testLog(t, c.URL()), 1, content)
			requireUnreadable(t, flipBit(t, c, "victim").Load(t.Context(), readAll))
		})
	}
}

func TestLocate_NoticesAnUnreadableFirstChunk(t *testing.T) {
	c := servers(t, 1, "")
	w := &chunkWriter{ctx: t.Context(), log: testLog(t, c.URL())}
	w.Subject = w.log.subject(snapshotSubject) + ".new"
	require.NoError(t, text("victim"+strings.Repeat("x", chunkSize))(w))
	require.NoError(t, w.locate())
	w.log = flipBit(t, c, "victim")
	require.ErrorIs(t, w.locate(), errUnreadable)
}

func TestGetPage_UnreadableIsLostUntilItIsStoredAgain(t *testing.T) {
	c := servers(t, 1, "")
	l := testLog(t, c.URL())
	require.NoError(t, l.PutPage(t.Context(), "1-a", []byte("victim")))
	save(t, l, 1, "a")
	l = flipBit(t, c, "victim")
	_, err := l.GetPage(t.Context(), "1-a")
	require.ErrorIs(t, err, pages.ErrMissing)
	require.NoError(t, l.PutPage(t.Context(), "1-a", []byte("victim")))
	data, err := l.GetPage(t.Context(), "1-a")
	require.NoError(t, err)
	require.Equal(t, "victim", string(data))
}

// A server that is behind answers like this while its stream has no leader.
func TestCount_NeedsALeader(t *testing.T) {
	l := testLog(t, withMapping(t, "$JS.API.STREAM.INFO.EBS_behind", "behind"))
	_, err := l.conn.Subscribe("behind", func(m *nats.Msg) {
		_ = m.Respond([]byte(`{"config": {"name": "EBS_behind"}, "state": {}, "cluster": {"name": "test"}}`))
	})
	require.NoError(t, err)
	l.name = "behind"
	l.snapshots.CachedInfo().Config.Name = "EBS_behind"
	_, err = l.countOf(t.Context(), l.indexSubject())
	require.ErrorIs(t, err, errNoLeader)
	_, err = l.countMessages(t.Context(), l.indexSubject())
	require.ErrorIs(t, err, errNoLeader)
}
