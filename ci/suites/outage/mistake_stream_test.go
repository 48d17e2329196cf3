//go:build linux

package outage

import (
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// The stream answers each call with a receipt, usually before the replica does.
func TestMistake_StreamRecordsTheCalls(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1, plainAccount)
	s.replica()
	earlier := s.client()
	audit := s.createStream(jetstream.StreamConfig{Name: "AUDIT", Subjects: []string{"eventbroker.*.call"}})
	s.publish(earlier, 0, 10)
	s.publish(s.client(), 10, 20)
	s.requireNumbers(20)
	s.await(func() error {
		info, err := audit.Info(t.Context())
		require.NoError(t, err)
		return expect(info.State.Msgs >= 20, "the stream has not recorded the calls")
	})
}

func TestMistake_ForeignMessages(t *testing.T) {
	t.Parallel()
	foreign := []nats.Msg{
		{Data: []byte("hello")},
		{},
		// The first byte of an entry is its level, or 0.
		{Data: []byte{0}},
		{Data: []byte{0, 0xff, 0xfe, 0, 7}},
		{Data: []byte{1}},
		{Data: []byte{1, 2, 3, 4, 5, 6, 7, 8, 9}},
		{Data: []byte{3, 0, 0, 0}},
		// A client of NATS sees the server's own control messages with such headers.
		{Header: nats.Header{"Status": {"ok"}}, Data: []byte("x")},
		{Header: nats.Header{"Status": {"100"}}},
		{Header: nats.Header{"Status": {"409"}, "Description": {"Consumer Deleted"}}},
		{Header: nats.Header{"Status": {"503"}}},
	}
	s := newSite(t, 1, plainAccount)
	first, b, operator := s.replica(), s.client(), s.operator()
	for n, m := range foreign {
		s.publish(b, n, n+1)
		m.Subject = s.subjectOf("EB_orders")
		_, err := operator.PublishMsg(t.Context(), &m)
		require.NoError(t, err)
		s.awaitOutput(first, "WARN", "skipped a message of another program")
	}

	second := s.replica()
	require.NoError(t, b.Close())
	s.awaitEqualReplicas(2)
	first.Kill()
	s.requireNumbers(len(foreign))
	s.awaitOutput(second, "WARN", "skipped a message of another program")
}

// With allow_direct, a client of NATS reads through subjects that the replica may not use.
func TestMistake_StreamsAllowDirect(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1, plainAccount)
	create := func(name, subject string) jetstream.Stream {
		return s.createStream(jetstream.StreamConfig{Name: name, Subjects: []string{subject}, Discard: jetstream.DiscardNew, AllowDirect: true})
	}
	log := create("EB_orders", "eventbroker.orders.log")
	create("EBS_orders", "eventbroker.orders.snapshot.*")
	s.isCreated = true
	first, b, sent := s.replica("--snapshot-bytes", "1"), s.client(), 0
	s.await(func() error {
		s.publish(b, sent, sent+1)
		sent++
		info, err := log.Info(t.Context())
		require.NoError(t, err)
		return expect(info.State.FirstSeq > 1, "no snapshot has shortened the log")
	})
	first.Kill()
	s.awaitOutput(s.replica(), "loaded a snapshot")
	s.requireNumbers(sent)
}
