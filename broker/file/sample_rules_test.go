package file

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest/ruletest"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// From level 9 on, the samples whose names begin with "rules" have the scenes of package ruletest.

// writeRulesSample is [writeSample] for these samples.
func writeRulesSample(t *testing.T) *sampleWriter {
	w := newSampleWriter(t, newTuning())
	b, c := w.connect()
	simulated.ConnectionsAreProcesses = false
	checkpoint := func() {
		require.NoError(t, c.step(c.endJournal))
		require.NoError(t, c.advanceHeader(c.step))
	}
	ruletest.Writer{T: t, Broker: b, Checkpoint: checkpoint, Connect: func() ruletest.Session {
		worker, c := w.connect()
		return ruletest.Session{Broker: worker, Client: c, Lose: func() {
			kill(worker, c.client)
			time.Sleep(time.Second)
		}}
	}}.Write()

	s, found := storeWith(t, must(os.ReadFile(w.path)))
	ruletest.RequireFields(t, must(loadLocalState(&cache{store: s}, found.epoch)).machine.Export(),
		"Level", "Process", "Crash", "WasStopping", "SparedUntil", "HasQueued", "Duplicates", "Freed")
	return w
}

// answersOfRules returns the content of a file of [writeRulesSample], and its answers to later calls.
func answersOfRules(t *testing.T, level codec.Level, file []byte) string {
	r := sampleReader{level: level}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Minute)
		s, _ := storeWith(t, file)
		closeAndRestore(t, s)
		tuned := newTuning()
		tuned.wrap = small(&fakeDisk{}).wrap
		r.Broker, _ = connect(t, s.path, quietly, tuned)
		r.describe("after open")
		r.print(ruletest.Answers(r.Broker))
	})
	return r.answers.String()
}

// FI-17. The other tests of the samples restore a backup before they read it.
func TestFileFormat_BackupsOpenReadOnly(t *testing.T) {
	for _, path := range codectest.FileSamples(t, "*backup.db.gz") {
		level := levelOfSample(path)
		if level < codec.Returns { // see TestUpgrade_LeavesABackupAsItIs
			continue
		}
		answers := sampleAnswers[strings.TrimSuffix(filepath.Base(path), ".db.gz")]
		_, want, _ := strings.Cut(codectest.ReadText(t, filepath.Join(filepath.Dir(path), answers)), "\n# after open\n")
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Minute)
			copied, content := tempPath(t), unpack(path)
			require.NoError(t, os.WriteFile(copied, content, 0o600))
			r := sampleReader{Broker: must(Open(copied, quietly)), level: level}
			r.describe("after open")
			got := strings.TrimPrefix(r.answers.String(), "\n# after open\n")
			require.Contains(t, got, "topic ")
			assert.Equal(t, want[:min(len(got), len(want))], got, path)
			assert.NotRegexp(t, `^(topic| )`, strings.TrimPrefix(want, got), "the rest of %s", path)
			_, err := r.Create("new", 1)
			require.ErrorIs(t, err, broker.ErrInvalidArgument)
			require.NoError(t, r.Close())
			assert.True(t, bytes.Equal(content, must(os.ReadFile(copied))), "%s has changed", path)
		})
	}
}
