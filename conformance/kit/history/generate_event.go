package history

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Each of the eventMixes is for finding faults in one aspect.
var eventMixes = [][]weight{
	{{"publish", 6}, {"poll", 4}, {"ack", 6}, {"retry", 1}},                                                                             // capacity
	{{"send", 6}, {"publish", 1}, {"next_at", 12}, {"ack", 2}},                                                                          // senders that wait for room
	{{"publish", 2}, {"poll", 5}, {"ack", 4}, {"retry", 4}},                                                                             // deliveries
	{{"publish", 2}, {"poll", 4}, {"ack", 3}, {"retry", 2}, {"join", 4}, {"leave", 3}},                                                  // membership
	{{"publish", 4}, {"poll", 6}, {"ack", 3}, {"retry", 4}, {"join", 1}, {"leave", 1}},                                                  // the order of partitions
	{{"publish_many", 4}, {"publish", 1}, {"poll", 6}, {"ack_many", 4}, {"ack", 1}, {"retry", 1}, {"join", 1}, {"leave", 1}},            // batches
	{{"publish_many", 5}, {"publish", 3}, {"poll", 4}, {"ack_many", 5}, {"retry", 1}},                                                   // batches and capacity
	{{"publish", 4}, {"poll", 3}, {"ack", 3}, {"join", 5}, {"leave", 1}, {"create", 3}, {"create_group", 2}},                            // new topics and groups
	{{"publish", 4}, {"next_at", 12}, {"retry", 1}},                                                                                     // workers that share a member
	{{"publish", 3}, {"next_at", 10}, {"redeliver", 3}, {"discard", 1}, {"dead_letters", 1}, {"join", 4}, {"leave", 1}},                 // dead letters
	{{"publish", 4}, {"next_at", 8}, {"poll", 2}, {"ack", 2}, {"seek", 2}, {"delete_group", 1}, {"join", 6}, {"describe", 1}},           // workers and groups
	{{"publish", 4}, {"next_at", 12}, {"join_with", 4}, {"join", 1}, {"leave", 2}, {"redeliver", 1}},                                    // members with rules
	{{"publish", 3}, {"next_at", 10}, {"join_with", 5}, {"leave", 3}, {"ack", 1}, {"retry", 1}, {"describe", 1}},                        // hand-overs
	{{"publish", 4}, {"next_at", 6}, {"settle_with", 6}, {"failures", 2}, {"redeliver", 1}, {"join_with", 2}, {"leave", 1}},             // reasons
	{{"send", 8}, {"next_at", 12}, {"inspect", 1}, {"delayed", 1}, {"join_with", 1}, {"leave", 1}},                                      // keys and delays
	{{"send", 6}, {"next_at", 12}, {"inspect", 1}, {"delayed", 1}, {"describe", 1}, {"redeliver", 3}, {"seek", 1}, {"create_group", 1}}, // windows
	{{"send", 8}, {"next_at", 6}, {"poll", 3}, {"ack", 3}, {"inspect", 2}, {"delayed", 1}},                                              // delayed records that wait for room
	{{"publish_many", 4}, {"next_at", 8}, {"settle_with", 2}, {"inspect", 2}, {"pending", 2}, {"peek", 1}, {"failures_after", 1}},       // watching
	{{"send", 6}, {"publish", 2}, {"next_at", 10}, {"delayed", 1}, {"inspect", 2}, {"pending", 2}, {"peek", 2}, {"redeliver", 1}},       // watching windows
	{{"send_many", 5}, {"send", 2}, {"publish", 2}, {"poll", 5}, {"ack_many", 5}, {"describe", 1}},                                      // batches that are whole or missing
	{{"send_many", 4}, {"send", 3}, {"next_at", 12}, {"ack", 2}},                                                                        // batches that wait for room

	// Ids: of senders that wait, of batches that wait, and of delayed records.
	{{"send", 8}, {"publish", 1}, {"next_at", 10}, {"set_id_window", 2}},
	{{"send_many", 4}, {"send", 3}, {"next_at", 12}, {"set_id_window", 1}},
	{
		{"send", 6}, {"send_many", 2}, {"publish", 1}, {"cancel", 3}, {"delayed", 2}, {"next_at", 5},
		{"set_id_window", 1},
	},

	// What becomes of an id: of delayed records, and of records that fail, in both orders.
	{
		{"send", 8}, {"cancel_keeping_id", 2}, {"end_delay", 3}, {"end_delays", 1}, {"forget", 2}, {"find", 3},
		{"delayed", 1}, {"poll", 3}, {"ack", 2},
	},
	{
		{"send", 5}, {"next_at", 10}, {"reject_id", 2}, {"redeliver", 3}, {"discard", 1}, {"forget", 1}, {"find", 4},
		{"set_id_window", 1}, {"seek", 1},
	},
	{
		{"send", 5}, {"next_at", 10}, {"reject_id", 2}, {"redeliver", 3}, {"forget", 1}, {"find", 4},
		{"set_id_window", 1}, {"inspect", 1}, {"delayed", 1},
	},
	// An operator who rejects the records that workers settle.
	{
		{"publish", 4}, {"next_at", 8}, {"settle_with", 3}, {"reject", 4}, {"pending", 2}, {"failures", 1},
		{"redeliver", 1}, {"discard", 1},
	},

	// Pauses and back-offs, in both orders.
	{{"publish", 4}, {"next_at", 8}, {"poll", 2}, {"pause", 2}, {"resume", 3}, {"is_paused", 1}, {"retry_now", 2}},
	{
		{"send", 6}, {"next_at", 12}, {"inspect", 1}, {"delayed", 1}, {"pause", 1}, {"resume", 2}, {"retry_now", 1},
		{"retry_record_now", 3},
	},

	// Histories, in both orders, and with groups that come and go.
	{{"send", 6}, {"next_at", 12}, {"retain", 1}, {"history", 3}, {"seek_to", 2}, {"seek", 1}, {"peek", 1}},
	{{"send", 6}, {"next_at", 12}, {"retain", 1}, {"history", 3}, {"seek_to", 2}, {"inspect", 1}, {"delayed", 1}},
	{
		{"send", 6}, {"next_at", 6}, {"retain", 1}, {"history", 3}, {"create_group_at", 4}, {"delete_group", 2},
		{"join", 2}, {"describe", 1},
	},
	// Senders that wait for room during a replay.
	{{"send", 10}, {"send_many", 2}, {"publish", 2}, {"next_at", 10}, {"retain", 1}, {"seek_to", 2}, {"inspect", 1}},
}

type eventGenerator struct {
	*model.Event
	*drawer
	partitions int64
	groups     []string
	members    []string
	ruled      bool // all members have rules, so that partitions are handed over
	byKey      bool // all groups are ordered by key
	delays     bool // some records are delayed
	ids        bool // some records have ids
	reserves   bool // batches wait; then each record has a partition, because the model knows no reservations (EX-34)
}

func newEventGenerator(m *model.Event, d *drawer) *eventGenerator {
	d.drawMix(eventMixes)
	g := &eventGenerator{
		Event: m, drawer: d,
		partitions: pick[int64](d, 1, 1, 2, 3, 4, 12),
		groups:     pick(d, []string{"g"}, []string{"g", "h"}),
		members:    []string{"a", "b", "c"}[:1+d.IntN(3)],
		byKey:      d.draws("inspect") && d.draws("delayed") && !d.draws("poll") && d.has(surface.JoinWith, surface.Order),
		delays:     d.draws("delayed"),
		ids:        d.draws("set_id_window") || d.draws("forget"),
		reserves:   d.draws("send_many") && !d.draws("publish"),
	}
	g.ruled = d.draws("join_with") && !d.draws("join") && !g.byKey && d.has(surface.JoinWith, surface.Next)
	if g.ruled {
		g.partitions, g.groups, g.members = max(2, g.partitions), []string{"g"}, []string{"a", "b", "c"}
	}
	return g
}

func (g *eventGenerator) begin(do func(op string, args ...any)) {
	do("create", "t", g.partitions)
	if g.draws("retain") && g.hasOperation("retain") {
		do("retain", "t", int64(0), g.historyBytes())
	}
	for _, group := range g.groups {
		g.beginGroup(do, "t", group)
	}
	if g.limited {
		do("create", young(1), g.partitions)
		g.beginGroup(do, young(1), g.groups[0])
	}
	for p := range g.partitions {
		if g.ruled || g.chance(50) {
			do("publish", "t", p, g.payload())
		}
	}
	if g.ruled {
		do("next_at", "t", g.groups[0], g.members[0], []any{}, int64(64), int64(0))
	} else if g.chance(50) {
		do("poll", "t", g.groups[0], g.members[0], int64(64))
	}
}

// beginGroup makes a group with the first member. In a group ordered by key, all members take records at once.
func (g *eventGenerator) beginGroup(do func(op string, args ...any), topic, group string) {
	switch {
	case g.byKey:
		for _, member := range g.members {
			do("join_with", topic, group, member, g.rules())
		}
	case g.ruled && topic == "t":
		do("join_with", topic, group, g.members[0], g.rules())
	default:
		do("join", topic, group, g.members[0])
	}
}

func (g *eventGenerator) hasTopic(name string) bool { return g.Topics[name] != nil }

func (g *eventGenerator) arguments(op surface.Operation, topic string) map[string]any {
	group, member := pick(g.drawer, g.groups...), pick(g.drawer, g.members...)
	partition, offset, delivery := g.Int64N(g.partitions), int64(0), int64(1)
	cursors := g.cursors(topic, group)
	if op.Takes("offset", "positions", "settlement") && cursors != nil {
		for range cursors { // prefer a partition with a record in flight
			if cursors[partition].InFlight != model.NoDelivery {
				break
			}
			partition = (partition + 1) % int64(len(cursors))
		}
		if cursors[partition].Owner != "" && g.chance(90) {
			member = cursors[partition].Holder()
		}
		offset, delivery = g.behind(cursors[partition].Committed), max(1, cursors[partition].Delivery)
	}
	if op.Name == "retry_record_now" && cursors != nil {
		partition, offset = inBackoffOr(g.Topics[topic].Groups[group], partition, offset)
	}
	if cursors != nil && op.Takes("settlements") && g.chance(95) { // otherwise the call fails
		member = cmp.Or(pick(g.drawer, cursors[partition].Owner, cursors[partition].Holder()), member)
	}
	values := map[string]any{
		"topic": topic, "group": group, "member": member, "partition": partition, "offset": offset,
		"after":           g.Int64N(g.Deliveries + 1),
		"after_due":       g.Int64N(3),
		"after_sequence":  g.Int64N(3),
		"id":              g.id(),
		"window":          g.idWindow(),
		"duration":        int64(0),
		"max_bytes":       g.historyBytes(),
		"start":           g.start(),
		"partition_count": g.partitions,
		"max_records":     pick[int64](g.drawer, 1, 2, 64, 64),
		"payload":         g.payload(),
		"options":         g.sendOptions(partition),
		"messages":        g.messages(),
		"positions":       g.positions(cursors, member, []any{partition, offset}),
		"settlements":     g.settlements(g.deliveries(topic, group, member), g.hasRules(topic, group, member)),
		"settlement":      []any{partition, delivery, pick(g.drawer, "reject", "reject", "retry"), int64(0)},
		"reason":          g.payload(),
		"now":             g.Int64N(4),
		"deliveries":      g.recent(),
		"rules":           g.rules(),
	}
	if op.Name == "send_many" {
		values["records"], values["options"] = g.records(), map[string]any{"timeout": int64(0)}
		if g.reserves {
			values["options"] = map[string]any{"timeout": pick[int64](g.drawer, 0, 5, 20)}
		}
	}
	if g.byKey {
		values[surface.Order] = "key"
	}
	return values
}

// inBackoffOr returns the position of a record that backs off in a window, or else the given position.
func inBackoffOr(group *model.EventGroup, partition, offset int64) (int64, int64) {
	for p, window := range group.Windows {
		for _, entry := range window {
			if entry.BackoffEnd > 0 {
				return int64(p), entry.Offset
			}
		}
	}
	return partition, offset
}

// rules returns rules whose times are as short as those of the calls.
func (g *eventGenerator) rules() map[string]any {
	rules := map[string]any{
		"max_attempts": g.Int64N(4), "backoff": pick[int64](g.drawer, 0, 1, 2, 2), "max_backoff": pick[int64](g.drawer, 0, 2),
		"jitter": g.chance(70), "hand_over": pick[int64](g.drawer, 0, 1, 1, 2),
	}
	if g.byKey {
		rules[surface.Order] = "key"
	}
	return rules
}

// cursors returns nil if the topic or the group does not exist yet.
func (g *eventGenerator) cursors(topic, group string) []model.EventCursor {
	if t := g.Topics[topic]; t != nil && t.Groups[group] != nil {
		return t.Groups[group].Cursors
	}
	return nil
}

func (g *eventGenerator) hasRules(topic, group, member string) bool {
	return g.cursors(topic, group) != nil && g.Topics[topic].Groups[group].HasRules(member)
}

// sendOptions make some calls wait for room, which other threads may make meanwhile.
func (g *eventGenerator) sendOptions(partition int64) map[string]any {
	options := map[string]any{"time": g.time(), "timeout": pick[int64](g.drawer, 0, 5, 20)}
	if g.chance(30) {
		options["headers"] = []any{[]any{"h", g.payload()}}
	}
	if g.delays && g.chance(40) {
		options[surface.NotBefore] = 1 + g.Int64N(3) // among the times of next_at, and long ago for poll
		if g.draws("end_delay") && g.hasOperation("end_delay") && g.chance(70) {
			options[surface.NotBefore] = 2 * model.Now // only end_delay makes it due
		}
	}
	if g.ids && g.chance(70) {
		options[surface.ID] = g.id()
		if options[surface.NotBefore] != nil {
			options[surface.Latest] = g.chance(60)
		} else if g.draws("forget") && !g.limited { // the model does not know whether a call waits for bytes (EX-52)
			options[surface.Latest] = g.chance(25)
		}
	}
	if g.chance(30) {
		options["partition"] = partition
	} else if g.byKey || g.reserves || g.chance(50) {
		options["key"] = pick(g.drawer, "a", "b", "c")
	}
	return options
}

// time returns a time in the past. It is often so early that a delayed record is due later (EX-47).
func (g *eventGenerator) time() int64 { return g.Int64N(pick[int64](g.drawer, 4, 1000)) }

// start returns a time in the past, the oldest record or the end.
func (g *eventGenerator) start() int64 {
	if g.chance(25) {
		return g.time()
	}
	return pick(g.drawer, 0, 0, model.End)
}

// id returns one of three ids, so that threads compete for them. They change as the script goes on,
// because otherwise all later sends would be duplicates.
func (g *eventGenerator) id() string { return fmt.Sprint("x", g.payloads/200+g.IntN(3)) }

// idWindow returns 0 or a long window, because no time passes in the model. If batches wait, no id is forgotten:
// their records stay duplicates then (EX-40), which the model cannot explain.
func (g *eventGenerator) idWindow() int64 {
	if g.reserves || g.chance(30) {
		return 3_600_000
	}
	return 0
}

// historyBytes returns a limit that a few records reach, or 0. With a large capacity it is always 0, because one
// seek could make the history so large that it has segments (EX-46).
func (g *eventGenerator) historyBytes() int64 {
	if g.Capacity > 4 || g.chance(20) {
		return 0
	}
	return 50 + g.Int64N(500)
}

// records returns a batch for send_many, which may exceed a small capacity.
func (g *eventGenerator) records() []any {
	list := make([]any, 1+g.IntN(3))
	for i := range list {
		record := g.sendOptions(g.Int64N(g.partitions))
		delete(record, "timeout")
		if !g.ids {
			delete(record, surface.NotBefore)
		}
		record["payload"], list[i] = g.payload(), record
	}
	return list
}

// messages returns a batch for up to three partitions, sometimes with two messages for
// the same one.
func (g *eventGenerator) messages() []any {
	var list []any
	for _, p := range g.Perm(int(g.partitions))[:min(3, int(g.partitions))] {
		list = append(list, []any{int64(p), g.payload()})
		if g.chance(25) {
			list = append(list, []any{int64(p), g.payload()})
		}
	}
	return list
}

// positions returns a batch: the given position, and up to three more that the member has in
// flight.
func (g *eventGenerator) positions(cursors []model.EventCursor, member string, first []any) []any {
	list := []any{first}
	for p, cursor := range cursors {
		if cursor.InFlight != model.NoDelivery && cursor.Holder() == member && len(list) < 4 {
			list = append(list, []any{int64(p), g.behind(cursor.Committed)})
		}
	}
	return list
}

// deliveries returns the partitions in which the member has a delivery of next_at.
func (g *eventGenerator) deliveries(topic, group, member string) (partitions []int) {
	for p, cursor := range g.cursors(topic, group) {
		has := cursor.Delivery > 0 && cursor.Holder() == member
		if group := g.Topics[topic].Groups[group]; group.ByKey() {
			has = slices.ContainsFunc(group.Windows[p], func(entry model.EventEntry) bool { return entry.Holder == member })
		}
		if has {
			partitions = append(partitions, p)
		}
	}
	return partitions
}

// settlements returns settlements for up to two of the partitions. The broker may have numbered
// the deliveries differently from the model, so there is a settlement for each recent number.
func (g *eventGenerator) settlements(partitions []int, hasRules bool) []any {
	list := []any{}
	for _, i := range g.Perm(len(partitions)) {
		if len(list) > 8 {
			break
		}
		outcome, backoff := pick(g.drawer, "ack", "ack", "retry", "reject", "reject", "release"), pick[int64](g.drawer, 0, 0, 1)
		if hasRules && g.chance(60) {
			outcome, backoff = "fail", 0
		}
		for _, number := range g.recent() {
			list = append(list, []any{int64(partitions[i]), number, outcome, backoff})
		}
	}
	return list
}

// recent returns the numbers of the last deliveries and the next one.
func (g *eventGenerator) recent() (list []any) {
	for n := max(1, g.Deliveries-6); n <= g.Deliveries+1; n++ {
		list = append(list, n)
	}
	return list
}
