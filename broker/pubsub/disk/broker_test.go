package disk_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

const (
	kept     = "kept"  // a topic that keeps every message
	short    = "short" // a topic that keeps the last few
	few      = 5
	single   = "single" // a subscription of kept that may fail every fifth message
	group    = "group"  // a group of kept with two members
	attempts = 2
)

func init() {
	// Publishes and delivers messages, and prints each step.
	roles["publisher"] = func(args []string) {
		lanes := args[1] == "lanes"
		sync := args[2] == "true"
		journal := must(disk.OpenSmall(args[0], disk.Options{NoSync: !sync}, nil))
		options := pubsub.Options{MaxAttempts: attempts, Journal: journal}
		if lanes {
			options.Dispatcher = pubsub.Lanes
		}
		b := must(pubsub.New(options))
		must(b.CreateTopic(kept))
		must(b.CreateTopic(short, pubsub.Retain(few)))
		check(b.Subscribe(kept, single, printingHandler(single, !lanes)))
		for _, member := range []string{"one", "two"} {
			check(b.Subscribe(kept, member, printingHandler(group, false), pubsub.InGroup(group)))
		}
		for {
			for _, topic := range []string{kept, short} {
				printEvent("published", topic, must(b.Publish(topic, topic)))
			}
			must(b.Drain())
		}
	}
}

// printEvent prints a line with a single write, so that threads do not mix their
// lines.
func printEvent(event, name string, offset int64) {
	must(os.Stdout.Write(fmt.Appendln(nil, event, name, offset)))
}

func printingHandler(name string, fails bool) pubsub.Handler {
	return func(_ context.Context, m pubsub.Message) error {
		printEvent("began", name, m.Offset)
		defer printEvent("ended", name, m.Offset)
		if fails && m.Offset%5 == 0 {
			return errors.New("no")
		}
		return nil
	}
}

// progress is what a publisher has printed last for each name.
type progress struct {
	last    map[string]int64 // topic or subscription => offset
	running map[string]bool  // subscription => whether its handler was running
}

func (p progress) read(t *testing.T, lines *bufio.Scanner, many int) {
	for ; many != 0 && lines.Scan(); many-- {
		var event, name string
		var offset int64
		_, err := fmt.Sscan(lines.Text(), &event, &name, &offset)
		require.NoError(t, err)
		p.last[name] = offset
		p.running[name] = event == "began"
	}
}

// If a process is killed at any moment, the broker has every message whose
// offset was returned, and each subscription continues after its last confirmed
// message or at it (PS-15).
func TestKill_Broker(t *testing.T) {
	var path string
	var printed progress
	for round := range rounds(t, 8) {
		mode := []string{"synchronous", "lanes"}[round/4%2]
		if round%4 == 0 {
			path = newPath(t)
			printed = newProgress()
		}
		p := start(t, roleCommand(t, "publisher", path, mode, fmt.Sprint(round%4 == 1)))
		lines := bufio.NewScanner(p.output)
		printed.read(t, lines, rand.IntN(2)*rand.IntN(1000))
		require.NoError(t, p.Process.Kill())
		printed.read(t, lines, -1)
		_ = p.Wait()
		printed.verify(t, path, mode == "synchronous")
	}
}

func newProgress() progress { return progress{map[string]int64{}, map[string]bool{}} }

func (p progress) verify(t *testing.T, path string, failing bool) {
	b, err := pubsub.New(pubsub.Options{Journal: open(t, path, disk.Options{})})
	require.NoError(t, err)
	for topic, retain := range map[string]int64{kept: 1 << 40, short: few} {
		last, published := p.last[topic]
		if published {
			messages := readBack(t, b, topic, retain)
			require.GreaterOrEqual(t, messages[len(messages)-1].Offset, last, "of %s", topic)
			require.LessOrEqual(t, messages[len(messages)-1].Offset, last+1, "of %s", topic)
			// Otherwise two kills in a row, each between a publish and its line, would add up.
			p.last[topic] = messages[len(messages)-1].Offset
		}
	}
	p.checkOffset(t, b, single, single)
	if failing && p.last[single] > 0 {
		deadLetters, err := b.DeadLetters(kept, single)
		require.NoError(t, err)
		require.Len(t, deadLetters, int(must(b.Offset(kept, single))+4)/5, "one in five")
		require.Equal(t, pubsub.DeadLetter{Topic: "kept", Offset: 0, Payload: kept, Attempts: attempts, Error: "no"},
			deadLetters[0])
	}
	if _, served := p.last[group]; served {
		require.NoError(t, b.Subscribe(kept, "one", printingHandler(group, false), pubsub.InGroup(group)))
		p.checkOffset(t, b, group, "one")
	}
	require.NoError(t, b.Close())
}

// checkOffset checks that the subscription continues where the publisher was.
func (p progress) checkOffset(t *testing.T, b *pubsub.Broker, name, subscription string) {
	last, served := p.last[name]
	if !served {
		return
	}
	offset, err := b.Offset(kept, subscription)
	require.NoError(t, err)
	require.GreaterOrEqual(t, offset, last, name)
	if p.running[name] {
		require.Equal(t, last, offset, "%s skipped a message that it did not confirm", name)
	}
	require.LessOrEqual(t, offset, last+1, name)
}

// readBack returns the messages of a topic. It subscribes to read them.
func readBack(t *testing.T, b *pubsub.Broker, topic string, retain int64) []pubsub.Message {
	var messages []pubsub.Message
	require.NoError(t, b.Subscribe(topic, "reader", func(_ context.Context, m pubsub.Message) error {
		messages = append(messages, m)
		return nil
	}))
	end, err := b.Offset(topic, "reader")
	require.NoError(t, err)
	first := max(0, end-retain)
	require.True(t, must(b.Seek(topic, "reader", first)))
	must(b.Drain())
	require.Len(t, messages, int(end-first))
	for i, m := range messages {
		require.Equal(t, first+int64(i), m.Offset)
	}
	require.True(t, must(b.Unsubscribe(topic, "reader")))
	return messages
}

// A broker refuses a file whose payloads its options do not allow.
func TestBroker_MissingBinary(t *testing.T) {
	path := newPath(t)
	b := must(pubsub.New(pubsub.Options{Binary: true, Journal: open(t, path, disk.Options{})}))
	must(b.CreateTopic("a.b"))
	must(b.Publish("a.b", "\xff"))
	require.NoError(t, b.Close())

	journal := open(t, path, disk.Options{})
	_, err := pubsub.New(pubsub.Options{Journal: journal})
	require.Equal(t, "binary", argumentOf(err))
	require.NoError(t, must(pubsub.New(pubsub.Options{Binary: true, Journal: journal})).Close())
}
