package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// killsPerSample is the number of places at which a test ends the log of a sample.
const killsPerSample = 24

// CL-04. The servers have a snapshot and a tail of a release. What that release has made of the tail is in its next
// snapshot.
func TestReleasedClusters_RiseWithTheirContent(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	var all strings.Builder
	for _, path := range codectest.Samples(t, "*.json.gz") {
		steps := readPagedSteps(t, path)
		var ends []int
		for i, s := range steps {
			if s.Snapshot != nil {
				ends = append(ends, i+1)
			}
		}
		t.Run(sampleTitle(path), func(t *testing.T) {
			for last := len(ends) - 1; last >= 0; last -= len(ends)/killsPerSample + 1 {
				all.WriteString(upgradeAfter(t, steps[:ends[last]]))
			}
		})
	}
	for _, kind := range []string{"record ", "unsettled ", "pending ", "dead letter ", "delayed ", "found "} {
		found := strings.Contains(all.String(), "\n"+kind) // assert.Contains would print megabytes
		assert.True(t, found, "no compared state has a line with %q", kind)
	}
}

// MV-05
func TestReleasedBackups_RiseWithTheirContent(t *testing.T) {
	for _, path := range codectest.Samples(t, "*.backup") {
		data := must(os.ReadFile(path))
		read := func() *archive.Archive { return must(archive.Read(bytes.NewReader(data), codec.Latest)) }
		a := read()
		has := a.Settings[archive.Event]
		m := must(private.NewMachine(has.Limit, broker.Options(has.Limits)))
		require.NoError(t, m.Import(a.Snapshots[archive.Event]))
		want := contentOfMachine(m, a.Time, has.Limits)
		require.Contains(t, want, "dead letter")

		for form, backup := range map[string]*archive.Archive{"archive": read(), "upload": uploadOf(read())} {
			t.Run(sampleTitle(path)+"/"+form, func(t *testing.T) {
				runWorld(t, func(w *world) { w.skew.Store(int64(time.Until(a.Time))) }, func(t *testing.T, w *world) {
					require.NoError(t, w.importArchive(backup, unmetered))
					w.requireRisesWith(want)
				})
			})
		}
	}
}

func sampleTitle(path string) string {
	return filepath.Base(filepath.Dir(filepath.Dir(path))) + "/" + filepath.Base(path)
}

// readPagedSteps reads a sample of a log, with or without pages.
func readPagedSteps(t *testing.T, path string) (steps []pagedStep) {
	if filepath.Base(path) != sampleName {
		return readSample[pagedStep](t, path)
	}
	for _, s := range readSample[step](t, path) {
		steps = append(steps, pagedStep{Entries: []Entry{s.Entry}, Snapshot: s.Snapshot})
	}
	return steps
}

// upgradeAfter starts replicas on what the steps have stored, and returns the content of the event broker. The last
// step must have a snapshot.
func upgradeAfter(t *testing.T, steps []pagedStep) (content string) {
	var entries []Entry
	stored := map[string][]byte{}
	for _, s := range steps {
		entries = append(entries, s.Entries...)
		maps.Copy(stored, s.Pages)
	}
	recorded := must(state.Read(codec.Latest, bytes.NewReader(steps[len(steps)-1].Snapshot)))
	if recorded.Paged() == nil {
		return ""
	}
	recorded.Reader.Cache = pages.NewCache(0, func(name string) ([]byte, error) { return stored[name], nil })
	recorded.Reader.Mode = pages.Lenient
	m := recorded.Paged()
	m.Apply(0, recorded.Time, recorded.Level, m.(remote.Expirer).ExpiryCall(recorded.Level)) // as each first call does
	content = contentOfMachine(m, recorded.Time, recorded.Settings[archive.Event].Limits)

	runWorld(t, func(w *world) {
		w.snapshotBytes = rareCheckpoints
		w.skew.Store(int64(time.Until(recorded.Time)))
		w.entries = entries
		maps.Copy(w.pages.byName, stored)
		if start, data := startOf(steps); data != nil {
			w.pages.index.Newest = start
			w.snapshots[start.Through] = data
			w.dropped = start.Through - 1
		}
	}, func(_ *testing.T, w *world) { w.requireRisesWith(content) })
	return content
}

// startOf returns the last snapshot that the servers may have before the last step, or nil. Only a recovery needs its
// own snapshot, because the replicas never replay it.
func startOf(steps []pagedStep) (pages.Snapshot, []byte) {
	for i, step := range slices.Backward(steps) {
		if step.Snapshot == nil || (i == len(steps)-1 && step.Recovery == nil) {
			continue
		}
		switch s := must(state.Read(codec.Latest, bytes.NewReader(step.Snapshot))); {
		case s.Pages == nil:
			return pages.Snapshot{Through: s.Position}, step.Snapshot
		case s.Pages.Through == s.Position:
			return s.Pages.Snapshot, step.Snapshot
		}
	}
	return pages.Snapshot{}, nil
}

// requireRisesWith connects a new client. The event broker must then have the latest level and this content, also in
// replicas that start after the next checkpoint.
func (w *world) requireRisesWith(content string) {
	b := must(ConnectExisting(w.t.Context(), &fakeTransport{world: w}, Options{}))
	defer func() { _ = b.Close() }()
	must(b.Topics())
	w.requireRaised()
	require.Equal(w.t, content, contentOf(b))

	w.checkpoint(1 << 10)
	w.restartAll()
	w.requireRaised()
	require.Equal(w.t, content, contentOf(b), "after a checkpoint")
	require.NoError(w.t, w.compareReplicas())
}

func contentOfMachine(m remote.Machine, now time.Time, limits broker.Limits) string {
	return contentOf(private.NewRemote(machineQuerier{machine: m, now: now}, limits))
}

// contentOf lists the records, dead letters, delays and ids. A list that needs a lost page is empty.
func contentOf(b *event.Broker) string {
	var text strings.Builder
	ids := map[string]bool{}
	list := func(kind string, r event.ConsumerRecord, facts ...any) {
		ids[r.ID()] = true
		fmt.Fprintf(&text, "%s %d/%d %.40q of %d bytes %q %v\n",
			kind, r.Partition, r.Offset, r.Payload, len(r.Payload), r.Attributes, facts)
	}
	topics := unlessDamaged(b.InspectAll())
	for _, topic := range slices.Sorted(maps.Keys(topics)) {
		status := topics[topic]
		fmt.Fprintln(&text, "topic", topic, status.Sent, status.Retained, status.Delayed, status.IDs)
		for partition := range status.Partitions {
			for _, r := range unlessDamaged(b.Peek(topic, "", partition, 0, event.MaxPage)) {
				list("record", r)
			}
		}
		for _, d := range unlessDamaged(b.Delayed(topic, time.Time{}, 0, event.MaxPage)) {
			list("delayed", d.Record, d.Due.UnixMilli())
		}
		for _, g := range status.Groups {
			fmt.Fprintln(&text, "group", g.Name, g.Lag, g.DeadLetters)
			for partition := range status.Partitions {
				for _, r := range unlessDamaged(b.Peek(topic, g.Name, partition, 0, event.MaxPage)) {
					list("unsettled", r)
				}
			}
			for _, p := range unlessDamaged(b.Pending(topic, g.Name, event.MaxPage)) {
				list("pending", p.Record, p.Record.Attempt)
			}
			for _, f := range unlessDamaged(b.FailuresAfter(topic, g.Name, 0, event.MaxPage)) {
				list("dead letter", f.Record, f.Reason)
			}
		}
		delete(ids, "")
		for _, id := range slices.Sorted(maps.Keys(ids)) {
			found := unlessDamaged(b.Find(topic, id))
			fmt.Fprintln(&text, "found", id, found.Partition, found.Offset)
		}
		clear(ids)
	}
	return text.String()
}

func unlessDamaged[T any](value T, err error) T {
	if errors.Is(err, broker.ErrDamaged) {
		return value
	}
	return must(value, err)
}
