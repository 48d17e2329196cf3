package eventbroker_test

import (
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestSeek_WarnsOfSkippedRecords(t *testing.T) {
	checkSkipped(t, "memory:")
	checkSkipped(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_SeekWarnsOfSkippedRecords(t *testing.T) { checkSkipped(t, startCluster(t)+"/shop") }

// failOldRecords makes a topic with a history, in which 37 records from half an hour ago are failing, and ten later
// ones are handled.
func failOldRecords(t *testing.T, b *event.Broker, topic string) {
	must(b.CreateWith(topic, event.CreateOptions{Groups: []string{"billing"}}))
	must(b.Retain(topic, event.Retention{MaxBytes: 1 << 20}))
	records := make([]event.ProducerRecord, 47)
	for i := range 37 {
		records[i].Time = time.Now().Add(-30 * time.Minute)
	}
	must(b.SendMany(t.Context(), topic, records, event.SendManyOptions{}))
	must(b.JoinWith(topic, "billing", "m", event.Rules{}))
	taken := must(b.NextAt(topic, "billing", "m", nil, 47, time.Now()))
	require.Len(t, taken.Records, 47)
	var settlements []event.Settlement
	for _, r := range taken.Records {
		s := event.Settlement{Partition: r.Partition, Delivery: r.Delivery, Outcome: event.Ack}
		if r.Offset < 37 {
			s.Outcome = event.Retry
			s.Rest = time.Hour
		}
		settlements = append(settlements, s)
	}
	must(b.NextAt(topic, "billing", "m", settlements, 0, time.Now()))
}

func checkSkipped(t *testing.T, address string) {
	var log strings.Builder
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	b := open(t, address, eventbroker.Options{})
	seekTo := func(topic string, after time.Duration) {
		must(b.SeekTo(topic, "billing", event.StartAt(time.Now().Add(after))))
	}
	for topic, c := range map[string]struct {
		seek func(topic string)
		want string
	}{
		"time":   {func(topic string) { seekTo(topic, -10*time.Minute) }, "by=seek_to"},
		"soon":   {func(topic string) { seekTo(topic, time.Second) }, "by=seek_to"},
		"offset": {func(topic string) { must(b.Seek(topic, "billing", 0, 40)) }, "by=seek"},
	} {
		failOldRecords(t, b, topic)
		log.Reset()
		c.seek(topic)
		c.seek(topic) // nothing is left to skip
		assert.Regexp(t, `^\S+ level=WARN msg="unhandled records were given up" `+c.want+" topic="+topic+
			" group=billing records=37\n$", log.String(), address)
	}
	failOldRecords(t, b, "all")
	log.Reset()
	seekTo("all", -time.Hour)
	assert.Empty(t, log.String(), "the failing records come again")
}
