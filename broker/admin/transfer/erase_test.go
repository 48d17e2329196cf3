package transfer

import (
	"fmt"
	"iter"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A marker is a text that the broker either deletes or keeps. It names its topic and its field.
var marker = regexp.MustCompile(`<(gone|kept) [a-z. -]+>`)

// A markedTopic has the group g, and records with markers.
type markedTopic struct {
	*event.Broker
	t     *testing.T
	topic string
	order event.Order
}

func (s *markedTopic) mark(fate, field string) string {
	return fmt.Sprintf("<%s %s %s>", fate, s.topic, field)
}

// send sends a record with a marker in each field that the options leave empty.
func (s *markedTopic) send(fate string, o event.SendOptions) {
	if o.Key == "" {
		o.Key = s.mark(fate, "key")
	}
	if o.ID == "" {
		o.ID = s.mark(fate, "id")
	}
	o.Headers = []event.Header{{Name: "h", Value: s.mark(fate, "header")}}
	must(s.Send(s.t.Context(), s.topic, s.mark(fate, "payload"), o))
}

func (s *markedTopic) sendBoth(first, second string) {
	s.send(first, event.SendOptions{})
	s.send(second, event.SendOptions{})
}

// settle gives the group's next records these outcomes, each with a reason that has the record's fate.
func (s *markedTopic) settle(group string, outcomes ...event.Outcome) {
	must(s.JoinWith(s.topic, group, "m", event.Rules{Order: s.order}))
	for _, outcome := range outcomes {
		r := must(s.NextAt(s.topic, group, "m", nil, 1, time.Now())).Records[0]
		reason := strings.Replace(r.Payload, "payload", "reason", 1)
		must(s.SettleWith(s.topic, group, "m", r.Settle(outcome), reason, time.Now()))
	}
	must(s.Leave(s.topic, group, "m"))
}

func (s *markedTopic) deadLetters() (deliveries []int64) {
	for _, f := range must(s.Failures(s.topic, "g")) {
		deliveries = append(deliveries, f.Record.Delivery)
	}
	return deliveries
}

// Each deletion has a record that stays beside the one that goes. Between fill and erase, both may enter a block.
var deletions = map[string]struct{ fill, erase func(*markedTopic) }{
	"acknowledged": {
		func(s *markedTopic) { s.sendBoth("gone", "kept") },
		func(s *markedTopic) { s.settle("g", event.Ack) },
	},
	"retried": {
		func(s *markedTopic) {
			s.send("gone", event.SendOptions{})
			s.settle("g", event.Retry)
			s.send("kept", event.SendOptions{Delay: time.Hour})
		},
		func(s *markedTopic) { s.settle("g", event.Ack) },
	},
	"held-back": {
		func(s *markedTopic) {
			for i, fate := range []string{"gone", "gone", "kept"} {
				s.send(fate, event.SendOptions{Key: s.mark("kept", "key"), ID: fmt.Sprint(s.mark(fate, "id"), i)})
			}
			s.settle("g", event.Keep)
		},
		func(s *markedTopic) { s.settle("g", event.Ack, event.Ack) },
	},
	"discarded": {
		func(s *markedTopic) {
			s.sendBoth("kept", "gone")
			s.settle("g", event.Reject, event.Reject)
		},
		func(s *markedTopic) { must(s.Discard(s.topic, "g", s.deadLetters()[1:])) },
	},
	"redelivered": {
		func(s *markedTopic) {
			s.sendBoth("kept", "gone")
			s.settle("g", event.Reject, event.Reject)
		},
		func(s *markedTopic) {
			must(s.Redeliver(s.topic, "g", s.deadLetters()[1:]))
			s.settle("g", event.Ack)
		},
	},
	"offered": {
		func(s *markedTopic) {
			s.sendBoth("gone", "kept")
			s.settle("g", event.Reject, event.Reject)
			must(s.Redeliver(s.topic, "g", s.deadLetters()))
		},
		func(s *markedTopic) { s.settle("g", event.Ack) },
	},
	"window": { // redeliveries, because the log keeps the other records of a window
		func(s *markedTopic) {
			s.sendBoth("gone", "kept")
			s.settle("g", event.Reject, event.Reject)
			must(s.Redeliver(s.topic, "g", s.deadLetters()))
			must(s.JoinWith(s.topic, "g", "m", event.Rules{Order: s.order}))
			must(s.NextAt(s.topic, "g", "m", nil, 2, time.Now()))
			must(s.Leave(s.topic, "g", "m"))
		},
		func(s *markedTopic) { s.settle("g", event.Ack) },
	},
	"cancelled": {
		func(s *markedTopic) {
			s.send("kept", event.SendOptions{Delay: time.Hour})
			s.send("gone", event.SendOptions{Delay: 2 * time.Hour})
			s.send("kept", event.SendOptions{Delay: 3 * time.Hour, ID: "last"})
		},
		func(s *markedTopic) { must(s.Cancel(s.topic, s.mark("gone", "id"))) },
	},
	"replaced": {
		func(s *markedTopic) {
			s.send("gone", event.SendOptions{Delay: time.Hour, ID: "same"})
			s.send("kept", event.SendOptions{Delay: 2 * time.Hour})
			s.send("kept", event.SendOptions{Delay: 3 * time.Hour, ID: "last"})
		},
		func(s *markedTopic) {
			s.send("kept", event.SendOptions{NotBefore: time.Now().Add(time.Hour), ID: "same", Latest: true})
		},
	},
	"skipped": {
		func(s *markedTopic) {
			s.sendBoth("gone", "kept")
			s.settle("g", event.Retry)
		},
		func(s *markedTopic) { must(s.Seek(s.topic, "g", 0, 1)) },
	},
	"expired": {
		func(s *markedTopic) {
			must(s.Retain(s.topic, event.Retention{Duration: time.Hour, MaxBytes: 1 << 12}))
			s.sendBoth("gone", "kept")
			s.settle("g", event.Ack)
		},
		func(s *markedTopic) {
			must(s.Retain(s.topic, event.Retention{Duration: time.Millisecond, MaxBytes: 1 << 12}))
			require.Eventually(s.t, func() bool { return must(s.History(s.topic)).Records == 0 },
				testTimeout, time.Millisecond)
		},
	},
	"group": {
		func(s *markedTopic) {
			s.settle("other")
			s.sendBoth("gone", "kept")
			s.settle("g", event.Ack)
			s.settle("other", event.Reject)
		},
		func(s *markedTopic) { must(s.DeleteGroup(s.topic, "other")) },
	},
	"topic": {
		func(s *markedTopic) { s.send("gone", event.SendOptions{}) },
		func(s *markedTopic) {
			must(s.DeleteTopic(s.topic))
			must(s.Create(s.topic, 1))
			s.send("kept", event.SendOptions{})
		},
	},
}

// markedTopics yields a topic for each deletion and order, with the deletion's name.
func markedTopics(t *testing.T, b *event.Broker) iter.Seq2[string, *markedTopic] {
	return func(yield func(string, *markedTopic) bool) {
		for name := range deletions {
			for _, order := range []event.Order{event.ByPartition, event.ByKey} {
				if !yield(name, &markedTopic{b, t, fmt.Sprint(name, ".", order), order}) {
					return
				}
			}
		}
	}
}

func fillTopics(t *testing.T, b *event.Broker) *event.Broker {
	for name, s := range markedTopics(t, b) {
		must(s.Create(s.topic, 1))
		s.settle("g")
		deletions[name].fill(s)
	}
	return b
}

func eraseTopics(t *testing.T, b *event.Broker) *event.Broker {
	for name, s := range markedTopics(t, b) {
		deletions[name].erase(s)
	}
	return b
}

// assertErased asserts that the bytes have exactly the markers that stay. So they cannot be compressed.
func assertErased(t *testing.T, content []byte, what string) {
	t.Helper()
	var wanted []string
	for name, s := range markedTopics(t, nil) {
		for _, field := range []string{"payload", "key", "header", "id"} {
			wanted = append(wanted, s.mark("kept", field))
		}
		if name == "discarded" || name == "redelivered" {
			wanted = append(wanted, s.mark("kept", "reason"))
		}
	}
	found := marker.FindAllString(string(content), -1)
	slices.Sort(found)
	found = slices.Compact(found)
	without := func(list, other []string) []string {
		return slices.DeleteFunc(slices.Clone(list), func(m string) bool { return slices.Contains(other, m) })
	}
	assert.Empty(t, without(found, wanted), "%s has deleted bytes", what)
	assert.Empty(t, without(wanted, found), "%s lacks bytes", what)
}

// assertErasedFile also reads all records, because bytes alone do not make them whole.
func assertErasedFile(t *testing.T, h Home, what string) {
	t.Helper()
	assertErased(t, must(os.ReadFile(h.Path)), what)
	assertErased(t, must(os.ReadFile(copyTo(t, h, newFile(t), Changes{}).Path)), what+", restored")
	assert.Empty(t, must(Check(t.Context(), h.Path, Options{})).Faults, what)
}

func backupOf(t *testing.T, from Home) Home {
	to := newFile(t)
	must(Backup(t.Context(), from, to.Path, Options{Timeout: testTimeout}))
	return to
}

func backupByCall(t *testing.T, b *event.Broker) Home {
	to := newFile(t)
	require.NoError(t, b.Backup(to.Path))
	return to
}

// uploadOf returns the pages and the state that a copy of the file sends to a cluster.
func uploadOf(t *testing.T, from Home) (sent []byte) {
	require.NoError(t, file.ReadInstant(from.Path, file.Options{}, nil, func(i *file.Instant) error {
		state, err := i.Machine.Export().(remote.Streamed).Upload(codec.Latest, 1<<18, func(block []byte) error {
			sent = append(sent, block...)
			return nil
		})
		sent = append(sent, state...)
		return err
	}))
	return sent
}

// MV-07
func TestCopies_OfAFileHaveNoDeletedBytes(t *testing.T) {
	for _, place := range []string{"journal", "blocks"} {
		t.Run(place, func(t *testing.T) {
			source, b := create(t, file.Options{})
			fillTopics(t, b)
			if place == "blocks" {
				require.NoError(t, b.Close())
				b = open(t, source)
			}
			eraseTopics(t, b)
			assertErasedFile(t, backupByCall(t, b), "the call's backup")
			assertErasedFile(t, backupOf(t, source), "the backup")
			assertErased(t, uploadOf(t, source), "the upload")
			require.NoError(t, b.Close())
			require.Contains(t, string(must(os.ReadFile(source.Path))), "<gone ")
			assertErasedFile(t, copyTo(t, source, newFile(t), Changes{}), "the copy")
			assertErased(t, uploadOf(t, source), "the upload of the closed file")
			wider := Changes{Partitions: &Partitions{"acknowledged.key": 2, "discarded.partition": 2}}
			assertErasedFile(t, copyTo(t, source, newFile(t), wider), "the copy with other partitions")
			salvaged := newFile(t)
			must(Salvage(t.Context(), source.Path, salvaged, Changes{}, Options{}))
			assertErasedFile(t, salvaged, "the salvage")
		})
	}
}

// MV-07
func TestBackup_OfMemoryHasNoDeletedBytes(t *testing.T) {
	b := must(eventbroker.At(t.Context(), "memory:", eventbroker.Options{}))
	t.Cleanup(func() { _ = b.Close() })
	assertErasedFile(t, backupByCall(t, eraseTopics(t, fillTopics(t, b))), "the backup")
}

// MV-07
func TestCluster_CopiesHaveNoDeletedBytes(t *testing.T) {
	t.Run("without pages", func(t *testing.T) { assertClusterErases(t, 0) })
	t.Run("with pages", func(t *testing.T) { assertClusterErases(t, 5) })
}

// assertClusterErases adds megabytes of other records, because only a large copy goes into pages.
func assertClusterErases(t *testing.T, megabytes int) {
	c := servers(t, 1)
	filled, b := create(t, file.Options{})
	must(b.Create("other", 1))
	for range megabytes {
		must(b.Publish("other", 0, strings.Repeat("x", 1<<20)))
	}
	require.NoError(t, fillTopics(t, b).Close())
	source, _ := startReplica(t, c, "source")
	copyTo(t, filled, source, Changes{})
	b = must(eventbroker.At(t.Context(), source.URL+"/"+source.Name, eventbroker.Options{Timeout: testTimeout}))
	t.Cleanup(func() { _ = b.Close() })
	eraseTopics(t, b)
	must(b.Create("last", 1)) // a query only hides what has expired, and an entry drops it
	assertErasedFile(t, backupByCall(t, b), "the call's backup")
	assertErasedFile(t, backupOf(t, source), "the backup")
	assertErasedFile(t, copyTo(t, source, newFile(t), Changes{}), "the copy")
	salvaged := newFile(t)
	must(Salvage(t.Context(), source.URL+"/"+source.Name, salvaged, Changes{}, Options{Timeout: testTimeout}))
	assertErasedFile(t, salvaged, "the salvage")

	require.NoError(t, eraseTopics(t, open(t, filled)).Close())
	for name, from := range map[string]Home{"from-cluster": source, "from-file": filled} {
		target, _ := startReplica(t, c, name)
		assertErasedFile(t, backupOf(t, copyTo(t, from, target, Changes{})), name)
	}
}

// MV-07
func TestCopies_OfAClosedFileLackTheHistoryThatHasExpiredSince(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source, b := create(t, file.Options{})
		s := &markedTopic{b, t, "t", event.ByPartition}
		must(s.Create("t", 1))
		deletions["expired"].fill(s)
		require.NoError(t, b.Close())
		time.Sleep(2 * time.Hour)
		salvaged := newFile(t)
		must(Salvage(t.Context(), source.Path, salvaged, Changes{}, Options{}))
		for _, h := range []Home{salvaged, backupOf(t, source), copyTo(t, source, newFile(t), Changes{})} {
			content := string(must(os.ReadFile(h.Path)))
			assert.True(t, strings.Contains(content, "<kept ") && !strings.Contains(content, "<gone "))
		}
	})
}
