package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"

	"github.com/eventbroker/eventbroker/broker/event"
)

// keyCount is how many keys are compared (EX-16).
const keyCount = 10_000

// A key is the key of a record for a topic with this number of partitions.
type key struct {
	bytes      string
	partitions int
}

// drawKeys returns distinct keys of 1 to 40 bytes. Every call returns the same keys.
func drawKeys() (keys []key) {
	random := rand.NewChaCha8([32]byte{})
	for seen := map[string]bool{}; len(keys) < keyCount; {
		data := make([]byte, 1+random.Uint64()%40)
		_, _ = random.Read(data)
		if !seen[string(data)] {
			seen[string(data)] = true
			keys = append(keys, key{string(data), 2 + len(keys)%(event.MaxPartitions-1)})
		}
	}
	return keys
}

// partition returns the partition that the broker chooses for the key, or its error.
func (k key) partition() string {
	b, _ := event.New(1, event.Options{Binary: true})
	_, _ = b.Create("t", k.partitions)
	sent, err := b.Send(context.Background(), "t", "", event.SendOptions{Key: k.bytes})
	if err != nil {
		return err.Error()
	}
	return strconv.Itoa(sent.Partition)
}

// keys returns an error for the first key for which Kafka chooses another partition.
func (c *comparison) keys() error {
	for _, k := range drawKeys() {
		fields, err := c.next("key", text(k.bytes), 3)
		if err != nil {
			return err
		}
		if ours := k.partition(); fields[2] != ours {
			return fmt.Errorf("key %x with %d partitions: Kafka chooses %s, and we choose %s", k.bytes, k.partitions, fields[2], ours)
		}
	}
	return nil
}
