package promises

import (
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

func (r *round) drawStart() event.Start {
	recent := r.times[max(0, len(r.times)-40):]
	past := event.StartAt(time.UnixMilli(pick(r.random, recent...) + pick[int64](r.random, 0, 0, 1)))
	return pick(r.random, event.Oldest, event.Oldest, past, past, past, past, event.End)
}

// endMove describes the current call, which has just returned.
func (r *round) endMove(g *group, start event.Start) move {
	return move{start: int64(start), call: span{r.callFrom(), now() + 1}, owed: g.owed, delayed: r.delayed}
}

func (r *round) createGroup() {
	if len(r.groups) == maxGroups {
		return
	}
	g := &group{name: r.newName("g"), order: pick(r.random, event.ByPartition, event.ByKey)}
	r.groups = append(r.groups, g)
	if !r.oneIn(3) {
		start := r.drawStart()
		r.logCall("create %s by %s at %d", g.name, g.order, start)
		r.must(r.b.CreateGroup(r.topic, g.name, start, g.order))
		m := r.endMove(g, start)
		r.observeAfterMove(g)
		r.checkStart(g, m)
	} else {
		r.logCall("create %s by %s", g.name, g.order)
		r.must(r.b.CreateGroup(r.topic, g.name, g.order))
		r.observeAfterMove(g)
		r.checkDefaultStart(g)
	}
	r.join(g, members...)
}

func (r *round) seek(g *group) {
	if len(g.again) > 0 {
		return // the ledger could not tell a redelivery from the replay of its record
	}
	start := r.drawStart()
	lag, err := r.b.SeekTo(r.topic, g.name, start)
	m := r.endMove(g, start)
	r.logCall("seek %s to %d: %d %v", g.name, start, lag, err)
	if errors.Is(err, broker.ErrInvalidArgument) {
		r.seekRefused(g, m)
		return
	}
	r.must(err)
	r.observeAfterMove(g)
	r.checkStart(g, m)
	for _, d := range r.deliveries {
		if d.group == g {
			b := r.connectionOf(d.member)
			result, err := b.SettleWith(r.topic, g.name, d.member, d.Settle(event.Release), "", time.Time{})
			r.must(err)
			r.check(seekRevokes, result == event.Late, "%s still had %v", d.member, r.find(d.Payload))
		}
	}
	r.forgetDeliveries(g, members...)
}

func (r *round) observeAfterMove(g *group) {
	r.observeDelayed()
	waiting := r.peek(g.name)
	r.logCall("%s waits for %v", g.name, waiting)
	r.moved(g, waiting, r.callFrom())
	r.observe()
}

func (r *round) deleteGroup(g *group) {
	if len(r.groups) == 1 {
		return
	}
	r.logCall("delete %s", g.name)
	r.must(r.b.DeleteGroup(r.topic, g.name))
	r.forgetDeliveries(g, members...)
	r.groups = slices.DeleteFunc(r.groups, func(other *group) bool { return other == g })
}

func (r *round) pauseOrResume(g *group) {
	g.isPaused = !g.isPaused
	r.logCall("pause %s: %t", g.name, g.isPaused)
	if g.isPaused {
		r.must(r.b.Pause(r.topic, g.name))
	} else {
		r.must(r.b.Resume(r.topic, g.name))
	}
}

// connectionOf returns the connection to which the member belongs.
func (r *round) connectionOf(member string) *event.Broker {
	return r.connections[slices.Index(members, member)%len(r.connections)]
}

func (r *round) join(g *group, names ...string) {
	rules := event.Rules{Order: g.order, MaxAttempts: maxAttempts, Backoff: r.ticks(4), HandOver: event.MaxWait}
	for _, member := range names {
		r.must(r.connectionOf(member).JoinWith(r.topic, g.name, member, rules))
	}
}

// rejoin lets the other member take records while one member is away, so that partitions are handed over.
func (r *round) rejoin(g *group) {
	away := r.random.IntN(2)
	r.logCall("%s leaves %s for one call", members[away], g.name)
	r.must(r.connectionOf(members[away]).Leave(r.topic, g.name, members[away]))
	r.forgetDeliveries(g, members[away])
	r.next(g, members[1-away], 4, r.drawOutcome)
	r.join(g, members[away])
}

func (r *round) forgetDeliveries(g *group, of ...string) {
	r.deliveries = slices.DeleteFunc(r.deliveries, func(d delivery) bool {
		hasEnded := d.group == g && slices.Contains(of, d.member)
		if hasEnded {
			g.inFlight = without(g.inFlight, r.find(d.Payload))
		}
		return hasEnded
	})
}

func (r *round) redeliver(g *group) {
	for _, letter := range r.deadLetters(g) {
		dead := r.find(letter.Payload)
		if !slices.Contains(g.owed, dead) && !slices.Contains(g.again, dead) {
			r.logCall("redeliver %v to %s", dead, g.name)
			r.must(r.b.Redeliver(r.topic, g.name, []int64{letter.Delivery}))
			i := slices.Index(g.letters, dead) // after a replay, a record can be two dead letters
			g.letters = slices.Delete(g.letters, i, i+1)
			g.again = append(g.again, dead)
			return
		}
	}
}

func (r *round) drawOutcome() event.Outcome {
	return pick(r.random, event.Ack, event.Ack, event.Ack, event.Keep,
		event.Fail, event.Fail, event.Release, event.Reject)
}

func acknowledge() event.Outcome { return event.Ack }

func (r *round) take(g *group) {
	r.next(g, pick(r.random, members...), pick(r.random, 0, 1, 4), r.drawOutcome)
}

// catchUp acknowledges all that the group can get now.
func (r *round) catchUp(g *group) {
	for r.next(g, members[0], 8, acknowledge)+r.next(g, members[1], 8, acknowledge) > 0 {
		r.observe() // the sooner the ledger hears of a settlement, the tighter its bounds are
		r.times = append(r.times, now())
	}
}

// next settles the member's deliveries, and takes records. It returns how many it has settled or taken.
func (r *round) next(g *group, member string, maxRecords int, outcome func() event.Outcome) int {
	var ending, others []delivery
	var settlements []event.Settlement
	for _, d := range r.deliveries {
		if o := outcome(); d.group == g && d.member == member && o != event.Keep {
			ending = append(ending, d)
			settlements = append(settlements, d.Settle(o))
		} else {
			others = append(others, d)
		}
	}
	topic, err := r.connectionOf(member).Topic(r.topic)
	r.must(err)
	consumer, err := topic.Consumer(g.name, member)
	r.must(err)
	taken, err := private.Next(r.t.Context(), consumer, event.Taken{}, settlements, maxRecords, &private.NextOptions{})
	r.must(err)

	r.deliveries = others
	r.settlements += len(ending)
	for i, d := range ending {
		r.logCall("%s of %s: %s %v: %d", member, g.name, settlements[i].Outcome, r.find(d.Payload), taken.Settled[i])
		r.settled(g, r.find(d.Payload), d.Attempt, settlements[i].Outcome, taken.Settled[i])
	}
	r.logCall("%s of %s takes up to %d: %v", member, g.name, maxRecords, r.findAll(taken.Records))
	if len(r.delayed) > 0 {
		r.observeDelayed()
	}
	for _, c := range taken.Records {
		r.deliveries = append(r.deliveries, delivery{c, g, member})
		r.delivered(g, r.find(c.Payload))
	}
	return len(ending) + len(taken.Records)
}

// drain ends the round. Each group must now get all that it is owed.
func (r *round) drain() {
	time.Sleep((longestDelay + 1) * r.home.tick)
	began := now()
	for _, g := range r.groups {
		if g.isPaused {
			r.pauseOrResume(g)
		}
		r.must(r.b.RetryNow(r.topic, g.name))
	}
	// A group makes room for delayed records, which the other groups then need, too.
	for isBusy := true; isBusy; {
		before := r.settlements
		for _, g := range r.groups {
			r.step(func() { r.catchUp(g) })
		}
		isBusy = r.settlements > before
	}
	if len(r.groups) > 0 {
		r.drained(began)
	}
}
