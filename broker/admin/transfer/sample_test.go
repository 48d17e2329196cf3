package transfer

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest/ruletest"
)

// firstSample is the oldest backup of a cluster. A sample never changes; see [codec.Level].
var firstSample = Home{Path: "testdata/level-4.backup"}

func describe(r event.ConsumerRecord) string {
	text := fmt.Sprintf("%d/%d attempt %d key %q header %q payload %q of %d bytes", r.Partition, r.Offset, r.Attempt,
		r.Key(), r.Header("h"), strings.TrimRight(r.Payload, "."), len(r.Payload))
	if r.ID() != "" {
		text += " id " + r.ID()
	}
	return text
}

// answersOf returns the content of a sample's broker. The samples have recorded it, so it must stay as it is.
func answersOf(b *event.Broker, level codec.Level) string {
	if level < 5 {
		return drain(b)
	}
	text := resume(b) + drain(b) + sendAgain(b)
	if level >= 6 {
		text += findTickets(b) + sendToNewTopics(b)
	}
	if level >= 7 {
		text += findCorrected(b)
	}
	if level >= 8 {
		text += convict(b)
	}
	if level >= 9 {
		text += ruletest.Answers(b)
	}
	if status, err := b.Inspect("overfull"); err == nil {
		text += fmt.Sprintln("overfull", status.Retained)
	}
	return text
}

// resume returns the history, the delayed records and the pauses of a workload, and ends the pauses.
func resume(b *event.Broker) string {
	var text strings.Builder
	status := must(b.Inspect("t"))
	h := status.History
	fmt.Fprintln(&text, "ids", status.IDs, "for", status.IDWindow)
	fmt.Fprintln(&text, "history for", h.Duration, "of at most", h.MaxBytes, "has", h.Records, "records of", h.Bytes)
	for partition, oldest := range h.Oldest {
		for _, r := range must(b.Peek("t", "", partition, oldest, event.MaxPage)) {
			fmt.Fprintln(&text, "kept", describe(r))
		}
	}
	for _, d := range must(b.Delayed("t", time.Time{}, 0, event.MaxPage)) {
		fmt.Fprintln(&text, "delayed", describe(d.Record), d.Due.UnixMilli(), d.Sequence)
	}
	for _, g := range status.Groups {
		fmt.Fprintln(&text, "group", g.Name, "paused since", max(g.PausedSince.UnixMilli(), 0), "replays", g.Replaying,
			"resumed", must(b.Resume("t", g.Name)))
	}
	return text.String()
}

// skipAll makes room in all partitions.
func skipAll(b *event.Broker) {
	for _, group := range must(b.Groups("t")) {
		must(b.SeekTo("t", group, event.End))
	}
}

// sendAgain returns which ids of a workload the broker remembers.
func sendAgain(b *event.Broker) string {
	var text strings.Builder
	for id := range 60 {
		skipAll(b)
		receipt := must(b.Send(context.Background(), "t", "", event.SendOptions{ID: fmt.Sprint(id)}))
		fmt.Fprintln(&text, "id", id, receipt.Partition, receipt.Offset, receipt.Duplicate)
	}
	return text.String()
}

// drain returns everything that the groups get from the broker of a workload.
func drain(b *event.Broker) string {
	var text strings.Builder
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

// This test writes the sample of a release; see [codectest.Record].
func TestRecordSample(t *testing.T) {
	if *codectest.Record == "" {
		t.Skip("needs -record")
	}
	empty, _ := create(t, file.Options{Capacity: capacity, MaxBytes: 1 << 20})
	source := withIncidents(t, empty)
	b := open(t, source)
	work(b, 0, 0)
	must(b.Retain("t", event.Retention{Duration: time.Hour, MaxBytes: 8000}))
	skipAll(b)
	work(b, 0, 1)
	must(b.Retain("t", event.Retention{Duration: 3 * time.Hour, MaxBytes: 9000}))
	must(b.SetIDWindow("t", 2*time.Hour))
	fillTickets(t, b)
	fillReplayed(b)
	fillCorrected(t, b)
	ruletest.Writer{T: t, Broker: b}.Fill()
	h, _ := startReplica(t, servers(t, 1), "orders")
	fillMessages(t, connectMessages(t, copyTo(t, source, h, Changes{})))
	backup := newFile(t)
	name := fmt.Sprint("level-", codec.Latest)
	must(Backup(t.Context(), h, backup.Path, Options{Timeout: testTimeout}))
	require.NoError(t, b.Close())
	data := must(os.ReadFile(backup.Path))
	state := string(must(json.Marshal(must(archive.Read(bytes.NewReader(data), codec.Latest)).Snapshots)))
	for _, field := range []string{"Crashes", "StopLosses"} {
		require.True(t, must(regexp.MatchString(`"`+field+`":\[?-?[1-9]`, state)), "the backup lacks %s", field)
	}
	ruletest.RequireFields(t, json.RawMessage(state), "Level", "Duplicates", "HasQueued")
	codectest.WriteSample(t, name+".backup", data)
	codectest.WriteSample(t, name+".txt", []byte(answersOf(open(t, source), codec.Latest)))
}

// drained matches a delivery of [drain].
var drained = regexp.MustCompile(`(?m)^(\w+ \d+)/(\d+) attempt \d+ key ("[^"]*")`)

// MV-05
func TestSamples_StayReadable(t *testing.T) {
	for _, path := range append(codectest.Samples(t, "*.backup"), firstSample.Path) {
		data := must(os.ReadFile(path))
		level := codec.Level(data[len(archive.Magic)])
		content := must(archive.Read(bytes.NewReader(data), codec.Latest))
		want := codectest.ReadText(t, strings.TrimSuffix(path, "backup")+"txt")
		want = namedReturns.ReplaceAllString(want, "")
		if level < codec.DueFirst { // the send of this ticket first publishes a due record
			want = strings.Replace(want, "ticket forgotten 5 false", "ticket forgotten 6 false", 1)
		}
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Until(content.Time) + time.Minute) // with the real clock, ids and the history would expire
			got := answersOf(open(t, copyTo(t, Home{Path: path}, newFile(t), Changes{WithoutMessages: true})), level)
			if level == codec.Archives { // the progress rules deliver their redeliveries in another order
				assert.ElementsMatch(t, strings.Split(want, "\n"), strings.Split(got, "\n"), path)
				codectest.CheckOrderOfKeys(t, drained, want, got)
			} else {
				assert.Equal(t, want, got, path)
			}
		})

		var again bytes.Buffer
		require.NoError(t, content.Write(&again, level))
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
