package event_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// newInspected returns a broker with the topic t.
func newInspected(t *testing.T, capacity int, o event.Options, partitions int) *event.Broker {
	b, err := event.New(capacity, o)
	require.NoError(t, err)
	_, err = b.Create("t", partitions)
	require.NoError(t, err)
	return b
}

func statusOf(t *testing.T, b *event.Broker) event.TopicStatus {
	status, err := b.Inspect("t")
	require.NoError(t, err)
	return status
}

// settleNext lets the member m take and settle a record, and returns its delivery.
func settleNext(t *testing.T, b *event.Broker, group string, outcome event.Outcome, now time.Time) int64 {
	taken, err := b.NextAt("t", group, "m", nil, 1, now)
	require.NoError(t, err)
	require.Len(t, taken.Records, 1)
	_, err = b.SettleWith("t", group, "m", taken.Records[0].Settle(outcome), "", now)
	require.NoError(t, err)
	return taken.Records[0].Delivery
}

// sendTo sends a record to each of the partitions.
func sendTo(t *testing.T, b *event.Broker, payload string, delay time.Duration, partitions ...int) {
	for _, i := range partitions {
		_, err := b.Send(t.Context(), "t", payload, event.SendOptions{Partition: &i, Delay: delay})
		require.NoError(t, err)
	}
}

// A partition that is at its capacity counts only as full, and an empty partition is exempt from MaxBytes.
func TestInspect_CountsThePartitionsThatMaxBytesBlocks(t *testing.T) {
	b := newInspected(t, 2, event.Options{MaxPayload: 1000, MaxBytes: 1000}, 4)
	sendTo(t, b, "", 0, 0, 0, 1)
	assert.Zero(t, statusOf(t, b).Blocked)
	sendTo(t, b, strings.Repeat("x", 1000), 0, 2)
	assert.Equal(t, event.Blocked{ByBytes: 2}, statusOf(t, b).Blocked)
	assert.Equal(t, 1, statusOf(t, b).Full)
}

func TestInspect_CountsThePartitionsThatABatchBlocks(t *testing.T) {
	b := newInspected(t, 2, event.Options{}, 4)
	sendTo(t, b, "", 0, 0, 0, 1)
	var batch []event.ProducerRecord
	for _, i := range []int{0, 1, 2, 2, 3} {
		batch = append(batch, event.ProducerRecord{Partition: &i})
	}
	sender, err := b.StartSendMany("t", batch, event.Forever)
	require.NoError(t, err)
	assert.Equal(t, event.Blocked{ByBatch: 2}, statusOf(t, b).Blocked)
	_, err = sender.Stop()
	require.Error(t, err)
	assert.Zero(t, statusOf(t, b).Blocked)
}

func TestInspect_CountsThePartitionsThatRefuseDelayedRecords(t *testing.T) {
	b := newInspected(t, 2, event.Options{}, 3)
	sendTo(t, b, "", 0, 0, 0)
	sendTo(t, b, "", time.Hour, 0, 0, 1, 1, 2)
	assert.Equal(t, event.Blocked{ForDelays: 2}, statusOf(t, b).Blocked)
}

func TestInspect_TellsRedeliveriesFromTheRestOfTheLag(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		b := newInspected(t, 10, event.Options{}, 2)
		_, err := b.JoinWith("t", "g", "m", event.Rules{Order: order})
		require.NoError(t, err)
		var letters []int64
		for _, partition := range []int{0, 1, 0, 0} {
			sendTo(t, b, "", 0, partition)
			letters = append(letters, settleNext(t, b, "g", event.Reject, time.Now()))
		}
		sendTo(t, b, "", 0, 0, 0, 1, 1, 1)
		settleNext(t, b, "g", event.Release, time.Now()) // by key, records enter the window
		_, err = b.Redeliver("t", "g", letters[:3])
		require.NoError(t, err)
		group := statusOf(t, b).Groups[0]
		assert.Equal(t, [3]int{8, 3, 1}, [3]int{group.Lag, group.Redeliveries, group.DeadLetters}, order)
	}
}

func TestInspect_CountsTheIDs(t *testing.T) {
	b := newInspected(t, 2, event.Options{}, 1)
	_, err := b.Send(t.Context(), "t", "", event.SendOptions{ID: "a"})
	require.NoError(t, err)
	assert.EqualValues(t, 1, statusOf(t, b).IDs)
	assert.Positive(t, statusOf(t, b).IDWindow)
}
