package disk_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// openBroker returns a broker with one attempt, and with the topic t, which has this retain.
func openBroker(j *disk.Journal, retain int) *pubsub.Broker {
	b := must(pubsub.New(pubsub.Options{MaxAttempts: 1, Journal: j}))
	must(b.CreateTopic("t", pubsub.Retain(retain)))
	return b
}

func openQuickly(t *testing.T, path string) *disk.Journal {
	return open(t, path, disk.Options{NoSync: true})
}

func accept(context.Context, pubsub.Message) error { return nil }

func refuse(context.Context, pubsub.Message) error { return errors.New("no") }

func publishMany(b *pubsub.Broker, messages int) {
	for range messages {
		must(b.Publish("t", "x"))
	}
}

func logLength(b *pubsub.Broker) int { return len(must(b.State())[0].Payloads) }

func TestKeep_HoldsABurstAcrossARestartAKillAndABackup(t *testing.T) {
	quiet(t)
	burst, retain := 20_000, 1000
	if testing.Short() {
		burst = 2000
	}
	path, killed, backup := newPath(t), newPath(t), newPath(t)
	b := openBroker(openQuickly(t, path), retain)
	check(b.Subscribe("t", "a", accept))
	publishMany(b, burst/2)
	require.NoError(t, b.Close())

	j := openQuickly(t, path)
	b = openBroker(j, retain)
	publishMany(b, burst/2) // the subscription has no handler yet
	require.NoError(t, disk.Backup(b, backup))
	j.AwaitCompaction()
	check(os.WriteFile(killed, must(os.ReadFile(path)), 0o600)) // as a killed process leaves the file
	require.NoError(t, b.Close())

	for _, path := range []string{path, killed, backup} {
		b := openBroker(openQuickly(t, path), retain)
		check(b.Subscribe("t", "a", accept))
		assert.Equal(t, burst, must(b.Drain()))
		assert.Equal(t, retain, logLength(b))
		require.NoError(t, b.Close())

		j := openQuickly(t, path)
		b = openBroker(j, retain)
		assert.Equal(t, retain, logLength(b))
		publishMany(b, 1)
		assert.Len(t, must(j.Load())[0].Payloads, retain, "the next message removes the released ones from the file")
		require.NoError(t, b.Close())
	}
}

func TestKeep_WhatHoldsAfterARestart(t *testing.T) {
	quiet(t)
	group := pubsub.InGroup("g")
	for name, test := range map[string]struct {
		options []pubsub.SubscribeOption
		leaves  bool
		kept    int
	}{
		"a subscription":          {kept: 10},
		"a group":                 {options: []pubsub.SubscribeOption{group}, kept: 10},
		"a group without members": {options: []pubsub.SubscribeOption{group}, leaves: true, kept: 2},
		"another policy":          {options: []pubsub.SubscribeOption{pubsub.WithPolicy(pubsub.Drop)}, kept: 2},
	} {
		path := newPath(t)
		b := openBroker(openQuickly(t, path), 2)
		check(b.Subscribe("t", "a", accept, test.options...))
		if test.leaves {
			must(b.Unsubscribe("t", "a"))
		}
		require.NoError(t, b.Close())

		b = openBroker(openQuickly(t, path), 2)
		publishMany(b, 10)
		assert.Equal(t, test.kept, logLength(b), name)
		check(b.Subscribe("t", "a", accept, test.options...))
		assert.Equal(t, test.kept, must(b.Drain()), name)
		assert.EqualValues(t, 10-test.kept, must(b.Status("t", "a")).Lost, name)
		require.NoError(t, b.Close())
	}
}

// fillDisk publishes until the disk is full, and returns the number of messages. It drains after each if told to.
func fillDisk(t *testing.T, b *pubsub.Broker, drains bool) (messages int) {
	for ; ; messages++ {
		if _, err := b.Publish("t", strings.Repeat("-", 200)); err != nil {
			require.ErrorIs(t, err, broker.ErrDiskFull)
			return messages
		}
		if drains {
			if _, err := b.Drain(); err != nil {
				require.ErrorIs(t, err, broker.ErrDiskFull)
				return messages
			}
		}
	}
}

func TestKeep_ReleasedMessagesMakeRoomOnAFullDisk(t *testing.T) {
	b := openBroker(must(diskOf(100_000).openSmall(newPath(t), disk.Options{})), 2)
	check(b.Subscribe("t", "a", accept))
	held := fillDisk(t, b, false)
	assert.Equal(t, held, must(b.Drain()))
	assert.Equal(t, held, fillDisk(t, b, false))
	require.NoError(t, b.Close())
}

func TestDiscard_MakesRoomOnAFullDisk(t *testing.T) {
	quiet(t)
	b := openBroker(must(diskOf(100_000).openSmall(newPath(t), disk.Options{})), 1)
	check(b.Subscribe("t", "a", refuse))
	for range 3 {
		require.Greater(t, fillDisk(t, b, true), 100)
		assert.Greater(t, must(b.Discard("t", "a")), 100)
	}
	require.NoError(t, b.Close())
}

func TestDiscard_ManyLetters(t *testing.T) {
	quiet(t)
	letters := 100_000
	if testing.Short() {
		letters = 1000
	}
	source := must(pubsub.New(pubsub.Options{MaxAttempts: 1}))
	must(source.CreateTopic("t", pubsub.Retain(1)))
	check(source.Subscribe("t", "a", refuse))
	publishMany(source, letters)
	must(source.Drain())
	path := newPath(t)
	require.NoError(t, errors.Join(disk.Backup(source, path), source.Close()))

	for _, want := range []int{letters, 0} {
		b := openBroker(openQuickly(t, path), 1)
		assert.Equal(t, want, must(b.Discard("t", "a")))
		assert.Empty(t, must(b.DeadLetters("t", "a")))
		require.NoError(t, b.Close())
	}
	assert.Less(t, sizeOf(path), int64(8<<20), "the file shrinks to the size that a small state may have")
}

func TestBroker_KeepsTheLongestMessageAsADeadLetter(t *testing.T) {
	quiet(t)
	path, payload := newPath(t), strings.Repeat("x", broker.MaxMaxPayload)
	b := openBroker(openQuickly(t, path), 1)
	check(b.Subscribe("t", "a", refuse))
	must(b.Publish("t", payload))
	must(b.Drain())
	must(b.Publish("t", payload))
	require.NoError(t, b.Close())

	b = openBroker(openQuickly(t, path), 1)
	var got []int
	check(b.Subscribe("t", "a", func(_ context.Context, m pubsub.Message) error {
		got = append(got, len(m.Payload))
		return nil
	}))
	must(b.Redeliver("t", "a"))
	must(b.Drain())
	assert.Equal(t, []int{len(payload), len(payload)}, got)
	require.NoError(t, b.Close())
}

// No later message tells the journal what to remove.
func TestKeep_ReleasesTheMessagesOfAQuietTopic(t *testing.T) {
	quiet(t)
	for name, release := range map[string]func(*pubsub.Broker){
		"drain":       func(b *pubsub.Broker) { must(b.Drain()) },
		"unsubscribe": func(b *pubsub.Broker) { must(b.Unsubscribe("t", "a")) },
	} {
		path := newPath(t)
		j := openQuickly(t, path)
		b := openBroker(j, 1)
		check(errors.Join(b.Subscribe("t", "a", accept), b.Subscribe("t", "b", accept)))
		publishMany(b, 10)
		must(b.Seek("t", "b", 10))
		assert.Len(t, must(j.Load())[0].Payloads, 10, name)
		release(b)
		assert.Len(t, must(j.Load())[0].Payloads, 1, name)
		require.NoError(t, b.Close())
		j = openQuickly(t, path)
		assert.Len(t, must(j.Load())[0].Payloads, 1, name)
		require.NoError(t, j.Close())
	}
}
