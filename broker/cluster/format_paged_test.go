package cluster

import (
	"bytes"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/stretchr/testify/require"
)

// A pagedStep is a step in the log of a cluster with pages. It has one entry, or all entries of a recovery.
type pagedStep struct {
	Entries  []Entry
	Recovery *sampleRecovery `json:",omitempty"`

	Answers  []byte            // a recovery has an empty list
	Snapshot []byte            `json:",omitempty"` // of the state after the step
	Pages    map[string][]byte `json:",omitempty"` // by name: what the step's checkpoint has added to the store
}

// A sampleRecovery has the inputs of a recovery that are not in the log. The last entry of its step is the report.
type sampleRecovery struct {
	Needed    string  // the name of the page that the first entry lacks, or "" if that entry is the report
	Missing   []int64 // the numbers of the pages that the store lacks
	Salvages  bool
	BlockSize int64
}

// This is [TestReleasedLog] for the logs of [pagedScenes]. Today's replica also writes the same pages.
func TestReleasedPagedLogs(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, path := range codectest.Samples(t, "paged-*.json.gz") {
		release := filepath.Base(filepath.Dir(filepath.Dir(path)))
		t.Run(release+"/"+filepath.Base(path), func(t *testing.T) { replayPaged(t, readSample[pagedStep](t, path)) })
	}
}

// replayPaged uses a replica that keeps running, and a replica that loads each recorded snapshot.
func replayPaged(t *testing.T, steps []pagedStep) {
	running := newPagedReplay(t)
	restarted := newPagedReplay(t)
	for _, recorded := range steps {
		last := recorded.Entries[len(recorded.Entries)-1]
		want := withoutWording(t, step{Entry: last, Answers: recorded.Answers, Snapshot: recorded.Snapshot})
		for _, p := range []*pagedReplay{running, restarted} {
			answers, added := p.apply(recorded)
			require.Equal(t, want.Answers, answersWithoutWording(levelOf(last), answers), "entry %d", last.Position)
			require.True(t, maps.EqualFunc(recorded.Pages, added, bytes.Equal), "pages of entry %d", last.Position)
			if want.Snapshot != nil {
				require.Equal(t, want.Snapshot, stateWithoutWording(t, p.state), "snapshot %d", last.Position)
			}
		}
		if recorded.Snapshot != nil {
			restarted.load(recorded.Snapshot, nil)
		}
	}
}

// A pagedReplay gives entries to a state, and stores its pages.
type pagedReplay struct {
	t      *testing.T
	state  *state.State
	stored map[string][]byte // by name
}

func newPagedReplay(t *testing.T) *pagedReplay {
	p := &pagedReplay{t: t, stored: map[string][]byte{}}
	p.load(written(t, state.New().Snapshot()), nil)
	return p
}

// load replaces the state and empties the cache. Until the next load, the store lacks the missing pages.
func (p *pagedReplay) load(snapshot []byte, missing []int64) {
	p.state = must(state.Read(codec.Latest, bytes.NewReader(snapshot)))
	p.state.Reader.Cache = pages.NewCache(0, func(name string) ([]byte, error) {
		if isAmong(name, missing) {
			return nil, pages.ErrMissing
		}
		return p.stored[name], nil
	})
}

func isAmong(page string, numbers []int64) bool {
	id, _ := pages.ParseName(page)
	return slices.Contains(numbers, id.Number)
}

// apply returns the answers and the new pages of a step. It reads none of the step's recorded results.
func (p *pagedReplay) apply(next pagedStep) (answers []*protocol.Answer, added map[string][]byte) {
	var entries []protocol.Entry
	for _, e := range next.Entries {
		entries = append(entries, decoded(e))
	}
	first := entries[0]
	require.Equal(p.t, next.Recovery != nil, p.state.IsReport(entries[len(entries)-1].Batch), first.Position)
	if next.Recovery == nil {
		answers = must(p.state.Apply(first)).Answers
		return answers, p.storePages()
	}

	inputs := next.Recovery
	before := written(p.t, p.state.Snapshot())
	needed, isStuck := pages.ParseName(inputs.Needed)
	if isStuck {
		p.load(before, inputs.Missing)
		var failure *pages.ReadError
		require.ErrorAs(p.t, errorOf(p.state.Apply(first)), &failure)
		require.Equal(p.t, needed, failure.Page)
	}
	p.load(before, inputs.Missing)
	isMissing := func(name string) bool { return isAmong(name, inputs.Missing) }
	listed := slices.DeleteFunc(slices.Collect(maps.Keys(p.stored)), isMissing)
	checkpoint := must(p.state.Recover(state.Recovery{
		Entries: entries, Listed: listed, Page: needed.Number, BlockSize: inputs.BlockSize, Salvages: inputs.Salvages,
	}))
	added = p.storePages()
	p.load(written(p.t, *checkpoint), nil) // as every replica does after a report
	return nil, added
}

// storePages stores the pinned pages, and returns the pages that were new.
func (p *pagedReplay) storePages() map[string][]byte {
	s := p.state
	added := map[string][]byte{}
	for id, data := range s.Reader.Pinned() {
		if !bytes.Equal(p.stored[id.String()], data) {
			added[id.String()] = data
		}
	}
	maps.Copy(p.stored, added)
	if s.Pages != nil {
		s.Reader.Unpin(s.Pages)
	}
	return added
}

func batchesOf(entries []Entry) (batches []protocol.Batch) {
	for _, e := range entries {
		batches = append(batches, must(protocol.DecodeBatch(codec.Latest, e.Data)))
	}
	return batches
}
