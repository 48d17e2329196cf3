# The changes of `conform mutate` that no case and no test detects, by the folder of their package.
#
#   functions  For each function, the exact number of its survivors, and why they cannot be detected.
#              With `flaky: N`, up to N of them may be detected, because that depends on the timing of threads.
#   files      Files that get no mutants, with the folders of the tests that cover them.
#   package    The same for a whole package. Neither is allowed in broker/event/internal/core.
#
# `conform mutate --path FOLDER` prints the entries that are missing, and names those that are stale.

broker/assign/cmd/rangeassign:
  package: {why: it is a command that no adapter calls, tests: [broker/assign/cmd/rangeassign]}

broker/event/service:
  package: {why: its rules are about threads and time, tests: [broker/event/service, broker/event]}

broker/message:
  files:
    move.go: {why: it copies a broker between clusters, tests: [broker/admin/transfer]}
    remote.go: {why: it carries calls to a cluster, tests: [broker/cluster]}
