package cluster

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

const sampleName = "log.json.gz"

// snapshotSpacing is the least distance between the recorded snapshots, because each of them costs a replay.
const snapshotSpacing = 5

// A step of a sample is an entry, with what the version that wrote it made of it.
type step struct {
	Entry
	Answers  []byte
	Snapshot []byte `json:",omitempty"` // of the state after the entry
	Paged    uint64 `json:",omitempty"` // see pagedSums
}

// With -record, this test writes the sample of a release.
func TestReleasedLog_OfThisVersion(t *testing.T) {
	if testing.Short() {
		t.Skip("replays thousands of entries from each snapshot")
	}
	var steps []step
	s := state.New()
	scenes := []func(*testing.T, *world){
		sharedCrashes, sharedOverdueCrashes, returningRecords, givenUpRecords,
		changedLimits, stubbornHandler, primeSuspects, correctedRecord,
		singleRecords, retriesByTime, lostAttempts, sendsDuringAReplay, everyOperation, waitingSends, longHistory,
		randomCalls, services, randomWork, randomOperations, randomRepairs, manyDelays, longCalls,
	}
	for i, e := range record(t, scenes...) {
		next := step{Entry: e, Answers: protocol.Encode(levelOf(e), must(s.Apply(decoded(e))).Answers)}
		if i < 750 || i%100 == 0 {
			next.Snapshot = written(t, s.Snapshot())
		}
		steps = append(steps, next)
	}
	replayFromEverySnapshot(t, steps)
	for i, sum := range pagedSums(t, steps) {
		steps[i].Paged = sum
		if i%snapshotSpacing != 0 {
			steps[i].Snapshot = nil
		}
	}
	writeSample(t, sampleName, steps)
}

// writeSample does nothing without -record.
func writeSample[Step any](t *testing.T, name string, steps []Step) {
	if *codectest.Record == "" {
		return
	}
	var data bytes.Buffer
	packed := gzip.NewWriter(&data)
	for _, next := range steps {
		require.NoError(t, json.NewEncoder(packed).Encode(next))
	}
	require.NoError(t, packed.Close())
	codectest.WriteSample(t, name, data.Bytes())
}

// record returns the log of the scenes, with a reset between them.
func record(t *testing.T, scenes ...func(*testing.T, *world)) (entries []Entry) {
	defer func(random func() uint64) { newID = random }(newID)
	last := uint64(0)
	newID = func() uint64 {
		last++
		return last
	}
	simulated.ConnectionsAreProcesses = true // because each is lost alone
	defer func() { simulated.ConnectionsAreProcesses = false }()
	inYoungWorld(t, func(t *testing.T, w *world) {
		for i, scene := range scenes {
			if i > 0 {
				require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
			}
			scene(t, w)
		}
		synctest.Wait()
		entries = w.entries
	})
	return entries
}

// everyOperation uses every operation and every field of the first level, and makes calls that are refused.
func everyOperation(t *testing.T, w *world) {
	ctx := t.Context()
	m := must(ConnectMessage(ctx, &fakeTransport{world: w}, 2, Options{}))
	must(m.CreateTopic("t"))
	must(m.Publish("t", "a"))
	must(m.Publish("t", "b"))
	for attempt := range 2 {
		_, _, _ = m.Poll("t", "g")
		must(m.Nack("t", "g", 0, attempt+1))
	}
	_, _, _ = private.PollMessage(m, "t", "g", 9)
	must(m.Ack("t", "g", 1, 1))
	must(m.DeadLetters("t", "g"))
	require.Error(t, errorOf(m.Publish("unknown", "a")))
	require.NoError(t, m.Close())
	require.Error(t, errorOf(ConnectMessage(ctx, &fakeTransport{world: w}, 3, Options{})))

	require.NoError(t, must(ConnectExistingMessage(ctx, &fakeTransport{world: w}, Options{})).Close())
	require.Error(t, errorOf(ConnectExisting(ctx, &fakeTransport{world: w}, Options{})))

	b, _ := w.connect(Options{})
	c := join(b, "m")
	options := event.SendOptions{Key: "k", Headers: []event.Header{{Name: "n", Value: "v"}}, Partition: new(int)}
	must(b.Send(ctx, "t", "a", options))
	must(b.PublishMany("t", []event.Message{{Payload: "b"}, {Partition: 1, Payload: "c"}}))
	require.ErrorIs(t, errorOf(b.Send(ctx, "t", "full", options)), broker.ErrFull)
	sender := must(b.StartSend("t", "d", options, event.Forever))
	r := must(c.Next(ctx, nil, 1)).Records[0]
	for _, unknown := range []event.Outcome{"", "fail", "timeout", "crash"} {
		require.Error(t, errorOf(c.Next(ctx, []event.Settlement{r.Settle(unknown)}, 0)))
	}
	must(c.Next(ctx, []event.Settlement{r.Settle(event.Reject)}, 0))
	must(b.Failures("t", "g"))
	must(sender.Stop())
	must(c.Poll(2))
	must(c.Retry(0, 1))
	must(b.AckMany("t", "g", "m", []event.Position{{Partition: 1}}))
	must(b.Redeliver("t", "g", []int64{r.Delivery}))
	r = must(c.Next(ctx, nil, 1)).Records[0]
	must(c.Next(ctx, []event.Settlement{{Delivery: r.Delivery, Outcome: event.Retry, Rest: time.Second}}, 0))
	group(b)
	r = must(c.Next(ctx, nil, 1)).Records[0]
	must(c.Next(ctx, []event.Settlement{r.Settle(event.Reject)}, 0))
	must(b.Discard("t", "g", []int64{r.Delivery}))
	must(c.NextRebalance(ctx))
	must(c.Leave())

	// A poll is abandoned and given back, and then its client loses the lease and returns.
	other, link := w.connect(Options{Timeout: time.Second, Lease: 4 * time.Second})
	must(other.JoinWith("t", "g", "n", event.Rules{}))
	c = must(must(other.Topic("t")).Consumer("g", "n"))
	require.Error(t, errorOf(b.JoinWith("t", "g", "n", event.Rules{})))
	link.dropsAnswers.Store(true)
	require.ErrorIs(t, errorOf(c.Poll(1)), broker.ErrUnknownOutcome)
	link.dropsAnswers.Store(false)
	time.Sleep(time.Second)
	require.NotEmpty(t, must(c.Poll(1)))
	link.cut.Store(true)
	time.Sleep(6 * time.Second)
	require.Empty(t, group(b).Members)
	link.cut.Store(false)
	time.Sleep(time.Second)
	must(c.Ack(0, must(c.Poll(1))[0].Offset))
	require.NoError(t, other.Close())

	must(b.Seek("t", "g", 0, 3))
	require.NoError(t, b.WaitIdle(ctx, "t", "g"))
	must(b.Groups("t"))
	must(b.DeleteGroup("t", "g"))
	must(b.Publish("t", 1, "e"))
	must(b.Topics())
	must(b.DeleteTopic("t"))
	require.NoError(t, b.Close())
}

// randomCalls lets two clients make calls whose arguments are often right.
func randomCalls(t *testing.T, w *world) {
	first, _ := w.connect(Options{})
	second, link := w.connect(Options{Timeout: time.Second, Lease: 2 * time.Second})
	random := rand.New(rand.NewPCG(1, 2))
	outcomes := []event.Outcome{event.Ack, event.Retry, event.Release, event.Reject, event.Keep}
	held := map[string][]event.ConsumerRecord{}
	for n := range 1500 {
		b := first
		name := fmt.Sprint(random.IntN(3))
		if name == "0" {
			b = second
		}
		g := []string{"g", "h"}[random.IntN(2)]
		partition := random.IntN(2)
		switch choice := random.IntN(40); {
		case choice < 4:
			_, _ = b.Join("t", g, name)
		case choice < 5:
			_, _ = b.Leave("t", g, name)
		case choice < 12:
			_, _ = b.Send(t.Context(), "t", fmt.Sprint(n), event.SendOptions{Key: name[:random.IntN(2)]})
		case choice < 31:
			var settlements []event.Settlement
			for _, r := range held[g+name] {
				s := r.Settle(outcomes[random.IntN(len(outcomes))])
				s.Rest = time.Duration(random.IntN(5)/4) * 300 * time.Millisecond
				settlements = append(settlements, s)
			}
			taken, _ := b.NextAt("t", g, name, settlements, 1+partition, time.Now())
			held[g+name] = taken.Records
		case choice < 33:
			records, _ := b.Poll("t", g, name, 2)
			for _, r := range records {
				_, _ = b.Ack("t", g, name, r.Partition, r.Offset)
			}
		case choice < 35:
			if letters, _ := b.Failures("t", g); len(letters) > 0 {
				_, _ = b.Redeliver("t", g, []int64{letters[0].Record.Delivery})
			}
		case choice < 36:
			_, _ = b.Seek("t", g, partition, must(b.Describe("t")).Partitions[partition].Next-int64(random.IntN(3)))
		case choice < 38:
			must(b.Describe("t"))
		case n%8 == 0:
			link.cut.Store(true)
			time.Sleep(3 * time.Second)
			link.cut.Store(false)
		default:
			time.Sleep(200 * time.Millisecond)
		}
	}
	require.NoError(t, first.Close())
	require.NoError(t, second.Close())
}

// longCalls makes requests and answers that are cut into parts, on brokers with all options.
func longCalls(t *testing.T, w *world) {
	o := Options{Options: broker.Options{MaxPayload: 1 << 20, Binary: true, KafkaLimits: true}}
	b, _ := w.connect(o)
	must(b.Publish("t", 0, strings.Repeat("\xff\x00", protocol.MaxPart/2+1)))
	must(join(b, "a.b").Poll(1))
	require.NoError(t, b.Close())
	m := must(ConnectMessage(t.Context(), &fakeTransport{world: w}, 1, o))
	must(m.CreateTopic("a.b"))
	must(m.Publish("a.b", "\xff"))
	require.NoError(t, m.Close())
}
