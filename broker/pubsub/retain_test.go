package pubsub_test

import (
	"bytes"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

func TestCreateTopic_WarnsOnceOfAnotherRetain(t *testing.T) {
	var logged bytes.Buffer
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&logged, nil)))
	path := filepath.Join(t.TempDir(), "pubsub.db")
	inFile := func() pubsub.Options {
		journal, err := disk.Open(path, disk.Options{})
		require.NoError(t, err)
		return pubsub.Options{Journal: journal}
	}
	create := func(o pubsub.Options, retains ...int) {
		b, err := pubsub.New(o)
		require.NoError(t, err)
		for _, retain := range retains {
			_, err := b.CreateTopic("t", pubsub.Retain(retain))
			require.NoError(t, err)
		}
		require.NoError(t, b.Close())
	}
	create(pubsub.Options{}, 5, 9)
	create(inFile(), 5, 5)
	assert.Empty(t, logged.String())

	create(inFile(), 9, 5, 0, 9, 0)
	lines := strings.Split(strings.TrimSpace(logged.String()), "\n")
	require.Len(t, lines, 2)
	assert.Regexp(t, "WARN .*topic=t retain=5 wanted=9 ", lines[0])
	assert.Contains(t, lines[1], "retain=5 wanted=all ")
}
