package natscluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

// ErrUnsuitable means that a stream is missing, or that a server or stream is configured so that it could lose, leak or
// refuse entries. The text says what to change.
var ErrUnsuitable = errors.New("unsuitable")

func unsuitable(format string, values ...any) error {
	return fmt.Errorf("%w %s", ErrUnsuitable, fmt.Sprintf(format, values...))
}

// remedies maps the errors of JetStream that do not end by themselves to what the operator must do.
var remedies = map[jetstream.ErrorCode]string{
	10027: "allow the account two more streams",
	10052: "the server refuses this configuration",
	10065: "another stream stores subjects that begin with eventbroker; narrow its subjects",
	10074: "the server is not in a cluster, for example a single leaf node; use the servers of the hub, or --copies 1",
	10113: "such accounts are not supported, because a full stream would stop the cluster",
	10120: "the account has no limits for this number of copies; see --copies",
}

// lossAdvice is for a stream that has existed.
const lossAdvice = "check the name, the address, the account, and the servers' folders and volumes. " +
	"Only if the data is gone, run --create, start the replicas, and restore a backup"

// findStream fails with [jetstream.ErrStreamNotFound] if the stream is missing.
func findStream(ctx context.Context, js jetstream.JetStream, name string) (jetstream.Stream, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	s, err := js.Stream(ctx, name)
	if err != nil {
		return nil, streamError(name, err)
	}
	// Otherwise nats.go would read directly, which a server that is behind may answer, and which needs another
	// permission.
	s.CachedInfo().Config.AllowDirect = false
	return s, nil
}

// streamError returns the error for a failed request about a stream.
func streamError(name string, err error) error {
	if errors.Is(err, jetstream.ErrJetStreamNotEnabledForAccount) {
		return unsuitable("account: JetStream is off for it; add `jetstream: enabled` to the account")
	}
	if refusal, ok := errors.AsType[*jetstream.APIError](err); ok && remedies[refusal.ErrorCode] != "" {
		return unsuitable("stream %s: %s; %s", name, describe(refusal), remedies[refusal.ErrorCode])
	}
	return fmt.Errorf("stream %s: %w", name, err)
}

// streamFault returns what is wrong with a stream, or "".
func streamFault(c jetstream.StreamConfig, subject string, copies int) string {
	switch {
	case !slices.Equal(c.Subjects, []string{subject}) || len(c.Sources) > 0 || c.SubjectTransform != nil:
		return "it must store the subject " + subject + " and nothing else"
	case c.Replicas < copies:
		// After more copies are added to a stream, a common crash can make NATS 2.15.4 lose the later entries.
		return fmt.Sprintf("num_replicas is %d; pass --copies %[1]d, "+
			"or for %d copies, move the broker to a new cluster", c.Replicas, copies)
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
