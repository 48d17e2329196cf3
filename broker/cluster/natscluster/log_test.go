package natscluster

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// testLog creates the streams if they are missing.
func testLog(t *testing.T, url string) (l *streamLog) {
	conn := plainConnection(t, url)
	d, err := newDialer(url, "orders", replicaInbox, Security{}, slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	eventually(t, func() bool {
		c := creation{opener: &opener{dialer: d}, origin: newOrigin()}
		l, err = c.checkServers(t.Context(), conn, func(err error) { t.Error(err) })
		return err == nil && c.attempt(t.Context(), l) == nil
	})
	return l
}

func fill(t *testing.T, l *streamLog, entries, size int) {
	for range entries {
		_, err := l.js.Publish(testContext(t), l.subject(logSubject), make([]byte, size))
		require.NoError(t, err)
	}
}

// positions returns what one call of Tail delivers up to the position last.
func positions(t *testing.T, l *streamLog, from, last uint64) (seen []uint64) {
	eventually(t, func() bool {
		seen = nil
		return errors.Is(l.Tail(t.Context(), from, func(e cluster.Entry) error {
			seen = append(seen, e.Position)
			if e.Position >= last {
				return errEnough
			}
			return nil
		}), errEnough)
	})
	return seen
}

func text(content string) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, content)
		return err
	}
}

// saveNext saves a snapshot after the newest one.
func (l *streamLog) saveNext(ctx context.Context, through uint64, write func(io.Writer) error) error {
	index, err := l.Snapshots(ctx)
	if err != nil {
		return err
	}
	return l.SaveAfter(ctx, index.Newest, pages.Snapshot{Through: through, Sum: 1}, write)
}

func save(t *testing.T, l *streamLog, through uint64, content string) {
	require.NoError(t, l.saveNext(t.Context(), through, text(content)))
}

// saved returns all snapshots, the newest first.
func saved(t *testing.T, l *streamLog) (all []string) {
	require.ErrorIs(t, l.Load(t.Context(), func(r io.Reader) error {
		data, err := io.ReadAll(r)
		require.NoError(t, err)
		all = append(all, string(data))
		return errEnough
	}), errEnough)
	return all
}

func TestTail_PassesFlowControlAndLeavesNoConsumer(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	fill(t, l, 20, cluster.MaxMessage)
	require.Len(t, positions(t, l, 3, 20), 18)
	eventually(t, func() bool { return stateOf(t, l.entries).Consumers == 0 })
}

func TestTail_NoticesALostEnd(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	go every(t.Context(), retryPause, func() { _ = l.Append([]byte("a")) })
	eventually(t, func() bool { return errors.Is(l.Tail(t.Context(), 1e6, nil), broker.ErrDamaged) })
}

func TestTail_DoubtsTheReceiptsOfOtherStreams(t *testing.T) {
	stalledAfter := func(delivered uint64, receipts ...string) error {
		idle := tail{log: &streamLog{dialer: &dialer{name: "orders"}}, from: 50, delivered: delivered}
		for _, receipt := range receipts {
			idle.handleReceipt(&nats.Msg{Data: []byte(receipt)})
		}
		return idle.stalled()
	}
	const low = `{"stream": "EB_orders", "seq": 2}`
	require.ErrorIs(t, stalledAfter(0, low), broker.ErrDamaged)
	assert.NotErrorIs(t, stalledAfter(1, low), broker.ErrDamaged)
	assert.NotErrorIs(t, stalledAfter(0, `{"stream": "EB_orders", "seq": 51}`, low), broker.ErrDamaged)
	assert.NotErrorIs(t, stalledAfter(0, `{"stream": "ARCHIVE", "seq": 2}`), broker.ErrDamaged)
}

func TestTail_EndsIfEntriesAreMissing(t *testing.T) {
	beat := func(delivered string) *nats.Msg {
		return &nats.Msg{Header: nats.Header{"Status": {"100"}, "Nats-Last-Consumer": {delivered}}}
	}
	idle := tail{log: &streamLog{}}
	assert.ErrorIs(t, idle.control(beat("1")), errLostOnTheWay)
	for _, appended := range []bool{false, true} {
		idle.log.appended.Store(appended)
		for range maxIdleBeats {
			require.NoError(t, idle.control(beat("0")))
		}
	}
	assert.ErrorContains(t, idle.control(beat("0")), "new entries do not arrive")
	second := &nats.Msg{Sub: &nats.Subscription{}, Reply: "$JS.ACK.stream.consumer.1.2.2.0.0"}
	assert.ErrorIs(t, idle.deliver(second), errLostOnTheWay)
}

func TestSave_KeepsTwoGenerations(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	foreign := func(data string) {
		require.NoError(t, l.store(testContext(t), l.indexSubject(), []byte(data)))
	}
	require.NoError(t, l.Load(t.Context(), nil))
	foreign("hello")
	require.NoError(t, l.Load(t.Context(), nil))
	fill(t, l, 5, 1)
	save(t, l, 2, "a")
	assert.Len(t, positions(t, l, 1, 5), 5)
	long := strings.Repeat("abc", chunkSize) + "d"
	save(t, l, 3, long)
	foreign("[{}]")
	save(t, l, 5, "c")
	save(t, l, 4, "from a replica that is behind")
	foreign("[]")
	foreign("")
	assert.Equal(t, []string{"c", long}, saved(t, l))
	assert.Equal(t, []uint64{3, 4, 5}, positions(t, l, 1, 5), "a reader sees the gap")
}

func TestSave_IsOvertaken(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	half := text(strings.Repeat("x", 2*chunkSize))
	require.NoError(t, l.saveNext(t.Context(), 9, func(w io.Writer) error {
		require.NoError(t, half(w))
		save(t, l, 1, "a")
		save(t, l, 2, "b")
		return half(w)
	}))
	assert.Equal(t, []string{"b", "a"}, saved(t, l))
	assert.Less(t, stateOf(t, l.snapshots).Bytes, uint64(chunkSize))
}

// With an outrun JetStream, another stream sends its receipt first. It refuses the index, and confirms
// chunks, even one that the right stream has lost.
type outrun struct{ jetstream.JetStream }

func (o outrun) Publish(
	ctx context.Context, subject string, data []byte, options ...jetstream.PublishOpt,
) (_ *jetstream.PubAck, err error) {
	if !strings.HasPrefix(string(data), "lost") {
		_, err = o.JetStream.Publish(ctx, subject, data, options...)
	}
	if strings.HasSuffix(subject, ".index") {
		return nil, &jetstream.APIError{ErrorCode: jetstream.JSErrCodeStreamWrongLastSequence}
	}
	return &jetstream.PubAck{Sequence: 99}, err
}

func TestSave_DoubtsTheReceiptsOfOtherStreams(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	save(t, l, 1, "a")
	l.js = outrun{l.js}
	chunk := strings.Repeat("x", chunkSize)
	require.ErrorContains(t, l.saveNext(t.Context(), 2, text(chunk+"lost"+chunk)), "2 of 3 chunks")
	require.Error(t, l.saveNext(t.Context(), 3, text("c")))
	assert.Equal(t, []string{"c", "a"}, saved(t, l))
}

func TestSave_CleansUpAfterAKilledSaver(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	save(t, l, 1, "a")
	ctx, kill := context.WithCancel(t.Context())
	require.Error(t, l.saveNext(ctx, 2, func(w io.Writer) error {
		defer kill()
		return text(strings.Repeat("x", 2*chunkSize))(w)
	}))
	assert.Equal(t, []string{"a"}, saved(t, l))
	assert.Greater(t, stateOf(t, l.snapshots).Bytes, uint64(chunkSize))
	save(t, l, 3, "b")
	save(t, l, 4, "c")
	_, err := l.ListPages(t.Context())
	require.NoError(t, err)
	assert.Less(t, stateOf(t, l.snapshots).Bytes, uint64(chunkSize))
}

func TestLoad_TellsDroppedChunksFromLostOnes(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	loadAfter := func(change func()) error {
		return l.Load(t.Context(), func(r io.Reader) error {
			change()
			_, err := io.ReadAll(r)
			return err
		})
	}
	save(t, l, 1, "a")
	assert.ErrorIs(t, loadAfter(func() {
		save(t, l, 2, "b")
		save(t, l, 3, "c")
	}), jetstream.ErrMsgNotFound)
	assert.ErrorIs(t,
		loadAfter(func() { _ = l.snapshots.Purge(t.Context(), jetstream.WithPurgeKeep(1)) }), broker.ErrDamaged)
}

func TestSaveAndLoad_EndIfTheServerDies(t *testing.T) {
	c := servers(t, 1, "")
	l := testLog(t, c.URL())
	ctx := testContext(t)
	loaded := make(chan error)
	save(t, l, 1, "a")
	save(t, l, 2, "b")
	require.Len(t, saved(t, l), 2)
	assert.Error(t, l.saveNext(ctx, 3, func(w io.Writer) error {
		killed := make(chan struct{})
		newest := true
		go func() {
			loaded <- l.Load(ctx, func(r io.Reader) error {
				if newest {
					newest = false
					c.Servers[0].Kill()
					close(killed)
					return broker.ErrDamaged
				}
				_, err := io.ReadAll(r)
				return err
			})
		}()
		<-killed
		return text("c")(w)
	}))
	assert.ErrorIs(t, <-loaded, context.DeadlineExceeded, "the older snapshot may still be good")
	assert.NoError(t, ctx.Err())
}
