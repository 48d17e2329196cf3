package transfer

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

var (
	sceneTime = time.UnixMilli(1e9)
	sceneKeys = strings.Fields("a b c d e f g h i j k l")
)

// partitionOfKey asks a broker in memory.
func partitionOfKey(t *testing.T, key string, partitions int) int {
	b := must(event.New(1, event.Options{}))
	defer b.Close() //nolint:errcheck // always nil
	must(b.Create("t", partitions))
	return must(b.Send(t.Context(), "t", "", event.SendOptions{Key: key})).Partition
}

// A scene is a random topic "t", and what the test knows about it. Each record has a payload of its own.
type scene struct {
	*rand.Rand
	t          *testing.T
	b          *event.Broker
	partitions int
	orders     map[string]event.Order
	sentTo     map[string]int  // payload => partition
	rejected   map[string]bool // by group and payload
}

func newScene(t *testing.T, b *event.Broker, seed int) *scene {
	s := &scene{Rand: rand.New(rand.NewPCG(uint64(seed), 0)), t: t, b: b, orders: map[string]event.Order{},
		sentTo: map[string]int{}, rejected: map[string]bool{}}
	s.partitions = 1 + s.IntN(5)
	must(b.Create("t", s.partitions))
	for i := range s.IntN(5) + seed%2 {
		s.orders[fmt.Sprint("g", i)] = []event.Order{event.ByPartition, event.ByKey}[s.IntN(2)]
	}
	if seed%3 > 0 {
		must(b.Retain("t", event.Retention{MaxBytes: []int64{1: 1500, 2: 1 << 20}[seed%3]}))
	}
	s.join(b)
	groups := slices.Sorted(maps.Keys(s.orders))
	for range 50 + s.IntN(250) {
		if len(groups) == 0 || s.IntN(2+seed%2*3) > 0 { // with an odd seed, all groups lag
			s.send()
		} else {
			s.handle(groups[min(s.IntN(len(groups)), s.IntN(len(groups)))]) // the first groups are faster
		}
	}
	for _, group := range groups[:len(groups)*(seed%2)] { // so that the groups are ahead in different partitions
		i := s.IntN(s.partitions)
		must(b.Seek("t", group, i, must(b.Describe("t")).Partitions[i].Next))
	}
	for _, group := range groups[:min(seed%3*s.IntN(2), len(groups))] {
		s.replay(group)
	}
	if len(groups) > 0 && s.IntN(2) == 0 {
		must(b.Pause("t", groups[0]))
	}
	if s.IntN(8) == 0 { // the history stays while a group needs it
		must(b.Retain("t", event.Retention{}))
	}
	return s
}

// replay moves the group into the history of some partitions, and handles a part of it.
func (s *scene) replay(group string) {
	must(s.b.Discard("t", group, event.Deliveries(must(s.b.Failures("t", group)))))
	oldest := must(s.b.History("t")).Oldest
	for i := range 1 + s.IntN(s.partitions) {
		must(s.b.Seek("t", group, i, oldest[i]))
	}
	for range s.IntN(10) {
		s.handle(group)
	}
}

func (s *scene) join(b *event.Broker) {
	for group, order := range s.orders {
		must(b.JoinWith("t", group, "m", event.Rules{Order: order}))
	}
}

func (s *scene) send() {
	payload := fmt.Sprint(len(s.sentTo), strings.Repeat(".", s.IntN(100)))
	o := event.SendOptions{Key: sceneKeys[s.IntN(len(sceneKeys))], Time: sceneTime.Add(time.Duration(s.IntN(1e9)))}
	switch s.IntN(10) {
	case 0:
		o.Key = ""
	case 1:
		o.Partition = new(s.IntN(s.partitions))
	case 2:
		o.NotBefore = sceneTime.Add(time.Duration(s.IntN(100)-20) * time.Minute)
	case 3:
		s.sentTo[payload] = s.IntN(s.partitions)
		must(s.b.Publish("t", s.sentTo[payload], payload))
		return
	}
	s.sentTo[payload] = must(s.b.Send(s.t.Context(), "t", payload, o)).Partition
}

func (s *scene) handle(group string) {
	if s.IntN(10) == 0 {
		must(s.b.Redeliver("t", group, event.Deliveries(must(s.b.Failures("t", group)))))
		return
	}
	for _, r := range must(s.b.NextAt("t", group, "m", nil, 1+s.IntN(3), sceneTime)).Records {
		settlement := r.Settle(event.Ack)
		switch n := s.IntN(40); {
		case n < 1:
			settlement = r.Settle(event.Retry)
			settlement.Rest = time.Hour
		case n < 9:
			settlement = r.Settle(event.Retry)
		case n < 16:
			settlement = r.Settle(event.Reject)
			s.rejected[group+r.Payload] = true
		}
		must(s.b.SettleWith("t", group, "m", settlement, "reason "+r.Payload, sceneTime))
	}
}

// hasConflict reports whether no order of a new partition suits all groups ordered by partition: each of two groups
// needs a record that the other has settled.
func (s *scene) hasConflict(partitions int) bool {
	needs := map[[2]any]map[string]bool{} // by new partition and group
	for group, order := range s.orders {
		for i := range partitions {
			needs[[2]any{i, group}] = map[string]bool{}
		}
		for i := 0; order == event.ByPartition && i < s.partitions; i++ {
			for _, r := range must(s.b.Peek("t", group, i, 0, event.MaxPage)) {
				needs[[2]any{s.destination(r, partitions), group}][r.Payload] = true
			}
		}
	}
	exceeds := func(a, b map[string]bool) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(a)), func(payload string) bool { return !b[payload] })
	}
	for first, a := range needs {
		for second, b := range needs {
			if first[0] == second[0] && exceeds(a, b) && exceeds(b, a) {
				return true
			}
		}
	}
	return false
}

func (s *scene) destination(r event.ConsumerRecord, partitions int) int {
	from, isOld := s.sentTo[r.Payload]
	if key := r.Key(); key != "" && (!isOld || partitionOfKey(s.t, key, s.partitions) == from) {
		return partitionOfKey(s.t, key, partitions)
	}
	return from % partitions
}

// An outcome is all that the groups get from a copy of a scene, in a form that does not depend on the partitions.
type outcome struct {
	Lists    map[string][]string // what has an order
	attempts map[string]int      // by group and payload
	history  map[string]bool     // by payload
	reasons  map[string]string   // by group: its last failure
}

// finish sends a new record of each key, and lets the groups handle everything, with their dead letters at the end.
func (s *scene) finish(h Home, partitions int) outcome {
	b := open(s.t, h)
	defer b.Close() //nolint:errcheck // always nil
	o := outcome{map[string][]string{}, map[string]int{}, map[string]bool{}, map[string]string{}}
	addTo := func(list string, values ...any) { o.Lists[list] = append(o.Lists[list], fmt.Sprint(values...)) }
	status := must(b.Inspect("t"))
	require.Equal(s.t, partitions, status.Partitions)
	addTo("delayed", status.Delayed, status.NextDue)
	for _, g := range status.Groups {
		addTo("counters", g.Name, g.Order, g.Lag, g.DeadLetters, g.Acknowledged, g.Failed)
		if g.Reason != "" {
			o.reasons[g.Name] = fmt.Sprint(g.Reason, g.FailedAt)
		}
		addTo("paused", g.PausedSince)
		must(b.Resume("t", g.Name))
	}
	addTo("limits", status.History.Duration, status.History.MaxBytes)
	for i := 0; i < partitions && status.History.MaxBytes > 0; i++ {
		for _, r := range must(b.Peek("t", "", i, 0, event.MaxPage)) {
			require.Equal(s.t, s.destination(r, partitions), i, r.Payload)
			if r.Offset < must(b.Describe("t")).Partitions[i].Earliest {
				o.history[r.Payload] = true
			}
			addTo(fmt.Sprint("log", s.sentTo[r.Payload], r.Key()), r.Payload, r.Attributes)
		}
	}
	for _, key := range sceneKeys {
		must(b.Send(s.t.Context(), "t", "new "+key, event.SendOptions{Key: key, Time: sceneTime}))
	}
	orders := s.orders
	if len(orders) == 0 {
		orders = map[string]event.Order{"late": event.ByPartition}
	}
	drain := func(group string, now time.Time) (all []event.ConsumerRecord) {
		for {
			taken := must(b.NextAt("t", group, "m", nil, 1, now)).Records
			if len(taken) == 0 {
				return all
			}
			must(b.SettleWith("t", group, "m", taken[0].Settle(event.Ack), "", now))
			require.Equal(s.t, s.destination(taken[0], partitions), taken[0].Partition, taken[0].Payload)
			all = append(all, taken[0])
		}
	}
	for group, order := range orders {
		must(b.JoinWith("t", group, "m", event.Rules{Order: order}))
	}
	later := sceneTime.Add(24 * time.Hour)
	for _, now := range []time.Time{sceneTime, later} {
		for group, order := range orders {
			for _, r := range drain(group, now) {
				key := r.Key()
				from, isOld := s.sentTo[r.Payload]
				if !isOld {
					from = partitionOfKey(s.t, key, s.partitions)
				}
				if key == "" && order == event.ByKey {
					key = r.Payload // it has no order
				}
				addTo(fmt.Sprint(group, from, key, s.rejected[group+r.Payload]), r.Payload, r.Attributes)
				o.attempts[group+r.Payload] = r.Attempt
			}
		}
	}
	for group := range orders {
		for _, f := range must(b.Failures("t", group)) {
			r := f.Record
			addTo("dead "+group, r.Payload, r.Attributes, r.Attempt, r.Delivery, f.Reason, f.Member, f.Time)
			must(b.Redeliver("t", group, []int64{r.Delivery}))
			addTo("redelivered "+group, drain(group, later)[0].Payload)
		}
	}
	require.Zero(s.t, must(b.Inspect("t")).Retained)
	return o
}

// MV-03
func TestCopy_ToOtherPartitionsKeepsKeysAndProgress(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Setenv("EVENTBROKER_TEST_FILE", "small") // so that every kind of record is in blocks, and in memory
	var copied, refused int
	for seed := firstSeed; seed < firstSeed+25+100*rounds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			source, b := create(t, file.Options{})
			s := newScene(t, b, seed)
			sources := []Home{source, asArchive(t, source)}
			wanted := s.finish(copyTo(t, source, newFile(t), Changes{}), s.partitions)
			for i, n := range []int{1 + s.IntN(7), 1 + s.IntN(3), s.partitions * (2 + s.IntN(3))} {
				to := newFile(t)
				changes := Changes{Partitions: &Partitions{"t": n}}
				summary, err := Copy(t.Context(), sources[(seed+i)%2], to, changes, Options{})
				if s.hasConflict(n) {
					require.NotZero(t, n%s.partitions)
					require.ErrorContains(t, err, "let one of them catch up")
					require.Empty(t, filesOf(to))
					refused++
					continue
				}
				require.NoError(t, err)
				copied++
				got := s.finish(to, n)
				require.Equal(t, wanted.Lists, got.Lists, "%d to %d partitions", s.partitions, n)
				require.Subset(t, wanted.reasons, got.reasons)
				if summary.Repartitioned.Restarted == 0 { // otherwise the record may have lost its reason (MV-07)
					require.Equal(t, wanted.reasons, got.reasons)
				}
				for payload := range wanted.history {
					require.True(t, got.history[payload], "%s is retained again", payload)
				}
				require.True(t, len(got.history) == len(wanted.history) || n%s.partitions != 0)
				require.Empty(t, must(Check(t.Context(), to.Path, Options{})).Faults)
				var restarted int64
				for record, attempt := range wanted.attempts {
					if got.attempts[record] != attempt {
						require.Equal(t, 1, got.attempts[record])
						restarted++
					}
				}
				require.Equal(t, restarted, summary.Repartitioned.Restarted)
				require.True(t, restarted == 0 || n%s.partitions != 0, "a multiple keeps all attempts")
			}
		})
	}
	assert.Positive(t, min(copied, refused))
}

// withTopic returns a file with the topic "t", whose groups have the member "m".
func withTopic(t *testing.T, o file.Options, partitions int, groups map[string]event.Order) (Home, *event.Broker) {
	h, b := create(t, o)
	must(b.Create("t", partitions))
	(&scene{orders: groups}).join(b)
	return h, b
}

// settleNext settles the next record of the group, and returns it.
func settleNext(b *event.Broker, group string, outcome event.Outcome, backoff time.Duration) event.ConsumerRecord {
	r := must(b.NextAt("t", group, "m", nil, 1, sceneTime)).Records[0]
	settlement := r.Settle(outcome)
	settlement.Rest = backoff
	must(b.SettleWith("t", group, "m", settlement, "", sceneTime))
	return r
}

func TestCopy_ToOtherPartitionsMovesABackOffWithItsRecord(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		groups := map[string]event.Order{"g": order}
		source, b := withTopic(t, file.Options{}, 1, groups)
		require.NotZero(t, partitionOfKey(t, "b", 3))
		require.NotEqual(t, partitionOfKey(t, "a", 3), partitionOfKey(t, "b", 3))
		for _, key := range []string{"b", "b", "a"} {
			must(b.Send(t.Context(), "t", key, event.SendOptions{Key: key}))
		}
		settleNext(b, "g", event.Retry, time.Hour)

		b = withPartitions(t, source, 3, groups)
		assert.Equal(t, "a", settleNext(b, "g", event.Ack, 0).Payload)
		assert.Empty(t, must(b.NextAt("t", "g", "m", nil, 1, sceneTime.Add(time.Hour-time.Millisecond))).Records)
		assert.Equal(t, 2, must(b.NextAt("t", "g", "m", nil, 1, sceneTime.Add(time.Hour))).Records[0].Attempt)
	}
}

// withPartitions returns a copy of the topic "t" with this many partitions, whose groups have the member "m".
func withPartitions(t *testing.T, source Home, partitions int, groups map[string]event.Order) *event.Broker {
	b := open(t, copyTo(t, source, newFile(t), Changes{Partitions: &Partitions{"t": partitions}}))
	(&scene{orders: groups}).join(b)
	return b
}

func TestCopy_ToOtherPartitionsKeepsARedeliveryAheadOfItsKey(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		groups := map[string]event.Order{"g": order}
		source, b := withTopic(t, file.Options{}, 1, groups)
		must(b.Send(t.Context(), "t", "dead", event.SendOptions{Key: "b"}))
		must(b.Redeliver("t", "g", []int64{settleNext(b, "g", event.Reject, 0).Delivery}))
		settleNext(b, "g", event.Retry, time.Hour)
		if order == event.ByKey {
			must(b.Send(t.Context(), "t", "held back", event.SendOptions{Key: "b"}))
		}
		require.Empty(t, must(b.NextAt("t", "g", "m", nil, 1, sceneTime)).Records)

		b = withPartitions(t, source, 3, groups)
		assert.Empty(t, must(b.NextAt("t", "g", "m", nil, 1, sceneTime)).Records)
		r := must(b.NextAt("t", "g", "m", nil, 1, sceneTime.Add(time.Hour))).Records[0]
		assert.Equal(t, []any{"dead", 2}, []any{r.Payload, r.Attempt})
	}
}

var unevenGroups = map[string]event.Order{"g": event.ByKey, "other": event.ByPartition}

// sendToFirst sends a record to partition 0, and returns its offset.
func sendToFirst(t *testing.T, b *event.Broker, payload, key string) int64 {
	return must(b.Send(t.Context(), "t", payload, event.SendOptions{Key: key, Partition: new(0)})).Offset
}

// deadLetter gives the group "g" a dead letter in partition 0, and returns its delivery number.
func deadLetter(t *testing.T, b *event.Broker, payload, key string) int64 {
	sendToFirst(t, b, payload, key)
	return settleNext(b, "g", event.Reject, 0).Delivery
}

// leaveUnread sends a record that a copy to one partition must put into the window of "g". The progress of "other" puts
// it before a record that "g" has passed.
func leaveUnread(t *testing.T, b *event.Broker, key string) {
	must(b.Seek("t", "other", 0, sendToFirst(t, b, "unread", key)+1))
	must(b.Publish("t", 1, "passed"))
	must(b.Seek("t", "g", 1, 1))
}

// EX-24, for a record that the copy itself puts into a window.
func TestCopy_ToFewerPartitionsLetsNoRecordOvertakeARedelivery(t *testing.T) {
	for name, wanted := range map[string][]string{
		"empty window":  {"dead 1", "dead 2", "unread", "other key"},
		"behind a head": {"dead 1", "other key", "dead 2", "head", "unread"},
	} {
		t.Run(name, func(t *testing.T) {
			source, b := withTopic(t, file.Options{}, 2, unevenGroups)
			dead := []int64{deadLetter(t, b, "dead 1", "a"), deadLetter(t, b, "other key", "b"),
				deadLetter(t, b, "dead 2", "a")}
			if slices.Contains(wanted, "head") {
				sendToFirst(t, b, "head", "a")
				settleNext(b, "g", event.Retry, time.Hour)
				must(b.Redeliver("t", "g", dead[:1]))
				require.Empty(t, must(b.NextAt("t", "g", "m", nil, 1, sceneTime)).Records) // it enters the window
				dead = dead[1:]
			}
			must(b.Redeliver("t", "g", dead))
			leaveUnread(t, b, "a")

			b = withPartitions(t, source, 1, unevenGroups)
			later := sceneTime.Add(time.Hour)
			for _, payload := range wanted {
				r := must(b.NextAt("t", "g", "m", nil, 1, later)).Records[0]
				require.Equal(t, payload, r.Payload)
				must(b.SettleWith("t", "g", "m", r.Settle(event.Ack), "", later))
			}
			assert.Zero(t, must(b.Inspect("t")).Groups[0].Lag)
		})
	}
}

func TestCopy_ToOtherPartitionsKeepsADelayOutOfTheWait(t *testing.T) {
	due := func(i int) time.Time { return sceneTime.Add(time.Duration(i-10) * time.Minute) }
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		groups := map[string]event.Order{"fast": event.ByPartition, "slow": order}
		source, b := withTopic(t, file.Options{}, 2, groups)
		for i, key := range sceneKeys[:6] {
			o := event.SendOptions{Key: key, Time: sceneTime.Add(-time.Hour), NotBefore: due(i)}
			must(b.Send(t.Context(), "t", fmt.Sprint(i), o))
		}
		for range 6 {
			settleNext(b, "fast", event.Ack, 0)
		}
		for _, partitions := range []int{1, 3, 6} {
			b = withPartitions(t, source, partitions, groups)
			waiting := strings.Fields("0 1 2 3 4 5")
			for len(waiting) > 0 {
				since := must(b.Inspect("t")).Groups[1].WaitingSince
				require.Equal(t, due(must(strconv.Atoi(waiting[0]))), since, "%d partitions", partitions)
				payload := settleNext(b, "slow", event.Ack, 0).Payload
				waiting = slices.DeleteFunc(waiting, func(p string) bool { return p == payload })
			}
		}
	}
}

func TestCopy_ToOtherPartitionsKeepsIDs(t *testing.T) {
	groups := map[string]event.Order{"g": event.ByKey}
	source, b := withTopic(t, file.Options{}, 3, groups)
	send := func(id string, delay time.Duration) event.Receipt {
		return must(b.Send(t.Context(), "t", "", event.SendOptions{ID: id, Key: "b", Delay: delay}))
	}
	handled := send("handled", 0)
	settleNext(b, "g", event.Ack, 0)
	kept := []string{"in a back-off", "held back", "in the log"}
	send(kept[0], 0)
	send(kept[1], 0)
	settleNext(b, "g", event.Retry, time.Hour)
	must(b.NextAt("t", "g", "m", nil, 1, sceneTime))
	send(kept[2], 0)
	send("delayed", time.Hour)
	require.True(t, send("delayed", time.Hour).Duplicate)

	b = withPartitions(t, source, 1, groups)
	assert.EqualValues(t, 1, must(b.Inspect("t")).Duplicates)
	handled.Duplicate = true
	assert.Equal(t, handled, send("handled", 0))
	must(b.SetIDWindow("t", 0))
	records := must(b.Peek("t", "g", 0, 0, 10))
	require.Len(t, records, len(kept))
	for i, r := range records {
		assert.Equal(t, event.Receipt{Offset: r.Offset, Duplicate: true}, send(kept[i], 0))
	}
	assert.False(t, send("handled", 0).Duplicate)
	assert.True(t, must(b.Cancel("t", "delayed")))
}

// EX-55
func TestCopy_KeepsLateGroupsAndOutdatedDeadLetters(t *testing.T) {
	for _, partitions := range []int{3, 1} {
		groups := map[string]event.Order{"g": event.ByKey}
		source, b := withTopic(t, file.Options{}, 3, groups)
		options := event.SendOptions{ID: "a", Key: "b", Latest: true}
		must(b.Send(t.Context(), "t", "wrong", options))
		settleNext(b, "g", event.Reject, 0)
		must(b.Send(t.Context(), "t", "corrected", options))
		must(b.CreateGroup("t", "late", event.End, event.ByKey))

		b = withPartitions(t, source, partitions, groups)
		settleNext(b, "g", event.Ack, 0)
		assert.Equal(t, event.StateHandled, must(b.Find("t", "a")).State)
		must(b.SetIDWindow("t", 0))
		assert.Equal(t, event.StateUnknown, must(b.Find("t", "a")).State)
	}
}

// EX-52
func TestCopy_ToOtherPartitionsGivesNoFreedIDBack(t *testing.T) {
	groups := map[string]event.Order{"g": event.ByKey}
	source, b := withTopic(t, file.Options{}, 3, groups)
	send := func(id string, partition int, delay time.Duration) event.Receipt {
		o := event.SendOptions{ID: id, Partition: &partition, Delay: delay}
		return must(b.Send(t.Context(), "t", fmt.Sprint(partition), o))
	}
	for _, id := range []string{"forgotten", "sent again", "cancelled"} {
		send(id, 2, 0)
		require.True(t, must(b.Forget("t", id)))
	}
	send("sent again", 0, 0)
	send("cancelled", 2, time.Hour)
	require.True(t, must(b.CancelKeepingID("t", "cancelled")))

	b = withPartitions(t, source, 1, groups)
	assert.False(t, send("forgotten", 0, 0).Duplicate)
	assert.Equal(t, event.Receipt{Partition: 2, Offset: event.Delayed, Duplicate: true}, send("cancelled", 0, 0))
	assert.Equal(t, "0", must(b.Peek("t", "", 0, send("sent again", 0, 0).Offset, 1))[0].Payload)
}

// The second copy must know as well as the first which records have come from the history.
func TestCopy_ToOtherPartitionsKeepsNoIDOfTheHistory(t *testing.T) {
	groups := map[string]event.Order{"g": event.ByKey}
	source, b := withTopic(t, file.Options{}, 1, groups)
	must(b.Retain("t", event.Retention{MaxBytes: 1000}))
	must(b.SetIDWindow("t", 0))
	isDuplicate := func(id string) bool {
		return must(b.Send(t.Context(), "t", "", event.SendOptions{ID: id, Key: "b"})).Duplicate
	}
	for _, id := range []string{"settled", "replayed", "held back"} {
		isDuplicate(id)
		settleNext(b, "g", event.Ack, 0)
	}
	must(b.Seek("t", "g", 0, 1))
	isDuplicate("new")
	settleNext(b, "g", event.Retry, time.Hour)
	must(b.NextAt("t", "g", "m", nil, 1, sceneTime))

	first := copyTo(t, source, newFile(t), Changes{Partitions: &Partitions{"t": 3}})
	b = withPartitions(t, first, 2, groups)
	for _, id := range []string{"settled", "replayed", "held back", "new"} {
		assert.Equal(t, id == "new", isDuplicate(id), id)
	}
}

func TestCopy_ToFewerPartitionsPutsTheHistoryBetweenOlderAndRetainedRecords(t *testing.T) {
	source, b := withTopic(t, file.Options{}, 3, map[string]event.Order{"g": event.ByPartition})
	must(b.Publish("t", 2, "dead"))
	settleNext(b, "g", event.Reject, 0)
	must(b.Retain("t", event.Retention{MaxBytes: 1000}))
	for partition := range 2 { // a start by time needs them ordered by time, not by settlement
		o := event.SendOptions{Partition: &partition, Time: time.UnixMilli(int64(9 - partition))}
		must(b.Send(t.Context(), "t", fmt.Sprint("settled in ", partition), o))
		settleNext(b, "g", event.Ack, 0)
	}
	must(b.Publish("t", 0, "retained"))

	b = withPartitions(t, source, 1, nil)
	var got []string
	for _, r := range must(b.Peek("t", "", 0, 0, 9)) {
		got = append(got, r.Payload)
	}
	assert.Equal(t, []string{"settled in 1", "settled in 0", "retained"}, got)
	assert.EqualValues(t, 2, must(b.History("t")).Records)
}

// The failing record must stay first, so it enters the history. That history is over its limit at once.
func TestCopy_ToFewerPartitionsLosesNoRetainedRecordThatEntersTheHistory(t *testing.T) {
	groups := map[string]event.Order{"g": event.ByPartition}
	source, b := withTopic(t, file.Options{}, 2, groups)
	must(b.Retain("t", event.Retention{MaxBytes: 1000}))
	must(b.Publish("t", 0, "replayed"))
	settleNext(b, "g", event.Ack, 0)
	must(b.Send(t.Context(), "t", "failing", event.SendOptions{Partition: new(1), ID: "id"}))
	settleNext(b, "g", event.Retry, 0)
	must(b.Publish("t", 1, "retained"))
	must(b.Seek("t", "g", 0, 0))
	must(b.Retain("t", event.Retention{MaxBytes: 1}))

	b = withPartitions(t, source, 1, groups)
	status := must(b.Inspect("t"))
	assert.Zero(t, status.History.Records, "its two records are open")
	assert.Len(t, must(b.Peek("t", "", 0, 0, 9)), 3)
	assert.Equal(t, []int{1, 3}, []int{status.Retained, status.Groups[0].Lag})
	assert.True(t, must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "id"})).Duplicate)
	for _, want := range []string{"failing 2", "replayed 1", "retained 1"} {
		r := settleNext(b, "g", event.Ack, 0)
		assert.Equal(t, want, fmt.Sprint(r.Payload, " ", r.Attempt))
	}
	assert.Zero(t, must(b.History("t")).Bytes)
}

func TestCopy_ToFewerPartitionsPutsAFailingRecordFirst(t *testing.T) {
	groups := map[string]event.Order{"g": event.ByPartition}
	source, b := withTopic(t, file.Options{}, 2, groups)
	must(b.Publish("t", 1, "fails"))
	settleNext(b, "g", event.Retry, 0)
	must(b.Publish("t", 0, "waits"))
	assert.Equal(t, 2, settleNext(withPartitions(t, source, 1, groups), "g", event.Ack, 0).Attempt)
}

// With the unread records first, the window of "fast" would overflow.
func TestCopy_ToFewerPartitionsKeepsWindowsSmall(t *testing.T) {
	groups := map[string]event.Order{"fast": event.ByKey, "slow": event.ByKey}
	source, b := withTopic(t, file.Options{}, 2, groups)
	for range 1025 {
		must(b.Publish("t", 0, "unread"))
	}
	must(b.Seek("t", "fast", 1, must(b.Publish("t", 1, "read"))+1))
	assert.Equal(t, "unread", settleNext(withPartitions(t, source, 1, groups), "fast", event.Ack, 0).Payload)
}

func TestCopy_ToOtherPartitionsUsesNoPositionAgain(t *testing.T) {
	source, b := withTopic(t, file.Options{}, 2, nil)
	must(b.Create("other", 2))
	must(b.Publish("other", 1, "stays"))
	for i, payload := range []string{"first", "second", "third"} { // the times order the records of two partitions
		o := event.SendOptions{Key: "k", Partition: new(1 - i%2), Time: sceneTime.Add(time.Duration(i) * time.Second)}
		must(b.Send(t.Context(), "t", payload, o))
	}
	to := newFile(t)
	summary := must(Copy(t.Context(), source, to, Changes{Partitions: &Partitions{"t": 1, "other": 2}}, Options{}))
	assert.Equal(t, Repartitioned{Topics: 1, Pinned: int64(2 - partitionOfKey(t, "k", 2))}, summary.Repartitioned)
	b = open(t, to)
	var got []string
	for _, r := range append(must(b.Peek("t", "", 0, 0, 9)), must(b.Peek("other", "", 1, 0, 9))...) {
		got = append(got, fmt.Sprint(r.Offset, " ", r.Payload))
	}
	assert.Equal(t, []string{"3 first", "4 second", "5 third", "0 stays"}, got)
}

// MV-03
func TestCopy_RefusesPartitionsThatCannotWork(t *testing.T) {
	publish := func(b *event.Broker, n int) {
		for i := range 2 * n {
			must(b.Publish("t", i%2, "x"))
		}
	}
	one := Partitions{"t": 1}
	for text, c := range map[string]struct {
		fill       func(*event.Broker)
		partitions Partitions
	}{
		"0 is outside 1 through 64":           {partitions: Partitions{"t": 0}},
		"65 is outside 1 through 64":          {partitions: Partitions{"": 65}},
		`topic "u", but the source has ["t"]`: {partitions: Partitions{"u": 1}},
		`two numbers for topic "t"`:           {partitions: Partitions{"t": 1, "": 1}},
		`needs the name of a topic; the source has ["t" "u"]`: {func(b *event.Broker) {
			must(b.Create("u", 1))
		}, Partitions{"": 1}},
		`is 1100, but partition 0 of topic "t" has 1102 records`: {func(b *event.Broker) { publish(b, 551) }, one},
		`group "b" is ahead of "a" in partition 1, but behind it in partition 0`: {func(b *event.Broker) {
			must(b.CreateGroup("t", "a"))
			must(b.CreateGroup("t", "b"))
			publish(b, 1)
			must(b.Seek("t", "a", 0, 1))
			must(b.Seek("t", "b", 1, 1))
		}, one},
	} {
		source, b := withTopic(t, file.Options{Capacity: 1100}, 2, nil)
		if c.fill != nil {
			c.fill(b)
		}
		for _, from := range []Home{source, asArchive(t, source)} {
			to := newFile(t)
			_, err := Copy(t.Context(), from, to, Changes{Partitions: &c.partitions}, Options{})
			require.ErrorIs(t, err, broker.ErrInvalidArgument, text)
			require.ErrorContains(t, err, text)
			require.Empty(t, filesOf(to), text)
		}
	}
}

// MV-01, EX-47, EX-49, EX-50
func TestCopy_KeepsDueTimesUnsettledRecordsAndReplays(t *testing.T) {
	const capacity = 4
	source, b := withTopic(t, file.Options{Capacity: capacity}, 1, map[string]event.Order{"g": event.ByKey})
	must(b.Retain("t", event.Retention{MaxBytes: 1 << 20}))
	due := sceneTime.Add(-time.Minute)
	for i := range 3 {
		o := event.SendOptions{Time: time.UnixMilli(1), NotBefore: due.Add(time.Duration(i) * time.Second)}
		must(b.Send(t.Context(), "t", "a reminder", o))
	}
	settleNext(b, "g", event.Ack, 0)
	settleNext(b, "g", event.Retry, time.Hour)
	must(b.CreateGroup("t", "report", event.Oldest))
	for range 2 * capacity {
		settleNext(b, "g", event.Ack, 0)
		must(b.Send(t.Context(), "t", "beyond the capacity", event.SendOptions{Time: sceneTime}))
	}

	for name, target := range map[string]Home{
		"file":       copyTo(t, source, newFile(t), Changes{}),
		"cluster":    copyTo(t, asArchive(t, source), newFile(t), Changes{}),
		"partitions": copyTo(t, source, newFile(t), Changes{Partitions: &Partitions{"t": 2}}),
	} {
		b := open(t, target)
		must(b.Publish("t", 0, "has room"))
		h := must(b.History("t"))
		assert.EqualValues(t, 1, h.Records, name)
		assert.Equal(t, due.UnixMilli(), h.Since.UnixMilli(), name)
		assert.EqualValues(t, 2+2*capacity+1, must(b.SeekTo("t", "report", event.StartAt(due.Add(time.Second)))), name)
	}
}

// MV-03, EX-50
func TestCopy_OfAFormerReplayKeepsItsCapacity(t *testing.T) {
	source, b := withTopic(t, file.Options{Capacity: 1}, 1, map[string]event.Order{"g": event.ByPartition})
	must(b.Retain("t", event.Retention{MaxBytes: 1000}))
	must(b.Publish("t", 0, "settled"))
	settleNext(b, "g", event.Ack, 0)
	must(b.SeekTo("t", "g", event.Oldest))
	for range 3 {
		must(b.Send(t.Context(), "t", "waits", event.SendOptions{}))
	}
	must(b.Retain("t", event.Retention{}))
	must(b.DeleteGroup("t", "g"))

	restored := copyTo(t, asArchive(t, source), newFile(t), Changes{})
	again := copyTo(t, asArchive(t, restored), newFile(t), Changes{})
	assert.Equal(t, 3, must(open(t, again).Inspect("t")).Retained)
}
