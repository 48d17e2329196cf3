package transfer

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
)

// firstSample is the oldest backup of a cluster. A sample never changes; see [codec.Level].
var firstSample = Home{Path: "testdata/level-4.backup"}

// drain returns everything that the groups get from the broker of a workload.
func drain(b *event.Broker) string {
	var text strings.Builder
	describe := func(r event.ConsumerRecord) string {
		return fmt.Sprintf("%d/%d attempt %d key %q header %q payload %q of %d bytes", r.Partition, r.Offset, r.Attempt,
			r.Key(), r.Header("h"),
			strings.TrimRight(r.Payload, "."), len(r.Payload))
	}
	status := must(b.Inspect("t"))
	fmt.Fprintln(&text, "capacity", status.Capacity, "sent", status.Sent, "delayed", status.Delayed, "next due",
		status.NextDue.UnixMilli())
	for _, g := range status.Groups {
		fmt.Fprintln(&text, "group", g.Name, "acknowledged", g.Acknowledged, "failed", g.Failed)
		for _, f := range must(b.Failures("t", g.Name)) {
			fmt.Fprintln(&text, "dead letter", describe(f.Record), f.Reason, f.Member, f.Time.UnixMilli())
		}
		must(b.JoinWith("t", g.Name, "m", event.Rules{Order: g.Order}))
	}
	for more := true; more; {
		more = false
		for _, g := range status.Groups {
			for _, r := range must(b.NextAt("t", g.Name, "m", nil, event.MaxRecords, time.Unix(1e6, 0))).Records {
				fmt.Fprintln(&text, g.Name, describe(r))
				must(b.SettleWith("t", g.Name, "m", r.Settle(event.Ack), "", time.Time{}))
				more = true
			}
		}
	}
	return text.String()
}

// This test writes the sample of a release. It needs NATS_SERVER; see [codectest.Record].
func TestRecordSample(t *testing.T) {
	if *codectest.Record == "" {
		t.Skip("needs -record")
	}
	source, b := create(t, file.Options{Capacity: capacity})
	work(b, 0, 0)
	h, _ := startReplica(t, servers(t, 1), "orders")
	fillMessages(t, connectMessages(t, copyTo(t, source, h, Changes{})))
	backup := newFile(t)
	name := fmt.Sprint("level-", codec.Latest)
	must(Backup(t.Context(), h, backup.Path, Options{Timeout: testTimeout}))
	require.NoError(t, b.Close())
	codectest.WriteSample(t, name+".backup", must(os.ReadFile(backup.Path)))
	codectest.WriteSample(t, name+".txt", []byte(drain(open(t, source))))
}

// MV-05
func TestSamples_StayReadable(t *testing.T) {
	for _, path := range append(codectest.Samples(t, "*.backup"), firstSample.Path) {
		restored := copyTo(t, Home{Path: path}, newFile(t), Changes{WithoutMessages: true})
		assert.Equal(t, codectest.ReadText(t, strings.TrimSuffix(path, "backup")+"txt"), drain(open(t, restored)), path)

		var again bytes.Buffer
		data := must(os.ReadFile(path))
		require.NoError(t, must(archive.Read(bytes.NewReader(data), codec.Latest)).Write(&again,
			codec.Level(data[len(archive.Magic)])))
		assert.True(t, bytes.Equal(data, again.Bytes()), "%s, read and written", path)
	}
}

func TestSamples_AreNoBrokersFiles(t *testing.T) {
	h := newFile(t)
	require.NoError(t, os.WriteFile(h.Path, must(os.ReadFile(firstSample.Path)), 0o600))
	_, err := file.Open(h.Path, file.Options{})
	require.ErrorContains(t, err, "is the backup of a cluster")
}

// MV-05
func TestCopy_RefusesABackupOfANewerVersion(t *testing.T) {
	data := must(os.ReadFile(firstSample.Path))
	from := newFile(t)
	data = data[:len(data)-crc32.Size]
	data[len(archive.Magic)] = byte(codec.Latest + 1)
	require.NoError(t, os.WriteFile(from.Path, binary.LittleEndian.AppendUint32(data, crc32.ChecksumIEEE(data)), 0o600))
	err := copyError(t, from, newFile(t))
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	require.ErrorContains(t, err, "was written by a newer version")
}
