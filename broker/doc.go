// Package broker has the errors and limits that all brokers share. The brokers
// are separate packages:
//
//	broker/event      event broker: partitioned topics and consumer groups
//	broker/message    message broker: one log per topic, retries and dead letters
//	broker/pubsub     pub-sub broker: calls your handlers
//	broker/cluster    one event broker or message broker for many processes
//	broker/assign     Kafka's range assignment
package broker

// The rest of this file is for people who change the brokers. Numbers such as
// EB-02 are clauses of cases/CONTRACT.md.
//
// # Invariants of the event broker
//
// These hold between any two calls. The model tests check them after every step.
//
//  1. The partitions of a topic never change. Each retains at most as many
//     records as the capacity (EB-02, EB-05).
//  2. In a group with members, each partition has exactly one owner: the member
//     at p mod n of the sorted members (EB-08).
//  3. If a group has a record of a partition in flight, the partition has an
//     owner. The record is the one at the group's committed offset, or the first
//     dead letter of the partition that is offered again (EB-12, EB-13, EX-08).
//  4. A partition is ready for a group if and only if it retains a record at
//     the group's committed offset.
//  5. Each retained record has the number of groups whose committed offset is the
//     offset of the record. The partition has a list of the groups that have
//     acknowledged every record. Every group is in exactly one of these places.
//  6. If a topic has groups, at least one group is at the earliest retained
//     record of each partition that is not empty (EB-14).
//  7. A group keeps at most as many dead letters of a partition as the capacity,
//     including those that are offered again (EX-07).
//  8. A partition is watched if and only if its owner has a channel on which calls
//     wait. To wake calls, the broker closes their channel and forgets it.
//  9. No call of WaitIdle waits for a group that has settled every record (EX-13).
//  10. No call of Send waits for room in a partition that has some (EX-17).
//
// # Invariants of the message broker
//
//  1. The position of a group is an offset of the log or its end.
//  2. A delivery in flight is of the message at the position. Its attempt is
//     from 1 through the limit (MB-01, MB-05).
//  3. If nothing is in flight, the message at the position has had fewer
//     deliveries than the limit (MB-07, MB-08).
//  4. The dead letters are messages before the position, in the order of their
//     offsets and without duplicates. Each had as many deliveries as the limit
//     allows (MB-08).
//
// # Invariants of the pub-sub broker
//
// A cursor is the progress of a subscription or of a group. Its letters are its
// dead letters and the former dead letters that are being redelivered.
//
//  1. The next offset of a cursor is at most the end of the log. The message at
//     that offset has fewer failed attempts than the limit; at the end of the
//     log, the number of failed attempts is 0 (PS-04, PS-07).
//  2. The letters are in the order in which they were added, those being
//     redelivered first. Each failed as often as the limit allows before it became
//     a dead letter. A redelivery counts its failed attempts from 0 again, and they
//     stay below the limit (PS-07, PS-17).
//  3. Each subscription is found by its name and is a member of one cursor. The
//     members of a group are in the order in which they subscribed; one of them
//     is selected to get the next message (PS-02, PS-14).
//  4. A topic with the option Retain keeps at most that many messages. It counts
//     its subscriptions with the policy Block (PS-13).
//  5. A cursor is busy if and only if a handler is running for it, even one that
//     has timed out, or a walk is about to continue with it (PS-10).
//  6. With Lanes and Pool, a cursor with members is in exactly one state: busy;
//     once in the queue of its worker; in backoff; or idle, which means that it
//     has no message. With Synchronous, it is busy or in no state (PS-11).
//  7. The count of running calls equals the number of deliveries that are neither
//     settled nor timed out. In a pool it is at most the number of workers; with
//     a handler timeout, at least one more thread is waiting (PS-11).
//  8. A topic keeps the reason for a disconnection only while the name is not
//     subscribed (PS-17).
//  9. The journal has the same state as the memory (PS-15).
//  10. No call of WaitIdle waits for a cursor that has no message left (PS-18).
//
// # Locks
//
// Each topic has a mutex, which guards its state. Each broker also has a table of
// topics. In the event broker, writers of the table lock a mutex, and readers need
// no lock. In the other two brokers, the table has a reader-writer lock. No code
// of the user runs while a lock is held.
//
// The message broker holds at most one lock at a time. The event broker locks the
// table before a topic to delete the topic or to close the broker. Its services
// take their locks in this order: settling, then the service or a held record, then
// the topic. The pub-sub
// broker takes its locks in this order: workers, table of topics, topic,
// then queue or count of calls. While it calls the journal, it holds the lock of
// the topic, or the lock of the table if it is creating a topic.
