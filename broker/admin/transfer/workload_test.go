package transfer

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	capacity    = 24 // so that partitions and dead letters get full
	partitions  = 2
	steps       = 300 // of a phase
	testTimeout = 2 * time.Minute
)

// rounds multiplies the work of the random tests.
var rounds, _ = strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS"))

// firstSeed is 0 unless ci/soak sets it, so that each of its rounds makes other states.
var firstSeed, _ = strconv.Atoi(os.Getenv("EVENTBROKER_SEED"))

var orders = map[string]event.Order{"plain": event.ByPartition, "keyed": event.ByKey, "slow": event.ByKey}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newFile(t *testing.T) Home { return Home{Path: filepath.Join(t.TempDir(), "orders.db")} }

// open connects to a broker that exists.
func open(t *testing.T, h Home) (b *event.Broker) {
	if h.URL == "" {
		b = must(file.Open(h.Path, file.Options{NoCreate: true, NoSync: true}))
	} else {
		b = must(natscluster.ConnectExisting(t.Context(), h.URL, h.Name, longTimeouts))
	}
	t.Cleanup(func() { _ = b.Close() })
	return b
}

func create(t *testing.T, o file.Options) (Home, *event.Broker) {
	h := newFile(t)
	o.NoSync = true
	b := must(file.Open(h.Path, o))
	t.Cleanup(func() { _ = b.Close() })
	return h, b
}

func copyTo(t *testing.T, from, to Home, changes Changes) Home {
	t.Helper()
	_, err := Copy(t.Context(), from, to, changes, Options{Timeout: testTimeout})
	require.NoError(t, err)
	return to
}

// asArchive returns the backup that a cluster with the broker of this file would have.
func asArchive(t *testing.T, from Home) Home {
	to := newFile(t)
	require.NoError(t, file.ReadInstant(from.Path, file.Options{}, nil, func(i *file.Instant) error {
		a := &archive.Archive{Snapshots: map[string]any{archive.Event: i.Machine.Export()}}
		a.Settings = map[string]remote.Settings{archive.Event: i.Settings}
		f := must(os.Create(to.Path))
		require.NoError(t, a.Write(f, codec.Latest))
		return f.Close()
	}))
	return to
}

// A workload makes random calls. Their results depend only on the seed and on the broker's state.
type workload struct {
	*event.Broker
	*rand.Rand
	now     time.Time
	held    map[string][]event.ConsumerRecord // by group
	results []string
}

// work makes the calls of a phase, and returns their results. It leaves members with records in flight, and a
// paused group.
func work(b *event.Broker, seed, phase int) []string {
	w := &workload{b, rand.New(rand.NewPCG(uint64(seed), uint64(phase))), time.UnixMilli(int64(1e6 + phase*steps*5)),
		map[string][]event.ConsumerRecord{}, nil}
	w.log(b.Create("t", partitions))
	if phase == 0 {
		w.log(b.Retain("t", event.Retention{MaxBytes: 2000}))
	}
	for _, group := range []string{"plain", "keyed", "slow"} {
		w.describe(group)
		w.log(b.JoinWith("t", group, "m",
			event.Rules{MaxAttempts: 3, Backoff: 200 * time.Millisecond, Order: orders[group]}))
	}
	for range steps {
		w.now = w.now.Add(5 * time.Millisecond)
		group := []string{"plain", "plain", "keyed", "keyed", "slow"}[w.IntN(5)]
		if w.step(group); w.IntN(10) == 0 {
			w.operate(group)
		}
	}
	w.log(b.Pause("t", "slow"))
	return w.results
}

func (w *workload) log(results ...any) {
	w.results = append(w.results, fmt.Sprintf("%+v", results))
}

func (w *workload) describe(group string) {
	status := must(w.Inspect("t"))
	isCut := !status.HistoryCutAt.IsZero()
	status.HistoryCutAt = time.Time{} // it comes from the real clock
	for i, g := range status.Groups {
		if !w.hasReason(g.Name, g.Reason) { // a copy leaves it out (MV-07)
			status.Groups[i].Reason, status.Groups[i].FailedAt = "", time.Time{}
		}
		// A partition keeps at most one due time for each second of the real clock, so this one depends on the pace.
		if g.WaitingSince.Year() > 1970 {
			status.Groups[i].WaitingSince = time.Date(1971, 1, 1, 0, 0, 0, 0, time.UTC)
		}
	}
	w.log(status, isCut)
	w.log(w.Pending("t", group, event.MaxPage))
	failures, _ := w.Failures("t", group)
	for _, f := range failures {
		w.log(f.Record.String(), f.Record.Attributes, f.Record.Attempt, f.Record.Delivery, f.Reason, f.Member, f.Time)
	}
}

// hasReason reports whether a record or a dead letter of the group has the reason.
func (w *workload) hasReason(group, reason string) bool {
	isPending := func(p event.PendingRecord) bool { return p.Reason == reason }
	return slices.ContainsFunc(must(w.Pending("t", group, event.MaxPage)), isPending) ||
		slices.ContainsFunc(must(w.Failures("t", group)), func(f event.Failure) bool { return f.Reason == reason })
}

func (w *workload) step(group string) {
	payload := fmt.Sprint(len(w.results), strings.Repeat(".", w.IntN(150)))
	n := w.IntN(100)
	switch {
	case n < 3:
		w.log(w.Publish("t", w.IntN(partitions), payload))
	case n < 38:
		o := event.SendOptions{
			Key:     []string{"", "a", "a", "b", "c"}[w.IntN(5)],
			Time:    w.now,
			Headers: []event.Header{{Name: "h", Value: group}},
		}
		if n < 12 {
			o.NotBefore = w.now.Add(time.Duration(w.IntN(1000)) * time.Millisecond)
		}
		if n%2 == 0 {
			o.ID = fmt.Sprint(w.IntN(60))
			o.Latest = n < 6
		}
		w.log(w.Send(context.Background(), "t", payload, o))
	case n < 40:
		w.log(w.Cancel("t", fmt.Sprint(w.IntN(60))))
		w.log(w.SetIDWindow("t", []time.Duration{0, time.Hour, time.Hour, 2 * time.Hour}[w.IntN(4)]))
	case n < 63:
		for _, r := range must(w.NextAt("t", group, "m", nil, 1+w.IntN(3), w.now)).Records {
			w.held[group] = append(w.held[group], r)
			w.log(r.Partition, r.Offset, r.Payload, r.Attributes, r.Attempt, r.Delivery)
		}
	case n < 95:
		if held := w.held[group]; len(held) > 0 {
			outcome := []event.Outcome{event.Ack, event.Ack, event.Fail, event.Fail, event.Reject, event.Reject,
				event.Release}[w.IntN(7)]
			w.log(w.SettleWith("t", group, "m", held[0].Settle(outcome), fmt.Sprint("reason ", n), w.now))
			w.held[group] = held[1:]
		}
	case n < 98:
		w.log(w.Redeliver("t", group, event.Deliveries(must(w.Failures("t", group)))))
	case n < 99:
		deadLetters := event.Deliveries(must(w.Failures("t", group)))
		w.log(w.Discard("t", group, deadLetters[:len(deadLetters)/2]))
	default:
		w.log(w.Seek("t", group, 0, must(w.Describe("t")).Partitions[0].Next))
	}
}

// operate keeps the history so small that its segments do not depend on the blocks of a file (EX-46).
func (w *workload) operate(group string) {
	start := []event.Start{event.Oldest, event.End, event.StartAt(w.now.Add(-300 * time.Millisecond))}[w.IntN(3)]
	switch n := w.IntN(20); {
	case n < 2:
		w.log(w.Pause("t", group))
	case n < 11:
		w.log(w.Resume("t", group))
		w.log(w.Resume("t", "slow"))
	case n < 13:
		w.log(w.Retain("t", []event.Retention{{}, {MaxBytes: 1000}, {Duration: time.Hour, MaxBytes: 8000}}[w.IntN(3)]))
	case n < 16:
		w.log(w.SeekTo("t", group, start))
	case n < 17:
		w.log(w.Seek("t", group, 1, must(w.History("t")).Oldest[1]))
	case n < 18:
		w.log(w.CreateGroup("t", "late", start))
	default:
		w.log(w.DeleteGroup("t", "late"))
	}
}

// nextPhase returns what the next phase gets from a broker, and what is left after it.
func nextPhase(t *testing.T, h Home, seed int) []string {
	began := time.Now().Truncate(time.Millisecond).Add(time.Millisecond) // after all times of the last phase
	time.Sleep(time.Until(began))
	b := open(t, h)
	defer b.Close() //nolint:errcheck // always nil
	w := &workload{Broker: b, results: work(b, seed, 1)}
	for _, group := range []string{"plain", "keyed", "slow"} {
		w.log(b.Resume("t", group)) // the time of a new pause differs
	}
	for _, group := range []string{"plain", "keyed", "slow", ""} {
		w.describe(group)
		for partition := range partitions {
			for _, r := range must(b.Peek("t", group, partition, 0, event.MaxPage)) {
				w.log(r.Offset, r.Payload, r.Attributes)
			}
		}
	}
	return hideTimesFrom(began, w.results)
}

var printedTime = regexp.MustCompile(`\d{4}-\d\d-\d\d [\d:.]+ [+-]\d{4}`)

// hideTimesFrom replaces the times that a phase has got from the real clock. A send that queues behind due records is
// due at such a time.
func hideTimesFrom(began time.Time, results []string) []string {
	for i, result := range results {
		results[i] = printedTime.ReplaceAllStringFunc(result, func(text string) string {
			if must(time.Parse("2006-01-02 15:04:05 -0700", text)).Before(began) {
				return text
			}
			return "in this phase"
		})
	}
	return results
}

// leave ends the deliveries in flight as a copy does. A close would count their returns.
func leave(b *event.Broker) {
	for group := range orders {
		must(b.Leave("t", group, "m"))
	}
}

// requireSame names the first difference, because the lists are long.
func requireSame(t *testing.T, wanted, got []string, what string) {
	t.Helper()
	for i := range min(len(wanted), len(got)) {
		require.Equal(t, wanted[i], got[i], "%s: result %d", what, i)
	}
	require.Len(t, got, len(wanted), what)
}
