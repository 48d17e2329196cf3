package promises

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	maxPartitions = 3
	maxGroups     = 3
	longestDelay  = 12 // ticks; a record with a longer delay never becomes due
)

var members = []string{"ann", "bob"}

// A round makes random calls to one topic, one at a time, and tells the ledger what they return.
type round struct {
	*ledger
	home           home
	random         *rand.Rand
	topic          string
	partitionCount int
	b              *event.Broker   // makes the current call
	connections    []*event.Broker // a file has two
	deliveries     []delivery      // in flight
	settlements    int             // so far
	sight          string          // what the topic had when the round last logged it
	names          int             // that were given to records and groups
	times          []int64         // at which the calls began; the current call is last
}

type delivery struct {
	event.ConsumerRecord
	group  *group
	member string
}

func now() int64 { return time.Now().UnixMilli() }

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

func (r *round) oneIn(n int) bool { return r.random.IntN(n) == 0 }

func (r *round) ticks(most int) time.Duration {
	return time.Duration(1+r.random.IntN(most)) * r.home.tick
}

func (r *round) newName(prefix string) string {
	r.names++
	return fmt.Sprint(prefix, r.names)
}

// must ends the test after an error, which is the last result of a call.
func (r *round) must(results ...any) {
	if err, isError := results[len(results)-1].(error); isError {
		require.NoError(r.t, err, r.lastCalls())
	}
}

func (r *round) logCall(format string, values ...any) {
	r.log("%d: %s", r.callFrom(), fmt.Sprintf(format, values...))
}

func (r *round) callFrom() int64 { return r.times[len(r.times)-1] }

// run gives each kind of call its own share, which may be none. So some rounds build a backlog or a long history,
// which an even mix would hardly ever do.
func (r *round) run() {
	var mix []func()
	add := func(call func(), shares ...int) {
		mix = append(mix, slices.Repeat([]func(){call}, pick(r.random, shares...))...)
	}
	add(r.send, 6, 12)
	add(r.publish, 0, 0, 4)
	add(r.cancel, 0, 1)
	add(r.wait, 2, 5)
	add(r.retain, 0, 0, 1)
	add(r.createGroup, 1, 2)
	add(r.reopen, 0, 1)
	add(r.withGroup(r.take), 4, 10)
	add(r.withGroup(r.catchUp), 1, 4)
	add(r.withGroup(r.seek), 0, 1, 3)
	add(r.withGroup(r.pauseOrResume), 0, 0, 2)
	add(r.withGroup(r.rejoin), 0, 1)
	add(r.withGroup(r.redeliver), 0, 1)
	add(r.withGroup(r.deleteGroup), 0, 1)

	r.step(r.create)
	if !r.oneIn(4) {
		r.step(r.retain)
	}
	for range r.home.steps {
		r.step(pick(r.random, mix...))
	}
	r.drain()
}

func (r *round) step(call func()) {
	r.b = pick(r.random, r.connections...)
	r.times = append(r.times, now())
	call()
	r.b = pick(r.random, r.connections...)
	r.observe()
	r.withGroup(r.observeGroup)()
}

func (r *round) withGroup(call func(*group)) func() {
	return func() {
		if len(r.groups) > 0 {
			call(pick(r.random, r.groups...))
		}
	}
}

func (r *round) create() {
	r.setting = fmt.Sprintf("%d partitions, capacity %d", r.partitionCount, r.capacity)
	r.must(r.b.Create(r.topic, r.partitionCount))
	r.must(r.b.SetIDWindow(r.topic, 24*time.Hour))
}

func (r *round) wait() {
	d := pick(r.random, time.Millisecond, r.ticks(2), r.ticks(8))
	r.logCall("wait %v", d)
	time.Sleep(d)
}

func (r *round) reopen() {
	if r.home.isInMemory {
		return
	}
	r.logCall("close and open")
	for _, b := range r.connections {
		r.must(b.Close())
	}
	r.connections = r.home.connect(r.t)
	r.b = r.connections[0]
	r.deliveries = nil
	for _, g := range r.groups {
		g.inFlight = nil
		r.join(g, members...)
	}
}

func (r *round) retain() {
	limits := event.Retention{Duration: r.ticks(pick(r.random, 8, 40))}
	limits.MaxBytes = pick[int64](r.random, 3000, 1<<20, 1<<20)
	if r.oneIn(4) {
		limits = pick(r.random, noHistory, event.Retention{MaxBytes: limits.MaxBytes})
	}
	r.logCall("retain %+v", limits)
	r.must(r.b.Retain(r.topic, limits))
	r.retained(limits)
}

// observe tells the ledger all that the topic has.
func (r *round) observe() {
	r.observeDelayed()
	from := now()
	kept := r.peek("")
	history, err := r.b.History(r.topic)
	r.must(err)
	if sight := fmt.Sprintf("%v, of them %d in the history", kept, history.Records); sight != r.sight {
		r.sight = sight
		r.log("    the topic has %s", sight)
	}
	r.sawTopic(kept, history.Records, r.callFrom(), span{from, now() + 1})
}

func (r *round) observeDelayed() {
	page, err := r.b.Delayed(r.topic, time.Time{}, 0, event.MaxPage)
	r.must(err)
	var listed []*record
	for _, d := range page {
		listed = append(listed, r.find(d.Record.Payload))
	}
	r.sawDelayed(listed, now()+1)
}

func (r *round) observeGroup(g *group) {
	letters := r.deadLetters(g)
	r.sawGroup(g, r.peek(g.name), r.findAll(letters))
}

func (r *round) deadLetters(g *group) (letters []event.ConsumerRecord) {
	failures, err := r.b.Failures(r.topic, g.name)
	r.must(err)
	for _, failure := range failures {
		letters = append(letters, failure.Record)
	}
	return letters
}

// peek returns only records of which the ledger knows that they have entered the topic.
func (r *round) peek(group string) (all []*record) {
	for partition := range r.partitionCount {
		page, err := r.b.Peek(r.topic, group, partition, 0, event.MaxPage)
		r.must(err)
		all = append(all, r.findAll(page)...)
	}
	if waiting := r.delayed; len(without(waiting, all...)) < len(waiting) {
		r.observeDelayed()
		r.check(sentOnce, len(r.delayed) < len(waiting), "one of %v is both delayed and in its partition", waiting)
		return r.peek(group)
	}
	return all
}

func (r *round) findAll(records []event.ConsumerRecord) (all []*record) {
	for _, c := range records {
		all = append(all, r.find(c.Payload))
	}
	return all
}

// newRecord returns a record with its payload. 120 bytes cover the key, the id and what a record counts besides.
func (r *round) newRecord() (*record, string) {
	name := r.newName("r")
	payload := name + strings.Repeat(".", pick(r.random, 0, 200))
	return &record{name: name, size: int64(len(payload)) + 120}, payload
}

func (r *round) drawID() string { return fmt.Sprint("id", r.names/20, "-", r.random.IntN(3)) }

func (r *round) send() {
	batch := make([]*record, pick(r.random, 1, 1, 3))
	items := make([]event.ProducerRecord, len(batch))
	hasDelay := false
	for i := range batch {
		p := &items[i]
		batch[i], p.Payload = r.newRecord()
		if p.Key = pick(r.random, "", "a", "a", "b", "c"); p.Key == "" {
			p.Partition = new(r.random.IntN(r.partitionCount))
		}
		if r.oneIn(3) {
			p.ID = r.drawID()
		}
		if r.oneIn(4) {
			hasDelay = true
			p.Delay = r.ticks(longestDelay)
			if p.ID != "" && r.oneIn(4) {
				p.Delay = 24 * time.Hour
			}
			p.Latest = p.ID != "" && len(batch) == 1 && !r.oneIn(3) && !r.mayEnterSoon(p.ID)
		}
	}
	receipts, err := r.sendItems(items)
	r.logCall("send %s: %v %v", describe(batch, items), receipts, err)
	isFull := errors.Is(err, broker.ErrFull)
	if isFull {
		r.observeDelayed() // a delayed record may have just entered its partition
	}
	r.sendEnded(batch, hasDelay, isFull)
	if isFull {
		return
	}
	r.must(err)
	for i, p := range items {
		batch[i].key = p.Key
		batch[i].id = p.ID
		batch[i].available = span{r.callFrom() + p.Delay.Milliseconds(), now() + 1 + p.Delay.Milliseconds()}
		r.sent(batch[i], p.Latest, receipts[i])
	}
}

// mayEnterSoon reports whether the id has a delayed record that may enter its partition during the next call. The
// result of a send with Latest would not say whether it has replaced that record.
func (r *round) mayEnterSoon(id string) bool {
	old := r.byID[id]
	return slices.Contains(r.delayed, old) && old.available.from < now()+time.Hour.Milliseconds()
}

func (r *round) sendItems(items []event.ProducerRecord) ([]event.Receipt, error) {
	if len(items) > 1 {
		return r.b.SendMany(r.t.Context(), r.topic, items, event.SendManyOptions{})
	}
	p := items[0]
	o := event.SendOptions{Key: p.Key, Partition: p.Partition, ID: p.ID, Delay: p.Delay, Latest: p.Latest}
	receipt, err := r.b.Send(r.t.Context(), r.topic, p.Payload, o)
	return []event.Receipt{receipt}, err
}

func describe(batch []*record, items []event.ProducerRecord) (text string) {
	for i, p := range items {
		text += fmt.Sprintf("{%v key=%s id=%s delay=%v latest=%t}", batch[i], p.Key, p.ID, p.Delay, p.Latest)
	}
	return text
}

func (r *round) publish() {
	published, payload := r.newRecord()
	partition := r.random.IntN(r.partitionCount)
	offset, err := r.b.Publish(r.topic, partition, payload)
	r.logCall("publish %v to %d: %d", published, partition, offset)
	r.must(err)
	if offset == event.Full {
		r.observeDelayed()
	}
	r.sendEnded([]*record{published}, false, offset == event.Full)
	if offset != event.Full {
		published.isPublished = true
		published.available = span{r.callFrom(), now() + 1}
		r.sent(published, false, event.Receipt{Partition: partition, Offset: offset})
	}
}

func (r *round) cancel() {
	id := r.drawID()
	isCancelled, err := r.b.Cancel(r.topic, id)
	r.logCall("cancel %s: %t", id, isCancelled)
	r.must(err)
	if !isCancelled {
		r.observeDelayed()
	}
	r.cancelled(id, isCancelled)
}
