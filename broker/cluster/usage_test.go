package cluster

import (
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/stretchr/testify/assert"
)

func TestUsage_BlocksAreShorterForManyReadersUnlessTheyAreMany(t *testing.T) {
	o := ReplicaOptions{SnapshotBytes: defaultSnapshotBytes}
	assert.EqualValues(t, 256<<10, o.blockSizeFor(protocol.Extent{Places: 64, Bytes: 1e9}))
	assert.EqualValues(t, 32<<10, o.blockSizeFor(protocol.Extent{Places: 20 * 64, Bytes: 1e9}))
	assert.EqualValues(t, 256<<10, o.blockSizeFor(protocol.Extent{Places: 20 * 64, Bytes: 1e11}))
}

func TestUsage_IsCheckpointDue(t *testing.T) {
	table := &pages.Table{}
	for name, test := range map[string]struct {
		usage
		want bool
	}{
		"few changes":                     {usage{table: table, entries: 50, moved: 49, fetched: 99}, false},
		"entries and moves add up":        {usage{table: table, entries: 50, moved: 50}, true},
		"a new replica would fetch a lot": {usage{table: table, fetched: 100}, true},
		"a large snapshot":                {usage{table: table, entries: 199, snapshot: 200}, false},
		"a long list of blocks":           {usage{table: table, entries: 199, snapshot: 50, blockList: 50}, false},
		"records of a whole snapshot":     {usage{entries: 1, snapshot: 99}, true},
	} {
		test.options.SnapshotBytes = 100
		assert.Equal(t, test.want, test.isCheckpointDue(), name)
	}
}

func TestUsage_WantedReserve(t *testing.T) {
	stored := pages.Index{Newest: pages.Snapshot{Sum: 1}}
	large := &pages.Table{Snapshot: pages.Snapshot{Bytes: 1e9}}
	for name, test := range map[string]struct {
		usage
		want int64 // beyond the least reserve
	}{
		"an empty broker":            {usage{}, 0},
		"ahead of the first calls":   {usage{calls: 100}, 200},
		"a whole snapshot":           {usage{snapshot: 1e9}, 0},
		"a large broker":             {usage{table: large, index: stored, snapshot: 100}, 200 + 1500},
		"checkpoints that come late": {usage{table: large, index: stored, snapshot: 500, blockList: 500}, 1000 + 3000},
	} {
		test.options.SnapshotBytes = 1000
		assert.Equal(t, test.want, test.wantedReserve()-test.options.leastReserve(), name)
	}
}

func TestUsage_NeedsFreeingCheckpoint(t *testing.T) {
	const fullAt = 5
	freed := pages.Index{Older: pages.Snapshot{Through: fullAt}}
	for name, test := range map[string]struct {
		usage
		isTooLarge, want bool
	}{
		"the older snapshot has garbage":  {usage{}, false, true},
		"nothing has changed":             {usage{index: freed}, false, false},
		"the log uses up the reserve":     {usage{index: freed, entries: 1 << 10, moved: 1 << 10}, false, true},
		"after a pause":                   {usage{index: freed, age: garbageDelay}, false, true},
		"a large broker pauses longer":    {usage{index: freed, age: garbageDelay, snapshot: 1e6}, false, false},
		"the index is out of date":        {usage{table: &pages.Table{Snapshot: pages.Snapshot{Sum: 1}}}, false, false},
		"the last one is being stored":    {usage{isUnstored: true, age: time.Hour}, false, false},
		"the last one has just not fit":   {usage{isUnstored: true, age: garbageDelay}, true, false},
		"the next one may have less data": {usage{isUnstored: true, age: spacePause}, true, true},
	} {
		assert.Equal(t, test.want, test.needsFreeingCheckpoint(fullAt, test.isTooLarge), name)
	}
}
