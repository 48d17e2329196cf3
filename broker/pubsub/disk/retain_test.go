package disk_test

import (
	"bytes"
	"log/slog"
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
	path := newPath(t)
	create := func(o pubsub.Options, retains ...int) {
		b := must(pubsub.New(o))
		for _, retain := range retains {
			must(b.CreateTopic("t", pubsub.Retain(retain)))
		}
		require.NoError(t, b.Close())
	}
	create(pubsub.Options{}, 5, 9)
	create(pubsub.Options{Journal: open(t, path, disk.Options{})}, 5, 5)
	assert.Empty(t, logged.String())

	create(pubsub.Options{Journal: open(t, path, disk.Options{})}, 9, 5, 0, 9, 0)
	lines := strings.Split(strings.TrimSpace(logged.String()), "\n")
	require.Len(t, lines, 2)
	assert.Regexp(t, "WARN .*topic=t retain=5 wanted=9 ", lines[0])
	assert.Contains(t, lines[1], "retain=5 wanted=all ")
}
