//go:build linux

package crash

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

const (
	topic     = "t"
	publisher = "publisher" // the role of a publisher; the role of a worker is the name of its group
	killer    = "killer"    // the key of a record that kills a worker in Go
)

// TestMain turns the test program into a publisher or a worker if its arguments are
//
//	program PATH NAME ROLE SYNC MAX-ATTEMPTS
//
// The programs in testdata take the last five, and do the same. Each runs until it is killed, and prints
// these lines, each with one write:
//
//	NAME ready               it has opened the file, and a worker has joined
//	NAME sent KEY N          a send has returned
//	NAME took KEY N          a handler has begun with the right payload
//	NAME settled KEY N       an acknowledgement or a rejection has returned true
//
// Any other output fails the test.
func TestMain(m *testing.M) {
	if len(os.Args) != 7 || os.Args[1] != "program" {
		os.Exit(m.Run())
	}
	path, name, role := os.Args[2], os.Args[3], os.Args[4]
	b, err := file.Open(path, file.Options{Sync: os.Args[5] == "true"})
	if err != nil {
		log.Fatal(name, ": ", err)
	}
	if role == publisher {
		log.Fatal(name, ": ", publish(b, name))
	}
	log.Fatal(name, ": ", work(b, name, role, os.Args[6]))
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

func publish(b *event.Broker, name string) error {
	fmt.Println(name, "ready")
	for n := 1; ; n++ {
		for _, key := range []string{name + "x", name + "y", name + "z"} {
			if _, err := b.Send(context.Background(), topic, payload(key, n), event.SendOptions{Key: key, Timeout: event.Forever}); err != nil {
				return err
			}
			fmt.Println(name, "sent", key, n)
		}
	}
}

func work(b *event.Broker, name, group, maxAttempts string) error {
	attempts, err := strconv.Atoi(maxAttempts)
	if err != nil {
		return err
	}
	s, err := b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
		key, n, settle := r.Key(), number(r.Payload), r.Ack
		if key == killer {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
			select {}
		}
		if r.Payload != payload(key, n) {
			return fmt.Errorf("%s got a wrong payload", name)
		}
		fmt.Println(name, "took", key, n)
		if isRejected(n) {
			settle = r.Reject
		}
		if !settle() {
			return fmt.Errorf("%s could not settle", name)
		}
		fmt.Println(name, "settled", key, n)
		return nil
	}, event.ServeOptions{Workers: 3, Member: name, MaxAttempts: attempts})
	if err != nil {
		return err
	}
	fmt.Println(name, "ready")
	return s.Wait(context.Background())
}
