package natscluster

import (
	"math"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

func TestPages_OutlastSnapshotsAndLeaveNoGarbage(t *testing.T) {
	ctx := t.Context()
	l := testLog(t, servers(t, 1, "").URL())
	requirePage := func(name, want string) {
		data, err := l.GetPage(ctx, name)
		require.NoError(t, err)
		require.Equal(t, want, string(data))
	}
	for _, content := range []string{"damaged", "first", "first"} {
		require.NoError(t, l.PutPage(ctx, "1-a", []byte(content)))
	}
	require.NoError(t, l.PutPage(ctx, "2-a", []byte("second")))
	assert.EqualValues(t, 3, stateOf(t, l.snapshots).Msgs, "an intact page is stored once")
	require.NoError(t, l.store(ctx, l.subject(snapshotSubject)+".KILLED", []byte("a chunk")))

	require.NoError(t, l.store(ctx, l.subject(snapshotSubject)+".*", []byte("stray")))

	var newest pages.Snapshot
	for i, content := range []string{"a", "b", "c"} {
		next := pages.Snapshot{Through: uint64(i + 1), Sum: math.MaxUint64, Bytes: 11}
		require.NoError(t, l.SaveAfter(ctx, pages.Snapshot{Through: newest.Through, Sum: 1}, next, text("other")))
		require.NoError(t, l.SaveAfter(ctx, newest, next, text(content)))
		newest = next
	}
	assert.Equal(t, []string{"c", "b"}, saved(t, l))
	names, err := l.ListPages(ctx)
	require.NoError(t, err)
	assert.ElementsMatch(t, []string{"1-a", "2-a"}, names)

	require.NoError(t, l.movePages(ctx, 5))
	assert.Greater(t, stateOf(t, l.snapshots).FirstSeq, uint64(4))
	requirePage("1-a", "first")
	require.NoError(t, l.DeletePage(ctx, "1-a"))
	_, err = l.GetPage(ctx, "1-a")
	require.ErrorIs(t, err, pages.ErrMissing)
	requirePage("2-a", "second")
	assert.EqualValues(t, 7, stateOf(t, l.snapshots).Msgs, "a page, the stray message, two snapshots and three indexes")

	l.js = outrun{l.js}
	require.ErrorContains(t, l.PutPage(ctx, "3-a", []byte("lost")), "another stream")
}

func TestParseMessage(t *testing.T) {
	for _, reply := range []string{
		`{"message":{"subject":"s","seq":7,"data":"Pz8/","time":"2020-01-01T00:00:00Z"}}`,
		`{"message":{"subject":"s","seq":7,"data":"Pz8\/"}}`,
		`{"message":{"data": "Pz8/", "subject": "s", "seq": 7}}`,
	} {
		m, err := parseMessage([]byte(reply))
		require.NoError(t, err)
		assert.Equal(t, storedMessage{"s", 7, []byte("???")}, m)
	}
	_, err := parseMessage([]byte(`{"error":{"code":503,"err_code":10008}}`))
	require.Error(t, err)
	assert.NotErrorIs(t, err, jetstream.ErrMsgNotFound)
}
