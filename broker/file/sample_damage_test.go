package file

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// The samples have quarantines from level 5 on. In most of them the disk has recovered, because otherwise there would
// be no backup. In those whose names begin with "damaged", the blocks are still damaged.

// Damage changes the first text into the second.
var soundText, damagedText = []byte("fragile"), []byte("fragilE")

// A failingDevice returns damaged data while its switch is on.
type failingDevice struct {
	device
	fails *atomic.Bool
}

func (d failingDevice) ReadAt(data []byte, offset int64) (int, error) {
	n, err := d.device.ReadAt(data, offset)
	if d.fails.Load() {
		copy(data, bytes.ReplaceAll(data, soundText, damagedText))
	}
	return n, err
}

// fillScans sends a fragile record to the first partition, and delays one in the second. Each fills a small block.
func (w *sampleWriter) fillScans(b *event.Broker) {
	w.create(b, "scans", 3, 0)
	send := func(partition int, text string, delay time.Duration) {
		o := event.SendOptions{Partition: &partition, Delay: delay}
		must(b.Send(w.t.Context(), "scans", text+strings.Repeat(".", 600), o))
	}
	send(0, string(soundText), 0)
	send(0, "behind the damage", 0)
	send(1, string(soundText), time.Millisecond)
	send(2, "sound", 0)
}

// quarantine has a new connection meet the damaged blocks. The journal must not have the fragile records.
func (w *sampleWriter) quarantine(*event.Broker) {
	b, _ := w.connect()
	must(b.JoinWith("scans", "work", "scanner", event.Rules{}))
	w.diskFails.Store(true)
	require.Len(w.t, must(b.NextAt("scans", "work", "scanner", nil, event.MaxRecords, time.Now())).Records, 1)
	w.diskFails.Store(false)
	require.Equal(w.t, 2, must(b.Inspect("scans")).Groups[0].Damaged)
}

// writeDamagedSample is [writeSample] for a file whose blocks stay damaged.
func writeDamagedSample(t *testing.T) *sampleWriter {
	tuned := newTuning()
	tuned.block = 512
	w := newSampleWriter(t, tuned)
	b, c := w.connect()
	w.fillScans(b)
	require.NoError(t, c.step(c.endJournal))
	require.NoError(t, c.advanceHeader(c.step))
	damaged := bytes.ReplaceAll(must(os.ReadFile(w.path)), soundText, damagedText)
	must(c.store.device.WriteAt(damaged, 0))
	time.Sleep(time.Second)
	w.quarantine(b)
	return w
}

// answersOfDamaged returns what a file of [writeDamagedSample] still delivers, and what a salvage keeps of it.
func answersOfDamaged(t *testing.T, level codec.Level, file []byte) string {
	r := sampleReader{level: level}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Minute)
		s, _ := storeWith(t, file)
		r.Broker = openQuietly(t, s.path)
		r.print("damaged after open:", must(r.Inspect("scans")).Groups[0].Damaged)
		must(r.Join("scans", "work", "reader"))
		var acks []event.Settlement
		for range 3 {
			taken, err := r.NextAt("scans", "work", "reader", acks, event.MaxRecords, time.Now())
			r.print("next fails:", err != nil, "as damaged:", errors.Is(err, broker.ErrDamaged))
			acks = nil
			for _, record := range taken.Records {
				r.printRecord("took", record)
				acks = append(acks, record.Settle(event.Ack))
			}
		}
		closed := time.Now().Add(time.Millisecond) // the answers have this time, however long Close pauses
		require.NoError(t, r.Close())
		time.Sleep(time.Until(closed))

		for _, loss := range must(salvageTo(s.path, s.path+".new")).Losses {
			r.print("lost:", loss.Kind, loss.Topic, fmt.Sprint(loss.Count))
		}
		r.Broker = openQuietly(t, s.path+".new")
		r.print("damaged after the salvage:", must(r.Inspect("scans")).Groups[0].Damaged)
		r.drain("scans", "work", time.Now())
	})
	return r.answers.String()
}
