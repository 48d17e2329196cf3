package eventbroker_test

import (
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/internal/address/addresstest"
)

func TestAt_RepeatsNoSecret(t *testing.T) {
	const closedPort = "127.0.0.1:1"
	t.Chdir(t.TempDir())
	check := func(form, address string, o eventbroker.Options) {
		var logged strings.Builder
		o.Logger = slog.New(slog.NewTextHandler(&logged, nil))
		_, err := eventbroker.At(t.Context(), address, o)
		if assert.Error(t, err, form) {
			assert.NotRegexp(t, addresstest.Secret, err.Error()+logged.String(), form)
		}
	}
	memory := open(t, "memory:", eventbroker.Options{})
	for _, form := range slices.Concat(addresstest.Forms(closedPort, "shop"), addresstest.Forms(closedPort, "")) {
		t.Setenv("NATS_URL", form)
		check(form, form, eventbroker.Options{})
		check(form, "nats:///shop", eventbroker.Options{})
		for _, o := range []eventbroker.Options{{Credentials: form}, {CA: form}, {Certificate: form, Key: form}} {
			check(form, "nats://"+closedPort+"/shop", o)
		}
		if err := memory.Backup(form); assert.Error(t, err, form) {
			assert.NotRegexp(t, addresstest.Secret, err.Error(), form)
		}
	}
}
