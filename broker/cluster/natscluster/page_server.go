package natscluster

// Replicas read pages only from the leader of the stream, so a check covers one copy. A client may not ask JetStream
// for that leader, and asks a replica instead.

import (
	"bytes"
	"context"

	"github.com/nats-io/nats.go"
)

const (
	// pageServerQuestion has no valid level, so replicas before 0.5.0 answer that it is malformed.
	pageServerQuestion = "\x00page server"
	// pageServerAnswer precedes the name. It begins with a level, as isAnswer demands.
	pageServerAnswer = "\x01page server "
)

// PageServer returns the name of the server that leads the stream of snapshots. It returns "" if no replica tells the
// name, or if the stream has only one copy.
func (t *transport) PageServer(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	answer, _ := t.Request(ctx, []byte(pageServerQuestion)) // the check itself reports an outage
	if name, found := bytes.CutPrefix(answer, []byte(pageServerAnswer)); found {
		return string(name)
	}
	return ""
}

func (r *Replica) tellPageServer(question *nats.Msg) {
	answer := pageServerAnswer
	info, err := r.log.info(context.Background(), "EBS_", "")
	if err == nil && info.Cluster != nil && len(info.Cluster.Replicas) > 0 {
		answer += info.Cluster.Leader
	}
	r.reply(question, []byte(answer))
}
