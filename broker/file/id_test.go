package file

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// sendIDs sends the records "0/000" and so on with their payloads as ids, and returns the numbers of the new ones.
func sendIDs(b *event.Broker, count int, o event.SendOptions) (added []int) {
	for i := range count {
		o.ID = fmt.Sprintf("0/%03d", i)
		if !must(b.Send(context.Background(), "t", o.ID, o)).Duplicate {
			added = append(added, i)
		}
	}
	return added
}

func skipAll(b *event.Broker) { must(b.Seek("t", "g", 0, must(b.Describe("t")).Partitions[0].Next)) }

func TestIDs_LeaveTheFileAfterTheirWindow(t *testing.T) {
	for _, keepsARecord := range []bool{false, true} {
		b, c := connect(t, tempPath(t), Options{}, small(&fakeDisk{}))
		must(b.Create("t", 2))
		must(b.CreateGroup("t", "g"))
		sendIDs(b, 2000, event.SendOptions{Partition: new(0)})
		skipAll(b)
		if keepsARecord {
			must(b.Send(t.Context(), "t", "", event.SendOptions{Partition: new(1), ID: "kept"}))
		}
		stored := func() (size int64) {
			require.NoError(t, c.lockedUntil(t.Context())(func() error {
				size = c.local.machine.Stored()
				return nil
			}))
			return size
		}
		require.Greater(t, stored(), int64(60_000))
		must(b.SetIDWindow("t", 0))
		for i := 0; keepsARecord && i < 200; i++ { // each checkpoint cleans a node
			must(b.Publish("t", 0, fmt.Sprintf("%100d", i)))
			skipAll(b)
		}
		assert.Less(t, stored(), int64(1000))
		again := must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "kept"}))
		assert.Equal(t, keepsARecord, again.Duplicate)
	}
}

// EX-38. No other call comes that would end the window.
func TestIDs_ASenderGetsTheirRoom(t *testing.T) {
	b := openTuned(t, tempPath(t), Options{MaxBytes: 128}, ledgerTuning())
	must(b.Create("t", 1))
	must(b.Publish("t", 0, ""))
	must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "a"}))
	must(b.CreateGroup("t", "g"))
	must(b.Seek("t", "g", 0, 1))
	sender := must(b.StartSend("t", "", event.SendOptions{}, event.Forever))
	must(b.SetIDWindow("t", 300*time.Millisecond))
	require.NoError(t, sender.Wait(t.Context()))
	assert.Equal(t, []event.Receipt{{Offset: 2}}, must(sender.Stop()))
}

func lostOf(d remote.Damage, kind remote.LossKind) (count int64) {
	for _, loss := range d.Losses {
		if loss.Kind == kind {
			count += loss.Count
		}
	}
	return count
}

// MV-06
func TestSalvage_ForgetsTheIDsOfLostRecords(t *testing.T) {
	for _, delay := range []time.Duration{0, time.Hour} {
		o := event.SendOptions{Delay: delay}
		cancelled := []int{}
		path := damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
			sendIDs(b, 60, o)
			for i := 1; delay > 0 && i < 60; i += 6 {
				require.True(t, must(b.Cancel("t", fmt.Sprintf("0/%03d", i))))
				cancelled = append(cancelled, i)
			}
		})
		d := must(salvageTo(path, path+".new"))
		b := openQuietly(t, path+".new")
		must(b.SetIDWindow("t", 0)) // the ids must have followed their records to the new offsets
		added := sendIDs(b, 60, o)
		assert.Contains(t, added, 20)
		assert.Subset(t, added, cancelled)
		assert.Len(t, added, len(cancelled)+int(lostOf(d, remote.LostRecords)+lostOf(d, remote.LostDelayed)))
		status := must(b.Inspect("t"))
		assert.Equal(t, 60, status.Retained+status.Delayed)
	}
}

// EX-52. The records get new offsets, and the old ones with the freed ids are still kept.
func TestSalvage_GivesNoFreedIDBack(t *testing.T) {
	path := damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		for _, id := range []string{"forgotten", "sent again", "cancelled"} {
			must(b.Send(t.Context(), "t", "old", event.SendOptions{ID: id}))
			require.True(t, must(b.Forget("t", id)))
		}
		must(b.Send(t.Context(), "t", "new", event.SendOptions{ID: "sent again"}))
		must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "cancelled", Delay: time.Hour}))
		require.True(t, must(b.CancelKeepingID("t", "cancelled")))
		sendIDs(b, 60, event.SendOptions{})
	})
	require.NotEmpty(t, must(salvageTo(path, path+".new")).Renumbered)
	b := openQuietly(t, path+".new")
	send := func(id string) event.Receipt {
		return must(b.Send(t.Context(), "t", "", event.SendOptions{ID: id}))
	}
	assert.False(t, send("forgotten").Duplicate)
	assert.Equal(t, event.Receipt{Offset: event.Delayed, Duplicate: true}, send("cancelled"))
	assert.Equal(t, "new", must(b.Peek("t", "", 0, send("sent again").Offset, 1))[0].Payload)
}

// failOneKey sends 60 records like sendIDs. Those for which fails is true share a key, whose first record then backs
// off. The group handles the others among the first records.
func failOneKey(b *event.Broker, first int, fails func(i int) bool) {
	send := func(from, to int) {
		for i := from; i < to; i++ {
			o := event.SendOptions{ID: fmt.Sprintf("0/%03d", i), Key: fmt.Sprint(fails(i))}
			must(b.Send(context.Background(), "t", fmt.Sprintf("%100s", o.ID), o))
		}
	}
	send(0, first)
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	for {
		records := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records
		if len(records) == 0 {
			break
		}
		s := records[0].Settle(event.Ack)
		if fails(int(records[0].Offset)) {
			s.Outcome = event.Retry
			s.Rest = time.Hour
		}
		must(b.SettleWith("t", "g", "m", s, "", time.Now()))
	}
	send(first, 60)
}

// MV-06
func TestSalvage_KeepsTheIDsOfHandledRecordsBehindAFailingOne(t *testing.T) {
	for kind, prepare := range map[remote.LossKind]func(*event.Broker){
		remote.LostRecords:  func(b *event.Broker) { failOneKey(b, 15, func(i int) bool { return i == 0 }) },
		remote.LostHeldBack: func(b *event.Broker) { failOneKey(b, 60, func(i int) bool { return i%2 == 0 }) },
	} {
		path := damagedFile(t, 1, event.ByKey, prepare)
		d := must(salvageTo(path, path+".new"))
		added := sendIDs(openQuietly(t, path+".new"), 60, event.SendOptions{})
		assert.Contains(t, added, 20, kind)
		assert.Len(t, added, int(lostOf(d, kind)), kind)
		assert.Len(t, added, int(lostOf(d, remote.LostIDs)), kind)
	}
}

// EX-59
func TestSeek_CountsHeldBackRecordsInBlocks(t *testing.T) {
	path := damagedFile(t, 1, event.ByKey, func(b *event.Broker) {
		must(b.Retain("t", event.Retention{MaxBytes: 1 << 19}))
		failOneKey(b, 60, func(i int) bool { return i%2 == 0 })
	})
	content := must(os.ReadFile(path))
	skippedBy := func(offset int64) (records int) {
		path := tempPath(t)
		require.NoError(t, os.WriteFile(path, content, 0o600))
		var log strings.Builder
		b := openTuned(t, path, Options{Logger: slog.New(slog.NewTextHandler(&log, nil))}, small(&fakeDisk{}))
		must(b.Seek("t", "g", 0, offset))
		_, count, _ := strings.Cut(log.String(), "by=seek topic=t group=g records=")
		must(fmt.Sscan(count, &records))
		return records
	}
	assert.Equal(t, 26, skippedBy(51))
	assert.Greater(t, skippedBy(20), 10, "the damaged block counts as skipped, and does not stop the seek")
}

// MV-06, EX-52
func TestSalvage_ForgetsTheIDsOfLostDeadLetters(t *testing.T) {
	path := damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		sendIDs(b, 60, event.SendOptions{})
		must(b.Join("t", "g", "m"))
		for range 60 {
			record := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
			must(b.SettleWith("t", "g", "m", record.Settle(event.Reject), "", time.Now()))
		}
	})
	lost := lostOf(must(salvageTo(path, path+".new")), remote.LostDeadLetters)
	b := openQuietly(t, path+".new")
	assert.Equal(t, event.StateUnknown, must(b.Find("t", "0/020")).State)
	assert.Equal(t, event.StateDeadLetter, must(b.Find("t", "0/059")).State)
	sent := sendIDs(b, 60, event.SendOptions{})
	assert.Contains(t, sent, 20)
	assert.Len(t, sent, int(lost))
}

// MV-06
func TestSalvage_OfADamagedBlockOfIDs(t *testing.T) {
	path := damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		sendIDs(b, 19, event.SendOptions{})
		must(b.Seek("t", "g", 0, 10))
	})
	sum := sha256.Sum256([]byte("0/005"))
	hash := binary.LittleEndian.AppendUint64(nil, binary.BigEndian.Uint64(sum[:]))
	require.NoError(t, os.WriteFile(path, bytes.ReplaceAll(must(os.ReadFile(path)), hash, make([]byte, 8)), 0o600))

	b := openQuietly(t, path)
	_, err := b.Send(t.Context(), "t", "", event.SendOptions{ID: "0/005"})
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.NoError(t, b.Close())

	d := must(salvageTo(path, path+".new"))
	added := sendIDs(openQuietly(t, path+".new"), 19, event.SendOptions{})
	assert.Contains(t, added, 5)
	assert.Less(t, slices.Max(added), 10, "the records that are kept tell their ids")
	assert.EqualValues(t, len(added), lostOf(d, remote.LostIDs))
}

// MV-06. A lost call may have freed the id.
func TestSalvage_AfterAGapKeepsARecordWhoseIDCameAgain(t *testing.T) {
	path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
		must(b.SetIDWindow("t", 0))
		must(b.Send(t.Context(), "t", "first", event.SendOptions{ID: "a"}))
		must(b.Send(t.Context(), "t", "cancelled", event.SendOptions{ID: "b", Delay: time.Hour}))
		must(b.Publish("t", 0, "needle"))
		skipAll(b)
		must(b.Send(t.Context(), "t", "second", event.SendOptions{ID: "a"}))
		must(b.Cancel("t", "b"))
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	}, "noodle")
	must(salvageTo(path, path+".new"))
	assert.Equal(t, []string{"first", "second"}, payloadsOf(t, path+".new"))
	assert.Zero(t, must(openQuietly(t, path+".new").Inspect("t")).Delayed)
}

// MV-06. After a gap, the topic keeps the first record, and so remembers its id.
func TestSalvage_AfterAGapKeepsAReplacementWhoseIDCameAgain(t *testing.T) {
	path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
		must(b.SetIDWindow("t", 0))
		must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "a"}))
		must(b.Publish("t", 0, "needle"))
		skipAll(b)
		batch := []event.ProducerRecord{{ID: "a", Delay: time.Hour, Latest: true}, {}}
		must(b.SendMany(t.Context(), "t", batch, event.SendManyOptions{}))
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	}, "noodle")
	must(salvageTo(path, path+".new"))
	assert.Equal(t, 1, must(openQuietly(t, path+".new").Inspect("t")).Delayed)
}

// FI-03. The sender takes the answer as proof that the record is stored.
func TestSync_ADuplicateWaitsForTheFirstRecord(t *testing.T) {
	path := tempPath(t)
	tuning := ledgerTuning()
	hasty := openTuned(t, path, Options{}, tuning)
	careful, c := connect(t, path, Options{Sync: true}, tuning)
	must(hasty.Create("t", 1))
	for id, repeat := range map[string]func(){
		"a": func() { must(careful.Send(t.Context(), "t", "", event.SendOptions{ID: "a"})) },
		"b": func() {
			must(careful.SendMany(t.Context(), "t", []event.ProducerRecord{{ID: "b"}}, event.SendManyOptions{}))
		},
	} {
		must(hasty.Send(t.Context(), "t", "", event.SendOptions{ID: id}))
		end := c.shared.end.Load()
		repeat()
		assert.GreaterOrEqual(t, c.shared.synced.Load(), end, id)
	}
}

// FI-06. The records are cancelled out of order, so that their runs get gaps.
func TestFullDisk_WithIDs(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	disk := &fakeDisk{limit: 200_000}
	b, _ := connect(t, tempPath(t), Options{}, small(disk))
	must(b.Create("t", 2))
	send := func(i int) (event.Receipt, error) {
		return b.Send(t.Context(), "t", "", event.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour})
	}
	for round := range 2 {
		count := 0
		_, err := send(0)
		for ; err == nil; _, err = send(count) {
			count++
		}
		require.ErrorIs(t, err, broker.ErrDiskFull)
		require.Greater(t, count, 300)
		assert.True(t, must(send(7)).Duplicate)
		must(b.SetIDWindow("t", time.Duration(round)*time.Minute))
		for _, i := range rand.New(rand.NewPCG(1, 1)).Perm(count) {
			require.True(t, must(b.Cancel("t", fmt.Sprint(i))))
		}
	}
}

// FI-06. These calls store ids and records anew, but must leave the room that cancelling needs.
func TestFullDisk_WithCallsThatStoreAnIDAnew(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	b, _ := connect(t, tempPath(t), Options{}, small(&fakeDisk{limit: 200_000}))
	must(b.Create("t", 2))
	count := 0
	var err error
	for ; err == nil; count++ {
		_, err = b.Send(t.Context(), "t", "", event.SendOptions{ID: fmt.Sprint(count), Delay: time.Hour})
	}
	require.ErrorIs(t, err, broker.ErrDiskFull)
	ended, err := b.EndDelays("t")
	require.ErrorIs(t, err, broker.ErrDiskFull)
	assert.Zero(t, ended)
	cancel := b.CancelKeepingID
	for i := range count - 1 {
		cancelled, err := cancel("t", fmt.Sprint(i))
		if errors.Is(err, broker.ErrDiskFull) {
			cancel = b.Cancel
			cancelled, err = cancel("t", fmt.Sprint(i))
		}
		require.NoError(t, err)
		require.True(t, cancelled)
	}
}
