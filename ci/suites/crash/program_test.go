//go:build linux || darwin || windows

package crash

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

const (
	topic     = "t"
	publisher = "publisher" // the role of a publisher; the role of a worker is the name of its group
	delayer   = "delayer"   // the role of a publisher in Go that delays its records
	byKey     = "by-key"    // the group that is ordered by key; its workers are in Go or Python
	killer    = "killer"    // the key of a record that kills a worker in Go

	handlers = 3 // of each worker
)

// The values of the argument SYNC.
const (
	syncOff   = "false"
	syncAll   = "true"
	syncSends = "sends"
)

// TestMain turns the test program into a publisher or a worker if its arguments are
//
//	program PATH NAME ROLE SYNC MAX-ATTEMPTS PREFETCH
//
// The programs in testdata take the last six, and do the same. Each runs until it is killed, and prints
// these lines, each with one write:
//
//	NAME ready               it has opened the file, and a worker has joined
//	NAME sent KEY N          a send has returned
//	NAME took KEY N          a handler has begun with the right payload
//	NAME settled KEY N       an acknowledgement or a rejection has returned true
//
// Any other output fails the test, except the warning about a busy file. With prefetch, a handler acknowledges by
// returning, so that the acknowledgement may wait (SV-24), and reports only its rejections as settled.
//
// A worker in Go also ends at the end of its input, when its handlers have finished. Before the killer record kills it,
// it prints "NAME holds N" with the number of its records in flight.
//
// With the arguments "task JSON", the test program runs a [task].
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "task" {
		log.Fatal(runTask(os.Args[2]))
	}
	if len(os.Args) != 8 || os.Args[1] != "program" {
		os.Exit(m.Run())
	}
	path, name, role := os.Args[2], os.Args[3], os.Args[4]
	o := file.Options{Timeout: longTimeout, Sync: os.Args[5] == syncAll, NoSync: os.Args[5] == syncOff}
	b, err := file.Open(path, o)
	if err != nil {
		log.Fatal(name, ": ", err)
	}
	if role == publisher || role == delayer {
		log.Fatal(name, ": ", publish(b, name, role == delayer))
	}
	if err := work(b, name, role, must(strconv.Atoi(os.Args[6])), must(strconv.Atoi(os.Args[7]))); err != nil {
		log.Fatal(name, ": ", err)
	}
}

// killSelf kills this process, and never returns.
func killSelf() {
	self, _ := os.FindProcess(os.Getpid())
	kill(self)
	select {}
}

func orderOf(group string) event.Order {
	if strings.HasSuffix(group, byKey) {
		return event.ByKey
	}
	return event.ByPartition
}

// delay makes the record due soon. Its time tells the worker when that is.
func delay(o *event.SendOptions) {
	o.NotBefore = time.Now().Add(100 * time.Millisecond)
	o.Time = o.NotBefore
}

// payload returns the payload of the nth record of a key, counted from 1. Some take many pages.
func payload(key string, n int) string {
	words := 1 + n%20
	if n%64 == 0 {
		words = 3000
	}
	return strings.Repeat(fmt.Sprintf("%d %s ", n, key), words)
}

// isRejected reports whether workers make a dead letter of the nth record of a key.
func isRejected(n int) bool { return n%16 == 2 && n < 100 }

// number returns the n of a payload, or 0.
func number(payload string) int {
	word, _, _ := strings.Cut(payload, " ")
	n, _ := strconv.Atoi(word)
	return n
}

func publish(b *event.Broker, name string, delays bool) error {
	fmt.Println(name, "ready")
	for n := 1; ; n++ {
		for _, key := range []string{name + "x", name + "y", name + "z"} {
			o := event.SendOptions{Key: key, Timeout: event.Forever}
			if delays {
				delay(&o)
			}
			_, err := b.Send(context.Background(), topic, payload(key, n), o)
			for ; delays && errors.Is(err, broker.ErrFull); time.Sleep(time.Millisecond) { // such a send does not wait for room
				_, err = b.Send(context.Background(), topic, payload(key, n), o)
			}
			if err != nil {
				return err
			}
			fmt.Println(name, "sent", key, n)
		}
	}
}

// inFlight counts the records that a member has in flight. More records than handlers prove that some are ahead.
func inFlight(b *event.Broker, group, member string) (records int) {
	for _, p := range must(b.Pending(topic, group, event.MaxPage)) {
		if p.Member == member {
			records++
		}
	}
	return records
}

func work(b *event.Broker, name, group string, attempts, prefetch int) error {
	terminated, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		_, _ = io.Copy(io.Discard, os.Stdin)
	}()
	s, err := b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
		key, n, settle := r.Key(), number(r.Payload), r.Ack
		if key == killer {
			fmt.Println(name, "holds", inFlight(b, group, name))
			killSelf()
		}
		if r.Payload != payload(key, n) {
			return fmt.Errorf("%s got a wrong payload", name)
		}
		if early := time.Until(r.Time()); early > 0 {
			return fmt.Errorf("%s got a record %v early", name, early)
		}
		// Some records fail once or take long. If the next record of the key does not wait, it overtakes them.
		if group == byKey && n%32 == 5 && r.Attempt == 1 && attempts > 1 {
			r.RetryBecause("")
			return nil
		}
		if group == byKey && n%32 == 7 {
			time.Sleep(time.Millisecond)
		}
		fmt.Println(name, "took", key, n)
		if isRejected(n) {
			settle = func() bool { return r.RejectBecause("as planned") }
		} else if prefetch > 0 {
			return nil
		}
		if !settle() {
			return fmt.Errorf("%s could not settle", name)
		}
		fmt.Println(name, "settled", key, n)
		return nil
	}, event.ServeOptions{
		Workers:     handlers,
		Order:       orderOf(group),
		Member:      name,
		MaxAttempts: attempts,
		Backoff:     time.Millisecond,
		Prefetch:    prefetch,
	})
	if err != nil {
		return err
	}
	fmt.Println(name, "ready")
	if err := s.Wait(terminated); terminated.Err() == nil {
		return err
	}
	return s.Close()
}
