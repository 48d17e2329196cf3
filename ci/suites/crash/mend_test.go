//go:build linux || darwin || windows

package crash

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/require"
)

// Each billed group gets all orders.
var billedGroups = []string{"a", byKey}

// The test kills a buyer, which sends orders, the worker of each group, and a mender, which rejects records, frees ids
// and ends delays.
func TestMending_SurvivesKillsWithCheckpoints(t *testing.T) {
	t.Setenv(switches, "small")
	began := time.Now()
	r := newRig(t, t.TempDir(), 1_000_000, billedGroups...)
	l := newOrderLedger(r.ledger)
	jobs := []*job{{task: task{Role: "buyer", Key: "orders"}}, {task: task{Role: "mender"}}}
	for _, group := range billedGroups {
		jobs = append(jobs, &job{task: task{Role: "biller", Key: group}})
	}
	for _, j := range jobs {
		j.lines = 50
	}
	kills := r.killJobs(jobs, 100*rounds(t))
	r.kill(jobs[0].process)

	b := r.connect()
	r.await(func() error {
		status := must(b.Inspect(topic))
		return expect(status.Delayed+status.Groups[0].Lag+status.Groups[1].Lag == 0, "orders are left")
	})
	r.kill(r.running...)
	for _, group := range billedGroups {
		l.balance(group, allFailures(b, group))
	}
	r.check()
	require.NotEmpty(t, l.targets)
	fmt.Printf("%s: %d kills in %v; %d orders, %d rejections\n",
		t.Name(), kills, time.Since(began).Round(time.Second), len(l.orders), len(l.targets))
}

func allFailures(b *event.Broker, group string) (all []event.Failure) {
	for after := int64(0); ; after = all[len(all)-1].Record.Delivery {
		page := must(b.FailuresAfter(topic, group, after, event.MaxPage))
		if len(page) == 0 {
			return all
		}
		all = append(all, page...)
	}
}

// isPoison reports whether every attempt of the order with this id fails.
func isPoison(id string) bool { return must(strconv.Atoi(id))%20 == 1 }

// buy is a buyer. It sends no id twice, and delays some orders until after the test.
func (t task) buy(b *event.Broker) error {
	for n := t.Done + 1; ; n++ {
		fmt.Println(t.Name, "sent", t.Key, n) // first, so that no id is used twice
		o := event.SendOptions{ID: fmt.Sprint(n), Key: fmt.Sprint(n % 7)}
		if chance(20) {
			o.Delay = 24 * time.Hour
		}
		must(b.Send(context.Background(), topic, "order", o))
		worstPoint()
		fmt.Println(t.Name, "ordered", n)
		time.Sleep(rand.N(2 * time.Millisecond))
	}
}

// bill is the worker of a group.
func (t task) bill(b *event.Broker) error {
	return t.serve(b, topic, t.Key, func(_ context.Context, r *event.HeldRecord) error {
		worstPoint()
		if isPoison(r.ID()) {
			r.RetryAfter(time.Hour, "")
			return nil
		}
		fmt.Println(t.Name, "bills", t.Key, r.ID(), t.Name)
		return nil
	})
}

// mend is a mender. It rejects all poison, and a few other records while they are in flight.
func (t task) mend(b *event.Broker) error {
	for ; ; time.Sleep(rand.N(4 * time.Millisecond)) {
		group := pick(billedGroups)
		for _, p := range must(b.Pending(topic, group, 8)) {
			if id := p.Record.ID(); isPoison(id) || chance(5) {
				fmt.Println(t.Name, "rejects", group, id)
				if chance(50) {
					must(b.RejectID(topic, group, id))
				} else {
					must(b.Reject(topic, group, p.Record.Partition, p.Record.Offset))
				}
			} else if chance(30) {
				must(b.Forget(topic, id))
			}
		}
		for _, d := range must(b.Delayed(topic, time.Time{}, 0, 1)) {
			must(b.EndDelay(topic, d.Record.ID()))
		}
		if chance(20) {
			must(b.EndDelays(topic))
		}
		worstPoint()
		id := max(must(b.Inspect(topic)).Sent-rand.N[int64](20), 1)
		for _, g := range must(b.Find(topic, fmt.Sprint(id))).Groups {
			fmt.Println(t.Name, "finds", g.Name, id, g.State)
		}
	}
}

// An orderLedger checks that a rejection ends its record, and touches no other.
type orderLedger struct {
	*ledger
	orders  []string          // ids of the sends that have returned
	billers map[stream]string // a group and an id => the last worker that has billed the order
	targets map[stream]bool   // of rejections
}

func newOrderLedger(common *ledger) *orderLedger {
	l := &orderLedger{ledger: common, billers: map[stream]string{}, targets: map[stream]bool{}}
	l.verbs = map[string]func([]string){
		"ordered": func(words []string) { l.orders = append(l.orders, words[0]) },
		"rejects": func(words []string) { l.targets[stream{words[0], words[1]}] = true },
		"bills": func(words []string) {
			order := stream{words[0], words[1]}
			if last, isBilled := l.billers[order]; isBilled && (last == words[2] || !l.accounts[last].doomed) {
				l.complain("repeated: %s billed %v after the living %s", words[2], order, last)
			}
			l.billers[order] = words[2]
		},
		"finds": func(words []string) {
			if order := (stream{words[0], words[1]}); words[2] == "handled" && l.billers[order] == "" {
				l.complain("invented: find says that %v is handled", order)
			}
		},
	}
	return l
}

// balance checks an idle group: each order is billed or a dead letter, and only a rejection has made a dead letter.
func (l *orderLedger) balance(group string, failures []event.Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isDead := map[string]bool{}
	for _, f := range failures {
		id := f.Record.ID()
		if isDead[id] || !l.targets[stream{group, id}] {
			l.complain("invented: group %s has a dead letter of %s", group, id)
		}
		isDead[id] = true
	}
	for _, id := range l.orders {
		if !isDead[id] && l.billers[stream{group, id}] == "" {
			l.complain("lost: group %s has not got %s", group, id)
		}
	}
}
