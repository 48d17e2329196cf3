# The changes of `conform mutate` that no case and no test detects, by the folder of their package.
#
#   functions  For each function, the exact number of its survivors, and why they cannot be detected.
#              With `flaky: N`, up to N of them may be detected, because that depends on the timing of threads.
#   files      Files that get no mutants, with the folders of the tests that cover them.
#   package    The same for a whole package. Neither is allowed in broker/event/internal/core.
#
# Test code gets no mutants. That includes broker/event/internal/core/invariants.go, which only tests call.
#
# `conform mutate --path FOLDER` prints the entries that are missing, and names those that are stale.

broker/assign:
  functions:
    Member.Compare: {survivors: 2, why: only the sign of the result counts}
    subscribers: {survivors: 1, why: "with 0 partitions, no member gets any"}
    reader.int16: {survivors: 1, why: callers ignore the result after an error}
    reader.int32: {survivors: 1, why: callers ignore the result after an error}
    reader.count: {survivors: 1, why: callers ignore the result after an error}
    writer.count: {survivors: 2, why: "a case would need 2,147,483,647 items"}
    writer.nullableBytes: {survivors: 1, why: a case would need 2 GiB of bytes}

broker/assign/cmd/rangeassign:
  package: {why: it is a command that no adapter calls, tests: [broker/assign/cmd/rangeassign]}

broker/event:
  files:
    service.go: {why: it is about threads and time, tests: [broker/event]}
    service_batch.go: {why: it is about threads and time, tests: [broker/event]}
    service_context.go: {why: it is about threads and time, tests: [broker/event]}
    service_loop.go: {why: it is about threads and time, tests: [broker/event]}
    service_member.go: {why: it is about threads and time, tests: [broker/event]}
    service_record.go: {why: it is about threads and time, tests: [broker/event]}
    service_worker.go: {why: it is about threads and time, tests: [broker/event]}

broker/event/internal/block:
  package: {why: it only stores the blocks of a file, tests: [broker/event/internal/machine, broker/file]}

broker/event/internal/client:
  package: {why: it only carries calls to a file or a cluster, tests: [broker/file, broker/cluster]}

broker/event/internal/machine:
  package: {why: it only decodes calls and passes them to the core, tests: [broker/event/internal/machine, broker/file, broker/cluster]}

broker/event/internal/protocol:
  package: {why: it only describes calls, tests: [broker/event/internal/machine, broker/file, broker/cluster]}

broker/event/internal/sleep:
  package: {why: it only puts threads to sleep and wakes them, tests: [broker/event, broker/event/internal/core]}

broker/event/internal/snapshot:
  package: {why: it only saves and restores the state, tests: [broker/event/internal/machine, broker/file, broker/admin/transfer]}

broker/event/internal/stored:
  package: {why: it only has the stored forms and their sizes, tests: [broker/event/internal/machine, broker/file]}

broker/event/service:
  package: {why: its rules are about threads and time, tests: [broker/event/service, broker/event]}

broker/message:
  files:
    copy.go: {why: it copies a broker between clusters, tests: [broker/admin/transfer]}
    remote.go: {why: it carries calls to a cluster, tests: [broker/cluster]}
