package main

import (
	"encoding/binary"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/assign"
)

var rack = "räck"

var subscription = assign.Subscription{
	Version:  3,
	Topics:   []string{"a", "eight by", "", "nine bytes"},
	UserData: []byte{0, 255},
	OwnedPartitions: []assign.TopicPartitions{
		{Topic: "a", Partitions: []int32{0, -1, 1<<31 - 1}},
		{Topic: "b", Partitions: []int32{}},
	},
	GenerationID: -1,
	RackID:       &rack,
}

func frameOf(s assign.Subscription) []byte {
	var w wordWriter
	w.addSubscription(s)
	return w.bytes
}

func TestWordFrame_RoundTrip(t *testing.T) {
	withNulls := subscription
	withNulls.UserData = nil
	withNulls.RackID = nil
	for _, want := range []assign.Subscription{subscription, withNulls} {
		frame := frameOf(want)
		assert.Zero(t, len(frame)%wordSize, "the length is a multiple of 8")
		r := wordReader{left: frame}
		got := r.readSubscription()
		require.NoError(t, r.end())
		assert.Empty(t, cmp.Diff(want, got))
	}
}

func TestWordFrame_Truncated(t *testing.T) {
	frame := frameOf(subscription)
	for size := range frame {
		r := wordReader{left: frame[:size]}
		r.readSubscription()
		assert.ErrorIs(t, r.end(), broker.ErrInvalidArgument, "%d bytes", size)
	}
	r := wordReader{left: append(frame, 0)}
	r.readSubscription()
	assert.ErrorContains(t, r.end(), "goes on at byte")
}

func TestWordFrame_NamesTheByteOfAWrongLength(t *testing.T) {
	var w wordWriter
	w.addNumbers(0, 99)
	list := wordReader{left: w.bytes}
	list.readNumber()
	text := list
	list.readCount(wordSize)
	assert.ErrorContains(t, list.end(), "counts 99 elements at byte 8,")
	text.readBytes()
	assert.ErrorContains(t, text.end(), "has a string of 99 bytes at byte 8,")
}

// Replaces each word by an extreme number. Reading must not panic or allocate
// memory for elements that do not exist.
func TestWordFrame_ExtremeNumbers(_ *testing.T) {
	for _, number := range []uint64{1 << 62, 1<<63 - 1, 1 << 63, ^uint64(1), 1 << 31, 1 << 32} {
		for at := 0; at < len(frameOf(subscription)); at += wordSize {
			frame := frameOf(subscription)
			binary.LittleEndian.PutUint64(frame[at:], number)
			r := wordReader{left: frame}
			_ = r.readSubscription()
			_ = r.end()
			g := wordReader{left: frame}
			_ = g.readCounts()
			_ = g.readMembers()
			_ = g.end()
		}
	}
}

func TestWordFrame_ErrorNamesArgument(t *testing.T) {
	frame := frameOf(subscription)
	binary.LittleEndian.PutUint64(frame, 1<<16)
	r := wordReader{left: frame}
	r.readSubscription()
	require.EqualError(t, r.end(), "invalid argument: subscription: version 65536 does not fit 16 bits")

	var w wordWriter
	w.addNumber(0) // no topics
	w.addNumber(1) // one member
	w.addNullable(nil)
	w.addNullable(nil)
	w.addNumber(0)
	r = wordReader{left: w.bytes}
	r.readCounts()
	r.readMembers()
	require.EqualError(t, r.end(), "invalid argument: members: an id is null")
}
