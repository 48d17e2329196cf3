package natscluster

import (
	"context"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCheck_Version(t *testing.T) {
	assert.EqualError(t, checkServer("2.9.25", true, 1<<20),
		"unsuitable server: its version is 2.9.25; use 2.12 or later")
	assert.NoError(t, checkServer("2.12.0-RC.1", true, 1<<20))
	assert.NoError(t, checkServer("3.0.0", true, 1<<20))
}

func TestCheck_Server(t *testing.T) {
	t.Parallel()
	for reason, c := range map[string]struct {
		config string
		copies int
	}{
		"server: JetStream is off":  {"jetstream: false", 0},
		"account: JetStream is off": {"accounts {A {users: [{user: a, password: a}]}}\nno_auth_user: a", 0},
		"max_payload is 65536":      {"max_payload: 65536", 0},
		"cannot keep 3 copies":      {"", 3},
	} {
		t.Run(reason, func(t *testing.T) {
			_, err := tryReplica(t, servers(t, 1, c.config).URL(), ReplicaOptions{Copies: c.copies, TrustServers: true})
			assert.ErrorIs(t, err, ErrUnsuitable)
			assert.ErrorContains(t, err, reason)
		})
	}
}

func TestCheck_Stream(t *testing.T) {
	url := servers(t, 1, "").URL()
	l := testLog(t, url)
	type config = jetstream.StreamConfig
	good := l.entries.CachedInfo().Config
	assert.Contains(t, streamFault(good, good.Subjects[0], 3), "num_replicas is 1; pass --copies 1")
	for reason, spoil := range map[string]func(*config){
		"must store the subject": func(c *config) { c.Subjects = []string{"other"} },
		"storage":                func(c *config) { c.Storage = jetstream.MemoryStorage },
		"persist_mode":           func(c *config) { c.PersistMode = jetstream.AsyncPersistMode },
		"retention":              func(c *config) { c.Retention = jetstream.InterestPolicy },
		"discard":                func(c *config) { c.Discard = jetstream.DiscardOld },
		"max_age":                func(c *config) { c.MaxAge = time.Hour },
		"max_msgs_per_subject":   func(c *config) { c.MaxMsgsPerSubject = 10 },
		"max_bytes":              func(c *config) { c.MaxBytes = 1 << 20 },
		"max_msg_size":           func(c *config) { c.MaxMsgSize = 1024 },
		"deny_purge":             func(c *config) { c.DenyPurge = true },
	} {
		bad := good
		spoil(&bad)
		require.NoError(t, l.js.DeleteStream(testContext(t), bad.Name))
		_, err := l.js.CreateStream(testContext(t), bad)
		require.NoError(t, err)
		_, err = tryReplica(t, url, ReplicaOptions{})
		assert.ErrorIs(t, err, ErrUnsuitable, reason)
		assert.ErrorContains(t, err, reason)
	}
}

// leaderless cannot create a stream.
type leaderless struct{ jetstream.JetStream }

func (leaderless) CreateStream(context.Context, jetstream.StreamConfig) (jetstream.Stream, error) {
	return nil, context.DeadlineExceeded
}

func TestCreateStream_NamesTheNeededServers(t *testing.T) {
	assert.ErrorContains(t, createStream(t.Context(), leaderless{}, "EB_a", "a", 3, 1),
		"stream EB_a (servers needed to create it: 3): ")
}
