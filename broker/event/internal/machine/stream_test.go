package machine_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

type bytesInput struct{ *bytes.Reader }

func (in bytesInput) Position() int64 { return in.Size() - int64(in.Len()) }

func encodeStream(streamed any) []byte {
	var data bytes.Buffer
	block.Must(0, streamed.(remote.Streamed).Encode(codec.Latest, &data))
	return data.Bytes()
}

// copiedBlocks keeps a block by writing it anew.
type copiedBlocks struct {
	*mapBlocks
	from remote.BlockReader
}

func (c copiedBlocks) Keep(b remote.Block) (remote.Block, error) {
	content := block.Must(c.from.Get(b))
	if int64(len(content)) != b.Size {
		return b, fmt.Errorf("block %v has %d bytes", b, len(content))
	}
	return c.Put([]byte(content))
}

// restoreBackup returns a new file with the state of a backup, which it scans or reads whole. The file
// gets the blocks of this level.
func restoreBackup(backup []byte, s remote.Settings, scans bool, level codec.Level) (_ remote.FileMachine, err error) {
	from := &snapshot.Streamed{File: &stored.File{Image: decodeState(backup), Shelved: map[string]stored.TopicBlocks{}}}
	if scans {
		if from, err = snapshot.Scan(codec.Latest, bytesInput{bytes.NewReader(backup)}); err != nil {
			return nil, err
		}
	}
	m := block.Must(machine.NewFile(s.Limit, broker.Options(s.Limits), from, codec.Latest, nil))
	if err := m.Import(from); err != nil {
		return nil, err
	}
	if _, err := m.Fit(s); err != nil {
		return nil, err
	}
	blocks := &mapBlocks{next: map[int64]string{}, complete: 64 << 10}
	state := codec.Latest.Append(nil, blocksAt(m, level, from, copiedBlocks{blocks, from}))
	blocks.blocks = blocks.next
	return machine.NewFile(s.Limit, broker.Options(s.Limits), blocks, codec.Latest, state)
}

// MV-04
func TestScan_RefusesWhatTheWholeSnapshotIsRefusedFor(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	rich := decodeState(richSnapshot(t))
	eachFault(reflect.ValueOf(rich).Elem(), "snapshot", func(path string) {
		defer func() { require.Nil(t, recover(), path) }()
		backup := codec.Latest.Append(nil, rich)
		_, want := restoreBackup(backup, importSettings, false, codec.Latest)
		_, got := restoreBackup(backup, importSettings, true, codec.Latest)
		require.Equal(t, want == nil, got == nil, "%s: %v, %v", path, want, got)
	})
}

// In each round, a file is backed up and restored in both ways. Then all get the same calls.
func TestScan_RestoresTheSameBrokerAsTheWholeSnapshot(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 2))
		now := time.UnixMilli(1e12)
		s := remote.Settings{Limit: oneOf(r, 12, 60, 400), Limits: broker.Limits{MaxPayload: 200, MaxBytes: 1 << 20}}
		blocks := &mapBlocks{complete: 512, small: 128}
		source := block.Must(machine.NewFile(s.Limit, broker.Options(s.Limits), blocks, codec.Latest, nil))
		for round := range 10 {
			exported := source.Export()
			backup := encodeStream(exported)
			require.Equal(t, codec.Latest.Append(nil, decodeState(backup)), backup)
			// From level 8 on, a checkpoint drops more forgotten ids from memory than a scan does. No call shows that.
			whole := block.Must(restoreBackup(backup, s, false, codec.Rewrites-1))
			thinned := block.Must(restoreBackup(backup, s, false, codec.Latest))
			scanned := block.Must(restoreBackup(backup, s, true, codec.Latest))
			for step := 150 * round; step < 150*(round+1); step++ {
				now = now.Add(time.Duration(r.IntN(300)) * time.Millisecond)
				c := drawCall(r, stateOf(oneOf(r, source, whole)), 1, step)
				varyIDCall(r, &c)
				e := remote.Entry{Session: 1, Time: now, Level: codec.Latest, Call: codec.Latest.Append(nil, &c)}
				source.Try(e)
				want := whole.Try(e).Result
				require.Equal(t, want, scanned.Try(e).Result, "seed %d, step %d: %s", seed, step, c.Op)
				require.Equal(t, want, thinned.Try(e).Result, "seed %d, step %d: %s", seed, step, c.Op)
			}
			require.Equal(t, encodeStream(whole.Export()), encodeStream(scanned.Export()), "seed %d", seed)
			require.Equal(t, backup, encodeStream(exported), "later calls must not change an export")
			source.MoveWaits(time.Duration(r.IntN(10)) * time.Second)
			if r.IntN(3) > 0 {
				blocks.next = map[int64]string{}
				state := block.Must(source.Save(blocks))
				blocks.blocks = blocks.next
				source = block.Must(machine.NewFile(s.Limit, broker.Options(s.Limits), blocks, codec.Latest, state))
			}
		}
	}
}
