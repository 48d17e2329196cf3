package model

import "slices"

// Full is what publish returns if the partition is full (EB-05).
const Full int64 = -1

// Special values of InFlight in a cursor.
const (
	NoDelivery     int64 = -1 // nothing is in flight
	LetterInFlight int64 = -2 // the partition's first dead letter that is offered again (EX-08)
)

// An Event is the model of the EventBroker. Its state is exported for failure reports,
// generators and faults.
type Event struct {
	Limits
	Rules      EventRules
	Capacity   int64 // of every partition, in records
	Topics     map[string]*EventTopic
	Deliveries int64 // the number of the last delivery (EX-03)

	// MayHaveSegments says that a history has been so large that a broker may drop other records than the model
	// (EX-46).
	MayHaveSegments bool
	hadLargeHistory bool
}

// An EventTopic has partitions by number and groups by name.
type EventTopic struct {
	Partitions []*EventPartition
	Groups     map[string]*EventGroup
	Turn       int // partition with which the next send without a key begins (EX-16)

	IDWindow  int64                   // in milliseconds (EX-36)
	RecentIDs map[string]EventReceipt // the ids whose window has begun and is not over
	Sequence  int64                   // of the last delayed record that was sent (EX-41)
	HasQueued bool                    // a record has queued behind due records since the sequence began (EX-28)

	Duplicates int64 // the records that were dropped as duplicates (EX-63)

	Retention EventRetention
	Entered   []int // the partition of each record of the history, in the order in which they entered (EX-45)
	IsCut     bool  // the history has given way to max_bytes, and has dropped nothing for its limits since (EX-29)
}

// An EventPartition has the retained records, oldest first, and the next offset.
type EventPartition struct {
	History   []EventRecord // the removed records that are not dropped yet (EX-44)
	Unsettled int           // how many of the last records of History are unsettled (EX-49)
	Retained  []EventRecord
	Next      int64
	Delayed   []EventDelayed // in the order in which they will be published (EX-28)
	Overdue   bool           // a delayed record was due, and has found no room
	Arrivals  []EventArrival // the delayed records that were published (EX-29)
}

// An EventRecord is a retained record.
type EventRecord struct {
	Offset     int64
	Payload    string
	Key        string // "" is none (EX-15)
	Time       int64  // of a record that has attributes
	Attributes string // of a record published with send, as JSON, so that records can be compared (EX-15)

	AttributesSize int64 // what the attributes count towards max_bytes (OP-03)

	ID        string // "" is none (EX-35)
	Forgotten bool   // this copy of the record no longer keeps its id (EX-52)
	Due       int64  // 0 unless the record is delayed, or was delayed (EX-27)
}

// An EventPosition is the place of a record in its topic.
type EventPosition struct {
	Partition int
	Offset    int64 // Delayed if the record has not entered the log
}

// An EventGroup has sorted members, and a cursor for each partition.
type EventGroup struct {
	Members     []string
	Cursors     []EventCursor
	First       map[string]int // member => partition where its next_at begins, if not 0 (EX-02)
	DeadLetters []EventLetter  // in the order in which they were rejected (EX-07)
	Again       []EventLetter  // dead letters that are offered again (EX-08)

	MemberRules map[string]MemberRules // of the members that have rules (EX-19)

	// Windows has a window for each partition if the group is ordered by key, and is otherwise nil.
	// A cursor then has only Committed, which is the next offset that enters the window (EX-23).
	Windows []EventWindow

	Counters EventCounters
	Paused   bool // EX-42

	// Handled has the records with an id whose last ending in the group was an ack (EX-55).
	Handled map[EventPosition]bool
	// Starts has for each partition the offset below which the group is late for the records (EX-55).
	Starts []int64
}

// Order returns "partition" or "key" (EX-22).
func (g *EventGroup) Order() string {
	if g.ByKey() {
		return "key"
	}
	return "partition"
}

// ByKey reports whether the group is ordered by key.
func (g *EventGroup) ByKey() bool { return g.Windows != nil }

// window returns an empty window if the group is ordered by partition.
func (g *EventGroup) window(partition int) EventWindow {
	if !g.ByKey() {
		return nil
	}
	return g.Windows[partition]
}

// An EventLetter is a dead letter as next_at returned it the last time. If it is offered
// again, Attempt belongs to its next delivery, and Cause has only the reason of EX-30.
type EventLetter struct {
	Partition int
	EventRecord
	Attempt  int64
	Delivery int64
	Cause    EventCause
	Outdated bool // a later record has taken its id (EX-55)
}

// An EventCursor is the position of a group in one partition.
type EventCursor struct {
	Owner      string // the member, or "" if the group is empty
	Committed  int64  // the first offset that is not acknowledged
	InFlight   int64  // the offset delivered to the holder, NoDelivery or LetterInFlight
	Previous   string // during a hand-over, the member that took the record (EX-20)
	Delivery   int64  // the number of the delivery in flight, or 0 if poll began it (EX-03)
	Since      int64  // when next_at began it
	Attempts   int64  // failed attempts of the record at Committed (EX-05)
	Reason     string // of the last of them (EX-30)
	BackoffEnd int64  // until when next_at takes nothing (EX-06)
	Replays    bool   // EX-50
}

// NewEvent returns an empty broker (EB-01).
func NewEvent(args []any, options map[string]any) (*Event, error) {
	return NewEventWith(CorrectEventRules(), args, options)
}

// NewEventWith returns a broker with other rules than the contract's.
func NewEventWith(rules EventRules, args []any, options map[string]any) (*Event, error) {
	e := &Event{Rules: rules, Topics: map[string]*EventTopic{}}
	if err := e.validateNew(args, options); err != nil {
		return nil, err
	}
	return e, nil
}

// Call validates the arguments and performs the operation, which cannot fail after that
// (EB-04).
func (e *Event) Call(op string, args []any) (any, error) {
	c, err := e.validate(op, args)
	if err != nil {
		return nil, err
	}
	switch op {
	case "wait_idle":
		return nil, e.checkIdle(c)
	case "reject", "reject_id":
		if err := e.checkRoomToReject(c); err != nil {
			return nil, err
		}
	case "send", "send_many":
		return e.sendOrReplace(c)
	}
	result := eventOperations[op](e, c)
	if topic := e.Topics[c.topic]; topic != nil {
		e.publishOverdue(topic)
	}
	return result, nil
}

var eventOperations = map[string]func(*Event, eventCall) any{
	"create":       (*Event).create,
	"join":         (*Event).join,
	"join_with":    (*Event).joinWith,
	"leave":        (*Event).leave,
	"create_group": (*Event).createGroup,
	"delete_group": (*Event).deleteGroup,
	"publish":      (*Event).publish,
	"poll":         (*Event).poll,
	"ack":          (*Event).ack,
	"retry":        (*Event).retry,
	"publish_many": (*Event).publishMany,
	"ack_many":     (*Event).ackMany,
	"next_at":      (*Event).nextAt,
	"next":         (*Event).next,
	"settle_with":  (*Event).settleWith,
	"dead_letters": (*Event).deadLetters,
	"failures":     (*Event).failures,
	"redeliver":    (*Event).redeliver,
	"discard":      (*Event).discard,
	"seek":         (*Event).seek,
	"delete_topic": (*Event).deleteTopic,
	"topics":       (*Event).topics,
	"groups":       (*Event).groups,
	"describe":     (*Event).describe,

	"inspect":        (*Event).inspect,
	"pending":        (*Event).pending,
	"peek":           (*Event).peek,
	"failures_after": (*Event).failuresAfter,
	"delayed":        (*Event).delayed,

	"cancel":            (*Event).cancel,
	"cancel_keeping_id": (*Event).cancelKeepingID,
	"set_id_window":     (*Event).setIDWindow,
	"forget":            (*Event).forget,
	"find":              (*Event).find,
	"end_delay":         (*Event).endDelay,
	"end_delays":        (*Event).endDelays,

	"pause":            (*Event).pause,
	"resume":           (*Event).resume,
	"is_paused":        (*Event).isPaused,
	"retry_now":        (*Event).retryNow,
	"retry_record_now": (*Event).retryRecordNow,
	"reject":           (*Event).reject,
	"reject_id":        (*Event).reject,

	"retain":          (*Event).retain,
	"history":         (*Event).history,
	"create_group_at": (*Event).createGroupAt,
	"seek_to":         (*Event).seekTo,
}

// create returns false if the topic exists, which does not change it (EB-02).
func (e *Event) create(c eventCall) any {
	if e.Topics[c.topic] != nil {
		return false
	}
	topic := &EventTopic{Groups: map[string]*EventGroup{}, IDWindow: defaultIDWindow, RecentIDs: map[string]EventReceipt{}}
	for range c.partitionCount {
		topic.Partitions = append(topic.Partitions, &EventPartition{})
	}
	e.Topics[c.topic] = topic
	return true
}

// deleteTopic returns false if the topic does not exist (EX-10).
func (e *Event) deleteTopic(c eventCall) any {
	existed := e.Topics[c.topic] != nil
	delete(e.Topics, c.topic)
	return existed
}

// join creates the group if it is new (EB-06), and returns the partitions of the member
// in ascending order (EB-08). Joining again changes nothing (EB-09).
func (e *Event) join(c eventCall) any {
	e.createGroup(c)
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	if !slices.Contains(group.Members, c.member) {
		group.Members = append(group.Members, c.member)
		e.rebalance(topic, group)
	}
	owned := []any{}
	for p, cursor := range group.Cursors {
		if cursor.Owner == c.member {
			owned = append(owned, int64(p))
		}
	}
	return owned
}

// createGroup returns false if the group exists, which does not change it (EX-18).
func (e *Event) createGroup(c eventCall) any { return e.addGroup(c, e.Rules.Start) }

// addGroup reports whether the group is new. It then begins at the offsets that start returns.
func (e *Event) addGroup(c eventCall, start func(*EventPartition) int64) bool {
	topic := e.Topics[c.topic]
	if topic.Groups[c.group] != nil {
		return false
	}
	group := &EventGroup{First: map[string]int{}, MemberRules: map[string]MemberRules{}}
	group.Handled = map[EventPosition]bool{}
	for p, partition := range topic.Partitions {
		cursor := EventCursor{Committed: start(partition), InFlight: NoDelivery}
		cursor.Replays = e.Rules.BeginsReplay(e, topic, p, cursor.Committed)
		group.Cursors = append(group.Cursors, cursor)
		group.Starts = append(group.Starts, cursor.Committed)
		if len(topic.Groups) == 0 {
			group.Starts[p] = min(cursor.Committed, earliestRetained(partition))
		}
	}
	if c.order == "key" {
		group.Windows = make([]EventWindow, len(topic.Partitions))
	}
	topic.Groups[c.group] = group
	return true
}

// leave returns false if the group or the member does not exist (EB-06, EB-09). The
// group stays when its last member leaves (EB-11).
func (e *Event) leave(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	if group == nil || !slices.Contains(group.Members, c.member) {
		return false
	}
	group.Members = slices.DeleteFunc(group.Members, func(m string) bool { return m == c.member })
	delete(group.First, c.member)
	delete(group.MemberRules, c.member)
	for _, window := range group.Windows {
		window.release(c.member)
	}
	e.rebalance(topic, group)
	return true
}

// deleteGroup also removes the records that only this group held back (EB-19).
func (e *Event) deleteGroup(c eventCall) any {
	topic := e.Topics[c.topic]
	if topic.Groups[c.group] == nil {
		return false
	}
	delete(topic.Groups, c.group)
	e.RemoveAcknowledged(topic)
	return true
}

// rebalance replaces the whole assignment after a change of membership (EB-10).
func (e *Event) rebalance(topic *EventTopic, group *EventGroup) {
	e.Rules.Sort(group.Members)
	if group.ByKey() {
		return // partitions have no owners (EX-22)
	}
	for p, owner := range e.Rules.Assign(group) {
		group.Cursors[p] = e.Rules.HandOver(e.keepDelivery(group, group.Cursors[p], owner), owner, topic.Partitions[p])
	}
}

// publish returns -1 if the partition or the broker is full, and uses no offset (EB-05, OP-03).
func (e *Event) publish(c eventCall) any {
	topic := e.Topics[c.topic]
	if !e.HasRoom(topic, c.partition) {
		return Full
	}
	e.evictHistory()
	return e.append(topic, c.partition, c.record())
}

// append gives the record the next offset, and returns it. The window of its id begins (EX-36).
func (e *Event) append(t *EventTopic, partition int, record EventRecord) int64 {
	e.evictForReplay(t, partition)
	log := t.Partitions[partition]
	record.Offset = log.Next
	log.Retained = append(log.Retained, record)
	log.Next++
	t.outdate(record.ID)
	if record.ID != "" && t.IDWindow > 0 {
		t.RecentIDs[record.ID] = record.receipt(partition)
	}
	return record.Offset
}

// poll returns the reserved records in the order of their partitions (EB-12). It does
// not create an unknown group (EB-06).
func (e *Event) poll(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	records := []any{}
	if group == nil || group.Paused {
		return records
	}
	if slices.Contains(group.Members, c.member) {
		e.publishDue(topic, Now)
	}
	for _, p := range e.Rules.Reserve(topic, group, c.member, c.maxRecords) {
		cursor := &group.Cursors[p]
		record, _ := topic.Partitions[p].At(cursor.Committed)
		cursor.InFlight = record.Offset
		records = append(records, recordValue(c.topic, p, record))
	}
	return records
}

// ack commits the record, and removes the records that every group has acknowledged
// (EB-13, EB-14).
func (e *Event) ack(c eventCall) any {
	topic := e.Topics[c.topic]
	cursor := topic.cursor(c.group, c.partition)
	if cursor == nil || !e.Rules.MayAck(*cursor, c.member, c.offset) {
		return false
	}
	group := topic.Groups[c.group]
	group.markHandled(group.inFlight(topic, c.partition))
	group.Counters.Acknowledged++
	*cursor = e.Rules.Acked(*cursor)
	e.RemoveAcknowledged(topic)
	return true
}

// retry makes the record available again (EB-13).
func (e *Event) retry(c eventCall) any {
	cursor := e.Topics[c.topic].cursor(c.group, c.partition)
	if cursor == nil || !e.Rules.MayRetry(*cursor, c.member, c.offset) {
		return false
	}
	*cursor = e.Rules.Retried(*cursor)
	e.Topics[c.topic].Groups[c.group].Counters.Failed++
	return true
}

// seek makes the group continue at the offset (EX-09).
func (e *Event) seek(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	if group == nil {
		return false
	}
	e.move(topic, group, c.partition, c.offset)
	e.RemoveAcknowledged(topic)
	return true
}

// move sets the committed offset. Only dead letters stay in the window (EX-24).
func (e *Event) move(topic *EventTopic, group *EventGroup, p int, offset int64) {
	for _, record := range group.unsettled(topic, p) {
		if record.Offset < offset {
			group.markDropped(p, record)
		}
	}
	group.Starts[p] = min(group.Starts[p], offset)
	group.Cursors[p] = moveTo(group.Cursors[p], offset)
	if e.Rules.BeginsReplay(e, topic, p, offset) {
		group.Cursors[p].Replays = true
	}
	if group.ByKey() {
		group.Windows[p] = slices.DeleteFunc(group.Windows[p], func(entry EventEntry) bool { return !entry.Again })
	}
}

// RemoveAcknowledged follows each change of a group's progress. It moves the records that are no longer retained into
// the history (EB-14, EX-44), which drops what exceeds its limit after each of them (EX-45).
func (e *Event) RemoveAcknowledged(topic *EventTopic) {
	for p := range topic.Partitions {
		topic.endReplays(p)
		e.markSettled(topic, p)
	}
	for p, partition := range topic.Partitions {
		partition.Retained = slices.DeleteFunc(partition.Retained, func(r EventRecord) bool {
			removed := e.Rules.Removable(topic, p, r.Offset)
			if removed {
				e.enterHistory(topic, p, r)
			}
			return removed
		})
	}
	e.trim(topic)
}

// Log returns a copy of the records in the history, followed by the retained ones.
func (p *EventPartition) Log() []EventRecord { return slices.Concat(p.History, p.Retained) }

// At returns the record with this offset, if it is in the history or retained.
func (p *EventPartition) At(offset int64) (EventRecord, bool) {
	for _, records := range [][]EventRecord{p.History, p.Retained} {
		if i := slices.IndexFunc(records, func(r EventRecord) bool { return r.Offset == offset }); i >= 0 {
			return records[i], true
		}
	}
	return EventRecord{}, false
}

// cursor returns nil if the group does not exist.
func (t *EventTopic) cursor(group string, partition int) *EventCursor {
	if t.Groups[group] == nil {
		return nil
	}
	return &t.Groups[group].Cursors[partition]
}

// recordValue returns a record as a value of package wire (EB-16).
func recordValue(topic string, partition int, r EventRecord) map[string]any {
	return map[string]any{
		"topic": topic, "partition": int64(partition), "offset": r.Offset, "payload": textValue(r.Payload),
	}
}
