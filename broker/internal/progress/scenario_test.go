package progress

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

var byPartition = [maxStages]event.Order{event.ByPartition, event.ByPartition}

var stopInJam = []trouble{
	{kind: jam, at: time.Minute, count: 40},
	{kind: deployments, at: 65 * time.Second, count: 1, length: 30 * time.Second},
}

// Each scenario is a small plan in which the promise depends on one rule of the broker.
var scenarios = []struct {
	name string
	plan plan
}{
	// The kills make suspects of the failing records. They must hold up neither other keys nor each other.
	{"two kills beside failing keys", plan{troubles: []trouble{
		{kind: slowFailures, at: time.Minute, count: 6},
		{kind: kills, at: 65 * time.Second, count: 2, length: 15 * time.Second},
	}}},
	{"two kills beside hanging records", plan{length: 15 * time.Minute, troubles: []trouble{
		{kind: hangs, at: time.Minute, count: 2},
		{kind: kills, at: 2 * time.Minute, count: 2, length: time.Minute},
	}}},
	// Only the handlers of billing can make room, and they wait for room in the topic of the failing record.
	{"failing record in a full pipeline", plan{length: 10 * time.Minute, troubles: []trouble{
		{kind: fastFailures, at: time.Minute, stage: mail, count: 1},
		{kind: fullBroker, at: 2 * time.Minute},
	}}},
	// A wait for room is longer than the timeout.
	{"timeouts in a full pipeline", plan{timeout: 30 * time.Second, length: 10 * time.Minute, troubles: []trouble{
		{kind: fastFailures, at: time.Minute, stage: mail, count: 1},
		{kind: fullBroker, at: 2 * time.Minute},
	}}},
	{"redeliveries of a failing key", plan{length: 10 * time.Minute, troubles: []trouble{
		{kind: redeliveries, at: time.Minute},
	}}},
	// The burst comes when the delay of the first attempts has worn off.
	{"burst beside slowly failing keys", plan{workers: 3, length: 30 * time.Minute, troubles: []trouble{
		{kind: slowFailures, at: time.Minute, count: 18},
		{kind: burst, at: 20 * time.Minute, count: 100},
	}}},
	{"records that always time out", plan{timeout: 5 * time.Second, troubles: []trouble{
		{kind: hangs, at: time.Minute, count: 2},
	}}},
	{"killers beside a job of another group", plan{troubles: []trouble{
		{kind: longJobs, at: time.Minute, stage: mail, count: 1},
		{kind: storm, at: 2 * time.Minute, count: 12},
	}}},
	{"killer beside a job of its group", plan{troubles: []trouble{
		{kind: longJobs, at: time.Minute, count: 1},
		{kind: killers, at: 2 * time.Minute, count: 1},
	}}},
	// The killer must get the process to itself, although the workers of mail are never idle.
	{"killer in a busy process", plan{workers: 3, length: 80 * time.Minute, troubles: []trouble{
		{kind: slowFailures, at: time.Minute, stage: mail, count: 9},
		{kind: slowFailures, at: 67 * time.Second, stage: mail, count: 9},
		{kind: killers, at: 2 * time.Minute, count: 1},
	}}},
	// Each new killer hits the job, also when the job is a suspect.
	{"killers one after the other", plan{troubles: []trouble{
		{kind: longJobs, at: time.Minute, stage: mail, count: 1},
		{kind: killers, at: 2 * time.Minute, count: 1},
		{kind: killers, at: 5 * time.Minute, count: 1},
		{kind: killers, at: 8 * time.Minute, count: 1},
	}}},
	{"killer that outlasts its timeout", plan{timeout: time.Second, length: 30 * time.Minute, troubles: []trouble{
		{kind: slowKillers, at: time.Minute, count: 1},
	}}},

	{"partitions with two kills", plan{orders: byPartition, partitions: 16, troubles: []trouble{
		{kind: slowFailures, at: time.Minute, count: 6},
		{kind: kills, at: 65 * time.Second, count: 2, length: 15 * time.Second},
	}}},
	{"partitions with killers beside a job", plan{orders: byPartition, partitions: 16, troubles: []trouble{
		{kind: longJobs, at: time.Minute, stage: mail, count: 1},
		{kind: storm, at: 2 * time.Minute, count: 12},
	}}},
	{"partitions with an overdue killer", plan{
		orders: byPartition, partitions: 4, timeout: time.Second, length: 30 * time.Minute,
		troubles: []trouble{{kind: slowKillers, at: time.Minute, count: 1}},
	}},
	// A turn for each partition would make each healthy record wait for all failing partitions.
	{"partitions that fail slowly", plan{
		orders: byPartition, partitions: 16, workers: 1, length: 30 * time.Minute,
		troubles: []trouble{
			{kind: slowFailures, at: time.Minute, count: 6},
			{kind: burst, at: 20 * time.Minute, count: 50},
		},
	}},

	// The workers empty the first topic's log. The import must not get the room that their handlers need.
	{"many workers in a full pipeline", plan{workers: 64, length: 10 * time.Minute, troubles: []trouble{
		{kind: fastFailures, at: time.Minute, stage: mail, count: 1},
		{kind: fullBroker, at: 2 * time.Minute},
	}}},
	// The handlers of billing wait for room for many times their timeout.
	{"pause in a full pipeline", plan{timeout: 30 * time.Second, length: 30 * time.Minute, troubles: []trouble{
		{kind: pause, at: time.Minute, stage: mail, length: 10 * time.Minute},
		{kind: fullBroker, at: 2 * time.Minute},
	}}},
	// The wait for room outlasts all retries.
	{"long pause in a full pipeline", plan{timeout: 30 * time.Second, length: 90 * time.Minute, troubles: []trouble{
		{kind: pause, at: time.Minute, stage: mail, length: 80 * time.Minute},
		{kind: fullBroker, at: 2 * time.Minute},
	}}},
	// The healthy records fail once, with the sick record of their batch. They must not wait for all due retries.
	{"failed batch beside slowly failing keys", plan{
		style: batches, workers: 1, length: 55 * time.Minute,
		troubles: []trouble{
			{kind: slowFailures, at: time.Minute, count: 12},
			{kind: fastFailures, at: 40 * time.Minute, count: 1},
			{kind: burst, at: 40 * time.Minute, count: 3},
		},
	}},

	// The handlers of billing need room that only mail can make, while both groups have suspects.
	{"prime suspect in a full pipeline", drawPlan(82, []troubleKind{fullBroker, storm, slowKillers}, true)},
	{"suspects in a full pipeline", drawPlan(83, []troubleKind{fullBroker, storm, slowKillers}, true)},
	// If the jobs ran beside the killer again, each would then need the process for itself.
	{"killer beside many jobs", plan{workers: 30, length: 3 * time.Hour, troubles: []trouble{
		{kind: longJobs, at: time.Minute, count: 8, length: time.Second},
		{kind: killers, at: 2 * time.Minute, count: 1},
	}}},
	// The job becomes a prime suspect. The slow killer must not begin while the job waits for the other handlers.
	{"killer during a booking", plan{workers: 3, length: 80 * time.Minute, troubles: []trouble{
		{kind: slowFailures, at: time.Minute, stage: mail, count: 9},
		{kind: slowFailures, at: 67 * time.Second, stage: mail, count: 9},
		{kind: longJobs, at: 30 * time.Second, count: 1},
		{kind: kills, at: 40 * time.Second, count: 2, length: 15 * time.Second},
		{kind: kills, at: 3 * time.Minute, count: 1},
		{kind: slowKillers, at: 7 * time.Minute, count: 1},
	}}},

	// The handlers of billing wait for room that the stopped mail no longer makes.
	{"stop of a full pipeline", plan{workers: 3, length: 10 * time.Minute, troubles: stopInJam}},
	{"stop of a full cycle", plan{workers: 3, hasCycle: true, length: 10 * time.Minute, troubles: stopInJam}},
	{"stop of the next stage", plan{workers: 3, isSplit: true, length: 10 * time.Minute, troubles: stopInJam}},
	{"stop of a full broker", plan{workers: 3, length: 10 * time.Minute, troubles: []trouble{
		{kind: pause, at: 55 * time.Second, stage: mail, length: time.Minute},
		{kind: fullBroker, at: time.Minute},
		{kind: deployments, at: 65 * time.Second, count: 1, length: 30 * time.Second},
	}}},
	{"job that outlasts four stops", plan{workers: 3, length: 15 * time.Minute, troubles: []trouble{
		{kind: longJobs, at: 30 * time.Second, count: 1, length: time.Second},
		{kind: deployments, at: time.Minute, count: 4, length: 2 * time.Second},
	}}},
	// The body has waited for room for longer than its timeout.
	{"stop of a loop that waits for room", plan{
		style: loops, workers: 1, timeout: 5 * time.Second, length: 10 * time.Minute,
		troubles: []trouble{
			{kind: pause, at: time.Minute, stage: mail, length: time.Minute},
			{kind: jam, at: 61 * time.Second, count: 25},
			{kind: deployments, at: 80 * time.Second, count: 1, length: 30 * time.Second},
		},
	}},
	// The job returns with the quitter, and must still be handled. The quitter must become a dead letter.
	{"record that closes its connection", plan{restart: 15 * time.Second, troubles: []trouble{
		{kind: longJobs, at: 30 * time.Second, count: 1, length: time.Second},
		{kind: closers, at: time.Minute, count: 1},
	}}},
	{"record that leaves its loop", plan{style: loops, workers: 1, length: 10 * time.Minute, troubles: []trouble{
		{kind: leavers, at: time.Minute, count: 1},
	}}},
	// Another loop of the process takes the record, and still gathers its batch at the exit.
	{"record that leaves one of two loops", plan{
		style: batches, workers: 2, length: 10 * time.Minute,
		troubles: []trouble{{kind: leavers, at: time.Minute, count: 1}},
	}},
	{"record that stalls a stop", plan{workers: 1, length: 10 * time.Minute, troubles: []trouble{
		{kind: stallers, at: time.Minute, count: 1},
	}}},
	// The jobs behind the killer must not run singly after its conviction.
	{"killer among 100 busy workers", plan{workers: crowdSize, length: 15 * time.Minute, troubles: []trouble{
		{kind: crowd, at: time.Minute, stage: mail, count: crowdSize, length: 5 * time.Second, place: 10},
	}}},
}
