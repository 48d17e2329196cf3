package natscluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

// ErrUnsuitable means that a server or stream is configured so that it could lose or refuse
// entries. The text says what to change.
var ErrUnsuitable = errors.New("unsuitable")

func unsuitable(format string, values ...any) error {
	return fmt.Errorf("%w %s", ErrUnsuitable, fmt.Sprintf(format, values...))
}

// openLog checks the server, and checks or creates both streams.
func openLog(ctx context.Context, conn *nats.Conn, name string, copies int) (*streamLog, error) {
	version, clustered := conn.ConnectedServerVersion(), conn.ConnectedClusterName() != ""
	enabled, _ := conn.ConnectedServerJetStream()
	if version == "" || !conn.IsConnected() {
		return nil, nats.ErrDisconnected
	}
	if err := checkServer(version, enabled, conn.MaxPayload()); err != nil {
		return nil, err
	}
	if clustered && copies == 0 {
		copies = 3
	} else if !clustered && copies > 1 {
		return nil, unsuitable("server: it runs alone, so it cannot keep %d copies", copies)
	}
	js, err := jetstream.New(conn)
	l := &streamLog{conn: conn, js: js, name: name}
	if err == nil {
		l.entries, err = openStream(ctx, js, "EB_"+name, logSubject.of(name), max(copies, 1))
	}
	if err == nil {
		l.snapshots, err = openStream(ctx, js, "EBS_"+name, snapshotSubject.of(name)+".*", max(copies, 1))
	}
	return l, err
}

func checkServer(version string, jetStream bool, maxPayload int64) error {
	var major, minor int
	_, _ = fmt.Sscanf(version, "%d.%d", &major, &minor) // an unreadable version counts as 0.0
	switch {
	case major < 2 || major == 2 && minor < 12:
		return unsuitable("server: its version is %s; use 2.12 or later", version)
	case !jetStream:
		return unsuitable("server: JetStream is off; start nats-server with --jetstream")
	case maxPayload < cluster.MaxMessage:
		return unsuitable("server: max_payload is %d; set it to at least %d", maxPayload, cluster.MaxMessage)
	}
	return nil
}

func openStream(ctx context.Context, js jetstream.JetStream, name, subject string, copies int) (jetstream.Stream, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	s, err := js.Stream(ctx, name)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		s, err = js.CreateStream(ctx, jetstream.StreamConfig{Name: name, Subjects: []string{subject}, Replicas: copies,
			Storage: jetstream.FileStorage, Discard: jetstream.DiscardNew, DenyDelete: true})
	}
	if errors.Is(err, jetstream.ErrJetStreamNotEnabledForAccount) {
		return nil, unsuitable("account: JetStream is off for it")
	}
	if err != nil {
		return nil, fmt.Errorf("stream %s (servers needed to create it: %d): %w", name, copies, err)
	}
	if fault := streamFault(s.CachedInfo().Config, subject, copies); fault != "" {
		return nil, unsuitable("stream %s: %s", name, fault)
	}
	return s, nil
}

// streamFault returns what is wrong with a stream, or "".
func streamFault(c jetstream.StreamConfig, subject string, copies int) string {
	switch {
	case !slices.Equal(c.Subjects, []string{subject}) || len(c.Sources) > 0 || c.SubjectTransform != nil:
		return "it must store the subject " + subject + " and nothing else"
	case c.Replicas < copies:
		return fmt.Sprintf("num_replicas is %d; raise it to %d, or ask for fewer copies", c.Replicas, copies)
	case c.Storage != jetstream.FileStorage:
		return "storage must be file, otherwise a restart loses entries"
	case c.PersistMode == jetstream.AsyncPersistMode:
		return "persist_mode must be default, otherwise a crash loses entries"
	case c.Retention != jetstream.LimitsPolicy:
		return "retention must be limits, otherwise reading deletes entries"
	case c.Discard != jetstream.DiscardNew:
		return "discard must be new, otherwise a full stream deletes entries"
	case c.MaxAge > 0 || c.MaxMsgsPerSubject > 0:
		return "max_age and max_msgs_per_subject must be unlimited, because they delete entries"
	case c.MaxBytes > 0 || c.MaxMsgs > 0:
		return "max_bytes and max_msgs must be unlimited, because a full stream stops the cluster"
	case c.MaxMsgSize > 0 && c.MaxMsgSize < cluster.MaxMessage:
		return fmt.Sprintf("max_msg_size is %d; set it to at least %d", c.MaxMsgSize, cluster.MaxMessage)
	case c.Sealed || c.DenyPurge || c.NoAck:
		return "sealed, deny_purge and no_ack must be off"
	}
	return ""
}
