//go:build linux || darwin || windows

package crash

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	maxBatch = 8
	idWindow = 24 * time.Hour
)

// stages has the group of each topic. The workers of a stage send to the next topic, and the test reads the last.
var stages = []string{"a", byKey, "a", "a"}

func stageTopic(stage int) string { return fmt.Sprint(topic, stage) }

func TestPipeline_InAFile(t *testing.T) { withAndWithoutIDs(t, testPipelineInAFile) }

// The journal is so small that checkpoints come all the time.
func TestPipeline_InAFileWithCheckpoints(t *testing.T) {
	t.Setenv(switches, "small")
	testPipelineInAFile(t, true)
}

func testPipelineInAFile(t *testing.T, ids bool) { newTaskRig(t).testPipeline(ids, func() {}) }

func TestPipeline_OnACluster(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, ids bool) {
		r, restartReplica := newClusterRig(t)
		r.testPipeline(ids, restartReplica)
	})
}

func withAndWithoutIDs(t *testing.T, test func(t *testing.T, ids bool)) {
	for name, ids := range map[string]bool{"with ids": true, "without ids": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, ids)
		})
	}
}

// testPipeline kills four senders, and two workers of each stage. With ids, each topic must get each record once.
// Without them, each kill at the worst point must add a duplicate. restartHome kills what else has the state in memory.
func (r *rig) testPipeline(ids bool, restartHome func()) {
	began, refused := time.Now(), 0
	r.ledger.verbs = map[string]func([]string){
		"forwarded": func([]string) {},
		"duplicate": func([]string) { refused++ },
	}
	b := r.connect()
	r.createStages(b)
	arrived := r.readLastTopic(b, ids)
	var senders, workers []*job
	for i := range 4 {
		senders = append(senders, &job{task: task{Role: "sender", Key: fmt.Sprint("s", i), Batches: i >= 2, IDs: ids}})
	}
	for i := range 2 * (len(stages) - 1) {
		workers = append(workers, &job{task: task{Role: "worker", Stage: i / 2, IDs: ids}})
	}
	kills := r.killJobs(slices.Concat(senders, workers), 100*rounds(r.t))

	var records []event.ProducerRecord
	worstKills := make([]int, len(stages)) // of the jobs that send to each topic
	for _, j := range senders {
		records = append(records, r.finishSender(b, j)...)
		worstKills[0] += j.worstKills
	}
	for _, j := range workers {
		worstKills[j.Stage+1] += j.worstKills
	}
	sent := r.drainStages(b)
	r.kill(r.running...)
	require.NoError(r.t, b.Close())

	duplicates := r.countDuplicates(records, arrived)
	fmt.Printf("%s: %d kills in %v; %d records, %d sent to the topics; %d duplicates refused, %d in the last topic\n",
		r.t.Name(), kills, time.Since(began).Round(time.Second), len(records), sent, refused, duplicates)
	if ids {
		require.Zero(r.t, duplicates)
		require.Equal(r.t, slices.Repeat([]int{len(records)}, len(stages)), sent)
		restartHome()
		r.requireRemembered(records)
		return
	}
	require.Positive(r.t, duplicates)
	before := len(records)
	for stage, n := range sent {
		assert.GreaterOrEqual(r.t, n-before, worstKills[stage], "new duplicates in %s", stageTopic(stage))
		before = n
	}
}

func (r *rig) createStages(b *event.Broker) {
	for stage, group := range stages {
		_, err := b.Create(stageTopic(stage), partitions)
		require.NoError(r.t, err)
		_, err = b.CreateGroup(stageTopic(stage), group, orderOf(group))
		require.NoError(r.t, err)
		_, err = b.SetIDWindow(stageTopic(stage), idWindow)
		require.NoError(r.t, err)
	}
}

// readLastTopic counts how often each payload arrives, until b is closed. The ledger's lock guards the result.
func (r *rig) readLastTopic(b *event.Broker, inOrder bool) map[string]int {
	arrived, latest, last := map[string]int{}, map[string]int{}, len(stages)-1
	_, err := b.Serve(stageTopic(last), stages[last], func(_ context.Context, record *event.HeldRecord) error {
		r.ledger.locked(func() {
			key, n := record.Key(), number(record.Payload)
			if inOrder && n <= latest[key] {
				r.ledger.complain("repeated or out of order: %s %d after %d", key, n, latest[key])
			}
			latest[key] = n
			arrived[record.Payload]++
		})
		return nil
	}, event.ServeOptions{Workers: partitions})
	require.NoError(r.t, err)
	return arrived
}

// finishSender kills the sender, repeats its last send, and returns all its records.
func (r *rig) finishSender(b *event.Broker, j *job) []event.ProducerRecord {
	r.kill(j.process)
	done := r.progress(j.Key)
	_, err := j.send(b, j.records(done, maxBatch))
	require.NoError(r.t, err)
	return j.records(0, done+maxBatch)
}

// drainStages waits until all groups are idle, and returns the number of records that each topic has got.
func (r *rig) drainStages(b *event.Broker) (sent []int) {
	r.await(func() error {
		topics, err := b.InspectAll()
		require.NoError(r.t, err)
		earlier, lag := sent, 0
		sent = nil
		for stage := range stages {
			status := topics[stageTopic(stage)]
			require.Zero(r.t, status.Groups[0].DeadLetters)
			sent = append(sent, int(status.Sent))
			lag += status.Groups[0].Lag
		}
		// Two equal answers are needed, because a record may move on between the queries of two topics.
		return expect(lag == 0 && slices.Equal(sent, earlier), fmt.Sprint(lag, " records are left"))
	})
	return sent
}

// countDuplicates also checks that no record is lost or invented.
func (r *rig) countDuplicates(records []event.ProducerRecord, arrived map[string]int) (duplicates int) {
	r.ledger.locked(func() {
		for _, record := range records {
			if arrived[record.Payload] == 0 {
				r.ledger.complain("lost: %s", record.Payload)
			}
			duplicates += arrived[record.Payload] - 1
		}
		if len(arrived) != len(records) {
			r.ledger.complain("%d different records have arrived, not %d", len(arrived), len(records))
		}
	})
	r.check()
	return duplicates
}

// requireRemembered checks that a new connection finds the windows and the ids of the handled records (EX-37).
func (r *rig) requireRemembered(records []event.ProducerRecord) {
	b := r.connect()
	for stage := range stages {
		status, err := b.Inspect(stageTopic(stage))
		require.NoError(r.t, err)
		require.Equal(r.t, idWindow, status.IDWindow)
		require.EqualValues(r.t, len(records), status.IDs)
	}
	for batch := range slices.Chunk(records, taskCapacity) {
		receipts, err := b.SendMany(r.t.Context(), stageTopic(0), batch, event.SendManyOptions{})
		require.NoError(r.t, err)
		for i, receipt := range receipts {
			require.True(r.t, receipt.Duplicate, "the id %s is forgotten", batch[i].ID)
		}
	}
}

// records returns the count records of a sender that follow the first done.
func (t task) records(done, count int) (records []event.ProducerRecord) {
	for n := done + 1; n <= done+count; n++ {
		record := event.ProducerRecord{Payload: fmt.Sprint(n, " ", t.Key), Key: fmt.Sprint(t.Key, "-", n%7)}
		if t.IDs {
			record.ID = fmt.Sprint(t.Key, "/", n)
		}
		records = append(records, record)
	}
	return records
}

// send sends the records to the first topic.
func (t task) send(b *event.Broker, records []event.ProducerRecord) ([]event.Receipt, error) {
	ctx, cancel := context.WithTimeout(context.Background(), longTimeout)
	defer cancel()
	if len(records) > 1 {
		return b.SendMany(ctx, stageTopic(0), records, event.SendManyOptions{Timeout: event.Forever})
	}
	o := event.SendOptions{Key: records[0].Key, ID: records[0].ID, Timeout: event.Forever}
	receipt, err := b.Send(ctx, stageTopic(0), records[0].Payload, o)
	return []event.Receipt{receipt}, err
}

// sendAll is a sender. Its batches have random sizes, so a repeated batch may have both duplicates and new records.
func (t task) sendAll(b *event.Broker) error {
	for done := t.Done; ; {
		count := 1
		if t.Batches {
			count = 2 + rand.N(maxBatch-1)
		}
		receipts, err := t.send(b, t.records(done, count))
		if err != nil {
			return err
		}
		t.reportDuplicates(receipts...)
		worstPoint()
		done += count
		fmt.Println(t.Name, "sent", t.Key, done)
	}
}

// forward is a worker. It derives an id from the id of its record or, if it is ordered by key, from the position.
func (t task) forward(b *event.Broker) error {
	group := stages[t.Stage]
	return t.serve(b, stageTopic(t.Stage), group, func(_ context.Context, record *event.HeldRecord) error {
		o := event.SendOptions{Key: record.Key(), Timeout: event.Forever}
		if t.IDs && group == byKey {
			o.ID = fmt.Sprint(record.Partition, "@", record.Offset)
		} else if t.IDs {
			o.ID = record.ID() + "/next"
		}
		// The handler's context would end the send if the lease ends on a busy machine.
		receipt, err := b.Send(context.Background(), stageTopic(t.Stage+1), record.Payload, o)
		if err != nil {
			return err
		}
		t.reportDuplicates(receipt)
		worstPoint()
		fmt.Println(t.Name, "forwarded")
		return nil
	})
}

func (t task) reportDuplicates(receipts ...event.Receipt) {
	for _, receipt := range receipts {
		if receipt.Duplicate {
			fmt.Println(t.Name, "duplicate")
		}
	}
}
