// Package released tests that the stored data of every release opens, and that the programs of the last release's
// manual work. A release is a commit in releases.txt, even without a tag. ci/released runs all tests, including those
// that build a release from the history of Git.
//
// # Stored data: all releases
//
// The folder testdata has what each release stored, and the file of an event broker at each level. From level 8 on, the
// cluster's samples are filed by level, too, and from format 3 on pub-sub's files by format, so they can precede their
// release. Each sample must equal its first committed version. The brokers' packages read the files, logs, snapshots
// and backups, and Python's tests the pickles.
//
//   - Pub-sub's files give the same content and answers.
//   - The adapters for dramatiq and Watermill handle the stored messages.
//   - The kit reads its reports, lists of known failures and baselines.
//   - A cluster of the last release, or with --all of each release, opens after a kill. With --all, a backlog of
//     d0a62878 moves into pages.
//   - A cluster of the last release is upgraded under load. With --all, the clients of both versions share a group
//     meanwhile, and the clients of the releases with a lower level are refused.
//   - This version upgrades a killed file and a full file of the last release, and refuses a file that the release has
//     open. With --all, a made-up next level does the same to this version, and opens the samples.
//   - During an upgrade, the last release's check and salvage work beside this version's replicas. Those of
//     this version read the last release's file, and leave it to that release.
//
// # Programs: the last release
//
// These are built and run with today's bindings, and must print what the release's manual shows:
//
//   - the programs on the pages, and the kit's example of an adapter
//   - the tutorial, with its shops in Python, Go, C++ and Java; the tests of the compiled shops do not run
//   - fake_kafka.py, and the example for Gradle
//
// A command line must leave the same state in its files as with the release's command. If it needs more than a file,
// the test checks only that its flags are accepted.
//
// A program may break only with an upgrade patch in the folder upgrades. Without the patch, it must fail to build or
// exit with an error; a warning or a hang is not enough. With the patch, it must print what it printed before.
// "Keep releases working" in .github/CONTRIBUTING.md shows how to write a patch.
//
// # Interfaces: the last release
//
//   - The JSON keys and exit codes of eventbroker remain, and so do its routes and metrics and those of the replica.
//   - The functions, structs and constants of the C header remain, unless EB_ABI_MAJOR has risen.
package released
