package file

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

const sparseRecords = 3000

func sparsePayload(offset int64) string { return fmt.Sprintf("record %-93d", offset) }

func openSparseFile(t *testing.T, path string) (*event.Broker, *client) {
	tuned := small(&fakeDisk{})
	tuned.wrap = nil
	tuned.block = 2 << 10
	tuned.room = 16 << 10
	tuned.maxRoom = tuned.room
	return connect(t, path, Options{Capacity: sparseRecords, KafkaLimits: new(true)}, tuned)
}

// openSparse returns a file in which nine of ten dead letters are discarded.
func openSparse(t *testing.T, path string, beforeDiscard func(*client)) (*event.Broker, *client) {
	b, c := openSparseFile(t, path)
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	var discarded []int64
	for offset := range int64(sparseRecords) {
		must(b.Publish("t", 0, sparsePayload(offset)))
		r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
		must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Reject)}, 0, time.Now()))
		if offset%10 != 0 {
			discarded = append(discarded, r.Delivery)
		}
	}
	beforeDiscard(c)
	must(b.Discard("t", "g", discarded))
	return b, c
}

func (c *client) storedBytes() (bytes int64) {
	_ = c.lockedUntil(c.closing)(func() error {
		bytes = c.local.machine.Stored()
		return nil
	})
	return bytes
}

func TestRewrite_AQuietFileShrinks(t *testing.T) {
	path := tempPath(t)
	var before int64
	b, _ := openSparse(t, path, func(*client) { before = must(os.Stat(path)).Size() })
	eventually(t, "the file shrinks", func() bool { return must(os.Stat(path)).Size() < before/2 })
	left := must(b.Failures("t", "g"))
	require.Len(t, left, sparseRecords/10)
	for i, f := range left {
		assert.Equal(t, sparsePayload(int64(10*i)), f.Record.Payload)
	}
}

// FI-15
func TestRewrite_ShortDeadLettersDoNotKeepLongOnes(t *testing.T) {
	const blocks, blockSize = 500, 8 << 10
	tuned := small(&fakeDisk{})
	tuned.block = blockSize
	tuned.room = 1 << 20
	tuned.maxRoom = tuned.room
	tuned.delay = time.Hour // the test runs the rounds
	b, c := connect(t, tempPath(t), Options{KafkaLimits: new(true)}, tuned)
	must(b.Create("t", 1))
	must(b.Join("t", "g", "m"))
	var long []int64
	for i := range 4 * blocks {
		must(b.Publish("t", 0, strings.Repeat("x", 1+i%4/3*blockSize)))
		r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
		must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Reject)}, 0, time.Now()))
		if len(r.Payload) > 1 {
			long = append(long, r.Delivery)
		}
	}
	must(b.Discard("t", "g", long))

	var r rewriter
	for round, end := 0, int64(0); end != c.shared.end.Load(); round++ {
		require.Less(t, round, 100)
		end = c.shared.end.Load()
		require.NoError(t, r.rewrite(c))
	}
	assert.Less(t, c.storedBytes(), int64(blocks*blockSize/8))
	assert.Len(t, must(b.Failures("t", "g")), 3*blocks)
}

func TestRewrite_DamagedBlocksCauseNoEndlessCheckpoints(t *testing.T) {
	path := tempPath(t)
	b, _ := openSparse(t, path, func(c *client) { c.pinned.Store(true) }) // like a backup, this delays the rounds
	// An open file could reuse the space of an old copy. In a killed file, damage could pass for a torn checkpoint.
	require.NoError(t, b.Close())
	data := must(os.ReadFile(path))
	f := must(os.OpenFile(path, os.O_WRONLY, 0))
	defer func() { _ = f.Close() }()
	for offset := int64(0); offset < sparseRecords/2; offset += 5 {
		for at, rest := 0, data; bytes.Contains(rest, []byte(sparsePayload(offset))); rest = data[at:] {
			at += bytes.Index(rest, []byte(sparsePayload(offset))) + 1
			must(f.WriteAt([]byte("!"), int64(at)))
		}
	}

	_, c := openSparseFile(t, path)
	before := c.storedBytes()
	var r rewriter
	for round, end := 0, int64(0); end != c.shared.end.Load(); round++ {
		require.Less(t, round, 100)
		end = c.shared.end.Load()
		require.NoError(t, r.rewrite(c))
	}
	assert.Positive(t, r.stuck)
	assert.Less(t, c.storedBytes(), before*3/4)
}
