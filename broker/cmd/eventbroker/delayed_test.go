package main

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// delay adds a delayed record for each id, with the id as its payload.
func (f *fixture) delay(due time.Time, ids ...string) {
	for _, id := range ids {
		_, err := f.Send(f.t.Context(), "orders", id, event.SendOptions{ID: id, NotBefore: due, Time: f.then})
		require.NoError(f.t, err)
	}
}

// delayedIDs returns the ids that delayed shows with these flags.
func (f *fixture) delayedIDs(flags ...string) (ids []string) {
	for _, r := range f.records(append([]string{"delayed", f.home, "orders"}, flags...)...) {
		ids = append(ids, r.ID)
	}
	return ids
}

func TestDelayed(t *testing.T) {
	f := newFixture(t, 2)
	assert.Equal(t, result{err: "Nothing to show. The topic has 0 delayed records.\n"},
		run(t, "delayed", f.home, "orders"))
	due := time.Now().Add(150 * time.Minute).Truncate(time.Second).UTC()
	f.delay(due, "b", "", "c")
	f.delay(f.then, "a")
	assert.Equal(t, []string{"a", "b", "", "c"}, f.delayedIDs())
	assert.Empty(t, run(t, "delayed", f.home, "orders", "--limit", "4").err)

	r := run(t, "delayed", f.home, "orders", "--limit", "2")
	assert.Regexp(t, `^due at \S+ \(overdue by 3 h\), partition \d, sent 3 h ago
    id:        a
    payload:   a

due at `+due.Format(time.RFC3339)+` \(in 2 h\), partition \d, sent 3 h ago
    id:        b
`, r.out)
	cursor := fmt.Sprint(due.UnixMilli(), "-1")
	assert.Regexp(t, "^The topic has 4 delayed records. More: eventbroker delayed .* --after "+cursor+"\n$", r.err)
	rest := f.records("delayed", f.home, "orders", "--after", cursor)
	require.Len(t, rest, 2)
	assert.Equal(t, []any{"c", due, int64(3)}, []any{rest[1].ID, *rest[1].Due, rest[1].Sequence})
}

func TestDelayed_LongListsAndPayloads(t *testing.T) {
	f := newFixture(t, 1)
	batch := make([]event.ProducerRecord, event.MaxPage+1)
	var ids []string
	for i := range batch {
		ids = append(ids, fmt.Sprintf("%0*d", event.MaxID, i))
		batch[i] = event.ProducerRecord{ID: ids[i], Payload: ids[i], Delay: time.Hour}
	}
	_, err := f.SendMany(t.Context(), "orders", batch, event.SendManyOptions{})
	require.NoError(t, err)
	assert.Equal(t, ids, f.delayedIDs("--limit", "0"))
	printed := ok(t, "delayed", f.home, "orders")
	assert.Equal(t, 20, strings.Count(printed, "delayed shows all with --full"))
	assert.Contains(t, printed, "id:        "+ids[0], "an id is never cut")
}

func TestCancel(t *testing.T) {
	f := newFixture(t, 1)
	f.delay(time.Now().Add(time.Hour), "a", "b", "-c", "d", "", "e")
	ok(t, "send", f.home, "orders", "x", "--id", "published")
	cancel := func(args ...string) result { return run(t, append([]string{"cancel", f.home, "orders"}, args...)...) }

	for _, r := range []result{cancel("--", "a", "b"), typed(t, "n\n", nil, f.on("cancel", "--", "a", "b")...)} {
		assert.Equal(t, exitFailed, r.code)
		assert.Contains(t, r.err, `deletes up to 2 delayed records of orders, with the ids "a", "b".`)
	}
	for _, wrong := range [][]string{nil, {""}, {"a", ""}, {"a", "\xff"}, {"a", strings.Repeat("x", event.MaxID+1)}} {
		assert.Equal(t, exitUsage, cancel(append([]string{"--yes", "--"}, wrong...)...).code, wrong)
	}
	assert.Equal(t, 6, f.status().Delayed)

	assert.Equal(t, result{out: "Cancelled 2 delayed records.\n"}, cancel("--yes", "--", "a", "-c", "a"))
	r := cancel("--yes", "--json", "--", "a", "b", "published")
	assert.Equal(t, exitFailed, r.code)
	assert.JSONEq(t, `{"cancelled": ["b"], "not_delayed": ["a", "published"]}`, r.out)
	assert.Contains(t, r.err, `orders has no delayed record with the ids "a", "published"`)

	r = typed(t, "y\n", func() { cancel("--yes", "d") }, "cancel", f.home, "orders", "d")
	assert.Equal(t, exitFailed, r.code)
	assert.Equal(t, "Cancelled 0 delayed records.\n", r.out)
	assert.Equal(t, []string{"", "e"}, f.delayedIDs())
	assert.Equal(t, []string{"x"}, f.payloads())
}

// An outage is a connection that fails after some calls.
type outage struct {
	remote.Client
	calls int
	err   error
}

func (o *outage) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	o.calls--
	if o.calls < 0 {
		return nil, o.err
	}
	return o.Client.Call(ctx, call, keepTrying)
}

// failingTarget returns the topic orders through a connection that fails after this many calls.
func failingTarget(m *meter, calls int, err error) *target {
	limits := broker.Limits{MaxPayload: broker.DefaultMaxPayload}
	return &target{Broker: private.NewRemote(&outage{m, calls, err}, limits), topic: "orders"}
}

func TestCancel_SaysHowFarItGot(t *testing.T) {
	for cause, message := range map[error]string{
		broker.ErrUnknownOutcome: `Whether "b" was cancelled is unknown`,
		broker.ErrUnreachable:    `Nothing was cancelled from "b" on`,
	} {
		f, m := newMetered(t)
		f.delay(time.Now().Add(time.Hour), "a", "b", "c")
		var out strings.Builder
		a := &app{out: &out, yes: true, json: true}
		err := a.cancel(t.Context(), failingTarget(m, 1, cause), []string{"a", "b", "c"}, false)
		assert.JSONEq(t, `{"cancelled": ["a"], "not_delayed": []}`, out.String())
		assert.ErrorIs(t, err, cause)
		assert.ErrorContains(t, err, message)
	}
}
