package replica

import (
	"context"
	"log"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/internal/address/addresstest"
)

// A stoppingWriter collects messages, and stops the replica at the first, because it waits for servers for ever.
type stoppingWriter struct {
	stop func()
	mu   sync.Mutex // guards text
	text strings.Builder
}

func (w *stoppingWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.stop()
	return w.text.Write(p)
}

func TestNoMessageRepeatsASecret(t *testing.T) {
	const closedPort = "127.0.0.1:1"
	defer log.SetOutput(log.Writer())
	check := func(line, form string) {
		arguments := strings.Fields(line)
		for i, word := range arguments {
			arguments[i] = strings.ReplaceAll(word, "ADDRESS", form)
		}
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		w := &stoppingWriter{stop: stop}
		execute(ctx, program, arguments, w, w)
		w.mu.Lock()
		defer w.mu.Unlock()
		assert.NotRegexp(t, addresstest.Secret, w.text.String(), "%s with %q", line, form)
	}
	for _, form := range addresstest.Forms(closedPort, "shop") {
		t.Setenv("NATS_URL", closedPort)
		for _, line := range []string{
			"ADDRESS", "--ADDRESS", "-server=ADDRESS", "--status=ADDRESS", "--name ADDRESS", "--copies ADDRESS",
			"--snapshot-bytes ADDRESS", "--max-bytes ADDRESS", "--listen ADDRESS", "--name a --credentials ADDRESS",
			"--name a --ca ADDRESS", "--name a --certificate ADDRESS --key ADDRESS",
			"--print-config --name a --host ADDRESS", "--print-config --name ADDRESS --host 127.0.0.1",
		} {
			check(line, form)
		}
	}
	for _, form := range slices.Concat(addresstest.Forms(closedPort, ""), addresstest.Forms(closedPort, "shop")) {
		for _, task := range []string{"", "--create", "--status", "--max-bytes 1GB"} {
			t.Setenv("NATS_URL", closedPort)
			check("--name a --server ADDRESS "+task, form)
			t.Setenv("NATS_URL", form)
			check("--name a "+task, form)
		}
	}
}
