package released_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// pubsubOptions are the options with which the samples were written. The release cb97c13 has no Binary.
var pubsubOptions = pubsub.Options{MaxAttempts: 5, MaxPayload: 8192, Binary: true}

// The pub-sub files of each release open with all their content. The text file beside a sample has calls on it, among
// them several restarts, and the answers of the version that wrote it. The formats 1 and 2 are filed by release; from
// d0a6287 on, testdata/d0a6287/pubsub/sample.go has written them. [TestPubSubFiles_NewSamples] writes later formats.
func TestPubSubFiles(t *testing.T) {
	for _, pattern := range []string{"testdata/*/pubsub/*.db.gz", "testdata/pubsub-*/*.db.gz"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)
		for _, path := range paths {
			sample := strings.TrimSuffix(filepath.ToSlash(path), ".db.gz")
			t.Run(strings.TrimPrefix(sample, "testdata/"), func(t *testing.T) {
				r := newPubsubReplay(t, unpackSample(t, path))
				r.options.Binary = !strings.Contains(sample, "cb97c13")
				text, err := os.ReadFile(sample + ".txt")
				require.NoError(t, err)
				for i, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
					call, answer, _ := strings.Cut(line, " => ")
					require.Equal(t, answer, strconv.Quote(r.call(strings.Fields(call))), "line %d: %s", i+1, call)
				}
				require.NoError(t, r.broker.Close())
			})
		}
	}
}

func TestPubSubFiles_EachReleaseHasSamples(t *testing.T) {
	const source = "broker/pubsub/disk/format.go"
	for _, release := range releaseTrees(t) {
		folder := release.name + "/pubsub"
		if release.has(source) {
			format := regexp.MustCompile(`const format = (\d+)`).FindStringSubmatch(release.read(t, source))
			require.NotNil(t, format, release.name)
			folder = "pubsub-" + format[1]
		}
		assert.FileExists(t, "testdata/"+folder+"/killed.db.gz", "see TestPubSubFiles_NewSamples")
	}
}

// A pubsubReplay makes the calls of a sample, and formats the answers as sample.go does.
type pubsubReplay struct {
	t       *testing.T
	path    string
	options pubsub.Options

	broker     *pubsub.Broker
	topics     map[string]engine.KeptTopic // by name, when the file was opened
	result     error                       // of all handlers
	deliveries []string                    // of the current drain
}

func newPubsubReplay(t *testing.T, file string) *pubsubReplay {
	return &pubsubReplay{t: t, path: temporaryFile(t, "sample.db", file), options: pubsubOptions}
}

func (r *pubsubReplay) call(words []string) string {
	switch words[0] {
	case "open":
		return r.open()
	case "payloads":
		return strings.Join(r.topics[words[1]].Payloads, "|")
	case "cursors":
		return r.cursors(words[1])
	case "show":
		return r.show(words[1], words[2])
	case "subscribe":
		return fmt.Sprint(r.subscribe(words[1], words[2]))
	case "redeliver":
		return r.answer(r.broker.Redeliver(words[1], words[2]))
	case "publish":
		return r.answer(r.broker.Publish(words[1], words[2]))
	case "confirm":
		return r.drain(nil)
	case "fail":
		return r.drain(errors.New("failed"))
	}
	return "unknown call"
}

func (r *pubsubReplay) answer(value any, err error) string {
	require.NoError(r.t, err)
	return fmt.Sprint(value)
}

func (r *pubsubReplay) open() string {
	if r.broker != nil {
		require.NoError(r.t, r.broker.Close())
	}
	journal, err := disk.Open(r.path, disk.Options{})
	require.NoError(r.t, err)
	kept, err := journal.Load()
	require.NoError(r.t, err)
	r.options.Journal = journal
	r.broker, err = pubsub.New(r.options)
	require.NoError(r.t, err)
	var topics []string
	r.topics = map[string]engine.KeptTopic{}
	for _, t := range kept {
		var cursors []engine.CursorID
		for _, c := range t.Cursors {
			cursors = append(cursors, c.ID)
		}
		topics = append(topics, fmt.Sprintf("%s retain %d from %d has %d %v", t.Name, t.Options.Retain, t.Earliest, len(t.Payloads), cursors))
		r.topics[t.Name] = t
	}
	return fmt.Sprint(topics)
}

// cursors returns the stored fields that show lacks.
func (r *pubsubReplay) cursors(topic string) (text string) {
	for _, c := range r.topics[topic].Cursors {
		p := c.Progress
		text += fmt.Sprintf("[%s group %t keeps %t again %d retries %d",
			c.ID.Name, c.ID.Group, p.Keeps, p.Again, p.Retries)
		for _, l := range c.Letters {
			text += fmt.Sprint(" letter ", l.ID)
		}
		text += "]"
	}
	return text
}

func (r *pubsubReplay) show(topic, name string) string {
	status, err := r.broker.Status(topic, name)
	require.NoError(r.t, err)
	letters, err := r.broker.DeadLetters(topic, name)
	require.NoError(r.t, err)
	text := fmt.Sprintf("next %d attempts %d lost %d", status.Offset, status.Attempts, status.Lost)
	for _, l := range letters {
		text += fmt.Sprintf("; dead %d (%s) attempts %d (%s)", l.Offset, l.Payload, l.Attempts, l.Error)
	}
	return text
}

// subscribe adds a subscription. The name GROUP_NUMBER stands for a member of a group.
func (r *pubsubReplay) subscribe(topic, name string) error {
	var options []pubsub.SubscribeOption
	if group, _, member := strings.Cut(name, "_"); member {
		options = append(options, pubsub.InGroup(group))
	}
	return r.broker.Subscribe(topic, name, func(_ context.Context, m pubsub.Message) error {
		r.deliveries = append(r.deliveries, fmt.Sprintf("%s %s %d (%s) attempt %d", name, m.Topic, m.Offset, m.Payload, m.Attempt))
		return r.result
	}, options...)
}

func (r *pubsubReplay) drain(result error) string {
	r.result, r.deliveries = result, nil
	confirmed := r.answer(r.broker.Drain())
	return fmt.Sprintf("%s %v", confirmed, r.deliveries)
}
