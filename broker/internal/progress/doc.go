// Package progress tests that healthy records go on while other records fail, hang or end their processes, and during
// deployments. It runs workers for up to two hours of a fake clock, in memory, in a file and on a cluster. They use
// only the public calls of a broker from At, with its defaults, and the judge knows only the promise.
//
// # The promise
//
// It holds if the healthy records need at most a third of the workers. A is the longest failing attempt. H is the
// longest handler: at most its handler_timeout, or else 15 minutes. A record's key is free when the earlier records and
// the redeliveries of that key are settled. In a group ordered by partition, the partition takes the place of the key.
// A crash counts against the records that were lost in it until a crash makes its killer a dead letter. The end of a
// process that is stopping or closes its connection is no crash, but an exit. Each record that it holds has a return.
//
//  1. A healthy record whose key is free waits at most 10 s + 2 A + two healthy jobs. Some events add a delay, which
//     wears off at a quarter of the speed of time. A pause adds its length. A crash or an exit adds the time until its
//     process works again, and a crash adds 2 H if it is at least the third for some record. A burst adds twice its
//     work for each worker that can take it; the first attempts of sick records, redeliveries, replays, what an exit
//     cuts off and what an overdue handler sends are such work. A record of two crashes also waits H for each other
//     such record, but only while two crashes count against it. After that, these records are a burst for it. A record
//     of five returns waits likewise, and each of its returns after the third adds a minute.
//  2. A healthy record never becomes a dead letter, unless a kill from outside is the third or a later crash that
//     counts against it, or it outlasts H.
//  3. A killer accounts for at most four crashes, and one more for each other process in which its overdue handler
//     runs. If several records of a killer's crash are found guilty, the first accounts for it. A killer whose
//     attempts time out may also account for crashes that other killers have caused, up to nine in all.
//  4. A failing record is a dead letter after retry_for + 2 minutes + 2 A, plus its waits for a worker.
//  5. No service ends by itself while fewer than (workers + 64) / 3 records have left threads in it that hang for ever.
//  6. A stop ends at most a second after the work of its running handlers. If they wait for room, it ends a second
//     later for each of their sends.
//  7. A healthy record that has never timed out loses an attempt only by a failure, by a crash that counts against it,
//     or by its fourth or a later return. So three stops cost no attempt, even if kills end them.
//  8. A quitter is a record that makes its process exit. From its fourth return on, it stays away for at least half a
//     minute each time, in which the healthy records go on. Without an operator, it becomes a dead letter as in 4.
//  9. No topic exceeds its capacity or max_bytes, even during a stop.
//
// A handler that hangs without a timeout keeps its worker, and so does the body of a loop even with a timeout. A batch
// waits for its slowest record. In a full broker, failing records with an eighth of max_bytes stop the senders to their
// topic. A killer that needs more than five minutes may take a healthy record with it. A full cycle stands
// still. After RetryNow, all failing records go first once. The plans stay within these limits.
//
// # Running it
//
//	go test ./broker/internal/progress                    # the scenarios, and a few seeds in each home
//	go test ./broker/internal/progress -v -run Seeds -seeds 1-1000 -homes file,cluster
//	go test ./broker/internal/progress -v -run Seeds -seeds 7 -troubles killer,long -events
//
// A seed fixes the plan, but not the order of goroutines, so a failure may need -count. Seeds that end in 6, 7 or 8
// have deployments, those in 9 a quitter, and those in 0 a killer among 100 busy workers. After many crashes the bound
// is loose, so also compare the waits that -v prints before and after a change.
//
// # What is simulated
//
// A process is a connection with its goroutines, and crashes only between two calls. In memory, all processes
// share one broker, and end only by a stop, which at an exit gives up on the handlers. The file is a real one, but is
// never synced, and its idle connections poll less often. The cluster has a real replica on a log in memory, which
// loses nothing; its watches, ticks and renewals repeat less often. See package simulated.
package progress
