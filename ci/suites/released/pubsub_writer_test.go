package released_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

var record = flag.String("record", "", "write new samples of pub-sub into this folder")

// This test writes the samples of pub-sub's latest format. It keeps them only with the flag -record:
//
//	go test ./ci/suites/released -run PubSubFiles_NewSamples -record "$PWD/ci/suites/released/testdata/pubsub-FORMAT"
//
// All have the same state. The compacted file has its first half in a snapshot, and the backup has only a snapshot.
func TestPubSubFiles_NewSamples(t *testing.T) {
	files := map[string]string{}
	w := writePubsub(t, false)
	files["killed"] = w.read(w.path) // the copy of an open file looks as if its process was killed
	require.NoError(t, disk.Backup(w.broker, w.path+".backup"))
	files["backup"] = w.read(w.path + ".backup")
	require.NoError(t, w.broker.Close())
	files["closed"] = w.read(w.path)
	w = writePubsub(t, true)
	files["compacted"] = w.read(w.path)
	require.NoError(t, w.broker.Close())
	require.Greater(t, strings.Count(files["compacted"], "files.raw"), 1, "in an old frame and in the snapshot")

	answers := answersOfPubsub(t, files["closed"])
	for _, stored := range []string{"keeps true", "keeps false", "group true", "retries 3", "lost 3", "attempts 1"} {
		require.Contains(t, answers, stored)
	}
	for name, file := range files {
		require.Equal(t, answers, answersOfPubsub(t, file), name)
	}
	if *record == "" {
		return
	}
	for name, file := range files {
		var packed bytes.Buffer
		to := gzip.NewWriter(&packed)
		w.check(to.Write([]byte(file)))
		require.NoError(t, to.Close())
		for path, data := range map[string][]byte{name + ".db.gz": packed.Bytes(), name + ".txt": []byte(answers)} {
			require.NoFileExists(t, filepath.Join(*record, path), "a sample never changes")
			require.NoError(t, os.WriteFile(filepath.Join(*record, path), data, 0o600))
		}
	}
}

// A pubsubWriter makes the calls of the samples.
type pubsubWriter struct {
	*pubsubReplay
	fails map[string]func(offset int64) bool // by subscription
}

func always(int64) bool { return true }
func odd(n int64) bool  { return n%2 == 1 }

// sampleSubscriptions has the topic and the name of each subscription. The name GROUP_NUMBER stands for a member.
var sampleSubscriptions = [][2]string{
	{"orders", "billing"}, {"orders", "email"}, {"orders", "audit"}, {"orders", "stock"}, {"orders", "pack_1"},
	{"orders", "pack_2"}, {"orders", "pack"}, {"metrics", "chart"}, {"metrics", "archive"}, {"metrics", "gone"},
	{"alerts", "pager"}, {"alerts", "left_1"}, {"files.raw", "copy"}, {"empty", "idle"},
}

// writePubsub returns with an open broker.
func writePubsub(t *testing.T, compacts bool) *pubsubWriter {
	w := &pubsubWriter{newPubsubReplay(t, ""), map[string]func(int64) bool{
		"email": odd, "audit": odd, "stock": odd, "pack_1": odd, "pack_2": odd, "copy": odd, "gone": always,
	}}
	w.open()
	for _, topic := range []string{"orders", "files.raw"} {
		w.check(w.broker.CreateTopic(topic))
	}
	for _, topic := range []string{"metrics", "alerts", "empty", "garbage"} {
		w.check(w.broker.CreateTopic(topic, pubsub.Retain(3)))
	}
	w.subscribeAll()
	w.publish("orders", "a book", "", "zwölf Äpfel", "a\x00b\n\"c\"", "a lamp", "日本語 🙂", "a desk", "a pen")
	w.publish("files.raw", strings.Repeat("long ", 40), "\xff\x00\xfe", "\x89PNG\r\n\x1a\n")
	w.publish("metrics", "first")
	w.drain(25) // each failing message becomes a dead letter

	// email keeps failing in a redelivery. chart loses messages, which the topics keep for other subscriptions.
	w.check(w.broker.Redeliver("orders", "email"))
	w.drain(1)
	w.publish("metrics", "m1", "m2", "m3", "m4", "m5", "m6")
	w.publish("alerts", "a0", "a1", "a2", "a3", "a4", "a5")
	w.fails["archive"], w.fails["pager"], w.fails["left_1"] = always, always, always
	w.drain(1)

	garbage := "short"
	if compacts {
		garbage = strings.Repeat(".", pubsubOptions.MaxPayload)
	}
	w.publish("garbage", append(slices.Repeat([]string{garbage}, 140), "x", "y", "z")...)
	w.open() // Close finishes a compaction that is due
	w.subscribeAll()

	// The file drops the messages of alerts when their last keeper ends, although no frame names them.
	w.check(w.broker.Unsubscribe("alerts", "left_1"))
	w.check(w.broker.Unsubscribe("alerts", "pager"))
	w.check(w.broker.Unsubscribe("metrics", "gone"))

	// stock has discarded its dead letters, the group is in the middle of a redelivery, and audit has not begun one.
	w.check(w.broker.Discard("orders", "stock"))
	w.check(w.broker.Redeliver("orders", "pack_1"))
	w.fails["pack_1"] = func(offset int64) bool { return offset == 3 }
	w.fails["pack_2"] = w.fails["pack_1"]
	w.publish("files.raw", "fails once")
	w.drain(1)
	w.check(w.broker.Redeliver("orders", "audit"))
	w.check(w.broker.Seek("orders", "billing", 6))
	w.publish("orders", "a chair", "a cup")
	return w
}

func (w *pubsubWriter) subscribeAll() {
	for _, s := range sampleSubscriptions {
		topic, name := s[0], s[1]
		var options []pubsub.SubscribeOption
		if group, _, isMember := strings.Cut(name, "_"); isMember {
			options = append(options, pubsub.InGroup(group))
		}
		if name == "chart" {
			options = append(options, pubsub.WithPolicy(pubsub.Drop))
		}
		require.NoError(w.t, w.broker.Subscribe(topic, name, func(_ context.Context, m pubsub.Message) error {
			if fails := w.fails[name]; fails != nil && fails(m.Offset) {
				return fmt.Errorf("%s: no route für %d", name, m.Offset)
			}
			return nil
		}, options...))
	}
}

func (w *pubsubWriter) publish(topic string, payloads ...string) {
	for _, payload := range payloads {
		w.check(w.broker.Publish(topic, payload))
	}
}

func (w *pubsubWriter) drain(times int) {
	for range times {
		w.check(w.broker.Drain())
	}
}

func (w *pubsubWriter) read(path string) string {
	data, err := os.ReadFile(path)
	require.NoError(w.t, err)
	return string(data)
}

func (w *pubsubWriter) check(_ any, err error) { require.NoError(w.t, err) }

// answersOfPubsub returns the text file of a sample.
func answersOfPubsub(t *testing.T, file string) string {
	r := newPubsubReplay(t, file)
	var text strings.Builder
	call := func(words ...string) { fmt.Fprintf(&text, "%s => %q\n", strings.Join(words, " "), r.call(words)) }
	forEach := func(verb string) {
		for _, s := range sampleSubscriptions {
			call(verb, s[0], s[1])
		}
	}
	topics := []string{"orders", "files.raw", "metrics", "alerts", "empty", "garbage"}
	for _, outcome := range []string{"fail", "confirm"} {
		call("open")
		for _, topic := range topics {
			call("payloads", topic)
			call("cursors", topic)
		}
		forEach("show")
		forEach("subscribe")
		call(outcome)
		forEach("redeliver")
		for _, topic := range topics {
			call("publish", topic, "new")
		}
		call(outcome)
	}
	call("open")
	forEach("show")
	require.NoError(t, r.broker.Close())
	return text.String()
}
