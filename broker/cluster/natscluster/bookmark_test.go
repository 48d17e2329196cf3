package natscluster

import (
	"context"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// A takeover has the log of a frozen replica, whose streams are replaced by others with the same origin. That happens
// if the servers get an earlier copy of their disks.
type takeover struct {
	t      *testing.T
	url    string
	frozen *streamLog
	next   *streamLog
	before [2]jetstream.StreamState // of the streams of next
}

func newTakeover(t *testing.T) *takeover {
	url := servers(t, 1, "").URL()
	l := testLog(t, url)
	fill(t, l, 9, 1)
	positions(t, l, 1, 9)
	return &takeover{t: t, url: url, frozen: l}
}

func deleteStreams(t *testing.T, js jetstream.JetStream) {
	for _, name := range []string{"EB_orders", "EBS_orders"} {
		require.NoError(t, js.DeleteStream(testContext(t), name))
	}
}

// replace replaces the streams. They then have a longer log, a page and these snapshots.
func (o *takeover) replace(snapshots ...string) {
	t := o.t
	deleteStreams(t, o.frozen.js)
	require.NoError(t, createStream(t.Context(), o.frozen.js, "EB_orders", o.frozen.subject(logSubject), 1,
		o.frozen.origin.sequence(1)))
	o.next = testLog(t, o.url)
	fill(t, o.next, 12, 1)
	for i, content := range snapshots {
		save(t, o.next, uint64(i+1), content)
	}
	require.NoError(t, o.next.PutPage(t.Context(), "1-a", []byte("new")))
	o.before = o.states()
}

func (o *takeover) states() [2]jetstream.StreamState {
	return [2]jetstream.StreamState{stateOf(o.t, o.next.entries), stateOf(o.t, o.next.snapshots)}
}

// requireUnchanged allows for chunks that the frozen replica has stored and purged.
func (o *takeover) requireUnchanged() {
	for i, now := range o.states() {
		require.Equal(o.t, o.before[i].Msgs, now.Msgs)
		require.Equal(o.t, o.before[i].Bytes, now.Bytes)
	}
}

func TestReplacedStreams_RefuseEachChange(t *testing.T) {
	o := newTakeover(t)
	ctx := t.Context()
	o.replace()
	assert.ErrorIs(t, o.frozen.SaveAfter(ctx, pages.Snapshot{}, pages.Snapshot{Through: 8, Sum: 1}, text("old")),
		errNotOwnLog)
	assert.ErrorIs(t, o.frozen.PutPage(ctx, "1-a", []byte("old")), errNotOwnLog)
	assert.ErrorIs(t, o.frozen.DeletePage(ctx, "1-a"), errNotOwnLog)
	_, err := o.frozen.ListPages(ctx)
	assert.ErrorIs(t, err, errNotOwnLog)
	assert.Equal(t, o.before, o.states())

	err = o.frozen.Tail(ctx, 1, func(cluster.Entry) error { return errEnough })
	assert.ErrorIs(t, err, broker.ErrDamaged, "even a replica without a state ends")
}

func TestReplacedStreams_DuringASave(t *testing.T) {
	o := newTakeover(t)
	require.ErrorIs(t, o.frozen.saveNext(t.Context(), 8, func(w io.Writer) error {
		o.replace()
		return text("old")(w)
	}), errNotOwnLog)
	o.requireUnchanged()
}

// A freezer stands for a pause after storing an index, or before listing the subjects.
type freezer struct {
	jetstream.JetStream
	afterIndex, beforeListing func()
}

func (f freezer) Publish(
	ctx context.Context, subject string, data []byte, options ...jetstream.PublishOpt,
) (*jetstream.PubAck, error) {
	receipt, err := f.JetStream.Publish(ctx, subject, data, options...)
	if strings.HasSuffix(subject, ".index") {
		f.afterIndex()
	}
	return receipt, err
}

func (f freezer) Stream(ctx context.Context, name string) (jetstream.Stream, error) {
	f.beforeListing()
	return f.JetStream.Stream(ctx, name)
}

func TestReplacedStreams_AfterASave(t *testing.T) {
	o := newTakeover(t)
	for through := range uint64(5) {
		save(t, o.frozen, through+3, "old")
	}
	o.frozen.js = freezer{o.frozen.js, func() { o.replace("a", "b") }, func() {}}
	require.ErrorIs(t, o.frozen.saveNext(t.Context(), 8, text("old")), errNotOwnLog)
	o.requireUnchanged()
}

func TestReplacedStreams_DuringAListing(t *testing.T) {
	o := newTakeover(t)
	for through := range uint64(5) {
		save(t, o.frozen, through+3, "old")
	}
	o.frozen.js = freezer{o.frozen.js, nil, sync.OnceFunc(func() { o.replace("a", "b") })}
	_, _ = o.frozen.ListPages(t.Context()) // only its effect matters
	o.requireUnchanged()
}

func TestCheckLog_DistrustsALateAnswer(t *testing.T) {
	l := testLog(t, withMapping(t, "$JS.API.STREAM.INFO.EB_late", "late"))
	l.name = "late"
	l.origin = 0
	l.read.advance(cluster.Entry{Position: 1})
	state := `{"state": {"first_seq": 1, "last_seq": 1}}`
	pause := answerTime
	_, err := l.conn.Subscribe("late", func(m *nats.Msg) {
		time.Sleep(pause)
		_ = m.Respond([]byte(state))
		pause = 0
		state = `{"state": {}}`
	})
	require.NoError(t, err)
	require.Error(t, l.checkLog(t.Context()))
}

func TestBookmark(t *testing.T) {
	at := func(second int64) time.Time { return time.Unix(second, 0) }
	var read sharedBookmark
	read.advance(cluster.Entry{Position: 5, Time: at(50)})
	read.advance(cluster.Entry{Position: 6, Time: at(40)}) // a clock went back
	read.advance(cluster.Entry{Position: 4, Time: at(30)}) // after loading a snapshot
	isIn := func(first uint64, firstTime int64, last uint64) bool {
		return read.get().isIn(jetstream.StreamState{FirstSeq: first, FirstTime: at(firstTime), LastSeq: last}, 0)
	}
	assert.True(t, isIn(5, 50, 6))
	assert.False(t, isIn(1, 51, 9), "a new log")
	assert.False(t, isIn(1, 10, 5), "a restored log")
	assert.False(t, isIn(7, 60, 9), "the replica is behind, or a new log is cut")
}

func TestReplica_DoubtsItsLogAfterAPause(t *testing.T) {
	o := newTakeover(t)
	r := &Replica{log: o.frozen, logger: slog.Default()}
	require.True(t, r.renewTrust(t.Context()))
	o.replace()
	reconnects := o.frozen.conn.Stats().Reconnects
	for _, stale := range []*trust{
		{time.Now().Add(time.Hour), reconnects + 1},
		{time.Now().Add(-longPause), reconnects},
	} {
		r.trust.Store(stale)
		assert.False(t, r.renewTrust(t.Context()))
	}
	assert.NotPanics(t, func() { r.handleCall(&nats.Msg{}) }, "the call must not reach the missing core")
}

func TestSave_KeepsFewIndexes(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	for through := range uint64(2 * keptIndexes) {
		save(t, l, through+1, "a")
	}
	assert.EqualValues(t, 2+keptIndexes, stateOf(t, l.snapshots).Msgs)
}
