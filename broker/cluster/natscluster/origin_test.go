package natscluster

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A wiretap passes connections on to a server, and keeps all that the clients send.
type wiretap struct {
	url string

	mu   sync.Mutex
	sent []*bytes.Buffer // for each connection
}

func newWiretap(t *testing.T, url string) *wiretap {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	w := &wiretap{url: "nats://" + listener.Addr().String()}
	go func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			go w.carry(near, strings.TrimPrefix(url, "nats://"))
		}
	}()
	return w
}

func (w *wiretap) carry(near net.Conn, address string) {
	defer func() { _ = near.Close() }()
	far, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer func() { _ = far.Close() }()
	go func() { _, _ = io.Copy(near, far) }()
	kept := new(bytes.Buffer)
	w.mu.Lock()
	w.sent = append(w.sent, kept)
	w.mu.Unlock()
	_, _ = io.Copy(far, io.TeeReader(near, writerFunc(func(p []byte) {
		w.mu.Lock()
		defer w.mu.Unlock()
		kept.Write(p)
	})))
}

type writerFunc func([]byte)

func (f writerFunc) Write(p []byte) (int, error) {
	f(p)
	return len(p), nil
}

// publications returns all messages so far, in the protocol of NATS.
func (w *wiretap) publications() (all []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, sent := range w.sent {
		from := bufio.NewReader(bytes.NewReader(sent.Bytes()))
		for line, err := from.ReadString('\n'); err == nil; line, err = from.ReadString('\n') {
			if words := strings.Fields(line); words[0] == "PUB" || words[0] == "HPUB" {
				size, _ := strconv.Atoi(words[len(words)-1])
				body := make([]byte, size+len("\r\n"))
				if _, err := io.ReadFull(from, body); err == nil {
					all = append(all, line+string(body))
				}
			}
		}
	}
	return all
}

// deliverLate sends the messages to a server, and waits until JetStream has answered each purge.
func deliverLate(t *testing.T, url string, messages []string) {
	conn, err := net.Dial("tcp", strings.TrimPrefix(url, "nats://"))
	require.NoError(t, err)
	defer func() { _ = conn.Close() }()
	require.NoError(t, conn.SetDeadline(time.Now().Add(testTimeout)))
	all := strings.Join(messages, "")
	go func() {
		_, _ = io.WriteString(conn, `CONNECT {"verbose":false,"headers":true}`+"\r\nSUB "+replicaInbox.of("orders")+
			".> 1\r\nSUB _INBOX.> 2\r\n"+all+"PING\r\n")
	}()
	from := bufio.NewReader(conn)
	for purges, hasPong := strings.Count(all, "PUB $JS.API.STREAM.PURGE."), false; purges > 0 || !hasPong; {
		line, err := from.ReadString('\n')
		require.NoError(t, err)
		purges -= strings.Count(line, "stream_purge_response")
		hasPong = hasPong || line == "PONG\r\n"
	}
}

// CL-17. All that a replica has ever sent arrives again, when another broker has its name. Both brokers have the same
// calls, so their pages have the same numbers, and their indexes the same sequence numbers.
func TestOrigin_AllLateRequestsAreHarmless(t *testing.T) {
	t.Parallel()
	for name, isReleased := range map[string]bool{"a log of this version": false, "a log of 0.6.0": true} {
		t.Run(name, func(t *testing.T) {
			url := servers(t, 1, "").URL()
			js, err := jetstream.New(plainConnection(t, url))
			require.NoError(t, err)
			if isReleased {
				require.NoError(t, createStream(t.Context(), js, "EB_orders", "eventbroker.orders.log", 1, 0))
				require.NoError(t, createStream(t.Context(), js, "EBS_orders", "eventbroker.orders.snapshot.*", 1, 0))
			}
			o := ReplicaOptions{SnapshotBytes: 4096}
			payload := func(n int) string { return strconv.Itoa(n) + strings.Repeat(".", 5000) }
			const records = 10
			send := func() {
				b := connect(t, url, Security{})
				for n := range records {
					require.Equal(t, n, publish(t, b, payload(n)))
				}
				require.NoError(t, b.Close())
			}

			tap := newWiretap(t, url)
			old := startReplica(t, tap.url, o)
			send()
			b := connect(t, url, Security{})
			eventually(t, func() bool {
				_, err := b.DeleteTopic("t") // each further call only lets the log grow
				assert.NoError(t, err)
				all := strings.Join(tap.publications(), "")
				return strings.Contains(all, "PURGE.EB_orders") &&
					regexp.MustCompile(`PURGE.EBS_orders.*\n.*\.p\d`).MatchString(all)
			})
			require.NoError(t, errors.Join(b.Close(), old.Close()))
			deleteStreams(t, js)

			first := startReplica(t, url, o)
			send()
			deliverLate(t, url, tap.publications())
			b = connect(t, url, Security{})
			require.NoError(t, b.Close())
			require.NoError(t, first.Close(), "the late announcements have stopped the replica")

			startReplica(t, url, o)
			stored, err := connect(t, url, Security{}).Peek("t", "", 0, 0, 2*records)
			require.NoError(t, err)
			require.Len(t, stored, records)
			for n, record := range stored {
				assert.Equal(t, payload(n), record.Payload)
			}
		})
	}
}

// CL-17. Unlike the replicas of the test above, these logs have the same names for their pages.
func TestOrigin_LateRequestsChangeNoStream(t *testing.T) {
	url := servers(t, 1, "").URL()
	tap := newWiretap(t, url)
	old := testLog(t, tap.url)
	fill(t, old, 9, 1)
	for through := range uint64(2 * keptIndexes) {
		save(t, old, through+1, "old")
	}
	require.NoError(t, errors.Join(old.PutPage(t.Context(), "1-a", []byte("old")),
		old.PutPage(t.Context(), "1-a", []byte("repaired")), old.DeletePage(t.Context(), "1-a")))
	late := slices.DeleteFunc(tap.publications(), func(m string) bool { return strings.Contains(m, "STREAM.CREATE") })
	deleteStreams(t, old.js)

	next := testLog(t, url)
	fill(t, next, 7, 1)
	require.NoError(t, next.PutPage(t.Context(), "1-a", []byte("new")))
	before := [2]jetstream.StreamState{stateOf(t, next.entries), stateOf(t, next.snapshots)}
	deliverLate(t, url, late)
	after := [2]jetstream.StreamState{stateOf(t, next.entries), stateOf(t, next.snapshots)}
	assert.Equal(t, before, after)
	assert.ErrorContains(t, old.Tail(testContext(t), 1, nil), "stream EB_orders was deleted and created again")
}
