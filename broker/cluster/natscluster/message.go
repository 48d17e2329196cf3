package natscluster

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"slices"

	"github.com/nats-io/nats.go/jetstream"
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
func (l *streamLog) getMessage(ctx context.Context, q messageQuery) (storedMessage, error) {
	reply, err := l.ask(ctx, "MSG.GET", q)
	if err != nil {
		return storedMessage{}, err
	}
	m, err := parseMessage(reply)
	if err == nil {
		l.progressed.Store(true)
	}
	return m, err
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

// isListed reports whether the stream of snapshots has a message on the subject. It takes a fraction of the time of
// countMessages, which makes two requests, and decodes the stream's configuration in each.
func (l *streamLog) isListed(ctx context.Context, subject string) (bool, error) {
	reply, err := l.ask(ctx, "INFO", map[string]string{"subjects_filter": subject})
	if err != nil {
		return false, err
	}
	var answer struct {
		Error *jetstream.APIError
		State struct{ Subjects map[string]uint64 }
	}
	if err := json.Unmarshal(reply, &answer); err != nil {
		return false, err
	}
	if answer.Error != nil {
		return false, answer.Error
	}
	return answer.State.Subjects[subject] > 0, nil
}

// ask makes a request of JetStream's API about the stream of snapshots.
func (l *streamLog) ask(ctx context.Context, operation string, request any) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	data, _ := json.Marshal(request) // numbers and strings never fail
	reply, err := l.conn.RequestWithContext(ctx, jetstream.DefaultAPIPrefix+"STREAM."+operation+".EBS_"+l.name, data)
	if err != nil {
		return nil, err
	}
	return reply.Data, nil
}
