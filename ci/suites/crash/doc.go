// Package crash tests the event broker in a file with real processes, which are killed or stopped. It has only tests,
// which use the public API, and run on Linux, macOS and Windows. Only Linux has those with a full or read-only disk.
//
// The processes are publishers and workers: program_test.go has them in Go, and testdata in Python, C++ and
// Java. They report each record to a ledger, which finds lost, changed, reordered and repeated records. Only
// the programs in Go delay records, and only those in Go and Python work in a group that is ordered by key. Processes
// with and without prefetch, and with each value of sync, share one file.
//
// In idle_worker_test.go, an idle worker is stopped or killed just before or after a record wakes it.
//
// The tests of ids have programs of their own, the tasks in task_test.go. In pipeline_test.go they repeat their sends,
// in a file and on a cluster. In reminder_test.go they send, replace and cancel delayed records.
//
// In mend_test.go, a task rejects records, frees ids and ends delays beside the workers of a file.
//
// In history_test.go, tasks send, read and replay records, while another pauses groups, ends their back-offs, and
// changes the limits of the history. That also runs in a file and on a cluster.
//
// `go test` runs everything in Go, and `ci/test 'Event file: kills'` adds the other languages.
// EVENTBROKER_ROUNDS=n selects the long form with n rounds of 100 kills, which also fails where the
// short form skips: without Java, or if the system refuses a user namespace.
package crash
