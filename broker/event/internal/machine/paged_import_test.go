package machine_test

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// uploadedBlocks has the content of each block, by its offset.
type uploadedBlocks [][]byte

func (u uploadedBlocks) Get(b remote.Block) (string, error) { return string(u[b.Offset]), nil }

func (u uploadedBlocks) importInto(m remote.Machine, state []byte) error {
	importer := m.(remote.BlockImporter)
	var blocks []remote.UploadedBlock
	for i, content := range u {
		b := remote.Block{Offset: int64(i), Size: int64(len(content))}
		blocks = append(blocks, remote.UploadedBlock{Block: b, Form: importer.FormOf(codec.Latest, content)})
	}
	block.Must(0, m.(remote.Paged).Resume(codec.Latest, u, nil))
	return importer.ImportBlocks(codec.Latest, state, blocks)
}

func richUpload(t *testing.T) (state []byte, blocks uploadedBlocks) {
	options := event.Options(importSettings.Limits)
	m := block.Must(machine.NewFile(importSettings.Limit, options, blocks, codec.Latest, nil))
	file := &stored.File{Image: decodeState(richSnapshot(t)), Shelved: map[string]stored.TopicBlocks{}}
	require.NoError(t, m.Import(&snapshot.Streamed{File: file}))
	block.Must(m.Fit(importSettings))
	state = block.Must(m.Export().(remote.Uploadable).Upload(codec.Latest, 128, func(data []byte) error {
		blocks = append(blocks, bytes.Clone(data))
		return nil
	}))
	return state, blocks
}

// useBlindly is useUp for a broker whose counts may be wrong.
func useBlindly(t *testing.T, b *event.Broker) {
	for topic, status := range block.Must(b.InspectAll()) {
		for _, id := range []string{"first", "last", "later"} {
			_, _ = b.Send(t.Context(), topic, "", event.SendOptions{ID: id})
		}
		for _, g := range status.Groups {
			_, _ = b.Resume(topic, g.Name)
			_, _ = b.Pending(topic, g.Name, event.MaxPage)
			_, _ = b.JoinWith(topic, g.Name, "m", event.Rules{Order: g.Order})
			failures, _ := b.Failures(topic, g.Name)
			_, _ = b.Redeliver(topic, g.Name, event.Deliveries(failures))
			for range 15 {
				taken, _ := b.NextAt(topic, g.Name, "m", nil, 4, time.Unix(base.MaxSeconds, 0))
				if len(taken.Records) == 0 {
					break
				}
				for _, r := range taken.Records {
					_, _ = b.SettleWith(topic, g.Name, "m", r.Settle(event.Ack), "", time.Time{})
				}
			}
		}
		_, _ = b.CreateGroup(topic, "new", event.Start(1))
		_, _ = b.Retain(topic, event.Retention{})
		_, _ = b.DeleteTopic(topic)
	}
}

// MV-04
func TestImportBlocks_RefusesAMalformedUploadOrSurvivesIt(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	state, blocks := richUpload(t)
	var file stored.File
	require.NoError(t, codec.Latest.Decode(state, &file))
	var accepted, refused int
	try := func(path string) {
		b, d, _ := connectDirectly(importSettings.Limit, event.Options(importSettings.Limits))
		assert.NotPanics(t, func() {
			if blocks.importInto(d.machine, codec.Latest.Append(nil, &file)) != nil {
				assert.False(t, d.machine.HasTopics(), path)
				refused++
				return
			}
			useBlindly(t, b)
			accepted++
		}, path)
	}
	try("no fault")
	require.Equal(t, 1, accepted)
	eachFault(reflect.ValueOf(&file).Elem(), "state", try)
	for i := range blocks {
		eachFault(reflect.ValueOf(&blocks[i]).Elem(), fmt.Sprint("block ", i), try)
	}
	require.Positive(t, refused)
}
