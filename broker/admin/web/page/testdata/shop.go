// Shop fills a broker for the tests of the page. It prints a line when the broker is open, and then carries out and
// echoes the commands on standard input, until that ends. For a broker in memory, it serves the page, and the line is
// the link.
//
//	shop [--read-only] BROKER
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// hostile would run a script, hide text or turn it around, if it were not shown as text.
const hostile = "<img src=x onerror=alert(1)></script>\x1b[2J\u202etxet"

var b *event.Broker

var commands = map[string]func(){
	"stuck":   stuck,
	"trouble": trouble,
	"traffic": traffic,
	"outage":  outage,
	"poison":  poison,
	"replay":  replay,
	"close":   func() { _ = b.Close() },
	"reject":  func() { reject("payments", "ledger", 1, "card declined", event.SendOptions{}, "late") },
	"delete":  func() { must(b.DeleteTopic("payments")) },
	"hostile": func() {
		options := event.SendOptions{ID: hostile, Key: hostile, Headers: []event.Header{{Name: hostile, Value: hostile}}}
		reject("inbox", "reader", 1, hostile, options, hostile)
		reject("inbox", "reader", 1, "binary", event.SendOptions{}, "\xff\xfe")
		reject("inbox", "reader", 1, "long", event.SendOptions{}, fmt.Sprintf("%0100000d", 0))
	},
	"overdue": func() {
		group("reminders", "sender", 1)
		send("reminders", "call back", event.SendOptions{Time: ago(90), NotBefore: ago(30)})
	},
	"reminders": reminders,
	"cancel":    func() { must(b.Cancel("reminders", "call-2")) },
	"many": func() {
		for i := range 600 {
			topic := fmt.Sprintf("topic-%02d", i/20)
			group(topic, fmt.Sprintf("group-%03d", i), 1)
			send(topic, "x", event.SendOptions{Time: time.Now().Add(-time.Hour)})
		}
	},
	"whole": whole,
	"late":  late,
	"everywhere": func() {
		for i := range 40 {
			group(fmt.Sprintf("topic-%02d", i), "g", 1)
			send(fmt.Sprintf("topic-%02d", i), "x", event.SendOptions{ID: "order-17"})
		}
	},
	"ids": func() {
		group("orders", "billing", 1)
		for _, id := range []string{"id-0", "id-1", "id-2", "id-2 "} {
			send("orders", "a book", event.SendOptions{ID: id})
		}
	},
	"reasons": func() {
		reject("payments", "ledger", 1801, "HTTP 500", event.SendOptions{}, "x")
		reject("payments", "ledger", 1199, "HTTP 5001 fraud", event.SendOptions{}, "x")
	},
	"odd reasons": func() {
		for _, reason := range []string{"Bad  Input:\n\tline 2", "header\r\nmissing \x1b[0m", "", "other"} {
			reject("payments", "ledger", 1, reason, event.SendOptions{}, "x")
		}
	},
	"distinct": func() {
		for i := range 100_000 {
			reject("payments", "ledger", 1, fmt.Sprintf("order %06d is unknown", i), event.SendOptions{}, "x")
		}
	},
	"long names": func() {
		for i := range 4 {
			name := fmt.Sprint(strings.Repeat("a-long-name-", 5), i)
			text := strings.Repeat("a long text ", 40)
			reject(name, name, 1, text, event.SendOptions{}, text)
		}
	},
	"huge": func() {
		reject("big", "slow", 100_000, "timeout", event.SendOptions{}, "x")
		for range 1_000_000 {
			send("big", "x", event.SendOptions{})
		}
	},
}

func main() {
	readOnly := flag.Bool("read-only", false, "")
	flag.Parse()
	b = must(eventbroker.At(context.Background(), flag.Arg(0), eventbroker.Options{Binary: new(true), NoSync: true}))
	if flag.Arg(0) == "memory:" {
		page := must(web.NewHandler(b, web.Options{Title: "orders.db", ReadOnly: *readOnly}))
		listener := must(net.Listen("tcp", "127.0.0.1:0"))
		http.Handle("/ops/broker", page)
		go func() { panic(http.Serve(listener, nil)) }()
		fmt.Println(page.Link("http://" + listener.Addr().String() + "/ops/broker"))
	} else {
		fmt.Println("open")
	}
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		commands[lines.Text()]()
		fmt.Println(lines.Text())
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func send(topic, payload string, o event.SendOptions) {
	must(b.Send(context.Background(), topic, payload, o))
}

func group(topic, name string, partitions int) {
	must(b.Create(topic, partitions))
	must(b.CreateGroup(topic, name, event.ByPartition))
}

func join(topic, group, member string) *event.Consumer {
	consumer := must(must(b.Topic(topic)).Consumer(group, member))
	must(consumer.Join())
	return consumer
}

// settle lets the member take a record at the time, and settle it.
func settle(topic, group, member string, outcome event.Outcome, reason string, at time.Time) {
	record := must(join(topic, group, member).NextAt(nil, 1, at)).Records[0]
	must(b.SettleWith(topic, group, member, record.Settle(outcome), reason, at))
}

func reject(topic, name string, n int, reason string, o event.SendOptions, payload string) {
	const member = "web-1-977-c41d"
	group(topic, name, 1)
	consumer := join(topic, name, member)
	for range n {
		send(topic, payload, o)
		record := must(consumer.NextAt(nil, 1, ago(40))).Records[0]
		must(b.SettleWith(topic, name, member, record.Settle(event.Reject), reason, ago(40)))
	}
}

func ago(minutes time.Duration) time.Time { return time.Now().Add(-minutes * time.Minute) }

// stuck makes a hung handler, and a record that always fails.
func stuck() {
	group("orders", "billing", 4)
	must(b.Create("emails", 1))
	must(b.CreateGroup("emails", "sender", event.ByKey))
	must(b.JoinWith("emails", "sender", "mail-1-208-77be", event.Rules{Order: event.ByKey}))
	for i := range 120 {
		payload := fmt.Sprintf(`{"order": %d, "item": "yacht", "cents": 120000}`, 1041+i)
		send("orders", payload, event.SendOptions{Key: fmt.Sprint("customer-", 7+i), Time: ago(14)})
		send("emails", `{"to": "ada@example", "template": "welcome"}`, event.SendOptions{Key: "ada", Time: ago(9)})
	}
	must(join("orders", "billing", "web-2-4312-9f3a").NextAt(nil, 1, ago(12)))
	for range 17 {
		retry := must(b.NextAt("emails", "sender", "mail-1-208-77be", nil, 1, time.Now())).Records[0].Settle(event.Retry)
		must(b.SettleWith("emails", "sender", "mail-1-208-77be", retry, "smtp: 550 no such domain", time.Now()))
	}
}

// trouble is stuck, with a group without members, and dead letters.
func trouble() {
	stuck()
	group("orders", "archive", 4)
	for i := range 60 {
		reason := []string{"card declined", "card declined", "bank: connection refused"}[i%3]
		options := event.SendOptions{
			Key:     fmt.Sprint("customer-", i),
			Headers: []event.Header{{Name: "source", Value: "checkout"}},
			Time:    ago(41),
		}
		reject("payments", "ledger", 1, reason, options, fmt.Sprintf(`{"payment": %d, "cents": %d}`, 500+i, 990+i*250))
	}
}

// outage puts a record of each of three partitions into a back-off of an hour.
func outage() {
	group("orders", "billing", 3)
	for partition := range 3 {
		send("orders", "a book", event.SendOptions{Partition: &partition})
		settlement := must(join("orders", "billing", "web-1").NextAt(nil, 1, time.Now())).Records[0].Settle(event.Retry)
		settlement.Rest = time.Hour
		must(b.SettleWith("orders", "billing", "web-1", settlement, "no database", time.Now()))
	}
}

// poison lets two records of a group fail, each for its own reason. Another group has handled the first.
func poison() {
	must(b.Create("orders", 1))
	must(b.CreateGroup("orders", "billing", event.ByKey))
	must(b.CreateGroup("orders", "mail", event.ByPartition))
	must(b.JoinWith("orders", "billing", "web-1", event.Rules{Order: event.ByKey}))
	for i, reason := range []string{"no such currency", "bank: timeout"} {
		send("orders", "a book", event.SendOptions{ID: fmt.Sprint("order-", i), Key: fmt.Sprint("customer-", i)})
		for attempt := 1; attempt <= 3-i; attempt++ {
			record := must(b.NextAt("orders", "billing", "web-1", nil, 1, time.Now())).Records[0]
			settlement := record.Settle(event.Retry)
			if attempt == 3-i {
				settlement.Rest = time.Hour
			}
			must(b.SettleWith("orders", "billing", "web-1", settlement, reason, time.Now()))
		}
	}
	settle("orders", "mail", "mail-1", event.Ack, "", time.Now())
}

// whole puts a record of almost 1 MiB into each list. Its payload and its header end with the name of that list.
func whole() {
	group("big", "reader", 1)
	must(b.Retain("big", event.Retention{Duration: time.Hour}))
	for _, list := range []string{"history", "letters", "pending", "waiting", "delayed"} {
		o := event.SendOptions{
			Key:     "key of " + list,
			Headers: []event.Header{{Name: "trace", Value: strings.Repeat("h", 5000) + list}},
		}
		if list == "delayed" {
			o.Delay = time.Hour
		}
		send("big", strings.Repeat("<b>é ", 173_900)+fmt.Sprintf("%10s", list), o)
	}
	settle("big", "reader", "web-1", event.Ack, "", time.Now())
	settle("big", "reader", "web-1", event.Reject, "too long", time.Now())
	for range 2 {
		settle("big", "reader", "web-1", event.Retry, "too long", time.Now())
	}
}

// late lets the record order-17, which follows 3,000 others, wait for another cause in each group. The id order-1 is
// forgotten, but the history has its record.
func late() {
	must(b.Create("orders", 1))
	must(b.Retain("orders", event.Retention{Duration: time.Hour}))
	send("orders", "a cup", event.SendOptions{ID: "order-1"})
	must(b.Forget("orders", "order-1"))
	for range 3 {
		others := slices.Repeat([]event.ProducerRecord{{Payload: "x"}}, 1000)
		must(b.SendMany(context.Background(), "orders", others, event.SendManyOptions{}))
	}
	for _, name := range []string{"backoff", "key", "pause", "turn", "worker"} {
		must(b.CreateGroup("orders", name, event.ByKey, event.End))
		if name != "worker" {
			must(b.JoinWith("orders", name, "web-1", event.Rules{Order: event.ByKey}))
		}
	}
	send("orders", "a pen", event.SendOptions{ID: "order-16", Key: "ann"})
	o := event.SendOptions{ID: "order-17", Key: "ann", Time: ago(12)}
	o.Headers = []event.Header{{Name: "from", Value: "app"}}
	send("orders", "a book"+strings.Repeat(".", 1_000_000)+"the end", o)
	take := func(group string, done ...event.Settlement) *event.ConsumerRecord {
		return &must(b.NextAt("orders", group, "web-1", done, 1, ago(10))).Records[0]
	}
	take("key")
	retry := take("backoff", take("backoff").Settle(event.Ack)).Settle(event.Retry)
	retry.Rest = 150 * time.Minute
	must(b.SettleWith("orders", "backoff", "web-1", retry, "no bank", time.Now()))
	must(b.SettleWith("orders", "turn", "web-1", take("turn").Settle(event.Ack), "", time.Now()))
	must(b.Pause("orders", "pause"))
}

// replay moves a group back to yesterday's records.
func replay() {
	group("orders", "report", 1)
	must(b.Retain("orders", event.Retention{Duration: 7 * 24 * time.Hour, MaxBytes: 1e6}))
	for range 3 {
		send("orders", "a book", event.SendOptions{Time: ago(24 * 60)})
	}
	must(b.SeekTo("orders", "report", event.End))
	must(b.SeekTo("orders", "report", event.Oldest))
	join("orders", "report", "report-1")
}

// reminders delays 30 records. The first is overdue and has no id, and the last has a hostile id.
func reminders() {
	group("reminders", "sender", 2)
	send("reminders", "water the plants", event.SendOptions{Time: ago(90), NotBefore: ago(30)})
	for i := 1; i < 29; i++ {
		o := event.SendOptions{ID: fmt.Sprint("call-", i), Time: ago(20), Delay: time.Duration(2*i+1) * time.Hour / 2}
		send("reminders", fmt.Sprintf(`{"call": "customer-%d", "about": "the yacht"}`, i), o)
	}
	send("reminders", "last", event.SendOptions{ID: hostile + " +&#%\r\n", Delay: 100 * time.Hour})
}

// traffic sends records in waves, to a fast and a slow group.
func traffic() {
	must(b.Create("clicks", 8))
	for name, pause := range map[string]time.Duration{"counter": 0, "ranking": 12 * time.Millisecond} {
		must(b.Serve("clicks", name, func(_ context.Context, record *event.HeldRecord) error {
			time.Sleep(pause)
			if pause > 0 && record.Offset%9 == 0 && record.Attempt == 1 {
				return errors.New("cache: timeout")
			}
			return nil
		}, event.ServeOptions{OnError: func(*event.HeldRecord, error) {}}))
	}
	go func() {
		start := time.Now()
		for range time.Tick(100 * time.Millisecond) {
			for range int(8 + 6*math.Sin(time.Since(start).Seconds()/3)) {
				send("clicks", "click", event.SendOptions{})
			}
		}
	}()
}
