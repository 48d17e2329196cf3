package cluster

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCreate_WarnsOnceOfOtherPartitions(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var logged bytes.Buffer
		w.connect(Options{})
		b, _ := w.connect(Options{Logger: slog.New(slog.NewTextHandler(&logged, nil))})
		assert.Empty(t, logged.String())
		for range 3 {
			assert.False(t, must(b.Create("t", 12)))
		}
		assert.Regexp(t, "WARN .*topic=t partitions=2 wanted=12 .*eventbroker copy --partitions", logged.String())
		assert.Equal(t, 1, strings.Count(logged.String(), "\n"))
	})
}
