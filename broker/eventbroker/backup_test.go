package eventbroker

import (
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A slowCluster keeps the snapshot of a broker in memory, and offers it as a download that has to start again once.
type slowCluster struct {
	remote.BackupWriter
	archive archive.Archive
}

func (*slowCluster) CheckPath(string) error { return nil }

func (c *slowCluster) WriteSnapshot(_ string, take func() (remote.Settings, remote.Streamed, error)) error {
	settings, snapshot, err := take()
	c.archive.Settings = map[string]remote.Settings{archive.Event: settings}
	c.archive.Snapshots = map[string]any{archive.Event: snapshot}
	return err
}

func (c *slowCluster) Download(begin func() (io.Writer, error)) error {
	to, err := begin()
	if err == nil {
		_, err = to.Write(make([]byte, 1<<16))
	}
	if err == nil {
		to, err = begin()
	}
	if err != nil {
		return err
	}
	return c.archive.Write(to, codec.Latest)
}

// FI-09. The state of a replica is as old as its last entry.
func TestBackup_HasNoExpiredHistory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, err := At(t.Context(), "memory:", Options{})
		require.NoError(t, err)
		defer func() { assert.NoError(t, b.Close()) }()
		var cluster slowCluster
		remote.InternalsOf(b).UseProductionDefaults(&cluster)
		_, err = b.Create("orders", 1)
		require.NoError(t, err)
		_, err = b.Retain("orders", event.Retention{Duration: time.Hour})
		require.NoError(t, err)
		_, err = b.Send(t.Context(), "orders", "a private matter", event.SendOptions{ID: "1"})
		require.NoError(t, err)
		_, err = b.CreateGroup("orders", "billing", event.End)
		require.NoError(t, err)
		require.NoError(t, b.Backup("unused"))

		path := filepath.Join(t.TempDir(), "backup")
		content := func() string {
			require.NoError(t, new(backupWriter).WriteDownload(path, &cluster))
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			return string(data)
		}
		assert.Contains(t, content(), "a private matter")
		time.Sleep(2 * time.Hour)
		assert.NotContains(t, content(), "a private matter")
	})
}
