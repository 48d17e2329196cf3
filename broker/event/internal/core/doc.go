// Package core decides what happens to a record: it has every rule of the event broker, once for all homes.
//
// # The seven rules of the specification
//
// The clauses are those of the repository's cases/CONTRACT.md. Each function names its clause.
//
//	rule                        clause  function                  file            what it decides
//	1 bounded partition logs    EB-05   topicState.hasRoom        room.go         whether a partition is full
//	                                    partition.append          partition.go    the next offset
//	2 deterministic ownership   EB-08   group.addOwner            owners.go       members are sorted by name
//	                                    ownerAmong                owners.go       partition p goes to member p mod n
//	                            EB-09   topicState.join           topic_state.go  a repeated join changes nothing
//	                                    Consumer.Leave            consumer.go     nor does an absent leave
//	3 ordered, exclusive        EB-12   topicState.poll           poll.go         which records go in flight
//	  delivery
//	4 acknowledge or retry      EB-13   topicState.settleOffset   poll.go         who may end which delivery
//	5 progress-preserving       EB-10   group.rebalance           owners.go       which partitions have moved
//	  rebalance                         group.endDeliveries       group.go        these lose their deliveries
//	                            EB-11   group.leave               order.go        an empty group keeps its offsets
//	6 shared retention          EB-14   partition.commit          partition.go    the last ack removes a record
//	                            EB-07   partition.unsettledStart  partition.go    where a new group starts
//	                                    topicState.addGroup       topic_state.go  it starts there in each partition
//	7 atomic shared use         EB-15   topicState.mu             topic_state.go  one lock guards a whole topic
//	                                    table.add                 table.go        one create of a name succeeds
//
// The eight calls enter here. Rule 7 holds for all of them:
//
//	the constructor, create  Broker.Init, Broker.Create     broker.go    no other rule
//	join, leave              Consumer.Join, Consumer.Leave  consumer.go  rules 2, 5 and 6
//	publish                  Topic.Publish                  topic.go     rule 1
//	poll                     Consumer.Poll                  poll.go      rule 3
//	ack, retry               Consumer.Settle                poll.go      rules 4 and 6
//
// With only these calls, a topic has no history, delays, ids, budget or waiting senders, a group has no keys, pauses or
// hand-overs, and nothing is replicated or on a disk. A reader of the specified broker can skip the branches for these,
// and the calls that wake waiters or count attempts and missed records. Three calls into the extensions that decide
// something then have fixed results:
//
//	partition.used        history_replay.go  the number of retained records
//	deliveryState.heldBy  next_hand_over.go  the member's own partitions; called only after the group's first retry
//	group.handOver        next_hand_over.go  false
//
// A partition keeps its records in an [offsetlog.Log], and the result -1 of publish is [base.Full]. A topic's lock is a
// mutex from package sleep. The argument room of Join and Poll is the size of the caller's buffer.
//
// # Files
//
// The specified broker is in the files of the first two tables, and in member.go. All extensions share clock.go
// and group_*.go, and tests check the state with invariants.go. Every other file has the prefix of its task:
//
//	send*        sends with keys and in batches, and senders that wait for room
//	delay*       delayed records
//	id*          ids, which find duplicates and a record's fate
//	budget*      the limit of bytes
//	next*        Next, which settles, takes and waits; back-offs, dead letters, hand-overs and pauses
//	key*         groups ordered by key; order.go chooses between them and next_by_partition.go
//	seek*        moving a group, and the records that it misses or gives up
//	history*     acknowledged records that stay, for a replay or for a new group
//	view*        reading the state, for package inspect
//	snapshot*    copying and restoring the state
//	replicated*  only for a file or a cluster: calls, claims, watches, blocks and repairs
//	crash*       only for a file or a cluster: lost sessions, and the records that may have caused the loss
//
// # Conventions
//
// A [Broker] is the state in memory. [Topic], [Consumer] and [Sender] are its handles, and a [View] reads it.
// In a file or a cluster, each process or replica drives a Broker through [Replicated]. Package event explains
// what the calls do; the folder cases has the clauses that comments name.
//
// The core does not know how calls travel, and writes nothing to a disk. It reads the older records of a file from
// blocks. A replicated broker never waits, and takes the time from its calls. No result may depend on a map's order.
//
// An exported method validates its arguments, and changes a topic under the topic's lock. An unexported method expects
// that the caller holds the lock, unless it only validates, looks up a topic or says otherwise. Frequent calls do not
// defer the unlock, because a defer takes a third of the time of a lock. Times of type int64 are in milliseconds since
// 1970, and a uint64 is a set of partitions; see [base.Bit]. The names of a member that is found are known to be valid,
// so frequent calls validate names only after a search has failed.
package core
