package natscluster

import (
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"strings"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An interruptedStream calls before at the start of each Tail.
type interruptedStream struct {
	jetstream.Stream
	before func()
}

func (s interruptedStream) CreatePushConsumer(
	ctx context.Context, c jetstream.ConsumerConfig,
) (jetstream.PushConsumer, error) {
	s.before()
	return s.Stream.CreatePushConsumer(ctx, c)
}

func saveWithChecksum(t *testing.T, l *streamLog, through uint64) {
	data := fmt.Append(nil, "state ", through)
	save(t, l, through, string(binary.LittleEndian.AppendUint32(data, crc32.ChecksumIEEE(data))))
}

// Each attempt loses what it is about to read: the entries and the snapshot, or only the snapshot.
func TestCheckStart_OutlastsSavers(t *testing.T) {
	for name, step := range map[string]uint64{"entries": 2, "snapshot": 1} {
		t.Run(name, func(t *testing.T) {
			l := testLog(t, servers(t, 1, "").URL())
			through, end := uint64(1), 1+5*step
			fill(t, l, 20, 1)
			saveWithChecksum(t, l, through)
			l.entries = interruptedStream{l.entries, func() {
				for range 2 {
					through += step
					saveWithChecksum(t, l, through)
				}
			}}
			assert.NoError(t, l.CheckStart(testContext(t), end))
		})
	}
}

func TestCheckStart_LeavesTheReplicasTailAlone(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	fill(t, l, 5, 1)
	positions(t, l, 1, 2)
	receipts, read := l.receipts.Load(), l.read.get()
	require.NoError(t, l.CheckStart(testContext(t), 5))
	assert.Equal(t, receipts, l.receipts.Load())
	assert.Equal(t, read, l.read.get())
}

func TestCheckStart_StopsWaitingForEntriesThatDoNotCome(t *testing.T) {
	l := testLog(t, servers(t, 1, "").URL())
	fill(t, l, 5, 1)
	eventually(t, func() bool {
		return strings.Contains(fmt.Sprint(l.readStart(t.Context(), 6)), "new entries do not arrive")
	})
}
