package main

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

const batch = 10 // the size of batches and pages

// cycles has the calls that read first, because the later calls leave ids behind, and records for idle groups.
func (f *fixture) cycles() []func() {
	return append(f.readCycles(),
		f.backUp, f.fanOut, f.topicCycle, f.groupCycle, f.memberCycle, f.settingsCycle,
		f.sendAndAck, f.publishCycle, f.batchCycle, f.idCycle, f.cancelCycle, f.endDelayCycle, f.runningCycle,
		f.retryCycle, f.rejectCycle, f.deadLetterCycle, f.serviceCycle, f.loopCycle,
	)
}

// readCycles gives each call a cycle of its own, because a large result would empty the caches for the next call.
func (f *fixture) readCycles() (cycles []func()) {
	rows, allRows := 0, 0 // what the status of t lists, and that of all topics
	for topic, status := range must(f.b.InspectAll()) {
		for _, g := range status.Groups {
			allRows += status.Partitions + len(g.Members)
			if topic == "t" {
				rows += status.Partitions + len(g.Members)
			}
		}
	}
	add := func(call string, do func() int) { cycles = append(cycles, func() { f.timeItems(call, do) }) }
	add("InspectAll", func() int { must(f.b.InspectAll()); return allRows })
	add("Problems", func() int { must(f.b.Problems()); return allRows })
	add("Inspect", func() int { must(f.b.Inspect("t")); return rows })
	add("Describe", func() int { must(f.b.Describe("t")); return rows })
	add("Failures", func() int { return len(must(f.b.Failures("t", "k"))) })
	add("Topics", func() int { return len(must(f.b.Topics())) })
	add("Groups", func() int { return len(must(f.b.Groups("t"))) })
	add("History", func() int { return len(must(f.b.History("t")).Oldest) })
	add("Pending", func() int { must(f.b.Pending("t", "k", batch)); return 1 })
	add("Peek", func() int { must(f.b.Peek("t", "k", 0, 0, batch)); return 1 })
	add("Delayed", func() int { must(f.b.Delayed("t", time.Time{}, 0, batch)); return 1 })
	add("FailuresAfter", func() int { must(f.b.FailuresAfter("t", "k", 0, batch)); return 1 })
	add("Topic, Consumer", func() int { must(must(f.b.Topic("t")).Consumer("k", "a")); return 1 })
	return cycles
}

// timePartitions times a call that touches each partition of t.
func (f *fixture) timePartitions(call string, do func()) {
	f.timeItems(call, func() int { do(); return f.partitions })
}

func (f *fixture) backUp() {
	path := filepath.Join(f.dir, "backup")
	f.timeItems("Backup", func() int { check(f.b.Backup(path)); return f.size })
	check(os.Remove(path))
}

// fanOut lets all groups handle a record.
func (f *fixture) fanOut() {
	f.timeItems("Publish, all groups", func() int { must(f.b.Publish("t", 0, "payload")); return 2 + len(f.groups) })
	f.consume(1)
	for _, group := range f.groups {
		f.pollAndAck(group, ", all groups")
	}
}

// consume lets the groups p and k acknowledge n records.
func (f *fixture) consume(n int) {
	for range n {
		f.pollAndAck("p", "")
		f.settle(f.take(), event.Ack)
	}
}

func (f *fixture) topicCycle() {
	name := f.createTopic("k")
	f.time("DeleteTopic", func() { want(must(f.b.DeleteTopic(name))) })
	f.time("Create", func() { want(must(f.b.Create(name, 1))) })
	f.time("Join, new group", func() { must(f.b.Join(name, "k", "a")) })
	f.time("WaitIdle", func() { check(f.b.WaitIdle(ctx, name, "k")) })
	must(f.b.DeleteTopic(name))
}

func (f *fixture) groupCycle() {
	name := f.name()
	f.timePartitions("CreateGroup", func() { want(must(f.b.CreateGroup("t", name))) })
	f.timePartitions("SeekTo, end", func() { must(f.b.SeekTo("t", name, event.End)) })
	f.timePartitions("SeekTo, time", func() { must(f.b.SeekTo("t", name, event.StartAt(time.Now()))) })
	f.timePartitions("SeekTo, oldest", func() { must(f.b.SeekTo("t", name, event.Oldest)) })
	oldest := must(f.b.History("t")).Oldest[0]
	f.time("Seek", func() { must(f.b.Seek("t", name, 0, oldest)) })
	f.timePartitions("DeleteGroup", func() { want(must(f.b.DeleteGroup("t", name))) })
	f.time("CreateWith, exists", func() { must(f.b.CreateWith("t", event.CreateOptions{Groups: []string{"k"}})) })
}

func (f *fixture) memberCycle() {
	name := f.join()
	f.time("Leave", func() { want(must(f.b.Leave("t", "p", name))) })
	f.time("Leave, by key", func() { want(must(f.b.Leave("t", "k", name))) })
	f.timePartitions("Leave, owner", func() { want(must(f.b.Leave("t", "p", "a"))) })
	f.timePartitions("Join, owner", func() { must(f.b.Join("t", "p", "a")) })
}

func (f *fixture) settingsCycle() {
	f.time("Pause", func() { want(must(f.b.Pause("t", "k"))) })
	f.time("IsPaused", func() { want(must(f.b.IsPaused("t", "k"))) })
	f.time("Resume", func() { want(must(f.b.Resume("t", "k"))) })
	longer := time.Hour + time.Duration(f.random.IntN(1000))*time.Second
	f.time("SetIDWindow", func() { must(f.b.SetIDWindow("t", longer)) })
	if must(f.b.History("t")).Duration != 0 {
		f.time("Retain", func() { must(f.b.Retain("t", event.Retention{Duration: longer})) })
	}
}

func (f *fixture) publishCycle() {
	f.time("Publish", func() { must(f.b.Publish("t", 0, "payload")) })
	r := f.poll("p", "")
	f.time("Retry", func() { want(must(f.b.Retry("t", "p", "a", r.Partition, r.Offset))) })
	r = f.poll("p", "")
	at := []event.Position{{Partition: r.Partition, Offset: r.Offset}}
	f.time("AckMany", func() { want(must(f.b.AckMany("t", "p", "a", at))[0]) })
	c := must(must(f.b.Topic("t")).Consumer("k", "a"))
	var taken event.Taken
	f.time("Consumer.Wait", func() { check(c.Wait(ctx)) })
	f.time("Consumer.Next", func() { taken = must(c.Next(ctx, nil, 1)) })
	f.settle(taken.Records[0], event.Ack)
}

func (f *fixture) batchCycle() {
	records, messages := make([]event.ProducerRecord, batch), make([]event.Message, batch)
	f.time("SendMany", func() { must(f.b.SendMany(ctx, "t", records, event.SendManyOptions{})) })
	f.time("PublishMany", func() { must(f.b.PublishMany("t", messages)) })
	f.time("StartSend, Stop", func() { must(must(f.b.StartSend("t", "", event.SendOptions{}, time.Second)).Stop()) })
	f.consume(2*batch + 1)
}

func (f *fixture) idCycle() {
	f.addID()
	id := pick(f, &f.ids)
	f.sendOnly("Send, duplicate", event.SendOptions{ID: id})
	f.find(id)
	if len(f.groups) == 0 && must(f.b.Find("t", id)).State == event.StateHandled {
		f.time("Forget", func() { want(must(f.b.Forget("t", id))) })
	}
}

func (f *fixture) find(id string) {
	f.timeItems("Find", func() int { return len(must(f.b.Find("t", id)).Groups) })
}

func (f *fixture) cancelCycle() {
	f.addDelayed()
	f.addDelayed()
	first, second := pick(f, &f.delayed), pick(f, &f.delayed)
	f.sendOnly("Send, latest", event.SendOptions{ID: first, Delay: time.Hour, Latest: true})
	f.time("Cancel", func() { want(must(f.b.Cancel("t", first))) })
	f.time("CancelKeepingID", func() { want(must(f.b.CancelKeepingID("t", second))) })
}

func (f *fixture) endDelayCycle() {
	f.addDelayed()
	id := pick(f, &f.delayed)
	f.time("EndDelay", func() { want(must(f.b.EndDelay("t", id))) })
	f.consume(1)
}

func (f *fixture) runningCycle() {
	f.addRunning()
	f.settle(pick(f, &f.running), event.Release)
	f.settle(f.take(), event.Ack)
}

func (f *fixture) retryCycle() {
	f.addFailing()
	r := pick(f, &f.failing)
	f.time("RetryRecordNow", func() { want(must(f.b.RetryRecordNow("t", "k", r.Partition, r.Offset))) })
	f.settle(f.take(), event.Ack)
}

func (f *fixture) rejectCycle() {
	f.addFailing()
	r := pick(f, &f.failing)
	f.time("Reject", func() { want(must(f.b.Reject("t", "k", r.Partition, r.Offset))) })
	f.addFailing()
	if id := f.failing[len(f.failing)-1].ID(); id != "" {
		id = pick(f, &f.failing).ID()
		f.time("RejectID", func() { must(f.b.RejectID("t", "k", id)) })
	}
}

func (f *fixture) deadLetterCycle() {
	f.addDead()
	f.addDead()
	first, second := []int64{pick(f, &f.dead)}, []int64{pick(f, &f.dead)}
	f.time("Discard", func() { want(must(f.b.Discard("t", "k", first)) == 1) })
	f.time("Redeliver", func() { want(must(f.b.Redeliver("t", "k", second)) == 1) })
	f.settle(f.take(), event.Ack)
}

// serviceCycle has a worker in the group k, which handles at least one record.
func (f *fixture) serviceCycle() {
	held, stopping := make(chan *event.HeldRecord), make(chan struct{})
	handler := func(_ context.Context, r *event.HeldRecord) error {
		select {
		case held <- r:
			<-stopping
		case <-stopping:
			r.Release(0)
		}
		return nil
	}
	var s *event.Service
	var r *event.HeldRecord
	f.time("Serve", func() { s = must(f.b.Serve("t", "k", handler, event.ServeOptions{Workers: 1})) })
	f.send("Send, to a service", event.SendOptions{})
	r = <-held
	f.time("HeldRecord.Revoked", func() { want(!r.Revoked()) })
	f.time("HeldRecord.Ack", func() { want(r.Ack()) })
	close(stopping)
	f.time("Service.Stop", func() { s.Stop(ctx) })
}

func (f *fixture) loopCycle() {
	f.send("Send", event.SendOptions{})
	loop, stop := context.WithCancel(ctx)
	defer stop()
	handler := func(context.Context, *event.HeldRecord) error { stop(); return nil }
	f.time("Consume", func() { _ = f.b.Consume(loop, "t", "k", handler, event.ConsumeOptions{}) })
	want(loop.Err() != nil)
}

// finish has the calls that touch the whole state.
func (f *fixture) finish() {
	whole := func(call string, do func()) { f.timeItems(call, func() int { do(); return f.size }) }
	whole("RetryNow", func() { must(f.b.RetryNow("t", "k")) })
	whole("EndDelays", func() { must(f.b.EndDelays("t")) })
	for deliveries := range slices.Chunk(f.dead, 1000) {
		f.timeItems("Redeliver, all", func() int { return must(f.b.Redeliver("t", "k", deliveries)) })
	}
	if f.address != "memory:" {
		whole("Close, file", func() { check(f.b.Close()) })
		whole("At", func() { f.b = must(eventbroker.At(ctx, f.address, options)) })
	}
	for _, group := range f.groups {
		f.time("DeleteGroup, all", func() { want(must(f.b.DeleteGroup("t", group))) })
	}
	whole("DeleteGroup, large", func() { must(f.b.DeleteGroup("t", "k")) })
	whole("DeleteTopic, large", func() { must(f.b.DeleteTopic("t")) })
	whole("Close", func() { check(f.b.Close()) })
	check(os.RemoveAll(f.dir))
}
