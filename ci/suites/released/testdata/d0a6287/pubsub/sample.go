//go:build ignore

// This program wrote the samples in this folder. Run it in a checkout of d0a6287:
//
//	go build -o sample sample.go
//	./sample closed closed.db; ./sample killed killed.db
//	for name in closed killed; do gzip -9nk $name.db; ./sample read $name.db > $name.txt; done
//
// Each line of the text files has a call on the sample, and what d0a6287 answered.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func newBroker(journal engine.Journal) *pubsub.Broker {
	return must(pubsub.New(pubsub.Options{Journal: journal, MaxAttempts: 5, MaxPayload: 8192, Binary: true, KafkaLimits: true}))
}

func subscribe(b *pubsub.Broker, topic, name string, handler pubsub.Handler) error {
	if group, _, member := strings.Cut(name, "_"); member {
		return b.Subscribe(topic, name, handler, pubsub.InGroup(group))
	}
	return b.Subscribe(topic, name, handler)
}

func write(path string, kill bool) {
	b := newBroker(must(disk.Open(path, disk.Options{Sync: kill})))
	failing := map[string]func(pubsub.Message) bool{}
	join := func(topic, name string, fails func(pubsub.Message) bool) {
		failing[name] = fails
		check(subscribe(b, topic, name, func(_ context.Context, m pubsub.Message) error {
			if failing[name](m) {
				return fmt.Errorf("%s: no route für %d", name, m.Offset)
			}
			return nil
		}))
	}
	publish := func(topic string, payloads ...string) {
		for _, payload := range payloads {
			must(b.Publish(topic, payload))
		}
	}
	drain := func(times int) {
		for range times {
			must(b.Drain())
		}
	}
	never := func(pubsub.Message) bool { return false }
	always := func(pubsub.Message) bool { return true }
	odd := func(m pubsub.Message) bool { return m.Offset%2 == 1 }

	must(b.CreateTopic("orders"))
	must(b.CreateTopic("metrics", pubsub.Retain(40)))
	must(b.CreateTopic("empty", pubsub.Retain(7)))
	must(b.CreateTopic("files.raw"))
	join("orders", "billing", never)
	join("orders", "email", odd)
	join("orders", "audit", odd)
	join("orders", "stock", odd)
	join("orders", "pack_1", odd)
	join("orders", "pack_2", odd)
	join("orders", "pack", never) // has the name of the group
	join("orders", "gone", always)
	join("metrics", "chart", always)
	join("empty", "idle", never)
	join("files.raw", "archive", odd)
	publish("orders", "a book", "", "zwölf Äpfel", "a\x00b\n\"c\"", "a lamp", "日本語 🙂", "a desk", "a pen")
	publish("files.raw", "short", strings.Repeat("long ", 900), "\xff\x00\xfe", "\x89PNG\r\n\x1a\n")
	publish("metrics", "first", "second")
	drain(25) // every failing message becomes a dead letter
	must(b.Unsubscribe("orders", "gone"))

	// stock has finished a redelivery, in which one letter failed again.
	must(b.Redeliver("orders", "stock"))
	failing["stock"] = func(m pubsub.Message) bool { return m.Offset == 3 }
	drain(6)

	// email is in the middle of a redelivery, and has a new dead letter.
	must(b.Redeliver("orders", "email"))
	drain(4)

	// chart has lost messages, and has failed on its next one.
	for i := range 60 {
		publish("metrics", fmt.Sprintf("load %d %s", i, strings.Repeat(".", 90)))
	}
	drain(1)

	// The group has failed on the first letter of a redelivery.
	must(b.Redeliver("orders", "pack_1"))
	drain(2)

	// audit has not begun its redelivery.
	must(b.Redeliver("orders", "audit"))
	must(b.Seek("orders", "billing", 6))
	publish("orders", "a chair", "a cup")
	if kill { // dies in a redelivery, after a confirmation
		failing["audit"] = func(m pubsub.Message) bool {
			if m.Offset == 3 {
				check(syscall.Kill(os.Getpid(), syscall.SIGKILL))
				select {}
			}
			return false
		}
		drain(1)
	}
	check(b.Close())
}

// preloaded is a journal whose state was read before the broker asks for it.
type preloaded struct {
	engine.Journal
	kept []engine.KeptTopic
}

func (p preloaded) Load() ([]engine.KeptTopic, error) { return p.kept, nil }

func read(path string) {
	subscriptions := [][2]string{
		{"orders", "billing"}, {"orders", "email"}, {"orders", "audit"}, {"orders", "stock"}, {"orders", "pack_1"},
		{"orders", "pack_2"}, {"orders", "pack"}, {"metrics", "chart"}, {"empty", "idle"}, {"files.raw", "archive"},
	}
	var b *pubsub.Broker
	var kept []engine.KeptTopic
	var verdict error
	var deliveries []string
	say := func(call string, answer ...any) { fmt.Printf("%s => %q\n", call, fmt.Sprint(answer...)) }
	open := func() {
		if b != nil {
			check(b.Close())
		}
		journal := must(disk.Open(path, disk.Options{}))
		kept = must(journal.Load())
		b = newBroker(preloaded{journal, kept})
		var topics []string
		for _, t := range kept {
			var cursors []engine.CursorID
			for _, c := range t.Cursors {
				cursors = append(cursors, c.ID)
			}
			topics = append(topics, fmt.Sprintf("%s retain %d from %d has %d %v", t.Name, t.Options.Retain, t.Earliest, len(t.Payloads), cursors))
		}
		say("open", topics)
	}
	join := func() {
		for _, s := range subscriptions {
			say("subscribe "+s[0]+" "+s[1], subscribe(b, s[0], s[1], func(_ context.Context, m pubsub.Message) error {
				deliveries = append(deliveries, fmt.Sprintf("%s %s %d (%s) attempt %d", s[1], m.Topic, m.Offset, m.Payload, m.Attempt))
				return verdict
			}))
		}
	}
	show := func() {
		for _, s := range append(subscriptions, [2]string{"orders", "gone"}) {
			status := must(b.Status(s[0], s[1]))
			text := fmt.Sprintf("next %d attempts %d lost %d", status.Offset, status.Attempts, status.Lost)
			for _, l := range must(b.DeadLetters(s[0], s[1])) {
				text += fmt.Sprintf("; dead %d (%s) attempts %d (%s)", l.Offset, l.Payload, l.Attempts, l.Error)
			}
			say("show "+s[0]+" "+s[1], text)
		}
	}
	drain := func(call string, result error) {
		verdict, deliveries = result, nil
		confirmed := must(b.Drain())
		say(call, confirmed, deliveries)
	}

	open()
	for _, t := range kept {
		say("payloads "+t.Name, strings.Join(t.Payloads, "|"))
	}
	show()
	open()
	join()
	show()
	drain("fail", errors.New("failed"))
	open()
	join()
	drain("fail", errors.New("failed"))
	show()
	drain("confirm", nil)
	for _, s := range subscriptions {
		say("redeliver "+s[0]+" "+s[1], must(b.Redeliver(s[0], s[1])))
	}
	for _, t := range kept {
		say("publish "+t.Name+" new", must(b.Publish(t.Name, "new")))
	}
	drain("fail", errors.New("failed"))
	open()
	join()
	drain("confirm", nil)
	show()
	check(b.Close())
}

func main() {
	if os.Args[1] == "read" {
		read(os.Args[2])
	} else {
		write(os.Args[2], os.Args[1] == "killed")
	}
}
