package core

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

func delayedAt(due, number int64) *delayedRecord {
	return &delayedRecord{Delayed: stored.Delayed{Time: stored.DueTime{Due: due, Number: number}}}
}

func byDueTime(a, b *delayedRecord) int { return a.Time.Compare(b.Time) }

func TestDelayList_AgreesWithASortedSlice(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var list delayList
	var want []*delayedRecord
	for step := range 32 * maxDelayChunk {
		if isGrowing := step < 12*maxDelayChunk; len(want) == 0 || isGrowing == (random.IntN(8) > 0) {
			d := delayedAt(random.Int64N(500), random.Int64N(4)) // some times are equal
			i, _ := slices.BinarySearchFunc(want, delayedAt(d.Time.Due, d.Time.Number+1), byDueTime)
			want = slices.Insert(want, i, d)
			list.add(d)
		} else {
			i := random.IntN(len(want)) * random.IntN(2)
			list.remove(want[i])
			want = slices.Delete(want, i, i+1)
		}
		from := delayedAt(random.Int64N(510), 0)
		i, _ := slices.BinarySearchFunc(want, from, byDueTime)
		d := list.firstFrom(from.Time)
		for _, next := range want[i:min(i+20, len(want))] {
			require.Same(t, next, d)
			d = list.after(d)
		}
		require.Equal(t, i+20 >= len(want), d == nil)
		require.Equal(t, len(want), list.count)
		require.True(t, slices.Equal(want, slices.Collect(list.all)))
		require.False(t, slices.ContainsFunc(list.chunks, func(c []*delayedRecord) bool {
			return len(c) == 0 || len(c) > maxDelayChunk
		}))
	}
}

// Most earlier records are nil here, so a page that visited them would panic.
func TestDelays_ALatePageVisitsFewRecords(t *testing.T) {
	const count = 20 * maxDelayChunk
	d := &delays{partitions: make([]delayQueue, 1)}
	list := &d.partitions[0].inMemory
	for i := range int64(count) {
		list.add(delayedAt(i, i))
	}
	for _, chunk := range list.chunks[:len(list.chunks)-1] {
		clear(chunk[1 : len(chunk)-1])
	}
	var numbers []int64
	for record := range d.recordsFrom(stored.DueTime{Due: count - 10}, 3) {
		numbers = append(numbers, record.Time.Number)
	}
	assert.Equal(t, []int64{count - 10, count - 9, count - 8}, numbers)
}
