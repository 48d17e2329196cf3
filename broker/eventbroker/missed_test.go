package eventbroker_test

import (
	"context"
	"log/slog"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestNewGroup_WarnsOfMissedRecords(t *testing.T) {
	checkMissed(t, "memory:")
	checkMissed(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_NewGroupWarnsOfMissedRecords(t *testing.T) { checkMissed(t, startCluster(t)+"/shop") }

// readAhead sends 1,000 records with ten keys, and lets the group billing read all of them into its window.
func readAhead(t *testing.T, b *event.Broker, topic string) {
	records := make([]event.ProducerRecord, 1000)
	for i := range records {
		records[i].Key = strconv.Itoa(i % 10)
	}
	must(b.SendMany(t.Context(), topic, records, event.SendManyOptions{}))
	must(b.JoinWith(topic, "billing", "m", event.Rules{}))
	for range 4 { // a call holds back at most 256 records
		must(b.NextAt(topic, "billing", "m", nil, 64, time.Now()))
	}
}

func checkMissed(t *testing.T, address string) {
	var log strings.Builder
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	b := open(t, address, eventbroker.Options{MaxBytes: 1 << 20})
	logOf := func(call func()) string {
		log.Reset()
		call()
		return log.String()
	}
	must(b.Create("t", 1))
	readAhead(t, b, "t")
	assert.Empty(t, logOf(func() { must(b.CreateGroup("t", "early")) }), "the topic keeps the records")
	must(b.DeleteGroup("t", "early"))
	must(b.Create("filler", 1))
	must(b.Create("other", 1))
	must(b.Publish("filler", 0, strings.Repeat("x", 1<<20)))
	must(b.Publish("other", 0, "")) // an empty partition has room, and the kept records give way
	must(b.DeleteTopic("filler"))
	for group, create := range map[string]func(group string){
		"create":    func(g string) { must(b.CreateWith("t", event.CreateOptions{Groups: []string{"billing", g}})) },
		"group":     func(g string) { must(b.CreateGroup("t", g)) },
		"oldest":    func(g string) { must(b.CreateGroup("t", g, event.Oldest)) },
		"time":      func(g string) { must(b.CreateGroup("t", g, event.StartAt(time.Now().Add(-time.Hour)))) },
		"join":      func(g string) { must(b.Join("t", g, "m")) },
		"join-with": func(g string) { must(b.JoinWith("t", g, "m", event.Rules{})); must(b.Leave("t", g, "m")) },
		"serve": func(g string) {
			handler := func(context.Context, *event.HeldRecord) error { return nil }
			assert.Empty(t, must(b.Serve("t", g, handler, event.ServeOptions{})).Stop(t.Context()))
		},
	} {
		assert.Contains(t, logOf(func() { create(group) }),
			`"a new group misses records" topic=t group=`+group+" records=1000 unsettled_in=billing", address)
		assert.Empty(t, logOf(func() { create(group) }), "%s exists", group)
	}
	assert.Empty(t, logOf(func() { must(b.CreateGroup("t", "end", event.End)) }), "it skips on purpose")
}
