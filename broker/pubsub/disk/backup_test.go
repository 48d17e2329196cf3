package disk_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// State makes a script a broker for disk.Backup.
func (s *script) State() ([]engine.KeptTopic, error) { return s.memory.Load() }

// A backup has the state of the broker, and can be changed like the original (PS-15).
func TestBackup(t *testing.T) {
	path := newPath(t)
	for seed := range uint64(rounds(t, 5)) {
		s := newScript(seed)
		for range 400 * int(seed) {
			s.step()
		}
		require.NoError(t, disk.Backup(s, path), "replaces the earlier one")
		j, kept := reopen(t, open(t, path, disk.Options{}), path)
		require.Empty(t, s.diff(kept))
		for range 100 {
			require.NoError(t, s.step().make(j))
		}
		j, kept = reopen(t, j, path)
		require.Empty(t, s.diff(kept))
		require.NoError(t, j.Close())
	}
}

// The longest payloads are longer than what the file reads and writes at once.
func TestBackup_LongPayloads(t *testing.T) {
	path := newPath(t)
	copied := newPath(t)
	payload := strings.Repeat("x", broker.MaxMaxPayload)
	b := must(pubsub.New(pubsub.Options{Journal: open(t, path, disk.Options{})}))
	must(b.CreateTopic("t"))
	for many := 1; many < 4; many++ {
		must(b.Publish("t", payload))
		require.NoError(t, disk.Backup(b, copied))
		require.NoError(t, b.Close())
		for _, name := range []string{copied, path} {
			j, kept := reopen(t, open(t, name, disk.Options{}), name)
			require.Len(t, kept[0].Payloads, many, name)
			require.NoError(t, j.Close())
		}
		b = must(pubsub.New(pubsub.Options{Journal: open(t, path, disk.Options{})}))
	}
	require.NoError(t, b.Close())
}

func TestBackup_WhileOthersPublish(t *testing.T) {
	b := must(pubsub.New(pubsub.Options{Journal: open(t, newPath(t), disk.Options{})}))
	for _, topic := range []string{"first", "second"} {
		must(b.CreateTopic(topic))
	}
	stop := make(chan struct{})
	var publisher sync.WaitGroup
	publisher.Go(func() {
		for i := 0; ; i++ {
			for _, topic := range []string{"first", "second"} {
				_, err := b.Publish(topic, fmt.Sprint(i))
				assert.NoError(t, err)
			}
			select {
			case <-stop:
				return
			default:
			}
		}
	})
	path := newPath(t)
	for range rounds(t, 20) {
		require.NoError(t, disk.Backup(b, path))
		j, kept := reopen(t, open(t, path, disk.Options{}), path)
		require.NoError(t, j.Close())
		first := kept[0].Payloads
		second := kept[1].Payloads
		require.Contains(t, []int{0, 1}, len(first)-len(second), "messages of one instant")
		for i, payload := range first {
			require.Equal(t, fmt.Sprint(i), payload)
		}
	}
	close(stop)
	publisher.Wait()
	require.NoError(t, b.Close())
	require.ErrorIs(t, disk.Backup(b, path), broker.ErrClosed)
}

func TestBackup_Refused(t *testing.T) {
	path := newPath(t)
	b := must(pubsub.New(pubsub.Options{Journal: open(t, path, disk.Options{})}))
	require.ErrorIs(t, disk.Backup(b, path), broker.ErrInUse, "its own file")
	for _, wrong := range []string{"", t.TempDir(), filepath.Join(t.TempDir(), "none", "file")} {
		require.Equal(t, "path", argumentOf(disk.Backup(b, wrong)), "%q", wrong)
	}
	for why, content := range otherFiles(t) {
		other := newPath(t)
		require.NoError(t, os.WriteFile(other, content, 0o600))
		require.Equal(t, "path", argumentOf(disk.Backup(b, other)), why)
		require.Equal(t, content, must(os.ReadFile(other)), why)
	}
	require.NoError(t, b.Close())
}

func TestBackup_HasNoBytesOfRemovedMessages(t *testing.T) {
	b := must(pubsub.New(pubsub.Options{Journal: open(t, newPath(t), disk.Options{})}))
	must(b.CreateTopic("t", pubsub.Retain(2)))
	for _, payload := range []string{"<gone>", "<kept 1>", "<kept 2>"} {
		must(b.Publish("t", payload))
	}
	path := newPath(t)
	require.NoError(t, disk.Backup(b, path))
	require.NoError(t, b.Close())
	found := regexp.MustCompile(`<(gone|kept \d)>`).FindAllString(string(must(os.ReadFile(path))), -1)
	assert.Equal(t, []string{"<kept 1>", "<kept 2>"}, found)
}
