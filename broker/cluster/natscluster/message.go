package natscluster

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/nats-io/nats.go/jetstream"
)

var (
	errUnreadable = errors.New("the server cannot read a message that it has")
	errNoLeader   = errors.New("the stream has no leader")
)

// A messageQuery selects a message: the last one of a subject, or its first one from a sequence number on.
type messageQuery struct {
	LastOf string `json:"last_by_subj,omitempty"`
	NextOf string `json:"next_by_subj,omitempty"`
	From   uint64 `json:"seq,omitempty"`
}

type storedMessage struct {
	subject  string
	sequence uint64
	data     []byte
}

// getMessage reads a long message from the stream of snapshots. GetMsg of nats.go would give its Base64 to package
// json, which takes longer than all else that a replica does with it.
//
// [jetstream.ErrMsgNotFound] proves no absence, because a server also says that if a read fails or while it stops. With
// NextOf, a server skips the messages that it cannot read. So compare the result with countOf.
func (l *streamLog) getMessage(ctx context.Context, q messageQuery) (storedMessage, error) {
	reply, err := l.ask(ctx, "MSG.GET.EBS_", q)
	if err != nil {
		return storedMessage{}, err
	}
	return parseMessage(reply)
}

// lastMessage fails with [jetstream.ErrMsgNotFound] only if the subject has no message, and with errUnreadable if the
// stream's leader has a message that it cannot read.
func (l *streamLog) lastMessage(ctx context.Context, subject string) (storedMessage, error) {
	q := messageQuery{LastOf: subject}
	m, err := l.getMessage(ctx, q)
	if !errors.Is(err, jetstream.ErrMsgNotFound) {
		return m, err
	}
	switch count, err := l.countOf(ctx, subject); {
	case err != nil:
		return m, err
	case count == 0:
		return m, jetstream.ErrMsgNotFound
	}
	m, err = l.getMessage(ctx, q) // the message may be new, or another server may lead now
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return m, l.unreadable()
	}
	return m, err
}

func (l *streamLog) unreadable() error {
	return fmt.Errorf("%w; to use the copy of another server, run `nats stream cluster step-down EBS_%s`; "+
		"if no server can read it, restore a backup", errUnreadable, l.name)
}

func parseMessage(reply []byte) (m storedMessage, err error) {
	var answer struct {
		Error   *jetstream.APIError
		Message struct {
			Subject string
			Seq     uint64
			Data    []byte
		}
	}
	// If a server writes the field in another way, package json still reads it.
	before, rest, _ := bytes.Cut(reply, []byte(`,"data":"`))
	if encoded, after, found := bytes.Cut(rest, []byte(`"`)); found {
		if data, err := base64.StdEncoding.AppendDecode(nil, encoded); err == nil {
			answer.Message.Data = data
			reply = slices.Concat(before, after)
		}
	}
	switch err := json.Unmarshal(reply, &answer); {
	case err != nil:
		return m, err
	case answer.Error == nil:
		return storedMessage{answer.Message.Subject, answer.Message.Seq, answer.Message.Data}, nil
	case answer.Error.ErrorCode == jetstream.JSErrCodeMessageNotFound:
		return m, jetstream.ErrMsgNotFound
	}
	return m, answer.Error
}

// countOf returns the number of messages on a subject of the stream of snapshots. It takes a fraction of the time of
// countMessages, which makes two requests, and decodes the stream's configuration in each.
func (l *streamLog) countOf(ctx context.Context, subject string) (uint64, error) {
	info, err := l.info(ctx, "EBS_", subject)
	return info.State.Subjects[subject], err
}

// A streamInfo is the part of [jetstream.StreamInfo] that a running replica needs.
type streamInfo struct {
	Error   *jetstream.APIError
	State   jetstream.StreamState
	Cluster *jetstream.ClusterInfo // nil on a server that runs alone
}

// info describes the stream with this prefix, and counts the messages of the subject unless that is empty. It fails
// while the stream has no leader, because then a server that is behind may answer.
func (l *streamLog) info(ctx context.Context, prefix, subject string) (info streamInfo, err error) {
	reply, err := l.ask(ctx, "INFO."+prefix, map[string]string{"subjects_filter": subject})
	if err == nil {
		err = json.Unmarshal(reply, &info)
	}
	switch {
	case err != nil:
		return info, err
	case info.Error != nil:
		return info, info.Error
	case info.Cluster != nil && info.Cluster.Leader == "":
		return info, errNoLeader
	}
	return info, nil
}

// ask makes a request of JetStream's API about a stream. The operation ends with the prefix of the stream's name.
func (l *streamLog) ask(ctx context.Context, operation string, request any) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	data, _ := json.Marshal(request) // numbers and strings never fail
	reply, err := l.conn.RequestWithContext(ctx, jetstream.DefaultAPIPrefix+"STREAM."+operation+l.name, data)
	if err != nil {
		return nil, err
	}
	return reply.Data, nil
}
