//go:build linux

package outage

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// A fault is one kind of failure.
type fault struct {
	name        string
	short, long int // how often it must hit in the short form, and in a round of the long form

	// If lasts is 0, the cluster must work again before the fault is repaired. Otherwise calls
	// may stand still, and the fault is repaired after this time.
	lasts time.Duration

	// inject causes the fault. It returns nil if nothing needs a repair.
	inject func(r *rig, v victim) (repair func())
}

// A victim says where a fault is injected. The first server is the leader of the histories' log.
type victim struct{ server, replica, process int }

var faults = []fault{
	{"leader steps down", 2, 80, 0, stepDown},
	{"one server killed", 1, 6, 0, func(r *rig, v victim) func() { return r.kill(&r.Servers[v.server].Process) }},
	{"all servers killed", 1, 2, time.Millisecond, func(r *rig, _ victim) func() {
		return r.kill(&r.Servers[0].Process, &r.Servers[1].Process, &r.Servers[2].Process)
	}},
	{"one replica killed", 2, 10, 0, func(r *rig, v victim) func() { return r.kill(r.replicas[v.replica]...) }},
	{"all replicas killed", 1, 2, time.Millisecond, func(r *rig, _ victim) func() { return r.kill(slices.Concat(r.replicas[:]...)...) }},
	{"connections cut", 1, 6, 0, cutConnections},
	{"one server paused", 0, 3, 0, func(r *rig, v victim) func() { return r.pause(&r.Servers[v.server].Process) }},
	{"one replica paused", 1, 2, 0, func(r *rig, v victim) func() { return r.pause(r.replicas[v.replica]...) }},
	{"client paused for 1.5 s", 1, 2, 1500 * time.Millisecond, func(r *rig, v victim) func() { return r.pause(r.clients[v.process]) }},
}

// machineFaults need a network namespace and a file system for each server.
var machineFaults = []fault{
	{"one server cut off", 0, 3, 0, cutOff},
	// The other servers do not always take over: NATS 2.15.3 can hang while it turns JetStream off,
	// and then stays the leader of a stream.
	{"one disk full for 10 s", 0, 3, 10 * time.Second, func(r *rig, v victim) func() { return r.fillDisks(r.Servers[v.server]) }},
	{"all disks full for 2 s", 0, 1, 2 * time.Second, func(r *rig, _ victim) func() { return r.fillDisks(r.Servers...) }},
}

func (r *rig) kill(all ...*natstest.Process) (repair func()) {
	_ = atOnce(len(all), func(i int) error { all[i].Kill(); return nil })
	return func() { r.each(all, (*natstest.Process).Start) }
}

func (r *rig) pause(all ...*natstest.Process) (repair func()) {
	r.each(all, (*natstest.Process).Pause)
	return func() { r.each(all, (*natstest.Process).Resume) }
}

func (r *rig) each(all []*natstest.Process, do func(*natstest.Process) error) {
	for _, p := range all {
		require.NoError(r.t, do(p))
	}
}

func stepDown(r *rig, _ victim) func() {
	for _, name := range logs {
		r.await(func() error { return r.request("$JS.API.STREAM.LEADER.STEPDOWN.EB_"+name, &struct{}{}) })
	}
	return nil
}

// cutConnections makes all servers close the connections of clients and replicas.
func cutConnections(r *rig, _ victim) func() {
	require.NoError(r.t, atOnce(servers, func(i int) error {
		var page struct{ Connections []struct{ CID int } }
		if err := r.Servers[i].Monitor("connz", &page); err != nil {
			return err
		}
		admin, err := nats.Connect(r.Servers[i].URL, nats.UserInfo("admin", "secret"), nats.Timeout(longTimeout))
		if err != nil {
			return err
		}
		defer admin.Close()
		return atOnce(len(page.Connections), func(i int) error {
			_, err := admin.Request("$SYS.REQ.SERVER."+admin.ConnectedServerId()+".KICK", fmt.Appendf(nil, `{"cid": %d}`, page.Connections[i].CID), longTimeout)
			return err
		})
	}))
	return nil
}

// stream returns the number of the server that leads a stream, and the position of the earliest entry.
func (r *rig) stream(name string) (leader, earliest int) {
	var info jetstream.StreamInfo
	r.await(func() error {
		if err := r.request("$JS.API.STREAM.INFO."+name, &info); err != nil {
			return err
		}
		if leader = slices.IndexFunc(r.Servers, func(s *natstest.Server) bool { return info.Cluster != nil && s.Name == info.Cluster.Leader }); leader < 0 {
			return errors.New("the stream has no leader")
		}
		return nil
	})
	return leader, int(info.State.FirstSeq-info.Config.FirstSeq) + 1
}

// request calls the API of JetStream once.
func (r *rig) request(subject string, answer any) error {
	conn, err := nats.Connect(r.URL())
	if err != nil {
		return err
	}
	defer conn.Close()
	m, err := conn.Request(subject, nil, 2*time.Second)
	if err != nil {
		return err
	}
	var failure struct{ Error any }
	if json.Unmarshal(m.Data, &failure) != nil || failure.Error != nil {
		return fmt.Errorf("%s: %s", subject, m.Data)
	}
	return json.Unmarshal(m.Data, answer)
}
