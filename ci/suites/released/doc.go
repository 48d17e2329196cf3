// Package released tests that the data and the programs of every release still work. The folder
// testdata has what each release stored, and the file of an event broker at each level. From level 8 on, the
// cluster's samples are filed by level, too, so they can precede their release. Samples never change.
// ci/released runs all tests, including those that build a release from the history of Git.
//
// # What must hold for each release
//
//   - Names and signatures in Go, C, C++, Python and Java are unchanged, and so are constants, flags and their
//     defaults. Go's interface is compared with aliases resolved, so a type may move behind an alias.
//   - The JSON keys and exit codes of eventbroker remain, and so do its routes and metrics and those of the replica.
//   - The programs on its pages build with this tree and print the same, also with its own binding and today's library.
//   - A C++ program with its headers loads a plugin with today's, and the other way round. Before de0ffbc8, today's
//     module needs hidden visibility.
//   - Its adapters for dramatiq and Watermill keep their names and options, and exchange messages with today's.
//   - Its case files, Go adapter and JSON report work with today's conform.
//   - Its pub-sub files, and a cluster's log, snapshots and backup, give the same content and answers.
//     From de0ffbc8 on, logs with full servers, uploads and lost pages also give the same pages.
//   - Its replica and clients hand over under load to this version, and with ci/released --all to a made-up next level.
//     A backlog of d0a62878 moves into pages meanwhile, and a new replica delivers all of it.
//   - Its check and salvage work on today's cluster, and on today's file if that has the release's level. With --all,
//     the cluster has rewritten pages, and the salvage also goes to a cluster. Today's check works with its replica.
//   - The samples in testdata equal their first committed version. TestFileLevels lets this version and a made-up next
//     level share a file, and with ci/released --all the next level opens the samples. An idle worker of the last release
//     goes on beside this version, until that raises the file's level; then the worker ends with a clear error.
//
// Each release has kept the names, flags and outputs of those before it. So without --all, they are compared only
// with the last release, except in C. The cases, Go adapter, commands, bindings and C++ modules of the other releases
// also run only with --all. Everything else is tested for each release.
//
// A release is a commit in releases.txt, even without a tag.
//
// # A type of 87d3b2d4 that was corrected
//
// In that release, the C++ fields headers had a class that was derived from std::vector<Header>. They have the type of
// the earlier releases, and the name of that class is an alias.
//
// # Results of d0a62878 that were corrected
//
// In that release, a late group or an outdated dead letter decided the state of find (EX-55), and redeliver and discard
// refused more than 65,536 numbers (EX-08). Failing records held up other keys (EX-23, EX-24, SV-27 through SV-29).
// A waiting duplicate got the position of the oldest redelivery, not the lowest (EX-36).
// Add steady_find, long_repairs and key_progress to an adapter's hello when its broker follows these clauses.
// Replace a copy of that release's cases; kitReleases lists those that demand wrong results.
//
// The reason for an exception lacked its cause and its place (SV-02). A program that compares such a reason must
// compare its beginning. An adapter for the kit needs no change.
//
// Python's signatures showed defaults that a broker from at does not have; omittedInPython lists them. Only their repr
// has changed.
//
// # Results of b75652c3 that were corrected
//
// In that release, a start by time skipped delayed records and those of publish (EX-47), a history dropped records
// before they were settled (EX-49), a replay stopped the senders (EX-50), and wait went on after stop had given up
// (SV-10). Records in a back-off kept other keys out of a window (EX-23), and a broker with max_bytes refused a history
// with only a duration (EX-46). A redelivered dead letter did not hold its id (EX-36). The kit's users need these
// steps:
//
//   - An adapter needs no change. Add safe_replay to its hello when its broker follows the first four clauses,
//     resting_fronts for EX-23, retain_by_time for EX-46, and redelivered_ids for EX-36. Until then, the cases with the
//     corrected results do not run, and random calls avoid these results.
//   - If you run a copy of that release's cases, replace it. Ten of them demand the wrong results; kitReleases lists
//     them. The kit also computes the results of concurrent cases and of wrong arguments by today's clauses.
//
// # Two releases with the version 0.2.0
//
// The commits a94940a (level 4) and b75652c (level 5) both call themselves 0.2.0, and the changelog describes the
// second. `git show b75652c3:CHANGELOG.md` lists the results that it has corrected. Users of a94940a need these steps:
//
//   - Restart all processes of a file, because the first change at a higher level ends their connections.
//   - Copy the alerts of monitoring.md again.
//   - Check scripts with eventbroker: 010 is ten, not eight, values with two meanings are refused, and status --check
//     finds more problems.
//
// # Two releases with the version 0.1.0
//
// The commits cb97c13 and 377815b both call themselves 0.1.0. Where they contradict each other, 377815b holds.
// Otherwise the names, files, cases and adapters of cb97c13 still work. Its users need these steps:
//
//   - Copy a closed pub-sub file if you may want to go back, because cb97c13 calls a converted file damaged.
//   - Read the dead letters of the message broker and of pub-sub by name. All have the fields topic, offset, payload,
//     attempts and error. In C++, attempts has 64 bits.
//   - 0 selects the default of max_payload, workers, retain, handler_timeout and block_timeout; it was an error.
//     Your own broker must accept it, too, or list those cases as known failures.
//   - Go and C: name the fields of option structs.
//   - Go: convert between pubsub.Options or pubsub.Status and the types of package engine.
//   - Go: your own engine.Journal must store Again and Retries of Progress, or be wrapped with engine.MarkLetters.
//     Otherwise redeliveries are dead letters again after a restart. If you call disk.Journal directly, find the
//     redeliveries in Progress.Again, and pass that field back to Save.
//   - C++: workers, handler_timeout and retain are plain values, so write 0 for std::nullopt.
//   - C++: PubSub::close throws if the file may lack changes. The destructor does not throw.
//   - Python with -W error: call drain or wait_idle before PubSub.close, which warns about waiting messages.
//   - CMake: use 3.22 or later. EVENTBROKER_LIBRARY_DIR names a library that is already built. As a subproject,
//     install it with install(IMPORTED_RUNTIME_ARTIFACTS eventbroker::eventbroker).
//   - Bazel: for the Python target, name the repository com_github_eventbroker_eventbroker.
//   - Adapters: add long_integers to the hello, or those cases do not run. The hello may name only known systems and
//     features, and needs different types for invalid_argument and timed_out.
//   - The kit: the cases in conformance/kit/runner/retired.txt no longer exist. Remove them from command lines, and write
//     a new baseline for conform diff. The kit does not read a retired.txt among your own cases.
package released
